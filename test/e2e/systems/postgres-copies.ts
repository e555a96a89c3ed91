import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { attempt, run } from "../../../scripts/command";
import type { Definition, PostgresMembers } from "./postgres-members";

export interface Checked {
  readonly code: number;
  readonly output: string;
  readonly lastLine: string;
}

/** Backups of members as plain folders, and the checks that the agent runs on a restored copy. */
export class PostgresCopies {
  readonly #folder: string;
  /** The restored copy. */
  readonly copy: string;

  constructor(
    private readonly db: PostgresMembers,
    private readonly definition: Definition,
  ) {
    this.#folder = dirname(db.volume(0));
    this.copy = join(this.#folder, "copy");
    mkdirSync(join(this.#folder, "program"));
    for (const { path, text } of definition.files ?? [])
      if (dirname(path) === "/program") writeFileSync(join(this.#folder, path), text);
  }

  /** The folder of the backup with this name. */
  backup(name: string): string {
    return join(this.#folder, `backup-${name}`);
  }

  async backUp(member: number, name: string): Promise<void> {
    await this.db.exec(member, "env", `COVEY_BACKUP=${name}`, ...this.definition.check);
    await this.snapshot(member, name);
    await this.db.exec(member, "env", `COVEY_BACKUP=${name}`, ...this.definition.check);
  }

  /** Tells the member that this backup is stored, as its agent does. */
  async confirm(member: number, name: string): Promise<void> {
    const command = JSON.parse(this.definition.env["COVEY_AFTER_BACKUP"] ?? "[]") as string[];
    await this.db.exec(member, "env", `COVEY_BACKUP=${name}`, ...command);
  }

  async snapshot(member: number, name: string): Promise<void> {
    await this.db.backUp(member);
    renameSync(this.db.volume("backup"), this.backup(name));
  }

  /** Fills the copy as `restic/restore.sh` does. */
  async restore(base: string, ...sequels: string[]): Promise<void> {
    rmSync(this.copy, { recursive: true, force: true });
    await run("cp", ["-a", this.backup(base), this.copy]);
    if (sequels.length === 0) return;
    rmSync(join(this.copy, "archive"), { recursive: true });
    mkdirSync(join(this.copy, "replay"));
    for (const [index, sequel] of sequels.entries())
      await run("cp", ["-a", `${this.backup(sequel)}/archive`, `${this.copy}/replay/${index + 1}`]);
  }

  replay(time: string): Promise<Checked> {
    return this.#run(this.#checkCopy(), { COVEY_RESTORE_TIME: time });
  }

  drill(): Promise<Checked> {
    return this.#run(this.#checkCopy(), { COVEY_DRILL: "1" });
  }

  query(query: string, database = "postgres"): Promise<Checked> {
    return this.#run(["python3", "-B", "/program/query.py", database, query], { COVEY_DRILL: "1" });
  }

  #checkCopy(): string[] {
    return JSON.parse(this.definition.env["COVEY_CHECK_COPY"] ?? "[]") as string[];
  }

  async #run([program = "", ...words]: string[], more: Record<string, string>): Promise<Checked> {
    const env = Object.entries({ ...this.definition.env, ...more });
    const { code, stdout, stderr } = await attempt("docker", [
      ...["run", "--rm", "--init", "--network", "none", "--read-only", "--tmpfs", "/tmp"],
      ...["--memory", "256m", "--volume", `${this.copy}:/data`],
      ...["--volume", `${this.#folder}/program:/program:ro`],
      ...env.flatMap(([name, value]) => ["--env", `${name}=${value}`]),
      ...["--workdir", "/", "--entrypoint", program, this.definition.image, ...words],
    ]);
    const output = (stdout + stderr).trim();
    return { code, output, lastLine: output.split("\n").at(-1) ?? "" };
  }
}

/** Runs the jobs of a volume in plain containers, on folders of this machine. */
import { execFile, execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { waitFor } from "../../../scripts/wait";
import { type Backup, parseBackups } from "../../src/contract/text/backup-list";
import scripts from "../../src/frameworks/volumes/restic/generated.json";
import { docker, TestEngine } from "./engine";
import empty from "./restic-repository.json";

type Env = Readonly<Record<string, string>>;

export interface Ended {
  readonly code: number;
  readonly output: string;
}

export class ResticBench {
  private readonly engine = new TestEngine("restic", "127.0.0.1");
  private readonly root = mkdtempSync(join(tmpdir(), "covey-restic-"));
  readonly data = join(this.root, "data");
  readonly repository = join(this.root, "repository");
  private runs = 0;

  /** The repository's key has a weak derivation, which saves half a second in each call of restic. */
  constructor(private readonly image: string) {
    for (const folder of ["data", "secrets", "repository/keys", "repository/locks"])
      mkdirSync(join(this.root, folder), { recursive: true });
    const key = JSON.stringify(empty.key);
    const name = createHash("sha256").update(key).digest("hex");
    writeFileSync(join(this.repository, "keys", name), key);
    writeFileSync(join(this.repository, "config"), Buffer.from(empty.config, "base64"));
    this.usePassword("p");
    writeFileSync(join(this.root, "secrets/join-key"), "the join key");
  }

  /** Takes the repository from an archive instead. */
  unpack(archive: string, password: string): void {
    for (const name of ["keys", "config"]) rmSync(join(this.repository, name), { recursive: true });
    execFileSync("tar", ["-xzf", archive, "-C", this.repository]);
    this.usePassword(password);
  }

  usePassword(password: string): void {
    writeFileSync(join(this.root, "secrets/password"), password);
  }

  /** The volume holds only these files afterwards. */
  hold(files: Env): void {
    for (const name of readdirSync(this.data)) rmSync(join(this.data, name), { recursive: true });
    for (const [name, text] of Object.entries(files)) writeFileSync(join(this.data, name), text);
  }

  run(script: "backup" | "restore" | "list" | "save-log", env: Env = {}): Promise<Ended> {
    return this.shell(scripts.common + scripts[script], env);
  }

  async list(env: Env = {}): Promise<Backup[]> {
    return parseBackups((await this.run("list", env)).output, env["COVEY_DATA"] ?? "aa");
  }

  shell(script: string, env: Env = {}, image = this.image): Promise<Ended> {
    const args = ["run", "--rm", ...this.options("covey-copy", env), image, "-c", script];
    return new Promise((resolve) => {
      execFile("docker", args, (error, stdout, stderr) =>
        resolve({ code: error ? Number(error.code) : 0, output: stdout + stderr }),
      );
    });
  }

  /** Resolves to a container that holds a lock, because it waits for a new password or for data. */
  async lock(hostname: string, kind: "exclusive" | "shared" = "exclusive"): Promise<string> {
    const command = kind === "shared" ? "backup --stdin" : "key passwd";
    const script = `sleep 600 | RESTIC_PASSWORD=p restic ${command}`;
    const id = docker("run", "-d", ...this.options(hostname, {}), this.image, "-c", script);
    await waitFor({ what: "the lock", deadlineMs: 60_000, everyMs: 50 }, () =>
      Promise.resolve(this.locks().find((name) => /^[0-9a-f]{64}$/.test(name))),
    );
    return id;
  }

  locks(): string[] {
    return readdirSync(join(this.repository, "locks"));
  }

  cleanUp(): void {
    this.engine.cleanUp();
    rmSync(this.root, { recursive: true });
  }

  private options(hostname: string, env: Env): string[] {
    const variables = {
      ...{ RESTIC_REPOSITORY: "/repository", VOLUME: "db", KEEP: "2", BACKUP: "latest" },
      ...{ COVEY_DATA: "aa", COVEY_RUN: `r${++this.runs}`, COVEY_ATTEMPT: "1", ...env },
    };
    return [
      ...["--label", `covey.cluster=${this.engine.cluster}`, "--entrypoint", "sh"],
      ...["--network", "none", "--hostname", hostname],
      ...["-v", `${this.data}:/data`, "-v", `${this.repository}:/repository`],
      ...["-v", `${this.root}/secrets:/run/secrets:ro`],
      ...Object.entries(variables).flatMap(([name, value]) => ["-e", `${name}=${value}`]),
    ];
  }
}

/** The script with which release 0.2.0 made backups, from the repository's history. */
export function releasedBackupScript(): string {
  const file = "b845ba5:agent/src/frameworks/volumes/backup-jobs.ts";
  const source = execFileSync("git", ["show", file], { cwd: __dirname, encoding: "utf8" });
  const constant = (name: string): string =>
    new RegExp(`const ${name} = \`([^\`]*)\``).exec(source)?.[1] ?? "exit 1";
  return constant("backupScript")
    .replace("${prelude}", () => constant("prelude"))
    .replace("${secretsDirectory}", "/run/secrets");
}

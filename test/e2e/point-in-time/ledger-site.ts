/** A PostgreSQL with `pointInTime` on a lab, and a client that writes numbered rows to it. */
import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { Constraint, type Repository, Schedule } from "@covey/constructs";
import quickRepository from "../../../agent/test/docker/restic-repository.json";
import { attempt, run } from "../../../scripts/command";
import { ensurePostgresImage } from "../../../scripts/images/postgres-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { expectDone } from "../terraform-project";

export const patience = { deadlineMs: 300_000, everyMs: 1500 };
const password = "a password";
const never = Schedule.cron("0 0 29 2 *");

/** A row's number, and the time of its commit in microseconds. */
export type Commit = readonly [number, number];

/** A test harms one snapshot by these scripts. */
const hook = (when: string) => ["sh", "-c", `[ ! -e /tmp/${when} ] || sh -e /tmp/${when}`];

export function isoOf(micros: number): string {
  const fraction = String(micros % 1e6).padStart(6, "0");
  return new Date(Math.floor(micros / 1000)).toISOString().replace(/\d+Z$/, `${fraction}Z`);
}

export class LedgerSite {
  /** Host h1 is the only voter, and has the repository and no member. */
  readonly place = new LabCluster({ voters: 1, diskMib: 16_384 });
  readonly #images = { postgres: "", restic: "" };
  #client = "";
  #confirmed = 0;
  #stopWriter: (() => Promise<unknown>) | undefined;

  async up(): Promise<void> {
    const postgres = await ensurePostgresImage(() => undefined);
    const restic = await ensureResticImage(() => undefined);
    Object.assign(this.#images, { postgres, restic });
    await this.place.up(5, [postgres, restic]);
    await this.#makeRepository();
    // Members would pull one after the other.
    const pull = `docker pull --quiet ${this.place.image(postgres)}`;
    const hosts = this.place.lab.livingHosts.slice(1);
    const commands = hosts.map((host) => host.enterCommand(["sh", "-c", pull]));
    await Promise.all(commands.map(([one, ...words]) => run(one, words, { deadlineMs: 600_000 })));
    const env = ["PGHOST=db--primary.service.consul", "PGUSER=postgres", `PGPASSWORD=${password}`];
    const options = [
      ...["--detach", "--network", "host", "--dns", this.place.lab.host("h1").address],
      ...["--volume", `${join(__dirname, "../postgres-writer.py")}:/writer.py:ro`],
      ...[...env, "PGCONNECT_TIMEOUT=3"].flatMap((one) => ["--env", one]),
    ];
    this.#client = (await run("docker", ["run", ...options, postgres, "sleep", "infinity"])).trim();
  }

  async down(): Promise<void> {
    await attempt("docker", ["rm", "--force", this.#client]);
    await this.place.down();
  }

  /** `rescueTime`: adds the PostgreSQL `rescue` with the data of that time. */
  async deploy(members: number, rescueTime?: string): Promise<void> {
    const repository: Repository = { ...this.place.repository(this.#images.restic), password: "p" };
    const shared = {
      image: this.place.image(this.#images.postgres),
      size: "512MiB",
      memory: "512MiB",
      form: "directory",
      password,
      readOnlyRoot: true,
      constraints: [Constraint.unlike("node", "h1")],
      // The commits' times tell which rows a restore must have. Little log makes backups quick.
      parameters: { track_commit_timestamp: "on", wal_keep_size: "64MB", max_wal_size: "32MB" },
    } as const;
    const drill = { every: never, query: "select count(*) > 0 from rows" };
    const hooks = { before: hook("before"), after: hook("after") };
    this.place.write((cluster) => {
      cluster.addPostgres("db", {
        ...{ ...shared, members, replaceAfter: "5s", deleteAfter: "0s" },
        pointInTime: { archive: "16MiB" },
        backup: { ...repository, ...hooks, every: never, keep: 100, drill },
      });
      if (rescueTime === undefined) return;
      const restoreFrom = { ...repository, volume: "db", time: rescueTime };
      cluster.addPostgres("rescue", { ...shared, members: 1, port: 5433, restoreFrom });
    });
    expectDone(await this.place.project.start("apply", "-auto-approve").ended);
  }

  /** Waits until the server that has this name in DNS takes a connection. */
  async sql(statements: string, name = "db--primary", port = 5432): Promise<string> {
    const target = ["-h", `${name}.service.consul`, "-p", `${port}`];
    const psql = ["exec", this.#client, "psql", "-qAt", ...target, "-c", statements];
    const { code, stdout, stderr } = await waitFor(`${name} to answer`, patience, async () => {
      const ended = await attempt("docker", psql);
      if (ended.code === 2) throw new Error(ended.stderr);
      return ended;
    });
    if (code !== 0) throw new Error(stderr);
    return stdout.trim();
  }

  /** In microseconds. All hosts of a lab have the same clock. */
  async now(): Promise<number> {
    return Number(await this.sql("select (extract(epoch from clock_timestamp()) * 1e6)::bigint"));
  }

  async commits(name?: string, port?: number): Promise<Commit[]> {
    const micros = "(extract(epoch from pg_xact_commit_timestamp(xmin)) * 1e6)::bigint";
    const all = `select coalesce(json_agg(json_build_array(n, ${micros}) order by n), '[]') from rows`;
    return JSON.parse(await this.sql(all, name, port)) as Commit[];
  }

  startWriter(): void {
    const words = ["exec", "-i", this.#client, "python3", "/writer.py"];
    const writer = spawn("docker", words, { stdio: ["pipe", "pipe", "inherit"] });
    const ended = once(writer, "close");
    createInterface(writer.stdout).on("line", () => this.#confirmed++);
    this.#stopWriter = () => {
      writer.stdin.end();
      return ended;
    };
  }

  async stopWriter(): Promise<void> {
    await this.#stopWriter?.();
  }

  /** A connection to a dead host would wait for minutes. */
  async restartWriter(): Promise<void> {
    await run("docker", ["restart", "--time", "0", this.#client]);
    this.startWriter();
  }

  async moreRows(): Promise<void> {
    const wanted = this.#confirmed + 100;
    await waitFor("100 more rows", patience, () => this.#confirmed >= wanted);
  }

  /** Its key has a weak derivation, which saves half a second in each call of restic. */
  async #makeRepository(): Promise<void> {
    const key = JSON.stringify(quickRepository.key);
    const name = createHash("sha256").update(key).digest("hex");
    const script = [
      "mkdir -p /tmp/backups && cd /tmp/backups && mkdir data index keys locks snapshots",
      `printf %s '${key}' >keys/${name}`,
      `echo ${quickRepository.config} | base64 -d >config`,
    ];
    await this.place.lab.host("h1").shell(script.join(" && "));
  }
}

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import * as today from "@covey/constructs";
import { App, TerraformStack, Testing } from "cdktf";
import { consulBinary } from "../../../agent/test/consul/consul-binary";
import { printed } from "../../../constructs/test/synthesized";
import { attempt, run } from "../../../scripts/command";
import { waitFor } from "../../../scripts/wait";

/** Two test files may run at once. */
const network = `127.61.${process.env["JEST_WORKER_ID"] ?? 1}`;
const consulUrl = `http://${network}.100:8500`;
const ports = { api: 8008, status: 8009 } as const;

type Texts = Record<string, string>;

/** The parts of a `covey_service` that make a member's container. */
export interface Definition {
  readonly name: string;
  readonly image: string;
  readonly env: Texts;
  readonly secrets: Texts;
  readonly files?: { readonly path: string; readonly text: string }[];
  readonly container: {
    readonly entrypoint: string[];
    readonly user?: string;
    readonly read_only_root?: boolean;
    readonly tmpfs?: { readonly path: string }[];
  };
  readonly may_stop?: { readonly command: string[] };
  readonly before_stop?: { readonly command: string[] };
  /** The volume's check before a backup. */
  readonly check: string[];
  readonly readiness: { readonly http: string; readonly port: keyof typeof ports };
}

/** The service that `addPostgres` of these constructs declares. */
export function definitionOf(props: today.PostgresProps, constructs = today): Definition {
  return serviceOf(props, constructs, () => undefined);
}

/** The service that `addDatabase` declares. */
export function keeperOf(image: string, name: string, props: today.DatabaseProps): Definition {
  return serviceOf({ image }, today, (db) => db.addDatabase(name, props));
}

function serviceOf(
  props: today.PostgresProps,
  constructs: typeof today,
  more: (db: today.Postgres) => unknown,
): Definition {
  const stack = new TerraformStack(new App(), "stack");
  const cluster = new constructs.Cluster(stack, "c", { voters: 1 });
  cluster.addNode("a", constructs.Host.local());
  const db = cluster.addPostgres("db", {
    password: "it's ü",
    readOnlyRoot: true,
    backup: { repository: "/backups", password: "p" },
    ...props,
  });
  more(db);
  const { resource } = printed(JSON.parse(Testing.synth(stack))) as {
    resource: {
      covey_service: Record<string, Omit<Definition, "check">>;
      covey_volume: Record<string, { backup: { check?: string[] } }>;
    };
  };
  const services = Object.values(resource.covey_service);
  const service = services.find(({ env }) => "DATABASE" in env) ?? services[0];
  if (!service) throw new Error("addPostgres declared no service");
  return { ...service, check: Object.values(resource.covey_volume)[0]?.backup.check ?? [] };
}

export const patience = { deadlineMs: 150_000, everyMs: 1000 };

/** Members in plain containers on loopback addresses, with a Consul of their own and no agents. */
export class PostgresMembers {
  readonly #folder = mkdtempSync(join(tmpdir(), "covey-postgres-"));
  readonly #running = new Map<number, Definition>();
  readonly #keepers: string[] = [];
  #consul: ChildProcess | undefined;

  async up(): Promise<void> {
    const address = `${network}.100`;
    const options = ["-dev", "-bind", address, "-client", address, "-log-level", "error"];
    this.#consul = spawn(consulBinary(), ["agent", ...options], { stdio: "ignore" });
    await waitFor("Consul", patience, () => this.loseKeys().then(({ ok }) => ok));
  }

  loseKeys(): Promise<Response> {
    return fetch(`${consulUrl}/v1/kv/db/?recurse`, { method: "DELETE" });
  }

  address(member: number): string {
    return `${network}.${member + 1}`;
  }

  container(member: number): string {
    return this.#name(member);
  }

  /** A member's volume. */
  volume(member: number | "backup"): string {
    return join(this.#folder, `volume-${member}`);
  }

  erase(member: number | "backup"): void {
    rmSync(this.volume(member), { recursive: true, force: true });
  }

  /** `more`: the variables that Terraform or the master would give it. */
  async start(member: number, definition: Definition, more: Texts = {}): Promise<void> {
    const secrets = join(this.#folder, `secrets-${member}`);
    for (const folder of [secrets, this.volume(member)]) mkdirSync(folder, { recursive: true });
    chmodSync(this.volume(member), 0o777);
    const consul = { "consul-url": consulUrl, "consul-prefix": "db/", "consul-token": "any" };
    for (const [name, text] of Object.entries({ ...definition.secrets, ...consul }))
      writeFileSync(join(secrets, name), text, { mode: 0o400 });
    const env = {
      ...definition.env,
      DATA_UID: "uid",
      COVEY_MEMBER: `${member}`,
      HOST: `${network}.${member + 1}`,
      PORT_API: `${ports.api}`,
      PORT_STATUS: `${ports.status}`,
      ...more,
    };
    const { entrypoint, read_only_root: isReadOnly = false, tmpfs = [] } = definition.container;
    const [program = "", ...words] = entrypoint;
    await run("docker", [
      ...["run", "--detach", "--init", "--network", "host", "--name", this.#name(member)],
      ...["--volume", `${this.volume(member)}:/data`, "--volume", `${secrets}:/run/secrets:ro`],
      ...this.#mountFiles(member, definition),
      ...[`--read-only=${isReadOnly}`, ...tmpfs.flatMap(({ path }) => ["--tmpfs", path])],
      ...Object.entries(env).flatMap(([name, value]) => ["--env", `${name}=${value}`]),
      ...["--workdir", "/", "--entrypoint", program, definition.image, ...words],
    ]);
    this.#running.set(member, definition);
  }

  /** Runs the service of a database against member 0 until it is ready or has ended, and returns its output. */
  async keep(keeper: Definition): Promise<string> {
    const id = `keeper-${this.#keepers.length}`;
    const name = this.#name(id);
    this.#keepers.push(name);
    const secrets = Object.entries(keeper.secrets).map(([file, text]) => ({
      path: `/run/secrets/${file}`,
      text,
    }));
    const env = { ...keeper.env, COVEY_SERVICE: keeper.name, PGHOST: `${network}.1` };
    const [program = "", ...words] = keeper.container.entrypoint;
    await run("docker", [
      ...["run", "--detach", "--init", "--network", "host", "--name", name, "--read-only"],
      ...["--user", keeper.container.user ?? "0", "--memory", "32m"],
      ...this.#mountFiles(id, { ...keeper, files: [...(keeper.files ?? []), ...secrets] }),
      ...Object.entries(env).flatMap(([variable, value]) => ["--env", `${variable}=${value}`]),
      ...["--workdir", "/", "--entrypoint", program, keeper.image, ...words],
    ]);
    await waitFor(`the service of '${keeper.env["DATABASE"]}'`, patience, async () => {
      const { code, stderr } = await attempt("docker", ["exec", name, "ls", "/dev/shm/ready"]);
      if (code !== 0 && !stderr.includes("is not running")) throw new Error(await this.log(id));
      return true;
    });
    return this.log(id);
  }

  /** The problem that the newest service of a database reports. */
  async problemOfKeeper(): Promise<string> {
    const words = ["exec", this.#keepers.at(-1) ?? "", "sh", "/program/check.sh"];
    const { code, stdout, stderr } = await attempt("docker", words);
    return code === 0 ? "none" : stdout + stderr;
  }

  /** Runs a line of shell as a user types it. Its `covey exec` reaches member 0 and the newest service of a database. */
  type(line: string): ReturnType<typeof attempt> {
    const covey = `covey() {
      shift; input=; [ "$1" != -i ] || { input=-i; shift; }
      case $1 in *-database-*) task=$KEEPER ;; *) task=$MEMBER ;; esac; shift
      docker exec $input "$task" "$@"
    }`;
    const env = { ...process.env, MEMBER: this.#name(0), KEEPER: this.#keepers.at(-1) };
    return attempt("sh", ["-c", `${covey}\n${line}`], { env, cwd: this.#folder });
  }

  /** Logs in to member 0 over the network, as an app does. */
  login(user: string, password: string, database: string, statement: string): Promise<string> {
    const target = ["-h", `${network}.1`, "-U", user, "-d", database];
    return this.exec(0, "env", `PGPASSWORD=${password}`, "psql", ...target, "-qAtc", statement);
  }

  /** Stops the services of all databases. */
  async stopKeepers(): Promise<void> {
    await attempt("docker", ["rm", "--force", ...this.#keepers.splice(0)]);
  }

  async stop(...members: number[]): Promise<void> {
    const names = members.map((member) => this.#name(member));
    await run("docker", ["stop", "--time", "50", ...names]);
    await run("docker", ["rm", ...names]);
    for (const member of members) this.#running.delete(member);
  }

  /** As an update does it: the next member stops when this one is ready. */
  async replace(members: readonly number[], next: Definition, more: Texts = {}): Promise<void> {
    for (const member of members) {
      await this.prepareStop(member);
      await this.stop(member);
      await this.start(member, next, more);
      await this.ready(member);
    }
  }

  /** Asks the member as the master does. */
  async prepareStop(member: number): Promise<void> {
    const { may_stop: may, before_stop: before } = this.#running.get(member) ?? {};
    if (!may || !before) throw new Error(`member ${member} does not run`);
    await waitFor(`member ${member} to agree to its stop`, patience, async () => {
      await this.exec(member, ...may.command);
      await this.exec(member, ...before.command);
      return true;
    });
  }

  /** Resolves to "ok" if the check passes, or else to the member's reason. */
  async ask(member: number, path: string, port: keyof typeof ports = "status"): Promise<string> {
    const answer = await fetch(`http://${network}.${member + 1}:${ports[port]}${path}`);
    const text = await answer.text();
    return answer.ok ? "ok" : text;
  }

  async ready(...members: number[]): Promise<void> {
    for (const member of members) {
      const { http = "", port } = this.#running.get(member)?.readiness ?? {};
      await waitFor(`member ${member}`, patience, async () => {
        const answer = await this.ask(member, http, port);
        if (answer !== "ok") throw new Error(answer);
        return true;
      }).catch(async (error: unknown) => {
        throw new Error(`${String(error)}\n${(await this.log(member)).slice(-4000)}`);
      });
    }
  }

  says(member: number, reason: string): Promise<true> {
    return waitFor(`member ${member} to say '${reason}'`, patience, async () =>
      (await this.ask(member, "/ready")).includes(reason),
    );
  }

  primary(): Promise<number> {
    return waitFor("a primary", patience, async () => {
      for (const member of this.#running.keys())
        if ((await this.ask(member, "/primary", "api").catch(() => "")) === "ok") return member;
      return undefined;
    });
  }

  async exec(member: number, ...words: string[]): Promise<string> {
    return (await run("docker", ["exec", this.#name(member), ...words])).trim();
  }

  sql(member: number, ...statements: string[]): Promise<string> {
    return this.exec(member, "psql", "-qAt", ...statements.flatMap((one) => ["-c", one]));
  }

  async log(member: number | string): Promise<string> {
    const { stdout, stderr } = await attempt("docker", ["logs", this.#name(member)]);
    return stderr + stdout;
  }

  /** Copies a member's files of one moment, as a snapshot does. */
  async backUp(member: number): Promise<void> {
    this.erase("backup");
    await run("docker", ["pause", this.#name(member)]);
    await run("cp", ["-a", this.volume(member), this.volume("backup")]);
    await run("docker", ["unpause", this.#name(member)]);
  }

  /** Makes all replicas synchronous, and ends one as if the primary had not yet recorded it. */
  async loseUnrecorded(replica: number, primary: number): Promise<void> {
    const url = (key: string): string => `${consulUrl}/v1/kv/db/uid/${key}`;
    const read = async (key: string) =>
      (await (await fetch(`${url(key)}?raw`)).json()) as Record<string, string | undefined>;
    const change = async (key: string, values: object) =>
      fetch(url(key), { method: "PUT", body: JSON.stringify({ ...(await read(key)), ...values }) });
    const count = this.#running.size - 1;
    await change("config", { synchronous_node_count: count });
    const standbys = await waitFor("all replicas to be synchronous", patience, async () => {
      const names = (await read("sync"))["sync_standby"]?.split(",");
      return names?.length === count ? names : undefined;
    });
    const kept = standbys.filter((name) => name !== `member${replica}`);
    await run("docker", ["pause", this.#name(primary)]);
    await run("docker", ["rm", "--force", this.#name(replica)]);
    this.#running.delete(replica);
    await change("sync", { sync_standby: kept.join(",") || null });
    await run("docker", ["unpause", this.#name(primary)]);
  }

  /** Ends the leader at once, and spares the others the wait for the end of its session. */
  async crash(leader: number): Promise<void> {
    await run("docker", ["rm", "--force", this.#name(leader)]);
    this.#running.delete(leader);
    for (const key of [`members/member${leader}`, "leader"])
      await fetch(`${consulUrl}/v1/kv/db/uid/${key}`, { method: "DELETE" });
  }

  /** Ends all members at once, and leaves their data and keys. */
  async kill(): Promise<void> {
    const names = [...this.#running.keys()].map((member) => this.#name(member));
    await attempt("docker", ["rm", "--force", ...names]);
    this.#running.clear();
  }

  async down(): Promise<void> {
    await this.stopKeepers();
    await this.kill();
    if (this.#consul?.kill()) await once(this.#consul, "exit");
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #mountFiles(member: number | string, { files = [] }: Definition): string[] {
    return files.flatMap(({ path, text }) => {
      const source = join(this.#folder, `files-${member}`, path);
      mkdirSync(dirname(source), { recursive: true });
      // Terraform would undo these escapes.
      writeFileSync(source, text.replaceAll(/([$%])\1\{/g, "$1{"));
      return ["--volume", `${source}:${path}:ro`];
    });
  }

  #name(member: number | string): string {
    return `${basename(this.#folder)}-${member}`;
  }
}

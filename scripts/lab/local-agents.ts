import { spawn, type ChildProcess } from "node:child_process";
import { randomBytes, randomUUID } from "node:crypto";
import { once } from "node:events";
import {
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { consulBinary } from "../../agent/test/consul/consul-binary";
import { docker } from "../../agent/test/docker/engine";
import { TestAuthority } from "../../agent/test/fakes/certificates";
import type { ApiClient, RawAgentConfig } from "../../agent/src/contract/index";
import { frugalEnvironment, frugalFlags } from "../../provider/src/connection/keep-running/frugal";
import { attempt } from "../command";
import { type Covey, coveyApi, coveyCli } from "../covey";
import { processesOf, signalProcess, type ProcessSeen } from "../demo/processes";
import { agentBundle } from "../paths";
import { waitFor } from "../wait";
import { pauseAgent } from "./agents";

export interface LocalAgent {
  readonly name: string;
  readonly address: string;
  readonly dataDir: string;
}

const upWithinMs = 60_000;
const endsWithinMs = 10_000;
const apiTimeoutMs = 2000;
const commandTimeoutMs = 60_000;
/** Enough for a few tasks, with ports that no other test uses. */
const fewTasks = { cpus: 2, memMiB: 512, ports: [{ begin: 31_600, end: 31_649 }] };

export interface LocalAgentsOptions {
  /** Tells people who find the cluster to which test it belongs. */
  readonly title: string;
  /** The first three bytes of addresses that nobody else uses, such as `127.88.4`. */
  readonly net: string;
  readonly count?: number;
  /** How many of the first agents are declared as voters; default: all. */
  readonly voters?: number;
  /** The resources of each agent. */
  readonly resources?: RawAgentConfig["resources"];
  readonly logLevel?: RawAgentConfig["logLevel"];
  /** Default: `local`, whose short timeouts change the master on a busy machine. */
  readonly preset?: RawAgentConfig["preset"];
  readonly mesos?: RawAgentConfig["mesos"];
  /** Default: the machine's own engine. `close` removes containers only there. */
  readonly docker?: RawAgentConfig["docker"];
  /** Consul's DNS port; with 53, tasks use it as their resolver. Default 8600. */
  readonly dnsPort?: number;
  /**
   * Declares agents by DNS names, which only the agents themselves can resolve, with a hosts file
   * of their own.
   */
  readonly named?: boolean;
  /** A file that each agent loads before its own program. */
  readonly preload?: string;
  /** For one request of its clients. */
  readonly apiTimeoutMs?: number;
  /**
   * Each agent leads a session, as an installed one does. Only then does Linux give it the priority
   * of its Consul. Ctrl-C does not reach it.
   */
  readonly detached?: boolean;
}

/**
 * A cluster of agents as real processes on loopback addresses of this machine: the agent's bundle,
 * a managed Consul, and the machine's Docker. There is no Terraform and no supervisor, so a killed
 * agent stays dead until `start`. `close` leaves nothing behind: no processes, containers or
 * folders.
 */
export class LocalAgents {
  readonly cluster: string;
  readonly token = randomBytes(24).toString("hex");
  readonly consulToken = randomUUID();
  readonly agents: readonly LocalAgent[];
  readonly #root = mkdtempSync(join(tmpdir(), "covey-agents-"));
  readonly #running = new Map<string, ChildProcess>();
  readonly #moved = new Map<string, string>();
  readonly #hostsFile = join(this.#root, "hosts");
  readonly #gossipKeys = [randomBytes(32), randomBytes(32)].map((key) => key.toString("base64"));
  #authority: TestAuthority | undefined;

  constructor(readonly options: LocalAgentsOptions) {
    const { title, net, count = 3 } = options;
    this.cluster = `${title}-${process.pid}`;
    this.agents = Array.from({ length: count }, (_, index) => {
      const name = `n${index + 1}`;
      return { name, address: `${net}.${index + 1}`, dataDir: join(this.#root, name) };
    });
  }

  /**
   * Starts all agents, and waits until a master is elected and every agent is attached to it.
   * `bundle` is the agent's program; default: the last built one.
   */
  async startAll(bundle?: string): Promise<void> {
    const authority = await TestAuthority.make(this.cluster);
    this.#authority = authority;
    this.#writeHosts();
    for (const agent of this.agents) {
      mkdirSync(agent.dataDir, { mode: 0o700 });
      const tls = await authority.issue(agent.name, agent.address, hostOf(agent));
      writeFileSync(this.#configFile(agent), JSON.stringify(this.#config(agent, tls)), {
        mode: 0o600,
      });
      this.start(agent.name, bundle);
    }
    const what = "all agents to be attached to a master";
    if (this.options.named) {
      for (const { name } of this.agents) await this.attached(name);
      return;
    }
    await this.withClient(async (client) => {
      await waitFor({ what, deadlineMs: upWithinMs, everyMs: 100 }, async () => {
        const nodes = await client.nodes();
        const attached = nodes.filter((node) => node.attached);
        // Refused until the store has been read. A node that dies before that is forgotten, because
        // it was never stored.
        await client.roles();
        return attached.length === this.agents.length;
      });
    });
  }

  /** Asks the agent itself, because the client cannot resolve names. */
  async attached(name: string): Promise<void> {
    await waitFor({ what: `${name} to be attached`, deadlineMs: upWithinMs, everyMs: 100 }, () =>
      this.withClient(async (own) => ((await own.agent()).attached ? true : undefined), name),
    );
  }

  /** From now on the agent's name resolves to this address. */
  move(name: string, address: string): void {
    this.#moved.set(name, address);
    this.#writeHosts();
  }

  start(name: string, bundle = agentBundle): void {
    const agent = this.agent(name);
    const log = openSync(join(agent.dataDir, "agent.log"), "a");
    const configFile = this.#configFile(agent);
    const { preload } = this.options;
    const flags = [...frugalFlags, ...(preload === undefined ? [] : ["--require", preload])];
    const args = [...flags, bundle, "agent", "--config", configFile];
    const [command, ...words] = this.options.named
      ? ([...ownHosts, this.#hostsFile, process.execPath, ...args] as const)
      : ([process.execPath, ...args] as const);
    const child = spawn(command, words, {
      cwd: agent.dataDir,
      detached: this.options.detached ?? false,
      stdio: ["ignore", log, log],
      env: { ...process.env, ...frugalEnvironment },
    });
    closeSync(log);
    this.#running.set(name, child);
  }

  /** Process id of the agent itself. @throws Error if it is not running */
  pid(name: string): number {
    const pid = this.#running.get(name)?.pid;
    if (pid === undefined) throw new Error(`agent ${name} does not run`);
    return pid;
  }

  runs(name: string): boolean {
    return this.#running.has(name);
  }

  signal(name: string, signal: "SIGSTOP" | "SIGCONT"): void {
    if (signal === "SIGSTOP") pauseAgent(this.pid(name));
    else process.kill(this.pid(name), signal);
  }

  /**
   * Resolves when the process has ended, because its ports are in use until then.
   * @throws Error if it is not running
   */
  async kill(name: string): Promise<void> {
    const child = this.#running.get(name);
    if (!child?.kill("SIGKILL")) throw new Error(`agent ${name} does not run`);
    this.#running.delete(name);
    await ended(child);
  }

  agent(name: string): LocalAgent {
    const found = this.agents.find((agent) => agent.name === name);
    if (!found) throw new Error(`there is no agent ${name}`);
    return { ...found, address: this.#moved.get(name) ?? found.address };
  }

  log(name: string): string {
    return readFileSync(join(this.agent(name).dataDir, "agent.log"), "utf8");
  }

  apiOf(name: string): string {
    return `https://${this.agent(name).address}:7440`;
  }

  /** The CA that a separate client needs, besides the token. */
  get ca(): string {
    return this.authority.ca;
  }

  /** Also signs the certificates of agents that a test simulates. @throws Error before `startAll` */
  get authority(): TestAuthority {
    if (!this.#authority) throw new Error("the agents have not been started");
    return this.#authority;
  }

  /** A client for all agents, or for the named ones. */
  client(...names: readonly string[]): ApiClient {
    const asked = names.length > 0 ? names : this.agents.map(({ name }) => name);
    return coveyApi({
      endpoints: asked.map((name) => this.apiOf(name)),
      token: this.token,
      ca: this.ca,
      timeoutMs: this.options.apiTimeoutMs ?? apiTimeoutMs,
    });
  }

  async withClient<T>(use: (client: ApiClient) => Promise<T>, ...names: string[]): Promise<T> {
    const client = this.client(...names);
    try {
      return await use(client);
    } finally {
      client.close();
    }
  }

  /** Waits for a master, because on a busy machine it may just be changing. */
  async master(): Promise<{ readonly name: string; readonly term: number }> {
    return this.withClient((client) =>
      waitFor({ what: "a master", deadlineMs: upWithinMs, everyMs: 50 }, async () => {
        const { master, term } = await client.status();
        return master && { name: master.name, term };
      }),
    );
  }

  /** Runs commands beside this agent, with its configuration. */
  coveyOn(name: string): Covey {
    return coveyCli({
      flags: ["--config", this.#configFile(this.agent(name))],
      launch: (words) =>
        attempt(process.execPath, [agentBundle, ...words], { deadlineMs: commandTimeoutMs }),
    });
  }

  /** The Consul processes of one node, or of all; they outlive their agents. */
  consuls(name?: string): readonly ProcessSeen[] {
    const folder = name === undefined ? this.#root : this.agent(name).dataDir;
    return processesOf(folder).filter(({ command }) => /(^|\/)consul agent /.test(command));
  }

  /**
   * The cluster's running containers as `id startedAt`, sorted: equal lists mean that nothing was
   * restarted.
   */
  containers(node?: string): string[] {
    const filters = [`--filter=label=covey.cluster=${this.cluster}`];
    if (node !== undefined) filters.push(`--filter=label=covey.node=${node}`);
    const ids = docker("ps", "-q", "--no-trunc", ...filters);
    if (ids === "") return [];
    const format = "{{.Id}} {{.State.StartedAt}}";
    return docker("inspect", "--format", format, ...ids.split("\n"))
      .split("\n")
      .sort();
  }

  async close(): Promise<void> {
    for (const child of this.#running.values()) child.kill("SIGKILL");
    await Promise.all([...this.#running.values()].map((child) => ended(child)));
    for (const { pid } of this.consuls()) signalProcess(pid, "SIGKILL");
    const ids = docker("ps", "-aq", "--filter", `label=covey.cluster=${this.cluster}`);
    if (ids !== "") docker("rm", "--force", "--volumes", ...ids.split("\n"));
    await waitFor(
      { what: "Consul to end", deadlineMs: endsWithinMs },
      () => this.consuls().length === 0,
    );
    rmSync(this.#root, { recursive: true, force: true });
  }

  #configFile(agent: LocalAgent): string {
    return join(agent.dataDir, "agent.json");
  }

  /** Written in place, because the file is mounted. */
  #writeHosts(): void {
    const lines = this.agents.map(({ name }) => {
      const agent = this.agent(name);
      return `${agent.address} ${hostOf(agent)}\n`;
    });
    writeFileSync(this.#hostsFile, `127.0.0.1 localhost\n${lines.join("")}`);
  }

  #config(agent: LocalAgent, tls: RawAgentConfig["tls"]): RawAgentConfig {
    const [gossipKey = "", consulGossipKey = ""] = this.#gossipKeys;
    const placeOf = (one: LocalAgent): string => (this.options.named ? hostOf(one) : one.address);
    return {
      cluster: this.cluster,
      node: agent.name,
      address: placeOf(agent),
      voters: Object.fromEntries(
        this.agents.slice(0, this.options.voters).map((one) => [one.name, placeOf(one)]),
      ),
      dataDir: agent.dataDir,
      gossipKey,
      token: this.token,
      tls,
      resources: this.options.resources ?? fewTasks,
      consul: {
        mode: "managed",
        binary: consulBinary(),
        dnsPort: this.options.dnsPort ?? 8600,
        gossipKey: consulGossipKey,
        token: this.consulToken,
        recursors: ["127.0.0.1"],
      },
      mesos: this.options.mesos,
      docker: this.options.docker,
      preset: this.options.preset ?? "local",
      logLevel: this.options.logLevel ?? "debug",
    };
  }
}

/** Runs the following command with this file as its hosts file, without another process. */
export const ownHosts = [
  "unshare",
  "--mount",
  "sh",
  "-c",
  'mount --bind "$0" /etc/hosts && exec "$@"',
] as const;

function hostOf({ name }: LocalAgent): string {
  return `${name}.covey.test`;
}

async function ended(child: ChildProcess): Promise<void> {
  if (child.exitCode === null && child.signalCode === null) await once(child, "exit");
}

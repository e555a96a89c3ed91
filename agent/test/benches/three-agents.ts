import { systemClock } from "../../src/adapters/system/clock";
import { builtInFrameworks } from "../../src/frameworks/built-in";
import { httpsExchange } from "../../src/client/index";
import { ApiClient } from "../../src/contract/index";
import { createApi, type Api, type ApiOptions } from "../../src/api/http/api";
import { compatRoutes } from "../../src/compat/routes/compat-routes";
import { createConsole } from "../../src/api/console/console";
import type { ConsoleFile } from "../../src/contract/console";
import type { TaskRecord } from "../../src/model/task/task";
import type { PlacedTask } from "../../src/ports/forwarding";
import { MemoryDisk } from "../fakes/memory-disk";
import { VirtualClock } from "../fakes/virtual-clock";
import { TestAuthority } from "../fakes/certificates";
import { FakeControl } from "../fakes/control";
import { knownPrincipals } from "../fakes/principals";
import { sampleTask } from "../samples/views";
import { ScriptedExec } from "../fakes/scripted-exec";
import { ScriptedArchive } from "../fakes/scripted-archive";
import { ScriptedOutput } from "../fakes/scripted-output";
import { silentLog } from "../fakes/silent-log";

const names = ["n1", "n2", "n3"] as const;
export type Name = (typeof names)[number];

interface Agent {
  readonly url: string;
  readonly api: Api;
  readonly disk: MemoryDisk;
  /** Starts the API anew, as after a restart of the agent. */
  restart(): Promise<void>;
  readonly control: FakeControl;
  readonly output: ScriptedOutput;
  readonly exec: ScriptedExec;
  /** The tasks whose ports can be forwarded, by id. */
  readonly tasks: Map<string, TaskRecord>;
  readonly archive: ScriptedArchive;
}

/**
 * The APIs of three agents on loopback: n1 is the master, n2 has the task `web.1`, n3 is neither.
 */
export class ThreeAgents {
  readonly token = "the-token-of-this-test";
  /** Empty until a test adds some. */
  readonly principals = knownPrincipals();
  /** The time of the consoles, and their files. */
  readonly clock = new VirtualClock();
  readonly files = new Map<string, ConsoleFile>();
  /** The healthy tasks by their name in the catalog. */
  readonly catalog = new Map<string, readonly PlacedTask[]>();
  readonly #clients: ApiClient[] = [];

  private constructor(
    readonly ca: string,
    private readonly agents: Readonly<Record<Name, Agent>>,
  ) {}

  static async start(options: Partial<ApiOptions> = {}): Promise<ThreeAgents> {
    const authority = await TestAuthority.make();
    const made = new ThreeAgents(authority.ca, {} as Record<Name, Agent>);
    for (const [index, name] of names.entries()) {
      const address = `127.77.5.${20 + index}`;
      const control = new FakeControl(name);
      const output = new ScriptedOutput();
      const exec = new ScriptedExec();
      const tasks = new Map<string, TaskRecord>();
      const archive = new ScriptedArchive();
      const tls = await authority.issue(name, address);
      const { token, principals } = made;
      const world = { control: () => control.control(), token, principals, tls, log: silentLog };
      const disk = new MemoryDisk(made.clock);
      const ofConsole = { clock: made.clock, disk, files: () => made.files };
      const open = async (port: number): Promise<Api> => {
        const api = createApi({
          clock: systemClock,
          ...world,
          ...options,
          frameworks: builtInFrameworks,
          extension: compatRoutes({}),
          output,
          exec,
          forwarding: {
            address,
            tasks: () => [...tasks.values()],
            healthy: (service) => Promise.resolve(made.catalog.get(service) ?? []),
          },
          archive,
          outbox: { clock: systemClock, disk },
          console: (parts) => Promise.resolve(createConsole(parts, ofConsole)),
        });
        await api.listen(address, port);
        return api;
      };
      const api = await open(0);
      const port = api.port();
      const restart = async (): Promise<void> => {
        await agent.api.close();
        agent.api = await open(port);
      };
      const url = `https://${address}:${port}`;
      const agent = { url, api, disk, restart, control, output, exec, tasks, archive };
      Object.assign(made.agents, { [name]: agent });
    }
    made.introduce();
    return made;
  }

  at(name: Name): Agent {
    return this.agents[name];
  }

  client(name: Name, token = this.token): ApiClient {
    const options = { token, exchange: httpsExchange(this.ca), timeoutMs: 10_000 };
    const client = new ApiClient({ ...options, endpoints: [this.at(name).url] });
    this.#clients.push(client);
    return client;
  }

  async close(): Promise<void> {
    for (const client of this.#clients) client.close();
    await Promise.all(names.map((name) => this.at(name).api.close()));
  }

  /** All agents learn of this master at once. undefined: there is none. */
  elect(master: Name | undefined): void {
    const api = master && this.at(master).url;
    for (const name of names) {
      const { control } = this.at(name);
      control.isMaster = name === master;
      control.knownMaster =
        master && api ? { name: master, address: new URL(api).hostname, api } : undefined;
    }
  }

  private introduce(): void {
    this.at("n1").control.taskViews = [{ ...sampleTask("web.1", "web"), node: "n2" }];
    for (const name of names)
      for (const other of names) this.at(other).control.apis.set(name, this.at(name).url);
    this.elect("n1");
    this.at("n2").output.said.set("web.1", ["one\n", "two ü\n"]);
    this.at("n2").exec.tasks.add("web.1");
    this.at("n2").control.taskRoles.set("web.1", "services");
  }
}

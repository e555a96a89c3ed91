import { systemClock } from "../../src/adapters/system/clock";
import { createApi, type Api } from "../../src/api/http/api";
import { compatRoutes } from "../../src/compat/routes/compat-routes";
import { createOperatorApi } from "../../src/compat/mesos/operator/operator-api";
import { createSchedulerApi } from "../../src/compat/mesos/scheduler/scheduler-api";
import type { MediaType } from "../../src/compat/mesos/codec";
import type { MesosOffer, TaskInfo } from "../../src/compat/mesos/messages";
import type { Master } from "../../src/master/master";
import type { Control } from "../../src/ports/control";
import { builtInFrameworks } from "../../src/frameworks/built-in";
import type { LogPart, RootLog } from "../../src/ports/log";
import { TestAuthority } from "../fakes/certificates";
import { FakeControl } from "../fakes/control";
import { type AddedFramework, MasterBench } from "./master-bench";
import { MesosClient, sparkInfo, type MesosServer } from "./mesos-client";
import type { Resources } from "../../src/model/sharing/resources";
import { knownPrincipals } from "../fakes/principals";
import { ScriptedOutput } from "../fakes/scripted-output";
import { nodeInfo, resources } from "../samples/specs";

const token = "the-token-of-this-bench";
/** How many turns of the event loop to wait for something, each one virtual millisecond. */
const patience = 15_000;

type AttributesByNode = Readonly<Record<string, Readonly<Record<string, string>>>>;

/**
 * A real master behind a real HTTPS server, with agents in memory. Time is virtual, the network is
 * not.
 */
export class SchedulerBench {
  readonly cluster: MasterBench;
  readonly agent = new FakeControl("n1");
  readonly principals = knownPrincipals();
  readonly output = new ScriptedOutput();
  readonly warnings: string[] = [];
  /** The end of the master's log. */
  logged: LogPart = { begin: 0, size: 0, data: Buffer.of() };
  /** Whether the log also has what its configuration leaves out. */
  writesAll = false;
  /** The cluster's image for commands. Set it before the first call. */
  commandImage: string | undefined;
  acting: Master;
  isMaster = true;
  #term = 1;
  readonly #clients: MesosClient[] = [];

  private constructor(
    private readonly address: string,
    private readonly tls: { readonly ca: string; readonly cert: string; readonly key: string },
    private readonly api: (bench: SchedulerBench) => Api,
    has: {
      readonly more: Partial<Resources>;
      readonly attributes: AttributesByNode;
      readonly frameworks: readonly AddedFramework[];
    },
  ) {
    this.cluster = new MasterBench("n1", "n2");
    this.cluster.added.push(...has.frameworks);
    for (const agent of this.cluster.agents.values()) {
      agent.resources = resources(has.more);
      agent.attributes = has.attributes[agent.name] ?? {};
    }
    this.acting = this.cluster.master("n1");
    this.listening = this.api(this);
  }

  private readonly listening: Api;

  static async listen(
    address: string,
    more: Partial<Resources> = {},
    attributes: AttributesByNode = {},
    /** Beside those that are built in. */
    frameworks: readonly AddedFramework[] = [],
  ): Promise<SchedulerBench> {
    const tls = await (await TestAuthority.make()).issue("n1", address);
    const bench = new SchedulerBench(
      address,
      tls,
      (own) =>
        createApi({
          clock: systemClock,
          frameworks: [...builtInFrameworks, ...frameworks],
          control: () => own.control(),
          token,
          principals: own.principals,
          tls,
          log: own.log(),
          extension: compatRoutes({
            mesos: {
              "/api/v1/scheduler": () =>
                Promise.resolve(
                  createSchedulerApi({
                    clock: own.cluster.clock,
                    log: own.log(),
                    commandImage: own.commandImage,
                  }),
                ),
              "/api/v1": () =>
                Promise.resolve(
                  createOperatorApi({
                    clock: own.cluster.clock,
                    log: own.log(),
                    output: own.output,
                  }),
                ),
            },
          }),
        }),
      { more, attributes, frameworks },
    );
    await bench.listening.listen(address, 0);
    bench.agent.knownMaster = { name: "n1", address, api: `https://${address}:7440` };
    for (const name of ["n1", "n2"])
      bench.agent.apis.set(name, `https://${nodeInfo(name).address}:7440`);
    bench.acting.start(1);
    bench.cluster.attachAll("n1");
    await bench.cluster.clock.advanceSettled(100);
    return bench;
  }

  get server(): MesosServer & { readonly ca: string } {
    return { host: this.address, port: this.listening.port(), ca: this.tls.ca, token };
  }

  control(): Control {
    return { agent: this.agent, master: this.isMaster ? this.acting.control : undefined };
  }

  client(type?: MediaType, authorization?: string): MesosClient {
    const client = new MesosClient(this.server, type, authorization);
    this.#clients.push(client);
    return client;
  }

  /** A client that has subscribed and was offered both nodes. */
  async subscribed(info = sparkInfo, type?: MediaType): Promise<MesosClient> {
    const client = this.client(type);
    const answer = await this.during(client.subscribe(info));
    if (answer.status !== 200) throw new Error(`${answer.status} ${answer.text}`);
    await this.until("offers", () => (this.offers(client).length > 0 ? true : undefined));
    return client;
  }

  offers(client: MesosClient): MesosOffer[] {
    return client.of("OFFERS").flatMap(({ offers }) => offers.offers ?? []);
  }

  /** Lets time pass until `look` returns something. */
  async until<T>(what: string, look: () => T | undefined): Promise<T> {
    for (let turn = 0; turn < patience; turn += 1) {
      const found = look();
      if (found !== undefined) return found;
      await this.cluster.clock.advanceSettled(1);
    }
    throw new Error(`waited in vain for ${what}`);
  }

  /** Lets time pass while `work` is in progress. */
  async during<T>(work: Promise<T>): Promise<T> {
    let settled = false;
    const done = work.finally(() => (settled = true));
    done.catch(() => undefined);
    await this.until("an answer", () => (settled ? true : undefined));
    return done;
  }

  /** Starts a new term of the same agent. Its streams end. */
  changeMaster(): void {
    this.acting.stop("another is the master");
    this.acting = this.cluster.master("n1");
    this.acting.start(++this.#term);
    this.cluster.attachAll("n1");
  }

  async close(): Promise<void> {
    for (const client of this.#clients) client.close();
    this.acting.stop("the test is over");
    await this.listening.close();
  }

  private log(): RootLog {
    const log: RootLog = {
      writeAll: (on) => void (this.writesAll = on),
      read: () => this.logged,
      debug: () => undefined,
      info: () => undefined,
      warn: (message) => void this.warnings.push(message),
      error: (message, fields) => void this.warnings.push(`${message} ${JSON.stringify(fields)}`),
      with: () => log,
    };
    return log;
  }
}

/** A task as a framework for Docker launches it. */
export function dockerTask(id: string, agent: string, more: Partial<TaskInfo> = {}): TaskInfo {
  return {
    name: id,
    task_id: { value: id },
    agent_id: { value: agent },
    resources: [scalar("cpus", 0.5), scalar("mem", 64)],
    command: { shell: false },
    container: { type: "DOCKER", docker: { image: "web:1" } },
    ...more,
  };
}

export function scalar(name: string, value: number): NonNullable<TaskInfo["resources"]>[number] {
  return { name, type: "SCALAR", scalar: { value } };
}

import "./checked-scheduler";
import { isIPv4, isIPv6 } from "node:net";
import { createHash } from "node:crypto";
import { frameworksWith } from "../../src/frameworks/built-in";
import type { ServicesCommands } from "../../src/frameworks/services/commands";
import { servicesFramework } from "../../src/frameworks/services/services";
import { Master } from "../../src/master/master";
import type { ElectorateDoor } from "../../src/master/operations/voter-changes";
import type { DesiredState } from "../../src/model/desired-state";
import { emptyDesiredState } from "../../src/model/desired-state";
import type { Member, MemberStatus } from "../../src/model/mesh/member";
import { faultDomainOf } from "../../src/model/sharing/offer-wishes";
import type { ServiceSpec } from "../../src/model/service";
import { taskLabels } from "../../src/model/task/task-labels";
import { termsOf } from "../../src/model/task/task";
import type { TaskRecord, TaskSpec } from "../../src/model/task/task";
import type { MasterControl } from "../../src/ports/control";
import type { BuiltInFramework, Framework, FrameworkHost } from "../../src/ports/framework";
import type { AgentMessage, AgentStream, MasterMessage } from "../../src/ports/master-link";
import type { AskSelfTest } from "../../src/ports/self-test";
import { absentAdapters } from "../fakes/framework-adapters";
import { MemoryCatalog } from "../fakes/memory-catalog";
import { MemoryLinks } from "../fakes/memory-gate";
import { version } from "../../src/contract/version";
import type { Store } from "../../src/ports/store";
import { MigratingStore } from "../../src/runtime/migrating-store";
import { MemoryStore } from "../fakes/memory-store";
import { MemoryZone } from "../fakes/memory-zone";
import { ScriptedAuthority } from "../fakes/scripted-authority";
import { RecordedNotices } from "../fakes/recorded-notices";
import { SeededRandom } from "../fakes/seeded-random";
import { silentLog } from "../fakes/silent-log";
import { member, nodeInfo, resources, taskStatus } from "../samples/specs";
import { VirtualClock } from "../fakes/virtual-clock";

/** An agent that obeys at once: every launch runs and is healthy, every kill works. */
export class ObedientAgent {
  readonly tasks = new Map<string, TaskRecord>();
  readonly heard: MasterMessage[] = [];
  resources = resources();
  attributes: Readonly<Record<string, string>> = {};
  publicAddresses: readonly string[] | undefined;
  version = version;
  closed: string | undefined;
  /** The image id that the registry has for each tag. '': no image is pulled. */
  builds = "";
  /** The id of the image that has each tag on this node. '': the agent is too old to report it. */
  tagged = "";
  /** The agent kills nothing: its tasks take their time to end. */
  deaf = false;
  /** Its tasks end before the agent reports that they run. */
  hasty = false;
  /** Called with each message of the master, before the agent obeys it. */
  onMessage: ((message: MasterMessage) => void) | undefined;
  private stream: AgentStream | undefined;

  constructor(
    private readonly links: MemoryLinks,
    readonly name: string,
  ) {}

  attach(address: string): void {
    this.closed = undefined;
    const stream = this.links.dialer(this.name).dial(address, 7441, {
      message: (message) => this.obey(message),
      closed: (reason) => (this.closed = reason),
    });
    this.stream = stream;
    const { resources: offered, attributes, publicAddresses, version: own } = this;
    const node = nodeInfo(this.name, {
      resources: offered,
      attributes,
      publicAddresses,
      version: own,
    });
    stream.send({ kind: "attach", node, tasks: [...this.tasks.values()] });
  }

  /** The node's network is cut: nothing reaches the master. */
  cut(): void {
    this.stream?.close();
    this.stream = undefined;
  }

  say(message: AgentMessage): void {
    this.stream?.send(message);
  }

  private withImage(spec: TaskSpec): TaskSpec {
    if (this.tagged === "") return spec;
    const id = spec.imageBuild?.ids[0] ?? this.tagged;
    return { ...spec, labels: { ...spec.labels, [taskLabels.imageId]: id } };
  }

  private obey(message: MasterMessage): void {
    this.heard.push(message);
    this.onMessage?.(message);
    if (message.kind === "launch") {
      const labels = this.builds && { ...message.spec.labels, [taskLabels.digest]: this.builds };
      const spec = this.withImage(labels ? { ...message.spec, labels } : message.spec);
      const status = taskStatus(spec.id, this.name, "TASK_RUNNING", {
        uuid: uuidOf(spec.id, 1),
        healthy: spec.health && true,
        ...(this.hasty && { state: "TASK_FINISHED", exitCode: 0 }),
      });
      this.tasks.set(spec.id, { spec, status });
      this.say({ kind: "status", spec, status });
    }
    const amended = message.kind === "amend" && this.tasks.get(message.spec.id);
    if (amended) {
      const spec = { ...amended.spec, ...termsOf(message.spec) };
      this.tasks.set(spec.id, { ...amended, spec });
    }
    const task = message.kind === "kill" && !this.deaf ? this.tasks.get(message.taskId) : undefined;
    if (!task) return;
    this.tasks.delete(task.spec.id);
    const uuid = uuidOf(task.spec.id, 2);
    const status = taskStatus(task.spec.id, this.name, "TASK_KILLED", {
      uuid,
      reason: "killed-by-framework",
    });
    this.say({ kind: "status", spec: task.spec, status });
  }
}

/** 16 bytes, as in the uuids that agents give each status. */
function uuidOf(task: string, status: number): string {
  return createHash("md5").update(`${task} ${status}`).digest("hex");
}

/** A framework that a test adds to the built-in ones. */
export type AddedFramework = BuiltInFramework & { begin(host: FrameworkHost): Framework };

/** Masters of a cluster in memory, with its store and agents. */
export class MasterBench {
  readonly clock = new VirtualClock();
  readonly links = new MemoryLinks(this.clock);
  readonly store = new MemoryStore(this.clock);
  readonly catalog = new MemoryCatalog({ clock: this.clock, node: "n1" });
  readonly agents = new Map<string, ObedientAgent>();
  readonly members = new Map<string, Member>();
  readonly deposed: string[] = [];
  readonly swept: string[] = [];
  copy: DesiredState = emptyDesiredState;
  mayAct = true;
  readonly electorate: ElectorateDoor;

  readonly added: AddedFramework[] = [];
  private readonly randoms = new Map<string, SeededRandom>();

  constructor(...nodes: string[]) {
    this.electorate = {
      current: () => ({ term: 0, version: 0, voters: nodes }),
      acknowledged: () => undefined,
      propose: () => "nothing changes here",
      prepare: () => undefined,
    };
    for (const name of nodes) {
      this.members.set(name, member(name));
      this.agents.set(name, new ObedientAgent(this.links, name));
    }
    const removeNode = this.catalog.removeNode.bind(this.catalog);
    this.catalog.removeNode = (node) => {
      this.swept.push(node);
      return removeNode(node);
    };
  }

  readonly notifier = new RecordedNotices();
  readonly authority = new ScriptedAuthority(this.clock);
  /** The zone of every load balancer with `dns`. */
  readonly zone = new MemoryZone();
  readonly zoneSecrets: string[] = [];
  /** Addresses of domains. */
  readonly dns = new Map<string, string[]>();
  /** For the masters that begin later. undefined: nodes have no self-test. */
  askSelfTest: AskSelfTest | undefined;

  /** Once set, later masters migrate the store as an agent does, and call this for its backup. */
  beforeMigration: (() => Promise<void>) | undefined;

  private doorOf(self: string): Store {
    const [store, backUp] = [this.store.door(self), this.beforeMigration];
    const members = (): Member[] => [...this.members.values()];
    return backUp ? new MigratingStore({ store, log: silentLog, members, backUp }) : store;
  }

  master(self: string): Master {
    const { address } = nodeInfo(self);
    // A node's later masters go on with its random numbers, or they would repeat the ids of tasks.
    const random = this.randoms.get(self) ?? new SeededRandom(self);
    this.randoms.set(self, random);
    const builtIn = frameworksWith({
      ...absentAdapters,
      askSelfTest: this.askSelfTest,
      catalog: this.catalog,
      authority: this.authority,
      dns: {
        cluster: "test",
        openZone: (_, secret) => {
          this.zoneSecrets.push(secret);
          return this.zone;
        },
      },
      resolver: {
        resolve: (name) => Promise.resolve(this.dns.get(name)?.filter(isIPv4) ?? []),
        resolveIpv6: (name) => Promise.resolve(this.dns.get(name)?.filter(isIPv6) ?? []),
      },
    });
    return new Master({
      clock: this.clock,
      random,
      log: silentLog,
      store: this.doorOf(self),
      catalog: this.catalog,
      notifier: this.notifier,
      gate: this.links.gate(self, address, 7441),
      self,
      frameworks: (hostOf) =>
        new Map([
          ...builtIn(hostOf),
          ...this.added.map((one) => [one.name, one.begin(hostOf(one.name))] as const),
        ]),
      region: () => faultDomainOf(this.agent(self).attributes)?.region,
      lastDesired: () => this.copy,
      members: () => [...this.members.values()],
      foundingRing: () => ({ version: 0, keys: ["f0".repeat(32)], step: undefined }),
      mayAct: () => this.mayAct,
      electorate: this.electorate,
      handOver: (to) => Promise.resolve({ name: to, term: 2 }),
      onDeposed: (term, reason) => this.deposed.push(`${self} ${term} ${reason}`),
    });
  }

  attachAll(self: string): void {
    for (const agent of this.agents.values()) agent.attach(nodeInfo(self).address);
  }

  turn(master: Master, name: string, status: MemberStatus): void {
    this.members.set(name, member(name, status));
    master.memberChanged(member(name, status));
  }

  tasks(): string[] {
    return [...this.agents.values()].flatMap((agent) => [...agent.tasks.keys()]).sort();
  }

  agent(name: string): ObedientAgent {
    const agent = this.agents.get(name);
    if (!agent) throw new Error(`no agent ${name}`);
    return agent;
  }

  async settled<T>(work: Promise<T>, ms = 100): Promise<T> {
    const caught = work.catch((error: unknown) => error);
    await this.clock.advanceSettled(ms);
    const result = await Promise.race([caught, Promise.resolve("pending")]);
    if (result === "pending") throw new Error(`not settled within ${ms} ms`);
    return work;
  }
}

/** The commands of the services framework. */
export function servicesOf(control: MasterControl): ServicesCommands {
  return control.commandsOf(servicesFramework);
}

/** Three nodes that run the service. The first one is master. */
export async function runningMaster(
  service: ServiceSpec,
): Promise<{ bench: MasterBench; master: Master }> {
  const bench = new MasterBench("n1", "n2", "n3");
  const master = bench.master("n1");
  master.start(1);
  bench.attachAll("n1");
  await bench.clock.advanceSettled(100);
  await bench.settled(servicesOf(master.control).putService(service));
  return { bench, master };
}

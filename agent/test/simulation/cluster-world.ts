import "../benches/checked-scheduler";
import type { ServicesCommands } from "../../src/frameworks/services/commands";
import { servicesOf } from "../benches/master-bench";
import type { Control, MasterControl } from "../../src/ports/control";
import type { ServiceSpec } from "../../src/model/service";
import type { Clock } from "../../src/ports/clock";
import type { NodeOptions } from "../../src/runtime/options";
import { MemoryCatalog, MemoryCatalogWorld } from "../fakes/memory-catalog";
import { MemoryStore } from "../fakes/memory-store";
import { SeededRandom } from "../fakes/seeded-random";
import { quietNetwork, SimulatedNetwork, type NetworkFaults } from "../fakes/simulated-network";
import { inOwnTurn, VirtualClock, stepUntil } from "../fakes/virtual-clock";
import { ClusterAgent, type MoreParts } from "./cluster-agent";
import { storeDoor } from "./cluster-doors";
import { ClusterInvariants } from "./cluster-invariants";
import { ClusterLinks } from "./cluster-links";
import { Machine } from "./cluster-machine";
import { meshPort, nodeOptions } from "./cluster-options";
import type { Life } from "./cluster-process";
import { ClusterRoads } from "./cluster-roads";

export interface ClusterOptions {
  readonly seed: number | string;
  readonly nodes: number;
  /** How many of the first nodes are voters; default 3. */
  readonly voters?: number;
  readonly faults?: NetworkFaults;
  /** Declares nodes by DNS names; default: by addresses. */
  readonly named?: boolean;
  readonly timing?: Pick<NodeOptions, "election" | "membership"> | undefined;
  /** Changes the options of each agent, such as its resources. */
  readonly adjust?: (options: NodeOptions) => NodeOptions;
  /** Checks no invariants, which assume small nodes and would take too long in a large cluster. */
  readonly unchecked?: true;
}

/**
 * A whole cluster in one process and in simulated time: real agents, each with a simulated machine,
 * engine and disk, a shared store and catalog, and a network that can fail. Checks the invariants
 * after every event.
 */
export class ClusterWorld {
  readonly clock = new VirtualClock();
  readonly random: SeededRandom;
  readonly network: SimulatedNetwork;
  readonly links: ClusterLinks;
  readonly store = new MemoryStore(this.clock, 4);
  readonly catalogWorld = new MemoryCatalogWorld();
  readonly invariants: ClusterInvariants;
  readonly names: readonly string[];
  readonly voters: readonly string[];
  /**
   * The voters in the configuration of agents that start from now on. The founders stay the same.
   */
  declared: readonly string[];
  readonly machines = new Map<string, Machine>();
  /** Gives each new agent further parts. */
  equip: ((name: string, life: Life, clock: Clock) => MoreParts) | undefined;
  readonly left = new Set<string>();
  /** The agents that have announced a restart, and have not started again. */
  readonly restarting = new Set<string>();
  private readonly agents = new Map<string, ClusterAgent>();
  private readonly catalogs = new Map<string, MemoryCatalog>();
  readonly roads: ClusterRoads;
  private readonly named: boolean;
  private readonly lives = new Map<string, number>();
  private runningNames: readonly string[] | undefined;
  private readonly check = (): void => {
    if (!this.options.unchecked) this.invariants.check();
  };

  constructor(private readonly options: ClusterOptions) {
    this.random = new SeededRandom(options.seed);
    this.network = new SimulatedNetwork(
      this.clock,
      this.random.fork("network"),
      options.faults ?? quietNetwork,
    );
    this.names = Array.from({ length: options.nodes }, (_, index) => `n${index + 1}`);
    this.voters = this.names.slice(0, options.voters ?? 3);
    this.declared = this.voters;
    this.named = options.named ?? false;
    this.roads = new ClusterRoads(this.names, this.voters, (name) => this.machine(name).up);
    this.links = new ClusterLinks(
      this.clock,
      (a, b) => this.roads.reach(a, b),
      (host) => this.roads.resolve(host),
    );
    this.invariants = new ClusterInvariants(this);
    this.links.onDelivery = (node, message) => this.invariants.delivered(node, message);
    for (const name of this.names) {
      const machine = new Machine(name, this.addressOf(name), this.clock);
      this.machines.set(name, machine);
      if (!options.unchecked) this.invariants.watch(machine);
      const { clock, catalogWorld } = this;
      const catalog = new MemoryCatalog({ clock, node: name, world: catalogWorld, latencyMs: 3 });
      this.catalogs.set(name, catalog);
    }
  }

  /** Starts all nodes within the first second. */
  async startAll(): Promise<void> {
    for (const name of this.names)
      this.clock.after(this.random.between(0, 1000), () => this.startAgent(name));
    await this.advance(1000);
  }

  startAgent(name: string): void {
    const machine = this.machine(name);
    if (this.agents.has(name) || !machine.up) return;
    this.restarting.delete(name);
    const life = (this.lives.get(name) ?? 0) + 1;
    this.lives.set(name, life);
    const { adjust = (options: NodeOptions) => options } = this.options;
    const agent = new ClusterAgent({
      name,
      random: this.random.fork(`${name}#${life}`),
      machine,
      endpoint: { address: this.addressOf(name), port: meshPort },
      network: this.network,
      links: this.links,
      catalog: this.catalog(name),
      store: (clock) => storeDoor(name, this.store, clock, () => this.storeAway(name)),
      resolve: (host) => this.roads.resolve(host),
      invariants: this.invariants,
      more: (...process) => this.equip?.(name, ...process),
      options: adjust(
        nodeOptions(
          {
            name,
            names: this.names,
            voters: this.voters,
            declared: this.declared,
            named: this.named,
            timing: this.options.timing,
            addressOf: (one) => this.addressOf(one),
          },
          () => {
            this.left.add(name);
            this.killAgent(name);
          },
        ),
      ),
    });
    this.agents.set(name, agent);
    this.runningNames = undefined;
    this.invariants.born(name);
    void agent.node.start();
  }

  /** Ends the agent; its containers run on. */
  killAgent(name: string, signal: "SIGKILL" | "SIGTERM" = "SIGKILL"): void {
    const agent = this.agents.get(name);
    if (!agent) return;
    if (signal === "SIGTERM") {
      this.restarting.add(name);
      agent.life.run(() => void agent.node.stop());
    }
    this.agents.delete(name);
    this.runningNames = undefined;
    agent.life.end();
    agent.clock.cut();
    void agent.transport.close();
    this.network.resume(name);
    this.links.died(agent.end);
  }

  /** Cuts the machine's power, which ends the agent and all containers. */
  powerOff(name: string): void {
    const machine = this.machine(name);
    if (!machine.up) return;
    machine.powerOff();
    this.killAgent(name);
    this.roadsChanged();
  }

  powerOn(name: string): void {
    const machine = this.machine(name);
    if (machine.up) return;
    machine.powerOn();
    this.roadsChanged();
    this.startAgent(name);
  }

  /** Stalls the event loop. Afterwards timers run before messages are read, as in Node.js. */
  stall(name: string, ms: number): void {
    const agent = this.agents.get(name);
    if (!agent || agent.clock.stalled) return;
    agent.clock.pause();
    agent.life.pause();
    this.network.pause(name);
    this.clock.after(ms, () => {
      agent.clock.resume();
      agent.life.resume();
      if (this.agents.get(name) === agent) this.network.resume(name);
    });
  }

  /**
   * Holds the node's packets while its timers run, as in Lifeguard's experiments. Links to the
   * master still work.
   */
  slow(name: string, ms: number): void {
    if (this.agents.get(name)?.clock.stalled !== false) return;
    this.network.pause(name);
    this.clock.after(ms, () => this.network.resume(name));
  }

  /** Lets packets and streams pass only within each group. */
  partition(...groups: readonly (readonly string[])[]): void {
    this.network.partition(...groups);
    this.roads.partition(groups);
    this.roadsChanged();
  }

  cutOneWay(from: string, others: readonly string[]): void {
    for (const to of others) this.network.cut(from, to);
    for (const to of others) this.roads.cut(from, to);
    this.roadsChanged();
  }

  isolate(name: string): void {
    const others = this.names.filter((other) => other !== name);
    this.partition([name], others);
  }

  heal(): void {
    this.network.heal();
    this.roads.heal();
    this.roadsChanged();
  }

  /** Lets time pass, and settles promises after each event. */
  advance(ms: number): Promise<void> {
    return inOwnTurn(() => this.step(ms));
  }

  /** Returns how long it took until the condition held; undefined if it never did. */
  async until(holds: () => boolean, limitMs: number, lookMs = 10): Promise<number | undefined> {
    if (holds()) return 0;
    return inOwnTurn(() => stepUntil(this.clock, holds, limitMs, () => this.step(lookMs)));
  }

  /** Waits until `holds` neither throws nor returns false. Resolves to the time that this took. */
  async waitFor(
    what: string,
    holds: () => unknown,
    withinMs = 180_000,
    lookMs = 250,
  ): Promise<number> {
    let why = "";
    const look = (): boolean => {
      try {
        return holds() !== false;
      } catch (error) {
        why = String(error);
        return false;
      }
    };
    const tookMs = await this.until(look, withinMs, lookMs);
    if (tookMs === undefined) throw new Error(`waited in vain for ${what}: ${why}`);
    return tookMs;
  }

  /** Lets time pass until the promise is settled. */
  async settled<T>(promise: Promise<T>, limitMs = 15_000): Promise<T> {
    const progress = { done: false };
    const done = (): void => void (progress.done = true);
    promise.then(done, done);
    if ((await this.until(() => progress.done, limitMs)) === undefined)
      throw new Error(`no answer within ${limitMs} ms`);
    return promise;
  }

  services(): ServicesCommands {
    return servicesOf(this.masterControl());
  }

  async put(spec: ServiceSpec): Promise<void> {
    await this.settled(this.services().putService(spec));
  }

  running(): readonly string[] {
    return (this.runningNames ??= [...this.agents.keys()].sort());
  }

  /** Only for calls from within that agent's process. */
  node(name: string): ClusterAgent["node"] | undefined {
    return this.agents.get(name)?.node;
  }

  control(name: string): Control | undefined {
    return this.agents.get(name)?.node.control();
  }

  term(name: string): number {
    return this.agents.get(name)?.node.term ?? 0;
  }

  acts(name: string): boolean {
    return this.control(name)?.master !== undefined;
  }

  master(): string | undefined {
    return this.running().find((name) => this.acts(name));
  }

  masterControl(): MasterControl {
    const control = this.control(this.master() ?? "")?.master;
    if (!control) throw new Error("there is no master");
    return control;
  }

  machine(name: string): Machine {
    const machine = this.machines.get(name);
    if (!machine) throw new Error(`no machine ${name}`);
    return machine;
  }

  catalog(name: string): MemoryCatalog {
    const catalog = this.catalogs.get(name);
    if (!catalog) throw new Error(`no machine ${name}`);
    return catalog;
  }

  /** The answer of DNS. */
  passing(service: string): string[] {
    return this.catalog("n1").passing(service);
  }

  addressOf(name: string): string {
    return this.roads.addressOf(name);
  }

  /** Gives a machine that is off another address. Its name follows. */
  move(name: string): void {
    this.roads.move(name);
  }

  private step(ms: number): void {
    for (let left = ms; left > 0; left -= 10) {
      this.clock.runSettled(Math.min(10, left), this.check);
    }
  }

  private storeAway(name: string): string | undefined {
    return this.store.away ?? (this.roads.hasQuorum(name) ? undefined : "No cluster leader");
  }

  private roadsChanged(): void {
    for (const name of this.names) this.catalog(name).down = !this.roads.hasQuorum(name);
    this.links.changed();
  }
}

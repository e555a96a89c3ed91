import { errorMessage } from "../../model/error-message";
import type { Member } from "../../model/mesh/member";
import { clusterNetwork } from "../../model/node/cluster-network";
import { sharedRuns } from "../../model/shared-runs";
import type { TaskRecord, TaskSpec } from "../../model/task/task";
import { type Clock, every, type Timer, withinMs } from "../../ports/clock";
import { ContainerError } from "../../ports/containers";
import type { Disk } from "../../ports/disk";
import type { Bridge, Knock, PacketTable, TaskFirewall } from "../../ports/firewall";
import type { Log } from "../../ports/log";
import type { HostOpenings } from "./host-openings";
import { keepFacts, noFacts, readFacts } from "./kept-facts";
import { type FirewallFacts, type FirewallTerms, rulesOf } from "./rules";
import { taskPortsOf } from "../../model/node/task-ports";
import { TrustedNodes } from "./trusted-nodes";

/** How often the rules are compared with the kernel's, and absent voters are knocked at. */
const checkEveryMs = 5000;
const listBridgesEveryMs = 30_000;
/** The agent's start waits this long for voters that may be down. */
const knockPatienceMs = 500;

export interface FirewallWorld {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly log: Log;
  /** undefined: the node closes no ports, and only opens the machine's own firewall. */
  readonly table: PacketTable | undefined;
  readonly openings?: HostOpenings | undefined;
  readonly knock: Knock;
  readonly bridges: () => Promise<readonly Bridge[]>;
}

export interface FirewallOptions extends FirewallTerms {
  /** The declared voters' addresses. Those with a DNS name are trusted when they answer a knock. */
  readonly voters: readonly string[];
  /** The Docker network of tasks that name none. */
  readonly network: string;
  /** The networks that the agent makes: for tasks with aliases, and for the cluster network. */
  readonly ownNetworks?: readonly string[];
  /**
   * How long a node that gets its first firewall learns the members before it closes its ports.
   * The other nodes may have no firewall yet, and so they do not knock. 0: the node is new.
   */
  readonly learnMs: number;
}

/** The node that the firewall protects. */
export interface GuardedNode {
  members(): readonly Member[];
  /** undefined: the node has not found its containers yet. */
  tasks(): readonly TaskRecord[] | undefined;
  /** The addresses or DNS names through which the node finds its cluster. */
  seedHosts(): readonly string[];
  /** The node takes no tasks while there is a reason. */
  lacks(what: "firewall" | "host firewall", reason: string | undefined): void;
}

/**
 * Keeps the node's packet rules as its members and tasks demand. The rules outlive the agent, and
 * the next agent begins with the same facts.
 */
export class Firewall implements TaskFirewall {
  private readonly trusted: TrustedNodes;
  private facts: FirewallFacts;
  private node: GuardedNode | undefined;
  private bridges: readonly Bridge[] | undefined;
  /** The rules in the kernel, and its listing of them. undefined: they must be set. */
  private set: { readonly rules: string; readonly listed: string } | undefined;
  private fault: string | undefined;
  private hostFault: string | undefined;
  private opened: Promise<void> | undefined;
  /** Resolves when rules may be set. */
  private learning: Promise<void> | undefined;
  private learned = (): void => undefined;
  private mustCompare = false;
  private isKept = false;
  private stopped = false;
  private readonly timers: Timer[] = [];

  constructor(
    private readonly world: FirewallWorld,
    private readonly options: FirewallOptions,
  ) {
    const kept = readFacts(world);
    this.facts = kept ?? noFacts;
    this.trusted = new TrustedNodes(world.clock, options.voters);
    this.trusted.remember(this.facts.nodes);
    if (!kept && options.learnMs > 0)
      this.learning = new Promise((resolve) => (this.learned = resolve));
  }

  /** Sets the rules from the last known facts. Call it before anything listens. Never rejects. */
  async close(): Promise<void> {
    if (this.learning) return;
    // A new node must be reachable when it joins. Later agents find the openings in place.
    const isFirstOpening = this.world.openings !== undefined && this.facts === noFacts;
    if (isFirstOpening) await this.listBridges();
    await this.update();
    if (isFirstOpening) await this.opened;
  }

  /** Follows the node from now on, and asks the voters to let it in. */
  async follow(node: GuardedNode): Promise<void> {
    const { clock } = this.world;
    this.node = node;
    if (this.fault !== undefined) node.lacks("firewall", this.fault);
    if (this.hostFault !== undefined) node.lacks("host firewall", this.hostFault);
    this.timers.push(
      every(clock, checkEveryMs, () => this.check()),
      every(clock, listBridgesEveryMs, () => void this.listBridges()),
      clock.after(this.options.learnMs, () => {
        this.learning = undefined;
        this.learned();
      }),
    );
    const begun = [this.listBridges().then(() => this.update()), this.knock(node)];
    await withinMs(clock, knockPatienceMs, Promise.all(begun));
  }

  /** The rules stay. */
  stop(): void {
    this.stopped = true;
    this.world.openings?.stop();
    for (const timer of this.timers) timer.cancel();
  }

  /** The machine at this address has shown a node's certificate. */
  admit(address: string): void {
    this.trusted.knocked(address);
    this.seen(address);
  }

  /** The mesh has news of the member at this address. */
  seen(address: string): void {
    if (!this.facts.nodes.includes(address)) void this.update();
  }

  async beforeStart({ network, container }: TaskSpec): Promise<void> {
    // The task's own network may be new, or made anew with another interface.
    const mayBeNew =
      network === "cluster"
        ? !this.facts.taskBridges.includes(clusterNetwork.bridge)
        : !this.bridges || (container?.network ?? container?.aliases) !== undefined;
    if (network !== "host" && mayBeNew) await this.listBridges();
    await this.update();
    await this.opened;
    if (this.fault !== undefined) throw new ContainerError("refused", this.fault);
  }

  private check(): void {
    this.mustCompare = true;
    if (!this.bridges) void this.listBridges();
    if (this.node) void this.knock(this.node);
    void this.update();
  }

  /** A voter that this node does not see may have forgotten it, or never have known it. */
  private async knock(node: GuardedNode): Promise<void> {
    const absent = new Set(node.seedHosts());
    for (const { status, record } of node.members()) {
      if (status !== "alive") continue;
      absent.delete(record.mesh.address);
      absent.delete(record.host ?? "");
    }
    const knocks = [...absent].map(async (host) => {
      try {
        this.admit(await this.world.knock(host));
      } catch (error) {
        this.world.log.debug("a voter did not answer a knock", { host, why: errorMessage(error) });
      }
    });
    await Promise.all(knocks);
  }

  /** While Docker does not answer, the last known bridges hold. */
  private async listBridges(): Promise<void> {
    this.bridges = await this.world.bridges().catch(() => this.bridges);
  }

  /** Resolves when the rules are as the facts at this moment demand, or cannot be set. */
  private readonly update = sharedRuns(async () => {
    await this.learning;
    if (this.stopped) return;
    try {
      await this.apply();
      this.report(undefined);
    } catch (error) {
      this.set = undefined;
      this.report(`the firewall's rules cannot be set: ${errorMessage(error)}`);
    }
  });

  private async apply(): Promise<void> {
    const { table, log } = this.world;
    const before = JSON.stringify(this.facts);
    this.facts = this.factsNow();
    if (!this.isKept || JSON.stringify(this.facts) !== before) keepFacts(this.world, this.facts);
    this.isKept = true;
    // Not awaited: ufw and firewalld are slow, and must not delay the closing of a port.
    this.opened = this.world.openings?.follow(this.facts).then((fault) => this.reportHost(fault));
    if (!table) return;
    const rules = rulesOf(this.options, this.facts);
    if (rules === this.set?.rules) {
      if (!this.mustCompare) return;
      this.mustCompare = false;
      if ((await table.list().catch(() => undefined)) === this.set.listed) return;
      log.warn("somebody has changed or removed the firewall's rules: setting them again");
    }
    await table.replace(rules);
    this.set = { rules, listed: await table.list() };
  }

  /** The last known facts stand in for those that the node has not found yet. */
  private factsNow(): FirewallFacts {
    const { facts, bridges, node } = this;
    const nodes = this.trusted.addresses(node?.members() ?? []);
    const tasks = node?.tasks();
    const used = this.usedNetworks(tasks);
    const ofTasks = bridges?.filter(({ network, id }) => used.has(network) || used.has(id));
    const areKnown = tasks !== undefined || facts.taskBridges.length === 0;
    return {
      nodes,
      ports: tasks ? taskPortsOf(tasks) : facts.ports,
      bridges: bridges ? devicesOf(bridges) : facts.bridges,
      taskBridges: areKnown && ofTasks ? devicesOf(ofTasks) : facts.taskBridges,
    };
  }

  private usedNetworks(tasks: readonly TaskRecord[] = []): Set<string | undefined> {
    const { network, ownNetworks = [] } = this.options;
    return new Set([network, ...ownNetworks, ...tasks.map(({ spec }) => spec.container?.network)]);
  }

  private reportHost(fault: string | undefined): void {
    if (fault === this.hostFault) return;
    this.hostFault = fault;
    if (fault !== undefined) this.world.log.error(fault);
    this.node?.lacks("host firewall", fault);
  }

  private report(fault: string | undefined): void {
    if (fault === this.fault) return;
    this.fault = fault;
    if (fault === undefined) this.world.log.info("the firewall's rules are set again");
    else this.world.log.error(fault);
    this.node?.lacks("firewall", fault);
  }
}

function devicesOf(bridges: readonly Bridge[]): string[] {
  return bridges.map(({ device }) => device).sort();
}

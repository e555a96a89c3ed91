import { errorMessage } from "../../model/error-message";
import { linkAddress } from "../../model/link-address";
import { sharedRuns } from "../../model/shared-runs";
import { isTerminal, type TaskRecord, type TaskSpec } from "../../model/task/task";
import { type Clock, every, type Timer, withinMs } from "../../ports/clock";
import { ContainerError } from "../../ports/containers";
import type { Disk } from "../../ports/disk";
import type { Bridge, PacketTable, TaskFirewall } from "../../ports/firewall";
import type { WatchInstances, WatchScopes } from "../../ports/links";
import type { Log } from "../../ports/log";
import type { NetworkPlace } from "../../ports/network";
import { type Attempt, readListing } from "./attempts";
import type { LinkFacts, LinkTarget } from "./facts";
import { frontsOf, hasInstances, isEmpty, keepFacts, noFacts, readFacts } from "./facts";
import { placedTaskOf, targetOf, targetsOf } from "./facts";
import { KnownScopes } from "./known-scopes";
import type { NodeServers } from "./network-rules";
import { type LinkPlace, rulesOf } from "./rules";

/** How often the rules are compared with the kernel's and with the node's tasks. */
const checkEveryMs = 5000;
/** A task's start waits this long for the first news of a target or of its scope. Then it starts without. */
const catalogPatienceMs = 5000;

export interface LinksWorld {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly log: Log;
  readonly table: PacketTable;
  readonly watch: WatchInstances;
  readonly watchScopes: WatchScopes;
  /** Called with the connections that the rules of these facts have lately refused. */
  readonly refused: (attempts: readonly Attempt[], facts: LinkFacts) => void;
  readonly bridges: () => Promise<readonly Bridge[]>;
  /** undefined: the node has not found its containers yet. */
  readonly tasks: () => readonly TaskRecord[] | undefined;
  /** undefined: the node has no subnet of the cluster network. */
  readonly network?: () => NetworkPlace | undefined;
}

interface Target {
  facts: LinkTarget;
  /** Resolves when the backends are known. */
  readonly heard: Promise<void>;
  readonly unwatch: () => void;
}

/**
 * Keeps the packet rules that lead the links of the node's tasks to healthy instances, and their
 * fronts to their ports. The rules outlive the agent, and the next agent begins with the same facts.
 * On the cluster network they also isolate the tasks. A node without any of this runs no timer and
 * never calls the packet filter.
 */
export class Links implements TaskFirewall {
  /** The facts on the disk. undefined: the node has no table. */
  private facts: LinkFacts | undefined;
  private readonly targets = new Map<string, Target>();
  private readonly scopes: KnownScopes;
  private bridges: readonly string[];
  /** The rules in the kernel, and its listing of them. undefined: they must be set. */
  private set: { readonly rules: string; readonly listed: Promise<string | undefined> } | undefined;
  /** INVARIANT: the rules are not replaced while it is under way. */
  private listing: Promise<string | undefined> | undefined;
  private fault: string | undefined;
  private mustCompare = false;
  private timer: Timer | undefined;
  private stopped = false;

  constructor(
    private readonly world: LinksWorld,
    private readonly place: LinkPlace & NodeServers,
  ) {
    this.facts = readFacts(world);
    this.bridges = this.facts?.bridges ?? [];
    this.scopes = new KnownScopes(world.watchScopes, this.facts?.network?.scopes, () => {
      void this.update();
    });
  }

  /** Goes on with the last agent's rules, which a reboot has removed from the kernel. */
  start(): void {
    if (this.facts) void this.update();
  }

  /** The rules stay, unless the node leaves its cluster. */
  async stop({ leave }: { readonly leave: boolean }): Promise<void> {
    this.stopped = true;
    this.timer?.cancel();
    this.follow([]);
    this.scopes.follow(undefined);
    // `update` only waits here, for a run that may still set rules.
    if (leave) await this.update().then(() => this.remove());
  }

  async beforeStart(spec: TaskSpec): Promise<void> {
    const names = targetsOf(spec);
    const hasFront = frontsOf(spec).length > 0;
    // A task on a new network must reach the name server behind another task's front.
    if (hasFront || this.hasFronts) await this.listBridges().then(() => this.update());
    if (names.length === 0 && !hasFront && spec.address === undefined) return;
    await this.update();
    const heard = names.map((name) => this.targets.get(name)?.heard ?? Promise.resolve());
    if (this.fault === undefined)
      await this.scopes.whileWaiting(spec, (told) =>
        withinMs(this.world.clock, catalogPatienceMs, Promise.all([...heard, told])),
      );
    await this.update();
    const fault = this.obstacleTo(spec);
    if (fault !== undefined) throw new ContainerError("refused", fault);
  }

  private obstacleTo(spec: TaskSpec): string | undefined {
    const clashes = targetsOf(spec).map((name) => this.clashOf(name));
    return this.fault ?? this.scopes.obstacleTo(spec) ?? clashes.find(Boolean);
  }

  /** The cluster network has changed, or the tasks on it. */
  networkChanged(): void {
    if (this.facts ?? this.world.network?.()) void this.update();
  }

  private get hasFronts(): boolean {
    return (this.facts?.fronts.length ?? 0) > 0;
  }

  /** While Docker does not answer, the last known bridges hold. */
  private async listBridges(): Promise<void> {
    const found = await this.world.bridges().catch(() => undefined);
    if (found) this.bridges = found.map(({ device }) => device).sort();
  }

  private check(): void {
    this.mustCompare = true;
    if (this.hasFronts) void this.listBridges();
    void this.update();
  }

  /** Resolves when the rules are as the facts at this moment demand, or cannot be set. */
  private readonly update = sharedRuns(async () => {
    if (this.stopped) return;
    try {
      await this.apply(this.factsNow());
      this.fault = undefined;
    } catch (error) {
      const fault = `the packet rules for links and for port 53 cannot be set on node '${this.place.node}': ${errorMessage(error)}`;
      if (fault !== this.fault) this.world.log.error(fault);
      this.fault = fault;
      this.set = undefined;
    }
  });

  private async apply(facts: LinkFacts): Promise<void> {
    const { table, log, clock } = this.world;
    this.timer ??= every(clock, checkEveryMs, () => this.check());
    const rules = rulesOf(this.place, facts);
    // New rules begin with empty sets, and a refused client may have ended at once.
    const noted = this.set && rules !== this.set.rules ? this.list() : Promise.resolve();
    // After an unreadable file, the rules in the kernel are all that is known.
    if (isEmpty(facts)) return noted.then(() => this.world.tasks() && this.remove());
    if (JSON.stringify(facts) !== JSON.stringify(this.facts)) keepFacts(this.world, facts);
    this.facts = facts;
    // `nft` has listed the rules while the disk wrote.
    await noted;
    if (rules === this.set?.rules) {
      if (!this.mustCompare) return;
      this.mustCompare = false;
      const [listed, found] = [await this.set.listed, await this.list()];
      if (found !== undefined && found === listed) return;
      log.warn("somebody has changed or removed the rules of links: setting them again");
    }
    await table.replace(rules);
    // A task's start need not wait for the listing.
    this.set = { rules, listed: this.list() };
  }

  /** A listing can take longer than a replacement, so a change shares one that is under way. */
  private list(): Promise<string | undefined> {
    return (this.listing ??= this.read().finally(() => (this.listing = undefined)));
  }

  /** Returns the rules in the kernel, if any, and passes on the attempts that it has noted. */
  private async read(): Promise<string | undefined> {
    const facts = this.facts ?? noFacts;
    const listing = await this.world.table.list().then(readListing, () => undefined);
    if (listing && !this.stopped) this.world.refused(listing.attempts, facts);
    return listing?.rules;
  }

  private async remove(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
    if (!this.facts) return;
    this.facts = this.set = undefined;
    await this.world.table.remove().catch((error: unknown) => {
      this.world.log.warn("cannot remove the rules of links", { error: errorMessage(error) });
    });
    keepFacts(this.world, null);
  }

  /** The last known facts stand in for the tasks until the node has found them. */
  private factsNow(): LinkFacts {
    const kept = this.facts ?? noFacts;
    const live = this.world
      .tasks()
      ?.filter(({ status }) => !isTerminal(status.state))
      .map(({ spec }) => spec);
    this.follow(live?.flatMap(targetsOf) ?? kept.targets.map(({ name }) => name));
    const fronts = live?.flatMap(frontsOf) ?? kept.fronts;
    return {
      targets: [...this.targets.values()].map(({ facts }) => facts),
      fronts,
      bridges: fronts.length > 0 ? this.bridges : [],
      network: this.networkNow(live, kept),
    };
  }

  private networkNow(live: readonly TaskSpec[] | undefined, kept: LinkFacts): LinkFacts["network"] {
    const place = this.world.network?.();
    const tasks = live?.flatMap(placedTaskOf) ?? kept.network?.tasks;
    if (place && tasks) return { ...place, tasks, scopes: this.scopes.follow(place.isolation) };
    // If the network's file is lost, its tasks stay isolated until the master names the subnet.
    return tasks?.length ? kept.network : undefined;
  }

  /** If two targets hash to one address, the earlier target keeps it. */
  private follow(names: readonly string[]): void {
    for (const [name, { unwatch }] of this.targets) {
      if (names.includes(name)) continue;
      unwatch();
      this.targets.delete(name);
    }
    for (const name of names)
      if (!this.targets.has(name) && !this.clashOf(name)) this.targets.set(name, this.watch(name));
  }

  private watch(name: string): Target {
    const kept = this.facts?.targets.find((one) => one.name === name) ?? targetOf(name, []);
    let hear = (): void => undefined;
    const target: Target = {
      facts: kept,
      heard: hasInstances(kept) ? Promise.resolve() : new Promise((resolve) => (hear = resolve)),
      unwatch: this.world.watch(name, (instances) => {
        target.facts = targetOf(name, instances);
        hear();
        void this.update();
      }),
    };
    return target;
  }

  private clashOf(name: string): string | undefined {
    const { cluster, node } = this.place;
    const address = linkAddress(cluster, node, name);
    const other = [...this.targets.keys()].find(
      (one) => one !== name && linkAddress(cluster, node, one) === address,
    );
    if (other === undefined) return undefined;
    return `the links to '${name}' and to '${other}' have the same address on node '${node}' (${address}); rename one of the two services`;
  }
}

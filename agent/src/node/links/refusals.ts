import { linkAddress } from "../../model/link-address";
import { refusesPackets } from "../../model/node/cluster-network";
import { type RefusedLink, refusalMinutes } from "../../model/node/refused-link";
import type { ScopeTable } from "../../model/node/scope-table";
import { sharedRuns } from "../../model/shared-runs";
import type { TaskRecord, TaskSpec } from "../../model/task/task";
import { taskLabels } from "../../model/task/task-labels";
import type { Clock, Timer } from "../../ports/clock";
import type { Attempt } from "./attempts";
import { type LinkFacts, type NetworkFacts, targetsOf } from "./facts";
import type { LinkPlace } from "./rules";

/** A port scan fills neither the memory nor the message to the master. */
const most = { ofGroup: 16, ofNode: 256 };

export interface RefusalsWorld {
  readonly clock: Clock;
  /** undefined: the node has not found its containers yet. */
  readonly tasks: () => readonly TaskRecord[] | undefined;
  /** undefined: the task's container does not run. */
  readonly containerOf: (
    taskId: string,
  ) => Promise<{ readonly addresses: readonly string[] } | undefined>;
  readonly report: (refused: readonly RefusedLink[]) => void;
}

interface Entry {
  link: RefusedLink;
  /** The client's address. undefined: its task was looked for. */
  from: string | undefined;
  /** The links that an isolated client had at its attempt. */
  readonly links?: string | undefined;
  expiry?: Timer;
}

/**
 * Remembers the ports at which links were refused, and the connections that isolated tasks tried
 * without a link. Only the master knows which ports a target declares, and who has an address.
 */
export class Refusals {
  private readonly entries = new Map<string, Entry>();
  private readonly report = sharedRuns(async () => {
    await this.findClients();
    if (!this.stopped) this.world.report([...this.entries.values()].map(({ link }) => link));
  });
  private stopped = false;

  constructor(
    private readonly world: RefusalsWorld,
    private readonly place: LinkPlace,
  ) {}

  /** `facts`: those of the rules that have noted the attempts. */
  saw(attempts: readonly Attempt[], facts: LinkFacts): void {
    if (this.stopped || attempts.length + this.entries.size === 0) return;
    const { cluster, node } = this.place;
    const names = new Map(
      facts.targets.map(({ name }) => [linkAddress(cluster, node, name), name]),
    );
    for (const { from, to, protocol, port } of attempts) {
      const target = names.get(to);
      const unlinked = unlinkedClient(facts, from, target);
      const links = facts.network?.tasks.find(({ address }) => address === from)?.targets.join();
      const link = { target: target ?? to, protocol, port, ...unlinked };
      if (unlinked) this.remember({ link, from: undefined, links });
      else if (target !== undefined) this.remember({ link, from });
    }
    for (const [key, entry] of this.entries)
      if (isMended(entry.link, facts) || hasOtherLinks(entry, facts)) this.forget(key);
  }

  stop(): void {
    this.stopped = true;
    for (const { expiry } of this.entries.values()) expiry?.cancel();
  }

  private remember(fresh: Entry): void {
    const { link } = fresh;
    const key = keyOf(link);
    const entry = this.entries.get(key) ?? fresh;
    if (!this.entries.has(key)) {
      const ofGroup = [...this.entries.values()].filter(
        (one) => groupOf(one.link) === groupOf(link),
      );
      if (ofGroup.length >= most.ofGroup || this.entries.size >= most.ofNode) return;
      this.entries.set(key, entry);
      void this.report();
    }
    entry.expiry?.cancel();
    entry.expiry = this.world.clock.after(refusalMinutes * 60_000, () => this.forget(key));
  }

  private forget(key: string): void {
    this.entries.get(key)?.expiry?.cancel();
    if (this.entries.delete(key)) void this.report();
  }

  private async findClients(): Promise<void> {
    const fresh = [...this.entries.values()].filter(({ from }) => from !== undefined);
    const isSuspect = ({ spec }: TaskRecord): boolean =>
      fresh.some(({ link }) => targetsOf(spec).includes(link.target));
    const byAddress = new Map<string | undefined, TaskSpec>();
    await Promise.all(
      (this.world.tasks() ?? []).filter(isSuspect).map(async ({ spec }) => {
        const found = await this.world.containerOf(spec.id).catch(() => undefined);
        for (const address of found?.addresses ?? []) byAddress.set(address, spec);
      }),
    );
    for (const entry of fresh) {
      const spec = byAddress.get(entry.from);
      if (spec) entry.link = { ...entry.link, client: spec.labels[taskLabels.service] ?? spec.id };
      entry.from = undefined;
    }
  }
}

/** undefined: the client is not isolated, or has a link to the target. */
function unlinkedClient(
  { network }: LinkFacts,
  from: string,
  target: string | undefined,
): Pick<RefusedLink, "client" | "isolation"> | undefined {
  if (!network || network.isolation === "off") return undefined;
  const task = network.tasks.find(({ address }) => address === from);
  if (!task?.isIsolated || task.targets.includes(target ?? "")) return undefined;
  return { client: task.owner, isolation: reported(network) };
}

function reported({ isolation }: NetworkFacts): RefusedLink["isolation"] {
  return refusesPackets(isolation) ? "enforce" : isolation === "report" ? isolation : undefined;
}

function isInOwnScope({ target, port, client = "" }: RefusedLink, table?: ScopeTable): boolean {
  const own = table?.kind === "several" && table.scopes.find((one) => one.owners.includes(client));
  if (!own) return false;
  const hasPort = own.ports.some((one) => one.address === target && one.ports.includes(port));
  return hasPort || own.addresses.includes(target);
}

/** DNS may name a new instance a moment before the rules allow it. */
function isMended(link: RefusedLink, { targets, network }: LinkFacts): boolean {
  const { target, protocol, port, client, isolation } = link;
  if (isolation === undefined) {
    const backends = targets.find(({ name }) => name === target)?.backends ?? [];
    return backends.some((one) => one.protocol === protocol && one.containerPort === port);
  }
  if (!network || isolation !== reported(network)) return true;
  if (isInOwnScope(link, network.scopes)) return true;
  const linked = network.tasks.flatMap((task) => (task.owner === client ? task.targets : []));
  return targets
    .filter(({ name }) => linked.includes(name))
    .some(
      ({ addresses = [], backends }) =>
        addresses.includes(target) ||
        backends.some((one) => one.address === target && one.hostPort === port),
    );
}

/** A deploy has changed the client's links. If one is still missing, the next attempt tells. */
function hasOtherLinks({ link, links }: Entry, { network }: LinkFacts): boolean {
  const own = network?.tasks.filter(({ owner }) => owner === link.client) ?? [];
  return (
    links !== undefined && own.length > 0 && own.every(({ targets }) => targets.join() !== links)
  );
}

/** Each group has its own limit. */
function groupOf({ target, client, isolation }: RefusedLink): string {
  return isolation === undefined ? target : `from ${client}`;
}

function keyOf(link: RefusedLink): string {
  return `${groupOf(link)} ${link.target} ${link.port}/${link.protocol}`;
}

/** Decides which volumes get a standby copy, on which node, and when a copy goes. */
import { olderAgents } from "../../contract/index";
import { grouped } from "../../model/groups";
import { leastOf } from "../../model/scale";
import type { ServiceSpec } from "../../model/service";
import { explainShortage, noResources } from "../../model/sharing/resources";
import { freshMember, type Member, movesToStandby, type Volume } from "../../model/volume/record";
import { explainNode } from "../kit/constraints";
import { listRefusals } from "../kit/refusals";
import { lastingExemptionOf } from "../kit/standby-exemption";
import type { DiskAccount } from "./disk-account";
import type { Registry } from "./registry";
import { hasData } from "./rules";

const firstVersion = { part: "standby", since: "0.6.0" };

export function firstOf({ states: [first = freshMember] }: Volume): Member {
  return first;
}

/** Why the volume gets no standby copy in any cluster. undefined: it should have one. */
export function exemptionOf(volume: Volume, number = 0): string | undefined {
  const member = volume.states[number] ?? freshMember;
  return lastingExemptionOf(volume, number) ?? (hasData(member) ? undefined : "it has no data yet");
}

/** Whether the data that the standby copy follows is known to exist. */
export function hasSource({ master }: Registry, { copy, standby }: Member): boolean {
  return copy !== undefined && !copy.missing && master.isAttached(copy.node) && !standby?.held;
}

/** The volumes that services and jobs tie together. They get their copies on one node, at one moment. */
export function groupsOf({ volumes, host, world }: Registry): (readonly Volume[])[] {
  const ties = new Map<string, string>();
  const rootOf = (name: string): string => {
    const tied = ties.get(name);
    return tied === undefined ? name : rootOf(tied);
  };
  for (const user of [...Object.values(host.desired().services), ...world.jobDefinitions()]) {
    const [first = "", ...rest] = new Set(user.volumes?.map(({ volume }) => rootOf(volume)));
    for (const root of rest) ties.set(root, first);
  }
  const all = [...volumes.values()].filter((one) => firstOf(one).standby ?? !exemptionOf(one));
  all.sort((a, b) => (a.name < b.name ? -1 : 1));
  const keyOf = (one: Volume): string => `${rootOf(one.name)} ${firstOf(one).copy?.node ?? ""}`;
  return [...grouped(all, keyOf).values()];
}

type Node = ReturnType<DiskAccount["free"]>[number];

/**
 * The nodes' room for standby copies at one moment. A copy reserves no disk, so it never keeps anything
 * that is declared from a node. It lives on the disk that nobody has taken, and goes when that shrinks.
 */
export class StandbyPlan {
  private readonly nodes: ReadonlyMap<string, Node>;
  /** By volume. */
  private readonly uses: ReadonlyMap<string, readonly { readonly service: ServiceSpec }[]>;
  /** By node. */
  private readonly takenMiB = new Map<string, number>();

  /** `refusalOf`: why a node has lately failed to keep this volume's copy. */
  constructor(
    private readonly registry: Registry,
    account: DiskAccount,
    private readonly refusalOf: (volume: string, node: string) => string | undefined,
  ) {
    this.nodes = new Map(account.free().map((one) => [one.node, one]));
    this.uses = grouped(
      Object.values(registry.host.desired().services).flatMap((service) =>
        (service.volumes ?? []).map(({ volume }) => ({ volume, service })),
      ),
      ({ volume }) => volume,
    );
    for (const member of [...registry.volumes.values()].map(firstOf))
      if (member.standby && !movesToStandby(member))
        this.take(member.standby.node, member.standby.sizeMiB);
  }

  /** Whether the group's services could start on the node at present. */
  couldRun(group: readonly Volume[], node: string): boolean {
    const services = this.servicesOf(group);
    const need = {
      ...noResources,
      cpus: sum(services.map((one) => one.cpus * leastOf(one))),
      memMiB: sum(services.map((one) => one.memMiB * leastOf(one))),
    };
    const there = this.nodes.get(node);
    return there !== undefined && explainShortage(there.free, need) === undefined;
  }

  /** Another node, on which the group's copies would be of more use. */
  betterThan(group: readonly Volume[], node: string, source: string): string | undefined {
    const choice = this.choose(group, source);
    if (!("node" in choice)) return undefined;
    return !this.nodes.has(node) || this.couldRun(group, choice.node) ? choice.node : undefined;
  }

  /** Why the group's copies must leave the node, which counts as done. undefined: they may stay. */
  evict(group: readonly Volume[], node: string): string | undefined {
    const there = this.nodes.get(node);
    if (!there) return undefined;
    const held = group.flatMap((one) => firstOf(one).standby ?? []);
    const heldMiB = sum(held.filter((one) => one.node === node).map(({ sizeMiB }) => sizeMiB));
    const why = this.explain(group, there, sum(group.map(({ sizeMiB }) => sizeMiB)) - heldMiB);
    if (why !== undefined) this.take(node, -heldMiB);
    return why;
  }

  /** The node for the group's copies. It prefers one on which their services could run at present. */
  choose(group: readonly Volume[], source: string): { node: string } | { reason: string } {
    const agents = [...(this.registry.host.agents?.() ?? [])]
      .filter(([name]) => !this.registry.isGone(name))
      .map(([name, version]) => ({ name, version }));
    const older = olderAgents(firstVersion, agents);
    if (older !== undefined) return { reason: older };
    const sizeMiB = sum(group.map((one) => one.sizeMiB));
    const judged = [...this.nodes.values()]
      .filter(({ node }) => node !== source)
      .map((one) => ({
        node: one.node,
        rule: "volume",
        message:
          this.refusalOf(group[0]?.name ?? "", one.node) ?? this.explain(group, one, sizeMiB) ?? "",
        isShort: !this.couldRun(group, one.node),
        spareMiB: this.spareMiB(one),
      }));
    const [best] = judged
      .filter(({ message }) => message === "")
      .sort((a, b) => Number(a.isShort) - Number(b.isShort) || b.spareMiB - a.spareMiB);
    if (best) this.take(best.node, sizeMiB);
    const why = judged.length > 0 ? `can keep one (${listRefusals(judged)})` : "takes tasks";
    return best ?? { reason: `no other node ${why}` };
  }

  private explain(group: readonly Volume[], node: Node, moreMiB: number): string | undefined {
    const users = [...group, ...this.servicesOf(group)];
    const refused = explainNode(
      users.flatMap(({ constraints }) => constraints),
      node,
    );
    if (refused !== undefined) return `the constraint ${refused}`;
    const lackMiB = Math.ceil(moreMiB - this.spareMiB(node));
    return lackMiB > 0 ? `it lacks ${lackMiB} MiB of free disk` : undefined;
  }

  private servicesOf(group: readonly Volume[]) {
    const uses = group.flatMap(({ name }) => this.uses.get(name) ?? []);
    return [...new Set(uses.map(({ service }) => service))];
  }

  private spareMiB({ node, free }: Node): number {
    return free.diskMiB - (this.takenMiB.get(node) ?? 0);
  }

  private take(node: string, mib: number): void {
    this.takenMiB.set(node, (this.takenMiB.get(node) ?? 0) + mib);
  }
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((a, b) => a + b, 0);
}

/**
 * Gives standby copies their nodes. A complete copy that must change its node stays as the former one
 * until its successor is complete, and becomes the standby copy again if that fails.
 */
import type { Member, Volume } from "../../model/volume/record";
import type { Registry } from "./registry";
import { exemptionOf, firstOf, hasSource, type StandbyPlan } from "./standby-plan";
import { ask, drop, type Group, store } from "./standby-steps";
import { isOutdated, withoutFormerStandby } from "./takeover";

/** Nothing tells this framework when tasks take a node's disk. */
export const lookEveryMs = 10_000;
/** A node that has failed to keep a copy is not asked again for this long. */
const refusedForMs = 600_000;

export const cramped = "its disk is nearly full";

export class StandbyPlaces {
  /** By `VOLUME NODE`. */
  private readonly refusals = new Map<string, { readonly why: string; readonly untilMs: number }>();
  /** By copy: since when its services could not start on its node, monotonic. */
  private readonly awayMs = new Map<string, number>();

  constructor(private readonly registry: Registry) {}

  /** The group's copies leave the node, if they are there. */
  refuse(group: Group, node: string, why: string): void {
    const untilMs = this.registry.host.clock.nowMs() + refusedForMs;
    for (const { name } of group) this.refusals.set(`${name} ${node}`, { why, untilMs });
  }

  refusalOf(volume: string, node: string): string | undefined {
    return this.refusals.get(`${volume} ${node}`)?.why;
  }

  /** A node that returns may have been mended. */
  pardon(node: string): void {
    for (const key of this.refusals.keys()) if (key.endsWith(` ${node}`)) this.refusals.delete(key);
  }

  /** `ids`: the copies that exist. */
  forgetOthers(ids: ReadonlySet<string | undefined>): void {
    for (const id of this.awayMs.keys()) if (!ids.has(id)) this.awayMs.delete(id);
    for (const [key, { untilMs }] of this.refusals)
      if (untilMs <= this.registry.host.clock.nowMs()) this.refusals.delete(key);
  }

  /** Removes the copies that are of no use any more. undefined: there are none. */
  clear(group: Group): Promise<number> | undefined {
    const { registry } = this;
    const lost = group.filter((one) => {
      const { formerStandby } = firstOf(one);
      return formerStandby && registry.isGone(formerStandby.node);
    });
    if (lost.length > 0) return store(registry, lost, withoutFormerStandby);
    const spent = group.filter((one) => this.isSpent(one));
    return spent.length > 0 ? drop(registry, spent) : undefined;
  }

  /** Copies come and go only while all sources exist and rest. undefined: there is nothing to change. */
  rearrange(group: Group, source: string, plan: StandbyPlan): Promise<number> | undefined {
    const rests = (member: Member): boolean => hasSource(this.registry, member) && !member.move;
    if (!group.map(firstOf).every(rests)) return undefined;
    const home = standbyNodeOf(group);
    if (home !== undefined && !this.mustLeave(group, home, plan)) {
      const node = this.betterThan(group, home, plan) ?? home;
      const isThere = group.every((one) => firstOf(one).standby?.node === node);
      return isThere ? undefined : this.place(group, source, node);
    }
    const choice = plan.choose(group, source);
    if ("node" in choice) return this.place(group, source, choice.node);
    this.explain(group, choice.reason);
    const kept = group.filter((one) => firstOf(one).standby);
    return kept.length > 0 ? drop(this.registry, kept) : Promise.resolve(Infinity);
  }

  private isSpent(volume: Volume): boolean {
    const { registry } = this;
    const member = firstOf(volume);
    const { standby, formerStandby } = member;
    if (!standby) return false;
    // A first copy cannot end without its source, but the former one can take over.
    if (formerStandby && !hasSource(registry, member))
      if (registry.master.isAttached(formerStandby.node)) return true;
    return exemptionOf(volume) !== undefined || isOutdated(member) || registry.isGone(standby.node);
  }

  private mustLeave(group: Group, node: string, plan: StandbyPlan): boolean {
    const why = plan.evict(group, node);
    if (why !== undefined) this.refuse(group, node, why);
    return this.refusalOf(group[0]?.name ?? "", node) !== undefined;
  }

  /** A copy waits for a node that is drained, down or too full for its services, because a new one would be sent whole. */
  private betterThan(group: Group, node: string, plan: StandbyPlan): string | undefined {
    const [volume] = group as [Volume];
    const { standby, copy } = firstOf(volume);
    const { id = "" } = standby ?? {};
    const nowMs = this.registry.host.clock.nowMs();
    const sinceMs = plan.couldRun(group, node) ? nowMs : (this.awayMs.get(id) ?? nowMs);
    this.awayMs.set(id, sinceMs);
    const isOverdue = nowMs - sinceMs >= volume.replaceAfterMs + lookEveryMs;
    return isOverdue ? plan.betterThan(group, node, copy?.node ?? "") : undefined;
  }

  /** Gives a copy on the node to each volume of the group that has none there. */
  private async place(group: Group, source: string, node: string): Promise<number> {
    const { registry } = this;
    const coming = group.filter((one) => firstOf(one).standby?.node !== node);
    const unfinished = coming.filter((one) => {
      const { standby } = firstOf(one);
      return standby && !standby.complete;
    });
    if (unfinished.length > 0) return drop(registry, unfinished);
    const refusal = this.refusalOf(group[0]?.name ?? "", source);
    this.explain(coming, refusal && `node ${source} cannot send one: ${refusal}`);
    if (refusal !== undefined) return Infinity;
    for (const end of [source, node]) {
      const { lack, isCramped } = (await ask(registry, [], end)) ?? {};
      const why = lack ?? (isCramped && end === node ? cramped : undefined);
      if (why === undefined) continue;
      this.refuse(group, end, why);
      return 0;
    }
    return store(registry, coming, (member, volume) => ({
      ...member,
      standby: { ...registry.newCopy(volume, node), storage: undefined, of: member.copy?.id ?? "" },
      formerStandby: member.standby,
    }));
  }

  private explain(group: Group, reason: string | undefined): void {
    for (const { name } of group) this.registry.standbyReasons.set(name, reason);
  }
}

/** Volumes that were tied together later may have their copies on several nodes. A complete one wins. */
export function standbyNodeOf(group: Group): string | undefined {
  const all = group.flatMap((one) => firstOf(one).standby ?? []);
  return (all.find(({ complete }) => complete) ?? all[0])?.node;
}

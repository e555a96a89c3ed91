/** Which tasks may be preempted, and the fewest of them that make room for a task. */
import type { Resources } from "../../../model/sharing/resources";
import {
  addResources,
  coversResources,
  holdsPort,
  sumResources,
} from "../../../model/sharing/resources";
import { compareTiers, type Tier } from "../../../model/sharing/room-want";
import type { KernelTask } from "../state";

/** A yielding workload takes only tasks that have run for this long, so that work gets done. */
const fairAfterMs = 60_000;

/** The tasks of one yielding or scaling workload that run on reachable nodes, and that nobody kills. */
export class Tenant {
  readonly tasks = new Set<Takeable>();
  /** The dominant share of the room that is held for it. */
  heldShare = 0;
  /** The number of tasks that are declared. */
  floor = 0;
  private ready = 0;
  private share = 0;
  private readonly byVersion = new Map<string, number>();

  count(task: Takeable, by: 1 | -1): void {
    if (by === 1) this.tasks.add(task);
    else this.tasks.delete(task);
    if (task.isReady) this.ready += by;
    this.share += by * task.share;
    this.byVersion.set(task.version, (this.byVersion.get(task.version) ?? 0) + by);
  }

  /** Its part of the spare capacity. The declared tasks are no part of that. */
  get idleShare(): number {
    const { size } = this.tasks;
    return this.heldShare + (size > this.floor ? (this.share * (size - this.floor)) / size : 0);
  }

  /** Each version keeps the floor, because an update must be able to finish. */
  canSpare({ version, isReady }: Takeable): boolean {
    return (this.byVersion.get(version) ?? 0) > this.floor && (!isReady || this.ready > this.floor);
  }
}

export interface Takeable {
  readonly task: KernelTask;
  readonly tenant: Tenant;
  readonly tier: Exclude<Tier, "declared">;
  readonly version: string;
  readonly isReady: boolean;
  readonly isIdle: boolean;
  readonly ageMs: number;
  /** The dominant share of the task alone. */
  readonly share: number;
  readonly resources: Resources;
}

/** Allows for rounding errors in sums of shares. */
const tiny = 1e-9;

/** Yielding tasks go first, then idle ones, then those of the tenant that has most, then the youngest. */
export function firstToYield(a: Takeable, b: Takeable): number {
  const richer = b.tenant.idleShare - a.tenant.idleShare;
  return (
    compareTiers(b.tier, a.tier) ||
    Number(b.isIdle) - Number(a.isIdle) ||
    (Math.abs(richer) > tiny ? richer : a.ageMs - b.ageMs)
  );
}

export interface Taker {
  readonly need: Resources;
  readonly tenant: Tenant | undefined;
  readonly tier: Tier;
  /** A yielding taker's share with the new task. */
  readonly shareAfter: number;
}

function mayTake({ tenant, tier, shareAfter }: Omit<Taker, "need">, one: Takeable): boolean {
  if (one.tenant === tenant || !one.tenant.canSpare(one)) return false;
  if (compareTiers(tier, one.tier) < 0) return true;
  if (one.tier !== "yielding") return false;
  return one.ageMs >= fairAfterMs && shareAfter <= one.tenant.idleShare - one.share + tiny;
}

/**
 * The tasks that must end so that the taker fits into `free`. Each step takes the task that frees most
 * of what still lacks, an extra one only if no yielding one helps. None stays in the list that could
 * be spared. undefined: they are too few.
 */
export function victimsFor(
  taker: Taker,
  free: Resources,
  on: readonly Takeable[],
): Takeable[] | undefined {
  const { need } = taker;
  const left = on.toSorted(firstToYield);
  const chosen: Takeable[] = [];
  let have = free;
  while (!coversResources(have, need)) {
    const all = left.map((one) => (mayTake(taker, one) ? gainOf(need, have, one.resources) : 0));
    const tier = left[all.findIndex((gain) => gain > 0)]?.tier;
    const gains = all.map((gain, index) => (left[index]?.tier === tier ? gain : 0));
    const most = Math.max(0, ...gains);
    const [next] = most > 0 ? left.splice(gains.indexOf(most), 1) : [];
    if (!next) break;
    next.tenant.count(next, -1);
    chosen.push(next);
    have = addResources(have, next.resources);
  }
  for (const one of chosen) one.tenant.count(one, 1);
  return coversResources(have, need) ? withoutNeedless(need, free, chosen) : undefined;
}

function gainOf(need: Resources, have: Resources, more: Resources): number {
  let gain = 0;
  for (const kind of ["cpus", "memMiB", "gpus"] as const)
    if (need[kind] > have[kind]) gain += Math.min(more[kind], need[kind] - have[kind]) / need[kind];
  for (const { begin, end } of need.ports)
    for (let port = begin; port <= end; port++) if (holdsPort(more.ports, port)) gain++;
  return gain;
}

function withoutNeedless(
  need: Resources,
  free: Resources,
  chosen: readonly Takeable[],
): Takeable[] {
  let kept = [...chosen];
  for (const one of chosen.toReversed()) {
    const others = kept.filter((other) => other !== one);
    if (coversResources(sumResources([free, ...others.map(({ resources }) => resources)]), need))
      kept = others;
  }
  return kept;
}

import type { Resources } from "../../../model/sharing/resources";
import type { Tier } from "../../../model/sharing/room-want";
import { Sweep } from "../../../model/sharing/sweep";
import type { Kept, PoolMembers } from "./kept";

/** Room on a node for one task. Nobody else is offered the node until the hold ends. */
export interface Hold {
  readonly framework: string;
  readonly workload: string;
  readonly part: string;
  readonly node: string;
  readonly need: Resources;
  readonly tier: Tier;
  /** The dominant share of a yielding task; 0 for any other. */
  readonly share: number;
  /** If the room is not free by then, another node is tried. Monotonic. */
  readonly untilMs: number;
  /** The offer of the room, once it is free. */
  offerId?: string;
}

/** A node that has failed a workload is not tried for it again for this long. */
const barredMs = 60_000;
/** This limit holds for each tier. A want costs a look at every node, also if none takes it. */
const wantsPerPlan = 125;

/** Names a service or job among those of all frameworks. */
export function tenantKey({ framework, workload }: Pick<Hold, "framework" | "workload">): string {
  return `${framework}/${workload}`;
}

/** The kernel's memory of the pool. A new master begins without holds, and finds the dying tasks. */
export class PoolState<Task> {
  members: PoolMembers = new Map();
  /** By node: the room that members keep, as of the last round of offers. */
  kept: ReadonlyMap<string, readonly Kept[]> = new Map();
  /** Tasks that yield, and since when this master has known them. */
  readonly yielding = new Map<Task, number>();
  /** The oldest first. */
  readonly holds = new Set<Hold>();
  readonly sweeps: Readonly<Record<Tier, Sweep>> = {
    declared: new Sweep(wantsPerPlan),
    extra: new Sweep(wantsPerPlan),
    yielding: new Sweep(wantsPerPlan),
  };
  plannedMs = -Infinity;
  /** The wants of the last plan, as text. undefined: the cluster has changed since. */
  planned: string | undefined;
  /** When the next plan is due, even if nothing happens. */
  dueMs = Infinity;
  private readonly bars = new Map<string, number>();

  /** The room did not come, or its framework has declined it. */
  bar(hold: Pick<Hold, "framework" | "workload" | "node">, nowMs: number): void {
    for (const [key, untilMs] of this.bars) if (untilMs <= nowMs) this.bars.delete(key);
    this.bars.set(`${tenantKey(hold)} ${hold.node}`, nowMs + barredMs);
  }

  isBarred(tenant: string, node: string, nowMs: number): boolean {
    return this.bars.size > 0 && (this.bars.get(`${tenant} ${node}`) ?? -Infinity) > nowMs;
  }
}

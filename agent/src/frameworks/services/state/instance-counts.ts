import { isDying, isLostSight, isReady, killAgainMs, seenOn } from "../../kit/known-task";
import { NodeCounts } from "../../kit/node-counts";
import type { KnownNodes } from "../../kit/nodes";
import type { Instance } from "./instance";

/**
 * The instances of one service, and how many there are of each kind. The counts are updated with
 * each change, so a decision about a thousand instances takes no longer than one about a single
 * instance. Instances on nodes that are unavailable are in none of the counts.
 */
export class InstanceCounts {
  readonly instances = new Map<string, Instance>();
  /** A kill was requested, or is under way. */
  dying = 0;
  /** Dying, of the current version, on a node that stays. */
  dyingGood = 0;
  /** Of `dying` and of `dyingGood`: those whose kill hangs. */
  hung = 0;
  hungGood = 0;
  /** Not dying: the sum of good and stale instances. */
  alive = 0;
  /** Alive, of the current version, on a node that stays. */
  good = 0;
  goodReady = 0;
  /** Alive, on a draining node whose drain was not cancelled. */
  moving = 0;
  /** Alive and ready, of the current version, on any node. */
  currentReady = 0;
  /** Alive, and waiting to be replaced for its health check. */
  failed = 0;
  readonly nodes = new NodeCounts();
  /** No kill is due again before this. The first may be due later. */
  private againMs = Infinity;

  constructor(
    /** The present version. undefined: nobody wants the service. Only `setVersion` changes it. */
    public version: string | undefined,
    private readonly drained: Pick<KnownNodes, "draining" | "reprieved">,
  ) {}

  /** Adds an instance that is not there yet. */
  add(instance: Instance): void {
    this.instances.set(instance.taskId, instance);
    this.nodes.move(undefined, seenOn(instance));
    this.count(instance, 1);
  }

  remove(instance: Instance): void {
    this.instances.delete(instance.taskId);
    this.nodes.move(seenOn(instance), undefined);
    this.count(instance, -1);
  }

  /** `change` changes the instance in place. */
  alter(instance: Instance, change: (instance: Instance) => void): void {
    const from = seenOn(instance);
    this.count(instance, -1);
    change(instance);
    this.nodes.move(from, seenOn(instance));
    this.count(instance, 1);
  }

  setVersion(version: string | undefined): void {
    if (version === this.version) return;
    const count = this.recounting();
    this.version = version;
    count();
  }

  /**
   * Call it before the set of draining nodes changes, and call the returned function after that.
   */
  recounting(): () => void {
    for (const one of this.instances.values()) this.count(one, -1);
    return () => {
      for (const one of this.instances.values()) this.count(one, 1);
    };
  }

  /** Instances whose kill had no effect and must be requested again. */
  overdue(nowMs: number): Instance[] {
    if (nowMs < this.againMs) return [];
    const found: Instance[] = [];
    this.againMs = Infinity;
    for (const one of this.instances.values()) {
      const dueMs = killAgainMs(one);
      if (dueMs === undefined) continue;
      this.againMs = Math.min(this.againMs, dueMs);
      if (dueMs <= nowMs) found.push(one);
    }
    return found;
  }

  /** When `overdue` may find the next instance. */
  nextAgainMs(): number {
    return this.dying === 0 ? Infinity : this.againMs;
  }

  /** Whether the instance has the current version and stays where it is. */
  isGood({ version, node, leaves }: Instance): boolean {
    return version === this.version && !leaves && !this.drained.draining.has(node);
  }

  /** Whether the instance is counted and nobody kills it. */
  isAlive(one: Instance): boolean {
    return !isLostSight(one) && !isDying(one);
  }

  private isMoving({ node }: Instance): boolean {
    const { draining, reprieved } = this.drained;
    return draining.has(node) && !reprieved.has(node);
  }

  private countDying(one: Instance, isGood: boolean, by: 1 | -1): void {
    this.dying += by;
    if (isGood) this.dyingGood += by;
    if (one.killHangs) this.hung += by;
    if (one.killHangs && isGood) this.hungGood += by;
    if (by === 1) this.againMs = Math.min(this.againMs, killAgainMs(one) ?? Infinity);
  }

  private count(one: Instance, by: 1 | -1): void {
    if (isLostSight(one)) return;
    const good = this.isGood(one);
    if (isDying(one)) {
      this.countDying(one, good, by);
      return;
    }
    this.alive += by;
    if (one.failedCheck) this.failed += by;
    if (this.isMoving(one)) this.moving += by;
    const ready = isReady(one);
    if (ready && one.version === this.version) this.currentReady += by;
    if (!good) return;
    this.good += by;
    if (ready) this.goodReady += by;
  }
}

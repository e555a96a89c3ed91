import type { Offered } from "../../allocation/index";
import {
  coversResources,
  type Resources,
  subtractResources,
  sumResources,
} from "../../../model/sharing/resources";
import { mayUse } from "../../../model/sharing/role";
import { reservedRole } from "../../../model/sharing/portion";
import { type PoolMember, takenBackGraceMs } from "../../../model/sharing/room-want";
import { taskPortions, taskResources } from "../../../model/task/task";
import { taskLabels, workloadOf } from "../../../model/task/task-labels";
import type { KernelState, KernelTask } from "../state";
import { isHeld } from "../task-registry";
import { type Hold, tenantKey } from "./holds";
import { type Takeable, Tenant } from "./victims";

export type PoolMembers = ReadonlyMap<string, PoolMember>;

/** The pool as one plan sees it: who yields, and what will be free when the dying tasks have ended. */
export class Survey {
  /** By node. */
  readonly takeable = new Map<string, Takeable[]>();
  /** Tasks that end within the grace of a taking back, on the nodes that the pool concerns. */
  readonly dying: KernelTask[] = [];
  /** The tasks that this plan takes back, each with the words for its taker. */
  readonly victims = new Map<Takeable, string>();
  private readonly tenants = new Map<string, Tenant>();
  /** By role and class, then by node. */
  private readonly rooms = new Map<string, Map<string, Resources>>();

  constructor(
    private readonly state: KernelState,
    members: PoolMembers,
  ) {
    const { yielding, holds } = state.pool;
    const nodes = new Set([...holds].map(({ node }) => node));
    for (const [task, sinceMs] of yielding) {
      nodes.add(task.node);
      if (!task.unreachable && !isDying(task)) this.enter(task, sinceMs, members);
    }
    for (const node of nodes) this.dying.push(...state.tasksOn(node).filter(endsSoon));
    for (const hold of holds) this.tenant(tenantKey(hold)).heldShare += hold.share;
  }

  tenant(key: string): Tenant {
    const tenant = this.tenants.get(key) ?? new Tenant();
    this.tenants.set(key, tenant);
    return tenant;
  }

  /** Resources that count as free. A firm task also overrides the open offers of external frameworks. */
  returned(isFirm: boolean): Offered[] {
    const offers = [...this.state.offers.values()].map(({ offer }) => offer);
    const open = isFirm ? offers.filter((offer) => isExternal(this.state, offer)) : [];
    return [...open, ...this.dying.map(asOffered)];
  }

  /** By node: what will be free for the built-in framework, beside the room that is held. */
  roomsFor(framework: string, isFirm: boolean): ReadonlyMap<string, Resources> {
    const key = `${framework} ${isFirm}`;
    const known = this.rooms.get(key);
    if (known) return known;
    const { allocator, pool } = this.state;
    const { nodes } = allocator.outlook({ framework, role: framework }, this.returned(isFirm));
    const rooms = new Map(nodes.map(({ node, portions }) => [node, sumResources(portions)]));
    for (const { node, need, offerId } of pool.holds) {
      const room = rooms.get(node);
      if (room && offerId === undefined) rooms.set(node, subtractResources(room, need));
    }
    this.rooms.set(key, rooms);
    return rooms;
  }

  /** The yielding tasks of a node whose resources the framework could use. */
  takeableOn(node: string, framework: string): readonly Takeable[] {
    return (this.takeable.get(node) ?? []).filter(
      ({ task: { spec } }) =>
        spec.portions?.every((one) => mayUse(framework, reservedRole(one))) ?? true,
    );
  }

  noteVictim(victim: Takeable, taker: string): void {
    this.victims.set(victim, taker);
    const { task, tenant } = victim;
    tenant.count(victim, -1);
    this.takeable.set(
      task.node,
      this.takeable.get(task.node)?.filter((one) => one !== victim) ?? [],
    );
    this.dying.push(task);
    this.rooms.clear();
  }

  /** A later victim may have freed so much that an earlier one can stay. */
  spareNeedless(): void {
    for (const victim of [...this.victims.keys()].reverse()) {
      const { task, resources } = victim;
      const slack = this.roomsFor(task.spec.framework, false).get(task.node);
      if (!slack || !coversResources(slack, resources)) continue;
      this.victims.delete(victim);
      this.dying.splice(this.dying.indexOf(task), 1);
      this.rooms.clear();
    }
  }

  noteHold(hold: Hold): void {
    this.tenant(tenantKey(hold)).heldShare += hold.share;
    for (const rooms of this.rooms.values()) {
      const room = rooms.get(hold.node);
      if (room) rooms.set(hold.node, subtractResources(room, hold.need));
    }
  }

  private enter(task: KernelTask, sinceMs: number, members: PoolMembers): void {
    const { spec, status, node } = task;
    const { id, framework, labels } = spec;
    const workload = workloadOf(labels);
    const tenant = this.tenant(tenantKey({ framework, workload }));
    tenant.floor = Math.max(tenant.floor, Number(labels[taskLabels.yields]));
    const resources = taskResources(spec);
    const isChecked = spec.health !== undefined || spec.readiness !== undefined;
    const one = {
      ...{ task, tenant, resources, version: labels[taskLabels.version] ?? "" },
      isReady: status.state === "TASK_RUNNING" && (status.healthy ?? !isChecked),
      isIdle: members.get(framework)?.isIdle?.(workload, id) ?? false,
      ageMs: this.state.at.nowMs - sinceMs,
      share: this.state.allocator.shareOf(resources),
    };
    tenant.count(one, 1);
    this.takeable.set(node, [...(this.takeable.get(node) ?? []), one]);
  }
}

/** Built-in frameworks answer an offer within moments, and may have used it already. */
export function isExternal(
  { frameworks }: KernelState,
  { framework }: Pick<Offered, "framework">,
): boolean {
  return frameworks.get(framework)?.builtIn !== true;
}

export function asOffered({ spec, role, node }: KernelTask): Offered {
  return { framework: spec.framework, role, node, portions: taskPortions(spec) };
}

function isDying({ kill, status }: KernelTask): boolean {
  return kill !== undefined || status.state === "TASK_KILLING";
}

function endsSoon(task: KernelTask): boolean {
  const { kill, status, spec } = task;
  if (!isHeld(task) || !isDying(task)) return false;
  return status.reason === "taken-back" || (kill?.graceMs ?? spec.killGraceMs) <= takenBackGraceMs;
}

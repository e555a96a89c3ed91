import type { Offered } from "../../allocation/index";
import {
  coversResources,
  type Resources,
  subtractResources,
  sumResources,
} from "../../../model/sharing/resources";
import { mayUse } from "../../../model/sharing/role";
import { reservedRole } from "../../../model/sharing/portion";
import { takenBackGraceMs, type Tier } from "../../../model/sharing/room-want";
import { taskPortions, taskResources, usualKillGraceMs } from "../../../model/task/task";
import { taskLabels, workloadOf } from "../../../model/task/task-labels";
import type { KernelState, KernelTask } from "../state";
import { isHeld } from "../task-registry";
import { type Hold, tenantKey } from "./holds";
import { type Claimant, isOwn, type Kept, keptByNode, keptFrom } from "./kept";
import { type Takeable, Tenant } from "./victims";

/** The pool as one plan sees it: who gives way, and what will be free when the dying tasks have ended. */
export class Survey {
  /** By node. */
  readonly takeable = new Map<string, Takeable[]>();
  /** Tasks that are preempted or end soon, on the nodes that the pool concerns. */
  readonly dying: KernelTask[] = [];
  /** The tasks that this plan preempts, each with the words for its taker. */
  readonly victims = new Map<Takeable, string>();
  private readonly tenants = new Map<string, Tenant>();
  /** By role and class, then by node. */
  private readonly rooms = new Map<string, Map<string, Resources>>();
  /** By node: the kept room that no hold stands for. */
  private readonly kept: Map<string, Kept[]>;

  constructor(private readonly state: KernelState) {
    const { yielding, holds, members } = state.pool;
    const nodes = new Set([...holds].map(({ node }) => node));
    for (const [task, sinceMs] of yielding) {
      nodes.add(task.node);
      const floor = Number(task.spec.labels[taskLabels.yields]);
      this.enter(task, { tier: "yielding", floor, sinceMs });
    }
    for (const { floor, taskId, knownSinceMs } of extraTasks(state)) {
      const task = state.tasks.get(taskId);
      if (!task || !isHeld(task) || yielding.has(task)) continue;
      nodes.add(task.node);
      this.enter(task, { tier: "extra", floor, sinceMs: knownSinceMs });
    }
    for (const node of nodes) this.dying.push(...state.tasksOn(node).filter(endsSoon));
    this.kept = keptByNode(members);
    for (const hold of holds) this.noteHold(hold);
  }

  tenant(key: string): Tenant {
    const tenant = this.tenants.get(key) ?? new Tenant();
    this.tenants.set(key, tenant);
    return tenant;
  }

  /** Resources that count as free. A task that does not yield also overrides the open offers of external frameworks. */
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
    const held = [...pool.holds].map(({ node }) => node);
    for (const node of new Set([...this.takeable.keys(), ...held])) {
      const room = rooms.get(node);
      if (room) rooms.set(node, this.lessOverbooked(node, room));
    }
    for (const { node, need, offerId } of pool.holds) {
      const room = rooms.get(node);
      if (room && offerId === undefined) rooms.set(node, subtractResources(room, need));
    }
    this.rooms.set(key, rooms);
    return rooms;
  }

  /** A node's room in `roomsFor`, less the room that is kept for others. */
  besideKept(node: string, room: Resources, claimant: Claimant): Resources {
    const counted = this.kept
      .get(node)
      ?.filter(({ stopping }) => !stopping || this.dying.some(({ spec }) => spec.id === stopping));
    return counted ? subtractResources(room, keptFrom(counted, claimant)) : room;
  }

  /** The longest time that a dying task of the node may take. */
  longestGraceMsOn(node: string): number {
    const there = this.dying.filter((task) => task.node === node);
    return Math.max(takenBackGraceMs, ...there.map((task) => graceMsOf(this.state, task)));
  }

  /** The tasks of a node whose resources the framework could use. */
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
  spareNeedless(tier: Tier): void {
    for (const victim of [...this.victims.keys()].reverse()) {
      const { task, resources } = victim;
      const { framework } = task.spec;
      const room = this.roomsFor(framework, false).get(task.node);
      const slack = room && this.besideKept(task.node, room, { framework, workload: "", tier });
      if (!slack || !coversResources(slack, resources)) continue;
      this.victims.delete(victim);
      this.dying.splice(this.dying.indexOf(task), 1);
      this.rooms.clear();
    }
  }

  noteHold(hold: Hold): void {
    this.tenant(tenantKey(hold)).heldShare += hold.share;
    const kept = this.kept.get(hold.node) ?? [];
    const own = kept.findIndex((one) => isOwn(one, hold));
    if (own !== -1) kept.splice(own, 1);
    for (const rooms of this.rooms.values()) {
      const room = rooms.get(hold.node);
      if (room) rooms.set(hold.node, subtractResources(room, hold.need));
    }
  }

  /** A node that was made smaller may run more than it has. Victims must make up for that first. */
  private lessOverbooked(node: string, room: Resources): Resources {
    const { state } = this;
    const staying = state.tasksOn(node).filter((one) => isHeld(one) && !this.dying.includes(one));
    const used = sumResources(staying.map(({ spec }) => taskResources(spec)));
    const { cpus, memMiB } = subtractResources(
      state.nodes.get(node)?.info?.resources ?? used,
      used,
    );
    return { ...room, cpus: Math.min(room.cpus, cpus), memMiB: Math.min(room.memMiB, memMiB) };
  }

  private enter(
    task: KernelTask,
    { tier, floor, sinceMs }: { tier: Takeable["tier"]; floor: number; sinceMs: number },
  ): void {
    if (task.unreachable || isDying(task)) return;
    const { spec, status, node } = task;
    const { id, framework, labels } = spec;
    const workload = workloadOf(labels);
    const tenant = this.tenant(tenantKey({ framework, workload }));
    tenant.floor = Math.max(tenant.floor, floor);
    const resources = taskResources(spec);
    const isChecked = spec.health !== undefined || spec.readiness !== undefined;
    const one = {
      ...{ task, tenant, tier, resources, version: labels[taskLabels.version] ?? "" },
      isReady: status.state === "TASK_RUNNING" && (status.healthy ?? !isChecked),
      isIdle: this.state.pool.members.get(framework)?.isIdle?.(workload, id) ?? false,
      ageMs: this.state.at.nowMs - sinceMs,
      share: this.state.allocator.shareOf(resources),
    };
    tenant.count(one, 1);
    this.takeable.set(node, [...(this.takeable.get(node) ?? []), one]);
  }
}

function* extraTasks({
  pool,
}: KernelState): Iterable<{ floor: number; taskId: string; knownSinceMs: number }> {
  for (const member of pool.members.values())
    for (const extras of member.extras?.() ?? [])
      for (const { taskId, knownSinceMs } of extras.tasks())
        yield { floor: extras.floor, taskId, knownSinceMs };
}

/** The time from TERM to KILL. Only a task that has agreed to yield gets less than its own. */
export function graceMsOf({ pool }: KernelState, task: KernelTask): number {
  const { kill, spec } = task;
  const most = pool.yielding.has(task) ? takenBackGraceMs : Infinity;
  return kill?.graceMs ?? Math.min(spec.killGraceMs, most);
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

/** Most tasks have the usual grace and end at once on TERM, so their end spares another task. */
function endsSoon(task: KernelTask): boolean {
  const { kill, status, spec } = task;
  if (!isHeld(task) || !isDying(task)) return false;
  const isPreempted = [status.reason, kill?.reason].includes("taken-back");
  return isPreempted || (kill?.graceMs ?? spec.killGraceMs) <= usualKillGraceMs;
}

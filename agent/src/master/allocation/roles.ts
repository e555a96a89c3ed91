import type { ScalarUnits, Scalars } from "./quantity/scalars";
import { addScaled, isZero, scalarsOf, zeroScalars, at, kinds } from "./quantity/scalars";
import type { FairTree } from "./sorter/fair-tree";
import { root } from "./sorter/fair-tree";

/**
 * A role with its quota (Mesos docs/quota.md). Guarantee and limit apply to the role and all roles
 * below it. Scalars are thousandths.
 */
export interface Role {
  readonly path: string;
  readonly parent: Role | undefined;
  /**
   * In the fair tree: `id` is the role, `ownId` the child whose leaves are the role's own
   * frameworks.
   */
  readonly id: number;
  readonly ownId: number;
  readonly children: Set<Role>;
  /** The number of frameworks, weights, reservations and quotas that refer to exactly this role. */
  uses: number;
  /** Zero: no guarantee. */
  guarantee: Scalars;
  /** Infinity: no limit. */
  limit: Scalars;
  /**
   * Unreserved resources that the role and those below it hold, and everything reserved for them,
   * held or not.
   */
  readonly consumed: Scalars;
  /**
   * The unmet part of the guarantees at and below the role: its own or the sum of its children,
   * whichever is larger.
   */
  readonly need: Scalars;
  readonly childNeed: Scalars;
  /** This role and the roles above it that have a limit. */
  limited: readonly Role[];
}

function newRole(
  path: string,
  parent: Role | undefined,
  ids: { readonly id: number; readonly ownId: number },
): Role {
  return {
    path,
    parent,
    ...ids,
    children: new Set(),
    uses: 0,
    guarantee: zeroScalars(),
    limit: zeroScalars().fill(Infinity),
    consumed: zeroScalars(),
    need: zeroScalars(),
    childNeed: zeroScalars(),
    limited: parent?.limited ?? [],
  };
}

/**
 * How much more the role may receive before it reaches its own limit or one above. Infinity: there
 * is no limit.
 */
export function roomUnderLimits(role: Role, k: number): number {
  let room = Infinity;
  for (const one of role.limited) {
    const left = at(one.limit, k) - at(one.consumed, k);
    if (left < room) room = left;
  }
  return room > 0 ? room : 0;
}

/**
 * How much more would count toward a guarantee of the role or one above, without using up what is
 * guaranteed to other children.
 */
export function owed(role: Role, k: number): number {
  let most = 0;
  for (
    let one: Role | undefined = role, below: Role | undefined;
    one;
    below = one, one = one.parent
  ) {
    const promised = at(one.childNeed, k) - (below ? at(below.need, k) : 0);
    const missing = at(one.guarantee, k) - at(one.consumed, k) - promised;
    if (missing > most) most = missing;
  }
  return most;
}

/**
 * How much a role that is owed `due` may receive while all guarantees can still be met. Infinity:
 * none is unmet.
 */
export function roomBesideGuarantees(due: number, available: number, headroom: number): number {
  return headroom > 0 ? due + Math.max(0, available - headroom) : Infinity;
}

export function isOwedAnything(role: Role): boolean {
  for (let k = 0; k < kinds; k++) if (owed(role, k) > 0) return true;
  return false;
}

/**
 * Recomputes the needs from `role` up. `atop`: the sum of all top-level needs, which is the
 * headroom to keep.
 */
function renewNeeds(role: Role, atop: Scalars): void {
  for (let one: Role | undefined = role; one; one = one.parent) {
    const above: Scalars = one.parent?.childNeed ?? atop;
    for (let k = 0; k < kinds; k++) {
      const own = at(one.guarantee, k) - at(one.consumed, k);
      const need = Math.max(0, own, at(one.childNeed, k));
      above[k] = at(above, k) + need - at(one.need, k);
      one.need[k] = need;
    }
  }
}

/** In units. A missing kind has no guarantee or no limit. */
export interface Quota {
  readonly guarantee: ScalarUnits;
  readonly limit: ScalarUnits;
}

/**
 * Sorts before every role name. '.' itself is not a role (Mesos' sorter uses the same name for its
 * virtual leaf).
 */
const ownName = ".";

/** All roles that are in use, with their parents. An unused role is forgotten. */
export class Roles {
  /** The sum of all unmet guarantees. */
  readonly headroom: Scalars = zeroScalars();
  private readonly byPath = new Map<string, Role>();
  private readonly guarantees = new Set<Role>();
  private readonly quotas = new Map<Role, Quota>();
  private readonly weights = new Set<Role>();

  constructor(private readonly tree: FairTree) {}

  find(path: string): Role | undefined {
    return this.byPath.get(path);
  }

  /** Keeps the role until a matching `release`. */
  retain(path: string): Role {
    const role = this.ensure(path);
    role.uses++;
    return role;
  }

  release(role: Role): void {
    role.uses--;
    this.prune(role);
  }

  /** Adds to what the role and all roles above it have consumed. */
  consume(role: Role, what: Scalars, times: 1 | -1): void {
    for (let one: Role | undefined = role; one; one = one.parent)
      addScaled(one.consumed, what, times);
    if (this.guarantees.size > 0) renewNeeds(role, this.headroom);
  }

  /** undefined removes the quota. A limit below current consumption only stops new offers. */
  setQuota(path: string, quota: Quota | undefined): void {
    const role = this.quotas.has(this.ensure(path)) ? this.ensure(path) : this.retain(path);
    if (quota) this.quotas.set(role, quota);
    else this.quotas.delete(role);
    role.guarantee = scalarsOf(quota?.guarantee ?? {});
    role.limit = scalarsOf(quota?.limit ?? {}, Infinity);
    if (isZero(role.guarantee)) this.guarantees.delete(role);
    else this.guarantees.add(role);
    this.renewChains(role);
    renewNeeds(role, this.headroom);
    if (!quota) this.release(role);
  }

  setWeight(path: string, weight: number): void {
    const role = this.weights.has(this.ensure(path)) ? this.ensure(path) : this.retain(path);
    this.weights.add(role);
    this.tree.setWeight(role.id, weight);
    if (weight !== 1) return;
    this.weights.delete(role);
    this.release(role);
  }

  /** Roles with a guarantee of their own. */
  guaranteed(): ReadonlySet<Role> {
    return this.guarantees;
  }

  private ensure(path: string): Role {
    const known = this.byPath.get(path);
    if (known) return known;
    const slash = path.lastIndexOf("/");
    const parent = slash < 0 ? undefined : this.ensure(path.slice(0, slash));
    const id = this.tree.add(parent?.id ?? root, path.slice(slash + 1));
    const role = newRole(path, parent, { id, ownId: this.tree.add(id, ownName) });
    parent?.children.add(role);
    this.byPath.set(path, role);
    return role;
  }

  private prune(role: Role): void {
    if (role.uses > 0 || role.children.size > 0 || !this.tree.isIdle(role.id)) return;
    this.byPath.delete(role.path);
    this.tree.remove(role.ownId);
    this.tree.remove(role.id);
    if (!role.parent) return;
    role.parent.children.delete(role);
    this.prune(role.parent);
  }

  private renewChains(role: Role): void {
    const own = this.quotas.get(role);
    const { limited = [] } = role.parent ?? {};
    role.limited = own && Object.keys(own.limit).length > 0 ? [role, ...limited] : limited;
    for (const child of role.children) this.renewChains(child);
  }
}

import type { Endpoint } from "../../model/mesh/endpoint";
import type { Member, MemberRecord, MemberStatus } from "../../model/mesh/member";
import type { MemberUpdate } from "../../model/mesh/mesh-message";

/**
 * If two claims about a member differ, the one with the higher incarnation wins, then the one with
 * the higher precedence (SWIM 4.2; only the member itself says `left`, and nothing follows it).
 * This is a total order, so all nodes end with the same claim, in whatever order they hear them.
 */
const precedence: Readonly<Record<MemberStatus, number>> = {
  alive: 0,
  suspect: 1,
  dead: 2,
  left: 3,
};

export interface Claim {
  readonly status: MemberStatus;
  readonly incarnation: number;
}

function outranks(one: Claim, other: Claim): boolean {
  if (one.incarnation !== other.incarnation) return one.incarnation > other.incarnation;
  return precedence[one.status] > precedence[other.status];
}

export type MergeDecision =
  | "apply"
  | "ignore"
  /** Two live nodes use one name. The known one keeps it until it is dead or has left. */
  | "conflict";

/** Decides how to treat an update about another member. `current`: this node's own knowledge. */
export function decideMerge(
  current: (Claim & { readonly record: MemberRecord }) | undefined,
  update: MemberUpdate,
): MergeDecision {
  // Unknown dead members stay unknown, or two nodes would return them to each other for ever.
  if (!current) return isGone(update.status) ? "ignore" : "apply";
  const moved = !sameEndpoint(current.record.mesh, update.record.mesh);
  // If a second node with that name leaves or dies, the first one stays.
  if (moved && !mayMove(current)) return update.status === "alive" ? "conflict" : "ignore";
  return outranks(update, current) ? "apply" : "ignore";
}

/** A member that is restarting and no longer answers may return at another address. */
function mayMove({ status, record }: Pick<Member, "status" | "record">): boolean {
  return isGone(status) || (status === "suspect" && record.pausing === true);
}

export function isGone(status: MemberStatus): boolean {
  return status === "dead" || status === "left";
}

export function sameEndpoint(a: Endpoint, b: Endpoint): boolean {
  return a.address === b.address && a.port === b.port;
}

export function isPresent({ status }: Member): boolean {
  return !isGone(status);
}

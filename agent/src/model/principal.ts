import { isInScopes } from "./access/scopes";
import { type RoleAmounts, roleProblem } from "./sharing/role";

/**
 * The rights of a principal in a role: see its frameworks and tasks, register a framework, launch
 * tasks, reserve resources, tear frameworks down. `operate` includes all of these and the right to
 * change the role itself. `escape` lets tasks leave their containers. That concerns all roles, so
 * only `operate` in all roles includes it.
 */
export const rights = [
  "read",
  "register",
  "launch",
  "escape",
  "reserve",
  "teardown",
  "operate",
] as const;
export type Right = (typeof rights)[number];

/** Stands for all roles and for the cluster itself. No role has this name. */
export const everyRole = "/";

/**
 * A client with a token or certificate of its own, and its rights. Contains only digests, never the
 * secrets themselves.
 */
export interface Principal {
  readonly name: string;
  /**
   * The roles for each right. A role includes those below it. A right that is missing is not
   * granted anywhere.
   */
  readonly rights: Readonly<Partial<Record<Right, readonly string[]>>>;
  /** SHA-256 of each of its tokens, in hexadecimal. */
  readonly tokens: readonly string[];
  /** SHA-256 of each of its client certificates (DER), in hexadecimal. */
  readonly certificates: readonly string[];
  /** undefined: its rights apply to all scopes. */
  readonly limits?: Limits | undefined;
  /** undefined: no limit. */
  readonly rate?: CallRate | undefined;
  /**
   * The image for its frameworks' commands that name none. Mesos runs such commands on the node
   * itself. undefined: the cluster's image.
   */
  readonly commandImage?: string | undefined;
  /** A token that the provider has encrypted, and reads back after the loss of its state. */
  readonly sealedToken?: string | undefined;
}

/** The part of the cluster to which a principal's rights apply. */
export interface Limits {
  /** As `scopePattern`. */
  readonly scopes: readonly string[];
  /** The `domains` that its services may have, as `domainPattern`. */
  readonly domains: readonly string[];
  /** The most that all things in its scopes may reserve together. */
  readonly quota: RoleAmounts;
}

/** The rate limit of one principal at one agent. Further calls wait. */
export interface CallRate {
  readonly callsPerSecond: number;
  /** How many calls may wait. More are refused. */
  readonly queue: number;
}

export function rolesWith({ rights: given }: Pick<Principal, "rights">, right: Right): string[] {
  const operated = (given.operate ?? []).filter((one) => right !== "escape" || one === everyRole);
  return [...new Set([...(given[right] ?? []), ...operated])];
}

/** Whether the principal has the right for at least some things of the role. */
export function mayIn(principal: Pick<Principal, "rights">, right: Right, role: string): boolean {
  return rolesWith(principal, right).some((one) => covers(one, role));
}

/** @param thing as the name of `isInScopes`. undefined: the right must hold for all things of the role. */
export function mayFor(
  principal: Pick<Principal, "rights" | "limits">,
  right: Right,
  role: string,
  thing: string | undefined,
): boolean {
  const { limits } = principal;
  const isWithin = !limits || (thing !== undefined && isInScopes(limits.scopes, role, thing));
  return isWithin && mayIn(principal, right, role);
}

function covers(given: string, role: string): boolean {
  return given === everyRole || given === role || role.startsWith(`${given}/`);
}

/** Why a right cannot be granted in this role. undefined: it can. */
export function rightRoleProblem(role: string): string | undefined {
  return role === everyRole ? undefined : roleProblem(role);
}

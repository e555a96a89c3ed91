import { roleProblem } from "./sharing/role";

/**
 * The rights of a principal in a role: see its frameworks and tasks, register a framework, launch
 * tasks, reserve resources, tear frameworks down. `operate` includes all of these and the right to
 * change the role itself.
 */
export const rights = ["read", "register", "launch", "reserve", "teardown", "operate"] as const;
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

/** The rate limit of one principal at one agent. Further calls wait. */
export interface CallRate {
  readonly callsPerSecond: number;
  /** How many calls may wait. More are refused. */
  readonly queue: number;
}

export function mayIn(principal: Pick<Principal, "rights">, right: Right, role: string): boolean {
  const { rights: given } = principal;
  const roles = [...(given[right] ?? []), ...(given.operate ?? [])];
  return roles.some((one) => covers(one, role));
}

function covers(given: string, role: string): boolean {
  return given === everyRole || given === role || role.startsWith(`${given}/`);
}

/** Why a right cannot be granted in this role. undefined: it can. */
export function rightRoleProblem(role: string): string | undefined {
  return role === everyRole ? undefined : roleProblem(role);
}

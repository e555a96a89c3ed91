/** In units: cpus, MiB, pieces. A missing kind has no guarantee or no limit. */
export interface RoleAmounts {
  readonly cpus?: number;
  readonly memMiB?: number;
  readonly diskMiB?: number;
  readonly gpus?: number;
}

/**
 * An operator's settings for a role, which is a path such as `eng/web`. A role without settings has
 * weight 1.
 */
export interface RoleTerms {
  readonly name: string;
  /** The role's share of the cluster relative to other roles that want resources. */
  readonly weight: number;
  /** Set aside for the role, whoever else wants it. */
  readonly guarantee: RoleAmounts;
  /** The role is offered no more than this. */
  readonly limit: RoleAmounts;
}

/** Missing fields stay as they are. */
export type RoleChange = Pick<RoleTerms, "name"> & Partial<RoleTerms>;

/** The role of the built-in framework that runs services. */
export const servicesRole = "services";

const longestRole = 255;

/** Why this cannot be the name of a role. undefined: it can (Mesos src/common/roles.cpp). */
export function roleProblem(name: string): string | undefined {
  if (name === "*") return undefined;
  if (name === "") return "a role must have a name";
  if (name.length > longestRole) return `a role's name must have at most ${longestRole} characters`;
  if (/[\s\p{Cc}\\]/u.test(name))
    return "a role's name must not contain spaces, backslashes or control characters";
  for (const part of name.split("/")) {
    if (part === "") return "a role's name must not begin or end with '/', nor have two in a row";
    if (part === "." || part === ".." || part === "*")
      return `no part of a role's name may be '${part}'`;
    if (part.startsWith("-")) return "no part of a role's name may begin with '-'";
  }
  return undefined;
}

const slash = 47;

/**
 * Resources reserved for a role may be used by that role and those below it (Mesos
 * Resources::allocatableTo).
 */
export function mayUse(role: string, reservedFor: string | undefined): boolean {
  if (reservedFor === undefined || role === reservedFor) return true;
  return role.charCodeAt(reservedFor.length) === slash && role.startsWith(reservedFor);
}

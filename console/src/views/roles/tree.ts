import type { RoleView } from "../../contract";
import { compareNames } from "../../text/words";
import type { Standing } from "../../ui/tone";

export interface RoleRow {
  readonly role: RoleView;
  /** How many listed roles are above it. */
  readonly depth: number;
}

/** Each role is followed by those below it. */
export function roleTree(roles: readonly RoleView[]): RoleRow[] {
  return roles
    .toSorted((a, b) => comparePaths(a.name.split("/"), b.name.split("/")))
    .map((role) => ({
      role,
      depth: roles.filter(({ name }) => role.name.startsWith(`${name}/`)).length,
    }));
}

function comparePaths([a, ...aRest]: string[], [b, ...bRest]: string[]): number {
  if (a === undefined || b === undefined) return Number(b === undefined) - Number(a === undefined);
  return compareNames(a, b) || comparePaths(aRest, bRest);
}

const kinds = ["cpus", "memMiB", "diskMiB", "gpus"] as const;

/** A role either stays within its guarantee, or uses resources that all roles share. */
export function roleStanding({ consumed, guarantee, limit }: RoleView): Standing {
  if (!consumed) return { tone: "idle", label: "Not known yet" };
  const used = kinds.filter((kind) => consumed[kind] > 0);
  if (used.some((kind) => consumed[kind] >= (limit[kind] ?? Infinity)))
    return { tone: "warn", label: "At its limit" };
  const guaranteed = kinds.filter((kind) => guarantee[kind] !== undefined);
  if (guaranteed.length === 0)
    return used.length > 0 ? { tone: "busy", label: "Shares" } : { tone: "idle", label: "Idle" };
  return guaranteed.some((kind) => consumed[kind] > (guarantee[kind] ?? 0))
    ? { tone: "busy", label: "Above guarantee" }
    : { tone: "good", label: "Within guarantee" };
}

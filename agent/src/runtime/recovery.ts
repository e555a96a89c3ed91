import type { RecoveryView } from "../contract/index";
import { majorityOf } from "../model/mesh/electorate";
import type { Member } from "../model/mesh/member";
import { ControlError, type RecoveryOrder } from "../ports/control";

/** This node's knowledge about the voters before a recovery. */
export interface RecoveryFacts {
  readonly self: string;
  /** The present voters. */
  readonly voters: readonly string[];
  readonly members: readonly Member[];
}

/**
 * Returns the voters that the order removes. Throws ControlError `conflict` if it must be refused.
 */
export function checkRecovery(
  { voters: wanted, lost }: RecoveryOrder,
  { self, voters, members }: RecoveryFacts,
): RecoveryView["removed"] {
  const statusOf = (name: string): string =>
    members.find(({ record }) => record.name === name)?.status ?? "unknown";
  const present = (name: string): boolean => ["alive", "suspect"].includes(statusOf(name));
  const removed = voters.filter((name) => !wanted.includes(name));
  const alive = voters.filter(present);
  const refusals: readonly (readonly [boolean, string])[] = [
    [
      alive.length >= majorityOf(voters),
      `${alive.join(", ")} are alive, a majority of ${voters.join(", ")}: they elect a master, and 'covey voters set' changes the voters`,
    ],
    [
      !wanted.includes(self),
      `${self} would not be a voter: run the command on a node that will be one`,
    ],
    ...lost.map(
      (name) => [present(name), `${name} is ${statusOf(name)} in the mesh, not lost`] as const,
    ),
    ...removed
      .filter((name) => !lost.includes(name))
      .map((name) => [true, `${name} is a voter: name it with --lost, or keep it`] as const),
    ...wanted
      .filter((name) => !present(name))
      .map((name) => [true, `${name} is ${statusOf(name)} in the mesh: it cannot vote`] as const),
  ];
  const refusal = refusals.find(([holds]) => holds);
  if (refusal) throw new ControlError("conflict", `nothing is recovered: ${refusal[1]}`);
  return removed;
}

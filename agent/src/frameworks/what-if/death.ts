import { formatDuration } from "../../contract/text/durations";
import type { Effect, Thing } from "../../contract/what-if";
import type { Volumes } from "../kit/volume-places";
import type { Survey } from "./survey";

/** One scenario, as far as it is known before anything is placed. */
export interface Death {
  readonly survey: Survey;
  /** The nodes that die, and those that are away already. */
  readonly dead: ReadonlySet<string>;
  /** Whether a majority of the voters is left. Otherwise there is no master, and nothing starts. */
  readonly hasMaster: boolean;
  /** The volumes after their standby copies have taken over. */
  readonly takenOver: Volumes;
}

export const theMaster: Thing = { kind: "cluster", name: "master" };

export type Verdict = Omit<Effect, keyof Thing>;

/** `n1`, `n1 and n2`. */
export function nodeWords(nodes: Iterable<string>): string {
  const all = [...new Set(nodes)].sort();
  if (all.length > 4) return `${all.length} nodes`;
  return [all.slice(0, -1).join(", "), all.at(-1)].filter(Boolean).join(" and ");
}

/**
 * The verdict for all that waits only for the word that its node is off, because two writers must never
 * exist. The cloud's fence gives that word, or else a person. Such a thing keeps the promise.
 */
export function untilForgotten(
  { survey, dead }: Death,
  nodes: readonly string[],
  reason: string,
): Verdict {
  const afterMs = survey.snapshot.fenceMsOf?.(nodes, dead);
  if (afterMs === undefined) return { outcome: "down", reason, recovery: forgetCommand(nodes) };
  const fenced = `the fence has ${nodeWords(nodes)} powered off after ${formatDuration(afterMs)}`;
  return { outcome: "pauses", reason: `${reason}; ${fenced}` };
}

export function forgetCommand(nodes: Iterable<string>): string {
  return [...new Set(nodes)].map((node) => `covey forget ${node}`).join(" && ");
}

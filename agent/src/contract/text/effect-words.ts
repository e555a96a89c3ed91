/** The words of `covey what-if`, for the command line, the console, deploys and the standing problem. */
import type { Breach, Effect, Loss, Outcome, Thing } from "../what-if";
import { formatDuration } from "./durations";

export const outcomeWords: Readonly<Record<Outcome, string>> = {
  "stays-up": "stays up",
  pauses: "pauses",
  unknown: "unknown",
  "does-not-fit": "does not fit",
  down: "down until someone acts",
};

export function thingKey({ kind, name }: Thing): string {
  return `${kind} ${name}`;
}

export function thingTitle({ kind, name }: Thing): string {
  return kind === "cluster" ? "the master" : `${kind} '${name}'`;
}

export function lossWords(loss: Loss | undefined): string {
  if (!loss) return "nothing";
  const age = loss.ageMs === undefined ? "" : ` (${formatDuration(loss.ageMs)})`;
  return {
    unreplicated: "only writes that no other member has",
    "since-standby": `writes since the standby copy${age}`,
    "since-backup": `writes since the last backup${age}`,
    everything: "everything",
    unknown: "unknown",
  }[loss.kind];
}

/** The cluster survives the death if no thing breaks the promise. */
export function breakersOf({ effects }: { readonly effects: readonly Effect[] }): Effect[] {
  return effects.filter(({ breaksPromise }) => breaksPromise);
}

/** One thing that breaks the promise, with the line that mends it and the one that excuses it. */
export function breachSentence(breach: Breach): string {
  const { nodes, kind, reason, mend, service } = breach;
  const [first, ...others] = nodes;
  const more = others.length === 0 ? "" : ` (or ${others.length} more)`;
  const excused = kind === "domain" ? thingTitle({ kind: "service", name: service ?? "" }) : "it";
  const ways = [
    ...(mend === undefined ? [] : [`To mend it, ${mend}.`]),
    kind === "cluster"
      ? "To accept it, set 'survives: 0' on the cluster"
      : `To accept it, set 'survives: false' on ${excused}`,
  ];
  return `${thingTitle(breach)} would not survive the death of ${first}${more}: ${reason}. ${ways.join(" ")}`;
}

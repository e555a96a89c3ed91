import {
  type Effect,
  type Outcome,
  outcomeWords,
  type Thing,
  thingKey,
  type WhatIfView,
} from "../../contract";
import type { Standing, Tone } from "../../ui/tone";

/** One thing, with the effect of each node's death. A node that does not touch it is absent. */
export interface Row {
  readonly thing: Thing;
  readonly effects: ReadonlyMap<string, Effect>;
}

const standings: Readonly<Record<Outcome, Standing>> = {
  "stays-up": { tone: "good", label: "Stays up" },
  pauses: { tone: "busy", label: "Pauses" },
  unknown: { tone: "idle", label: "Unknown" },
  "does-not-fit": { tone: "warn", label: "Does not fit" },
  down: { tone: "warn", label: "Down" },
};

export function effectStanding(effect: Effect | undefined): Standing {
  const { tone, label } = standings[effect?.outcome ?? "stays-up"];
  const shown: Tone = effect?.breaksPromise ? "bad" : tone;
  return { tone: shown, label: effect?.isExcused ? `${label}, excused` : label };
}

const mildestFirst = Object.keys(outcomeWords);

export function weightOf({ outcome, breaksPromise }: Effect): number {
  return mildestFirst.indexOf(outcome) + (breaksPromise ? mildestFirst.length : 0);
}

/** The thing with the worst effect comes first. */
export function rowsOf({ things, scenarios }: WhatIfView): Row[] {
  const rows = new Map(
    things.map((thing) => [thingKey(thing), { thing, effects: new Map<string, Effect>() }]),
  );
  for (const { nodes, effects } of scenarios)
    for (const effect of effects) rows.get(thingKey(effect))?.effects.set(nodes.join(), effect);
  const worst = ({ effects }: Row): number =>
    Math.max(0, ...Array.from(effects.values(), weightOf));
  return [...rows.values()].sort((a, b) => worst(b) - worst(a));
}

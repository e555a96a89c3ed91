import { computed } from "@preact/signals";
import type { StandingProblem } from "../../contract";
import { live } from "../../live/cluster";
import { groupBy } from "../../live/collections";
import { urgentFirst } from "./standing";

const byThing = computed(() =>
  groupBy(urgentFirst(live.problems.list.value), ({ kind, name }) => `${kind} ${name}`),
);

/** The most urgent first. */
export function problemsOf(kind: StandingProblem["kind"], name: string): StandingProblem[] {
  return byThing.value.get(`${kind} ${name}`) ?? [];
}

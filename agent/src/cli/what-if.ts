import {
  breakersOf,
  lossWords,
  outcomeWords,
  thingKey,
  thingTitle,
} from "../contract/text/effect-words";
import type { Effect, Scenario, WhatIfView } from "../contract/what-if";
import type { Question } from "./question";
import { table } from "./table";

export function whatIfQuestion(nodes: readonly string[]): Question<WhatIfView> {
  return {
    ask: (client, call) => client.whatIf(nodes.length > 0 ? { nodes: nodes.join() } : {}, call),
    show: showWhatIf,
  };
}

export function showWhatIf(view: WhatIfView): string {
  const { away, scenarios } = view;
  const already = away.length > 0 ? [`unavailable already: ${away.join(", ")}\n`] : [];
  return [...already, ...scenarios.map((one) => showScenario(one, view))].join("\n");
}

const worstFirst = Object.keys(outcomeWords).reverse();

function showScenario(scenario: Scenario, { things }: WhatIfView): string {
  const { nodes } = scenario;
  const effects = scenario.effects.toSorted(
    (a, b) => worstFirst.indexOf(a.outcome) - worstFirst.indexOf(b.outcome),
  );
  const head = `If ${nodes.join(" and ")} ${nodes.length > 1 ? "die" : "dies"}, the cluster ${verdictOn(scenario)}.\n`;
  const rows = effects.map((one) => [
    one.kind === "cluster" ? one.name : thingKey(one),
    outcomeWords[one.outcome] + (one.isExcused ? " (excused)" : ""),
    lossWords(one.loss),
    one.reason,
  ]);
  const others = things.length - effects.length;
  return [
    head,
    rows.length > 0 ? table(["OF", "OUTCOME", "LOSES", "WHY"], rows) : "",
    others > 0 ? `${rows.length > 0 ? "All else stays" : "Everything stays"} up untouched.\n` : "",
    ...new Set(effects.flatMap(adviceOf)),
  ].join("");
}

function verdictOn(scenario: Scenario): string {
  if (breakersOf(scenario).length > 0) return "does NOT survive";
  const waits = scenario.effects.some(({ recovery, isExcused }) => recovery && !isExcused);
  return waits ? "survives once you have run the command below" : "survives";
}

/** A thing to which an outage is only passed on has the advice of its cause. */
function adviceOf(effect: Effect): string[] {
  const { mend, recovery, cause } = effect;
  if (cause) return [];
  return [
    ...(mend === undefined ? [] : [`To mend ${thingTitle(effect)}: ${mend}\n`]),
    ...(recovery === undefined ? [] : [`After the death: ${recovery}\n`]),
  ];
}

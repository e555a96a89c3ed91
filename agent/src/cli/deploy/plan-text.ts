/** Writes a plan for the person who approves it. */
import { printable } from "../table";
import { isBetweenStacks, type Plan } from "../terraform/output";
import { consequenceOf, pausesOf } from "./consequences";
import { type Difference, differencesOf, pathText } from "./differences";
import { type Action, type Thing, topOf } from "./things";

/** In the order of the plan, so that the lines which take something away stand next to the question. */
const actionWords: Readonly<Record<Action, { sign: string; verb: string }>> = {
  move: { sign: ">", verb: "move" },
  import: { sign: "<", verb: "import" },
  create: { sign: "+", verb: "add" },
  update: { sign: "~", verb: "change" },
  forget: { sign: ".", verb: "forget" },
  replace: { sign: "!", verb: "replace" },
  delete: { sign: "-", verb: "remove" },
};

/** The provider keeps these for itself. A thing's consequence says what follows from them. */
const bookkeeping = /^(id|effect|\w+_hash|haproxy_config|next_runs)$/;
const differencesMost = 12;

export function planText(plan: Plan, things: readonly Thing[]): string {
  const groups = (Object.keys(actionWords) as Action[])
    .map((action) => ({ action, all: things.filter((one) => one.action === action) }))
    .filter(({ all }) => all.length > 0);
  const lines = groups.flatMap(({ action, all }) =>
    all.toSorted(byTitle).flatMap((one) => linesOf(one, action)),
  );
  const counts = groups.map(({ action, all }) => `${all.length} to ${actionWords[action].verb}`);
  const summary = counts.length > 0 ? `${counts.join(", ")}.` : "Only outputs change.";
  return [...lines, ...outputLines(plan), "", summary, ...pausesOf(things), ""].join("\n");
}

const byTitle = (a: Thing, b: Thing): number =>
  a.title.localeCompare(b.title, "en", { numeric: true });

function linesOf(thing: Thing, action: Action): string[] {
  const isLost = action === "create" && thing.drift === true;
  const remarks = [
    consequenceOf(thing),
    ...thing.remarks,
    isLost && "it was deleted outside this program",
  ].filter(Boolean);
  const { sign, verb } = actionWords[action];
  const head = `${sign} ${verb} ${thing.title}${remarks.length > 0 ? `: ${printable(remarks.join("; "))}` : ""}`;
  const shown = thing.differences.filter(
    (one) => !thing.type.startsWith("covey_") || !bookkeeping.test(String(topOf(one))),
  );
  const lines = shown.slice(0, differencesMost).map((one) => differenceText(one, thing));
  const rest = shown.length - lines.length;
  if (rest > 0) lines.push(`and ${rest} more, which --verbose shows`);
  return [head, ...lines.map((line) => `      ${line}`)];
}

function differenceText(one: Difference, { drift }: Thing): string {
  const isDrift = drift !== true && drift.has(topOf(one));
  return `${pathText(one.path)}: ${one.text}${isDrift ? " (it was changed outside this program)" : ""}`;
}

function outputLines({ output_changes: changes = {} }: Plan): string[] {
  return Object.entries(changes)
    .filter(([, { actions }]) => actions[0] !== "no-op")
    .map(([name, change]) => {
      const action = change.actions[0] as Action;
      const [only, other] = action === "update" ? differencesOf(change) : [];
      const { sign, verb } = actionWords[action];
      if (isBetweenStacks(name)) return `${sign} ${verb} a value that another stack reads`;
      return `${sign} ${verb} output ${printable(name)}${only?.path.length === 0 && !other ? `: ${only.text}` : ""}`;
    });
}

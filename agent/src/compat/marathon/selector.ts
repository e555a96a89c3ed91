/** Marathon's label selectors (LabelSelectorParsers.scala), such as `tier in (web, db), env != test`. */
import { clip } from "../mesos/refusal";
import { MarathonRefusal } from "./refusal";

type Labels = Readonly<Record<string, string>>;

const word = String.raw`(?:\\.|[\w.-])+`;
const term = new RegExp(
  String.raw`\s*(${word})(?:\s*(==|!=)\s*(${word})|\s+(in|notin)\s*\(((?:\\.|[^\\)])*)\))?\s*(?:,|$)`,
  "y",
);

/** Each term needs its label to exist, also `!=` and `notin`. Throws MarathonRefusal. */
export function readSelector(text: string): (labels: Labels) => boolean {
  const tests: ((labels: Labels) => boolean)[] = [];
  for (let at = 0; at < text.length; at = term.lastIndex) {
    term.lastIndex = at;
    const [, key, sign, value, operator = sign, list = value] = term.exec(text) ?? [];
    if (key === undefined)
      throw new MarathonRefusal(
        400,
        `label '${clip(text)}' must be terms such as KEY, KEY==VALUE, KEY!=VALUE, KEY in (A, B) or KEY notin (A, B), joined by commas`,
      );
    const name = unescaped(key);
    const values = list?.match(new RegExp(word, "g"))?.map(unescaped) ?? [];
    const isWanted = operator === "==" || operator === "in";
    tests.push(
      (labels) => Object.hasOwn(labels, name) && values.includes(labels[name] ?? "") === isWanted,
    );
  }
  return (labels) => tests.every((test) => test(labels));
}

function unescaped(text: string): string {
  return text.replaceAll(/\\(.)/g, "$1");
}

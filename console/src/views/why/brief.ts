/**
 * The master words its sentences for a terminal, with ids, lists of nodes and commands. The console
 * has tables and buttons for those, so a headline keeps only the cause.
 */
const shortenings: readonly (readonly [whole: RegExp, brief: string])[] = [
  [/^(.*?no node[^:]*): ([\w.-]+): ([^;]*?)(?:;|\. [A-Z]).*$/s, "$1. On $2: $3"],
  [
    /^instances of '.*?' end again and again, (\d+) so far; the last: (.*) \(task \S+ on (\S+)\);.*$/s,
    "instances end again and again, $1 so far. The last, on $3: $2",
  ],
  [/^run \S+ failed: /, "its last run failed: "],
  [/^run \S+ finds no node: .*$/, "its run waits, because no node takes its container"],
];

/** A sentence of another form stays whole. */
export function inBrief(text: string): string {
  const found = shortenings.find(([whole]) => whole.test(text));
  return found ? text.replace(found[0], found[1]) : text;
}

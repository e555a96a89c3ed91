import { isInScopes } from "../../../src/model/access/scopes";
import { serviceOf } from "../../../src/model/task/output-copies";
import { dayMs, weekMs } from "../../../src/ports/history";
import type { FoundLine, KeptLine, LogQuestion, LogSearch } from "../../../src/ports/log-search";
import { outputTimeOf } from "../../../src/ports/output-copies";
import type { Scene } from "./scene";

const everyMs = 1_200_000;

type Line = KeptLine & Pick<FoundLine, "task" | "node">;

/** A made-up week of output for one instance of each service. It answers only with the newest first. */
export function pastLogs(scene: Scene): LogSearch {
  const nowMs = Date.now();
  const page: LogSearch["page"] = (question) => {
    const { cursor = "0", limit = 1000 } = question;
    const all = [...outputsOf(scene, nowMs)]
      .filter(([name]) => isAmong(name, question.names ?? "*") && !isAmong(name, question.except))
      .filter(([name]) => !question.scopes || isInScopes(question.scopes, "services", name))
      .flatMap(([, lines]) => matchesIn(lines, question))
      .sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
    const end = parseInt(cursor) + limit;
    const lines = all.slice(end - limit, end);
    const more = end < all.length && { next: `${end}~~`, reached: lines.at(-1)?.time };
    return Promise.resolve({ lines, ...more, gaps: scene.logged?.gaps ?? [], tasks: [] });
  };
  return { page };
}

function outputsOf({ world, programOf, logged }: Scene, nowMs: number): Map<string, Line[]> {
  const outputs = new Map<string, Line[]>();
  for (const node of world.names)
    for (const { spec, state } of world.machine(node).engine.all()) {
      const service = serviceOf(spec);
      if (service === undefined || state !== "running" || outputs.has(service)) continue;
      const lineOf = (atMs: number, text = ""): Line => ({
        task: spec.id,
        node,
        time: outputTimeOf(atMs),
        stream: text.startsWith("!") ? "stderr" : "stdout",
        text: text.replace(/^!/, ""),
      });
      const { lines } = programOf(spec);
      const usual = Array.from({ length: weekMs / everyMs }, (_none, at) =>
        lineOf(nowMs - weekMs + at * everyMs, lines[at % lines.length]),
      );
      const incident = (logged?.incidents[service] ?? []).map((text, at) =>
        lineOf(nowMs - dayMs / 4 + at + 1, text),
      );
      outputs.set(
        service,
        [...usual, ...incident].sort((a, b) => a.time.localeCompare(b.time)),
      );
    }
  return outputs;
}

function isAmong(name: string, names = ""): boolean {
  return names
    .split(",")
    .some((one) => (one.endsWith("*") ? name.startsWith(one.slice(0, -1)) : name === one));
}

function matchesIn(lines: readonly Line[], question: LogQuestion): FoundLine[] {
  const { grep = "", ignoreCase, since = "0", until = "9", context = 0 } = question;
  const fold = (text: string): string => (ignoreCase ? text.toLowerCase() : text);
  const found = [...lines.entries()].filter(
    ([, { time, text }]) => time >= since && time < until && fold(text).includes(fold(grep)),
  );
  return found.map(([at, line], index) => ({
    ...line,
    before: lines.slice(Math.max(at - context, (found[index - 1]?.[0] ?? -1) + 1), at),
    after: lines.slice(at + 1, Math.min(at + 1 + context, found[index + 1]?.[0] ?? Infinity)),
  }));
}

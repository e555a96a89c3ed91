/** From the fields of the search's form, which the address holds, to the API's query. */
import { namesInScope, type Workload } from "../../contract";
import type { LogSearchFields } from "../../route/links";
import { asTyped, readTime } from "../../ui/typed-times";

type Fields = Required<LogSearchFields>;

export interface Question {
  readonly query: Readonly<Record<string, string>>;
  /** The matches that are fetched before the reader must ask for older ones. */
  readonly matchesAtOnce: number;
}

const linesAtOnce = 1000;
const matchesAtOnceMax = 200;

/** @throws Error if a field is wrong */
export function questionOf(
  fields: Fields,
  workloads: readonly Workload[],
  nowMs: number,
): Question {
  const { grep, ignoreCase, context, since, until } = pinned(fields, nowMs);
  const all = { ...namesOf(fields, workloads), grep, ignoreCase, context, since, until };
  const given = Object.entries(all).filter(([, value]) => value !== "");
  const linesOfMatch = 1 + 2 * (Number(context) || 0);
  return {
    query: { ...Object.fromEntries(given), order: "newest" },
    matchesAtOnce: Math.min(matchesAtOnceMax, Math.ceil(linesAtOnce / linesOfMatch)),
  };
}

/** The same search with times that mean the same tomorrow and in another zone. Throws as `questionOf`. */
export function pinned(fields: Fields, nowMs: number): Fields {
  // The page's clock moves once a second, and `now` must not lose the last lines.
  const wholeMs = Math.ceil(nowMs / 1000) * 1000;
  const read = (field: string, text: string) =>
    text.trim() === "" ? "" : readTime(field, text, wholeMs);
  const [since, until] = [read("Since", fields.since), read("Until", fields.until)];
  if (Date.parse(since) >= Date.parse(until))
    throw new Error(`Since (${asTyped(since)}) must be earlier than Until (${asTyped(until)})`);
  return { ...fields, since, until };
}

function namesOf({ name, scope }: Fields, workloads: readonly Workload[]): Record<string, string> {
  const { names = "", except = "" } =
    name !== "" || scope === "" ? { names: name } : namesInScope(scope, workloads);
  return { names, except };
}

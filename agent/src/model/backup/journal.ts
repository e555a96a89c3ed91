/** The writes of a restore. They lie in the store until all are done, so any master can finish them. */
import type { DesiredChange, DesiredState } from "../desired-state";
import { jsonInPieces } from "../json-pieces";

export interface Journal {
  readonly changes: readonly DesiredChange[];
  /** A key without a text is deleted. */
  readonly records: readonly (readonly [key: string, text?: string])[];
  /** Items as the plan saw them; null: there was none. See `merged`. */
  readonly seen: Readonly<Record<string, unknown>>;
}

type Item = Readonly<Record<string, unknown>> | null | undefined;

/**
 * A volume's record goes on changing after the plan, and must never be set back. So it gets only the
 * fields that the plan changes. undefined: one of those has changed too, and the item stays as it is.
 */
export function merged(
  change: DesiredChange,
  seen: Journal["seen"],
  { items }: DesiredState,
): DesiredChange | undefined {
  if (change.kind !== "put-item") return change;
  const key = `${change.framework}/${change.name}`;
  const [before, planned, now] = [seen[key], change.item, items?.[key]] as Item[];
  if (before === undefined) return change;
  if (!before || !now) return (before ?? now) ? undefined : change;
  const differsIn = (item: Item) => (field: string) =>
    JSON.stringify(item?.[field]) !== JSON.stringify(before[field]);
  const fields = Object.keys({ ...before, ...planned }).filter(differsIn(planned));
  if (fields.some(differsIn(now))) return undefined;
  return {
    ...change,
    item: { ...now, ...Object.fromEntries(fields.map((field) => [field, planned?.[field]])) },
  };
}

/** Among the records of the framework. */
const journalFolder = "journal/";

/** The value of the item `restoring`. */
export interface JournalMark {
  readonly pages: number;
}

const pageLength = 250_000;

/** The text is ASCII, so that a page has as many bytes as characters and splits none. */
export function* pagesOf(journal: Journal): Generator<string> {
  let text = "";
  for (const piece of jsonInPieces(journal)) {
    text += piece.replace(
      /[\u0080-\uffff]/g,
      (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`,
    );
    for (; text.length > pageLength; text = text.slice(pageLength)) yield text.slice(0, pageLength);
  }
  yield text;
}

/** All keys have one length, because the store reads by prefix. */
export function pageKey(page: number): string {
  return journalFolder + String(page).padStart(6, "0");
}

/** Splits the items into writes. An item beyond the limit gets one of its own. */
export function* inWrites<T>(
  items: Iterable<T>,
  limits: { readonly changes: number; readonly bytes: number },
): Generator<T[]> {
  let [write, bytes]: [T[], number] = [[], 0];
  for (const item of items) {
    const size = Buffer.byteLength(JSON.stringify(item));
    if (write.length === limits.changes || (write.length > 0 && bytes + size > limits.bytes)) {
      yield write;
      [write, bytes] = [[], 0];
    }
    write.push(item);
    bytes += size;
  }
  if (write.length > 0) yield write;
}

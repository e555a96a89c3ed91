/** Release 0.2.0 kept one record for each event, `activity/TERM-NUMBER`. They become pages of the audit log. */
import { below } from "../model/backup/contents";
import { type Json, type Migration, objectIn } from "./migration";

export const activityIntoAudit: Migration = {
  // Other pages have a time as their id, so only those of this migration begin with zeros.
  reads: () => ["activity/", "audit/index/0000"],

  rewrite({ records }) {
    const former = below(records, "activity/").sort(([a], [b]) => (a < b ? -1 : 1));
    const pages = new Map<string, Json[]>();
    for (const [key, text] of former) {
      const entry = objectIn(text);
      if (typeof entry?.["text"] !== "string" || !Number.isFinite(entry["atMs"])) continue;
      // One page for each term, so that a page keeps its id while the records are being deleted.
      const term = Number.parseInt(key.slice("activity/".length)) || 0;
      const id = `${String(term).padStart(15, "0")}-0`;
      const entries = pages.get(id) ?? [];
      const position = String(entries.length).padStart(3, "0");
      pages.set(id, [...entries, { ...entry, id: `${id}-${position}`, outcome: "done" }]);
    }
    const written = [...pages].filter(([id]) => !records.has(`audit/index/${id}`)).flatMap(pageOf);
    return { records: [...written, ...former.map(([key]) => [key, undefined] as const)] };
  },
};

/** The page comes before the index that names it. */
function pageOf([id, entries]: [string, Json[]]): [string, string][] {
  const text = JSON.stringify(entries);
  const times = entries.map(({ atMs }) => Number(atMs));
  const summary = {
    fromMs: Math.min(...times),
    toMs: Math.max(...times),
    count: entries.length,
    bytes: new TextEncoder().encode(text).length,
    ranMs: 0,
  };
  return [
    [`audit/pages/${id}`, text],
    [`audit/index/${id}`, JSON.stringify(summary)],
  ];
}

/** The formats of the store. docs/internals/store.md says who applies these migrations, and when. */
import { activityIntoAudit } from "./001-activity-into-audit";
import { roundsOfJobs } from "./002-rounds-of-jobs";
import { userOfApps } from "./003-user-of-apps";
import { objectIn, type Migration, type StoredKeys, type Texts } from "./migration";
import { places } from "../model/stored/places";

export type { StoredKeys, Texts };

/** The migration with the number N leads to format N. Append, and never reorder. */
const migrations: readonly Migration[] = [activityIntoAudit, roundsOfJobs, userOfApps];

export const storeFormat = migrations.length;

/** The item that holds the store's format. A store without it has format 0. */
export const formatItem = { framework: "store", name: "format" } as const;
const formatPlace = places.item(`${formatItem.framework}/${formatItem.name}`);

/** A damaged number counts as 0, because each migration may be repeated. */
export function formatIn(item: unknown): number {
  const { format } = (item ?? {}) as { readonly format?: unknown };
  return Number.isSafeInteger(format) && Number(format) > 0 ? Number(format) : 0;
}

function dueFor(state: Texts): readonly Migration[] {
  return migrations.slice(formatIn(objectIn(state.get(formatPlace))));
}

/** The folders of records that `migrated` needs. */
export function foldersToRead(state: Texts): string[] {
  return [...new Set(dueFor(state).flatMap((one) => one.reads(state)))];
}

/**
 * The keys in today's format. The number is not among them, because it is true of a store only when
 * all other keys are written.
 */
export function migrated(keys: StoredKeys): StoredKeys {
  const [state, records] = [new Map(keys.state), new Map(keys.records)];
  for (const migration of dueFor(keys.state)) {
    const rewrites = migration.rewrite({ state, records });
    for (const [place, text] of [...(rewrites.state ?? [])]) state.set(place, text);
    for (const [key, text] of [...(rewrites.records ?? [])])
      if (text === undefined) records.delete(key);
      else records.set(key, text);
  }
  state.delete(formatPlace);
  return { state, records };
}

/**
 * Consul cannot list the keys that have changed. But it tells the index of the last change below any
 * prefix, so a reader that holds an earlier snapshot can search for them.
 */
import { grouped } from "../../../model/groups";
import type { StoredPair } from "./layout";

/** Linearizable reads. Each resolves to undefined if Consul refuses it. */
export interface KeyReader {
  /** `index` is that of the last change below the prefix, which may be a deletion. */
  list(prefix: string): Promise<{ readonly index: number; readonly keys: string[] } | undefined>;
  indexOf(prefix: string): Promise<number | undefined>;
  /** In one transaction. */
  read(parts: readonly Part[]): Promise<readonly StoredPair[] | undefined>;
}

/** One key, or all keys that begin with it. */
export interface Part {
  readonly key: string;
  readonly verb: "get" | "get-tree";
}

/** Reading so many values costs about as much as searching among them. */
const keysPerPart = 128;
/** Consul's limit for a transaction. */
const mostParts = 64;
/** Consul resets the connections of a client beyond 200. */
const mostQuestions = 120;

/**
 * Returns all pairs below the prefix as they were at one moment during the call. undefined: too much
 * has changed, or something changed meanwhile, so the caller must read everything.
 * @param snapshot all pairs below the prefix as they were at one earlier moment
 */
export async function readDifference(
  reader: KeyReader,
  prefix: string,
  snapshot: readonly StoredPair[],
): Promise<StoredPair[] | undefined> {
  const listing = await reader.list(prefix);
  if (!listing) return undefined;
  const known = new Map(snapshot.map((pair) => [pair.key, pair]));
  const parts = await changedParts(reader, listing.keys, known);
  const read = parts && (parts.length === 0 ? [] : await reader.read(parts));
  if (!read || (await reader.indexOf(prefix)) !== listing.index) return undefined;
  for (const pair of read) known.set(pair.key, pair);
  const pairs = listing.keys.flatMap((key) => known.get(key) ?? []);
  return pairs.length === listing.keys.length ? pairs : undefined;
}

async function changedParts(
  reader: KeyReader,
  all: readonly string[],
  known: ReadonlyMap<string, StoredPair>,
): Promise<Part[] | undefined> {
  const parts: Part[] = [];
  const lookAt = async (keys: readonly string[]): Promise<(readonly string[])[]> => {
    const prefix = commonPrefix(keys);
    const lastKnown = keys.reduce(
      (most, key) => Math.max(most, known.get(key)?.modifyIndex ?? Infinity),
      0,
    );
    // A lower index is a change too: a restored snapshot of Consul brings old indexes back.
    if (lastKnown < Infinity && (await reader.indexOf(prefix)) === lastKnown) return [];
    if (keys.length <= keysPerPart) {
      parts.push({ verb: "get-tree", key: prefix });
      return [];
    }
    const groups = grouped(keys, (key) => String(key.codePointAt(prefix.length) ?? ""));
    if (groups.has("")) parts.push({ verb: "get", key: prefix });
    return [...groups].filter(([next]) => next !== "").map(([, group]) => group);
  };
  let groups: (readonly string[])[] = all.length === 0 ? [] : [all];
  while (groups.length > 0) {
    if (groups.length > mostQuestions) return undefined;
    groups = (await Promise.all(groups.map(lookAt))).flat();
    if (parts.length > mostParts) return undefined;
  }
  return parts;
}

function commonPrefix(keys: readonly string[]): string {
  let [prefix = ""] = keys;
  for (const key of keys)
    while (!key.startsWith(prefix)) prefix = Array.from(prefix).slice(0, -1).join("");
  return prefix;
}

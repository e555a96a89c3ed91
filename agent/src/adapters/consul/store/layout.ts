import type { DesiredChange, DesiredState } from "../../../model/desired-state";
import { places, writtenBy } from "../../../model/stored/places";
import { StoredState } from "../../../model/stored/state";
import { decodeTerm } from "../../../model/stored/values";
import { atOnce, type Steps } from "../../../ports/slices";

/**
 * The keys of a cluster in Consul's KV. Below `covey/CLUSTER/` are its term with the master that
 * claimed it, and the durable state under the keys of `model/stored/places.ts`. Each value is JSON.
 * Records lie beside it, below `covey/CLUSTER.records/`, so that watches of the state do not see them.
 */
export interface Layout {
  readonly prefix: string;
  readonly records: string;
  /** The keys of services lie outside of `covey/`, so that their tokens get nothing of the state. */
  readonly services: string;
  readonly term: string;
  /** Among the records, where no agent watches and no framework or backup reads. */
  readonly receipts: string;
  principal(name: string): string;
}

export function layoutOf(cluster: string): Layout {
  const prefix = `covey/${cluster}/`;
  return {
    prefix,
    records: `covey/${cluster}.records/`,
    services: `covey-services/${cluster}/`,
    term: `${prefix}term`,
    receipts: `covey/${cluster}.records/.receipts/`,
    principal: (name) => prefix + places.principal(name),
  };
}

/** One key as Consul gives it out. */
export interface StoredPair {
  readonly key: string;
  readonly modifyIndex: number;
  /** Base64; null is the empty value. */
  readonly value: string | null;
}

export interface DecodedState {
  /** undefined: there is no term key, or it cannot be read: nobody has claimed this store. */
  readonly term: number | undefined;
  /** The master that claimed the store. undefined: the value does not name it. */
  readonly master: string | undefined;
  /** Modify index of the term key; 0 where it is not there. */
  readonly termIndex: number;
  readonly state: DesiredState;
  readonly unreadable: readonly {
    readonly key: string;
    readonly modifyIndex: number;
    readonly why: string;
  }[];
}

/**
 * The state in `pairs`. A value that cannot be read is reported, and the state has its value from
 * `known`, the state last read.
 * @param knownFrom the stored values of `known` by key; a value that is still the same is not read again
 */
export function* decodingState(
  layout: Layout,
  pairs: readonly StoredPair[],
  known?: DesiredState,
  knownFrom?: ReadonlyMap<string, string | null>,
): Steps<DecodedState> {
  const stored = new StoredState(known);
  const unreadable: { key: string; modifyIndex: number; why: string }[] = [];
  let claim: Partial<ReturnType<typeof decodeTerm>> = {};
  let termIndex = 0;
  for (const pair of pairs) {
    yield;
    const { key, modifyIndex } = pair;
    const place = key.slice(layout.prefix.length);
    // Each answer has all keys, and few of them have changed.
    if (key !== layout.term && knownFrom?.get(key) === pair.value && stored.keep(place)) continue;
    const text = Buffer.from(pair.value ?? "", "base64").toString("utf8");
    let why: string | undefined;
    if (key === layout.term) {
      termIndex = modifyIndex;
      const found = readTerm(text);
      if (typeof found === "string") why = found;
      else claim = found;
    } else if (key.startsWith(layout.prefix)) why = stored.take(place, text);
    if (why !== undefined) unreadable.push({ key, modifyIndex, why });
  }
  const { term, master } = claim;
  return { term, master, termIndex, state: stored.state(term ?? 0), unreadable };
}

/** For a few pairs. */
export function decodeState(...given: Parameters<typeof decodingState>): DecodedState {
  return atOnce(decodingState(...given));
}

/** Returns the term and its master, or a sentence that says why the text has none. */
function readTerm(text: string): ReturnType<typeof decodeTerm> | string {
  try {
    return decodeTerm(JSON.parse(text));
  } catch (error) {
    return error instanceof SyntaxError
      ? `is not JSON (${text.length} characters)`
      : (error as Error).message;
  }
}

/** The key and value that a change writes. `value` undefined deletes the key. */
export interface KeyChange {
  readonly key: string;
  readonly value: string | undefined;
}

export function encodeChange(layout: Layout, change: DesiredChange): KeyChange {
  const { place, value } = writtenBy(change);
  const key = layout.prefix + place;
  return { key, value: value === undefined ? undefined : JSON.stringify(value) };
}

export function encodeTerm(term: number, master: string): string {
  return JSON.stringify({ term, master });
}

/** Reads Consul's list of KV pairs; what has not their form is left out. */
export function parsePairs(list: unknown): StoredPair[] {
  if (!Array.isArray(list)) return [];
  return list.flatMap((item: unknown) => {
    if (typeof item !== "object" || item === null) return [];
    const { Key, ModifyIndex, Value } = item as Record<string, unknown>;
    if (typeof Key !== "string" || typeof ModifyIndex !== "number") return [];
    return [
      { key: Key, modifyIndex: ModifyIndex, value: typeof Value === "string" ? Value : null },
    ];
  });
}

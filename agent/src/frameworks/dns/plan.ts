/** Works out the changes that bring a zone to what the cluster wants. It calls nobody. */
import { isWildcard, isWithin, wildcardFor } from "../../model/dns";
import { isIpv6 } from "../../model/node/public-addresses";
import type { RecordSet, SetChange } from "../../ports/dns-zone";
import { markedBy, markOf, ownerText, proofIn, proofText } from "./marks";
import { lineOf, type Picture } from "./picture";

/** The limit for each family. More addresses spread no load better, and would not fit one datagram. */
const addressesMost = 16;

export interface Wanted {
  readonly cluster: string;
  readonly zone: string;
  readonly ttlSeconds: number;
  /** The living addresses of each name. */
  readonly names: ReadonlyMap<string, readonly string[]>;
  /** The texts of ACME challenges, by the name of their record. */
  readonly proofs: ReadonlyMap<string, readonly string[]>;
}

/** The changes of one name, which are made together. */
export interface Edit {
  readonly name: string;
  readonly changes: readonly SetChange[];
  /** The name is not the cluster's yet. */
  readonly isNew: boolean;
}

export interface Plan {
  readonly edits: readonly Edit[];
  /** Why a name is left alone, with the way out. */
  readonly foreign: ReadonlyMap<string, string>;
}

/** The names whose addresses belong to the cluster. */
export function ownedIn(picture: Picture, cluster: string): string[] {
  return picture.names().flatMap((mark) => {
    const name = markedBy(mark);
    return name !== undefined && isOwned(picture, cluster, name) ? name : [];
  });
}

export function isOwned(picture: Picture, cluster: string, name: string): boolean {
  return picture.valuesOf(markOf(name), "TXT").includes(ownerText(cluster));
}

/** The texts of challenges that the cluster has added, by the name of their record. */
export function proofsIn(picture: Picture, cluster: string): Map<string, string[]> {
  const found = picture.names().flatMap((mark) => {
    const name = markedBy(mark);
    const texts = picture.valuesOf(mark, "TXT").flatMap((one) => proofIn(cluster, one) ?? []);
    return name !== undefined && texts.length > 0 ? [[name, texts] as const] : [];
  });
  return new Map(found);
}

export function planOf(picture: Picture, wanted: Wanted): Plan {
  const { cluster, names, proofs } = wanted;
  const edits: Edit[] = [];
  const foreign = new Map<string, string>();
  const add = (name: string, changes: readonly (SetChange | undefined)[], isNew = false): void => {
    const made = changes.flatMap((one) => one ?? []);
    if (made.length > 0) edits.push({ name, changes: made, isNew });
  };
  const covered = coveredIn(picture, wanted);
  for (const [name, addresses] of names) {
    const why = obstacleOf(picture, wanted, name);
    if (why !== undefined) foreign.set(name, why);
    // Without a living address the old ones stay: resolvers would keep an empty answer for long.
    else if (addresses.length > 0 && !covered.has(name))
      add(name, addressChanges(picture, wanted, name), !isOwned(picture, cluster, name));
  }
  for (const name of ownedIn(picture, cluster))
    if (!names.has(name)) add(name, addressChanges(picture, wanted, name));
  const had = proofsIn(picture, cluster);
  for (const name of new Set([...had.keys(), ...proofs.keys()]))
    add(name, proofChanges(picture, wanted, name, had.get(name) ?? []));
  return { edits, foreign };
}

/**
 * The names that the cluster's wildcard answers for, so that they resolve from their first moment.
 * A wildcard does not answer for a name with any record at or below it (RFC 4592, 2.2).
 */
function coveredIn(picture: Picture, wanted: Wanted): ReadonlySet<string> {
  const { names } = wanted;
  if (![...names.keys()].some(isWildcard)) return new Set();
  const parents = [...names.keys()].flatMap((name) => lineOf(name).slice(1));
  const existing = new Set([...picture.names().flatMap(lineOf), ...parents]);
  const isCovered = ([name, addresses]: readonly [string, readonly string[]]): boolean => {
    const wildcard = wildcardFor(name);
    if (isWildcard(name) || existing.has(name)) return false;
    const isSame = names.get(wildcard)?.join() === addresses.join();
    return isSame && obstacleOf(picture, wanted, wildcard) === undefined;
  };
  return new Set([...names].filter(isCovered).map(([name]) => name));
}

function obstacleOf(picture: Picture, { cluster, zone }: Wanted, name: string): string | undefined {
  const below = lineOf(name).filter((one) => one !== zone && isWithin(one, zone));
  const cut = below.find((one) => picture.get(one, "NS"));
  if (cut !== undefined) return `other name servers have ${cut}: set 'zone' to that zone`;
  const alias = ["CNAME", "ALIAS"].find((type) => picture.get(name, type));
  if (alias !== undefined)
    return `it has ${alias === "CNAME" ? "a CNAME record" : "an alias or a routing policy"}: delete that`;
  if (isOwned(picture, cluster, name)) return undefined;
  const handOver = `set the TXT record ${markOf(name)} to ${ownerText(cluster)}`;
  if (picture.get(markOf(name), "TXT"))
    return `another cluster keeps its records: to take them over, ${handOver}`;
  if (picture.valuesOf(name, "A", "AAAA").length > 0)
    return `it has addresses that the cluster has not made: to hand them over, ${handOver}`;
  const wildcard = wildcardAbove(picture, name);
  if (wildcard === undefined || isOwned(picture, cluster, wildcard)) return undefined;
  return `records for it would hide ${wildcard}, which the cluster has not made, for it and the names between: to allow that, ${handOver}`;
}

/** The nearest wildcard above the name that gives addresses. */
function wildcardAbove(picture: Picture, name: string): string | undefined {
  const all = lineOf(name)
    .slice(1)
    .map((above) => `*.${above}`);
  return all.find((one) => picture.valuesOf(one, "A", "AAAA", "CNAME").length > 0);
}

/** A name that is not wanted loses its addresses and its mark. */
function addressChanges(picture: Picture, wanted: Wanted, name: string): (SetChange | undefined)[] {
  const { cluster, ttlSeconds } = wanted;
  const living = wanted.names.get(name);
  const ofFamily = (type: "A" | "AAAA"): SetChange | undefined => {
    const all = new Set(living?.filter((one) => isIpv6(one) === (type === "AAAA")));
    const staying = picture.valuesOf(name, type).filter((one) => all.has(one));
    const values = [...new Set([...staying, ...all])].slice(0, addressesMost);
    return changeTo(picture, { name, type, ttlSeconds, values });
  };
  const own = [ownerText(cluster)];
  const mark = withTexts(picture, markOf(name), ttlSeconds, { old: own, next: living ? own : [] });
  return [ofFamily("A"), ofFamily("AAAA"), mark];
}

function proofChanges(
  picture: Picture,
  { cluster, ttlSeconds, proofs }: Wanted,
  name: string,
  had: readonly string[],
): (SetChange | undefined)[] {
  const spelled = (spell: (text: string) => string) => ({
    old: had.map(spell),
    next: (proofs.get(name) ?? []).map(spell),
  });
  const [texts, marks] = [spelled((one) => `"${one}"`), spelled((one) => proofText(cluster, one))];
  return [
    withTexts(picture, name, ttlSeconds, texts),
    withTexts(picture, markOf(name), ttlSeconds, marks),
  ];
}

/** Replaces the cluster's own texts of a set, and leaves the others and their TTL. */
function withTexts(
  picture: Picture,
  name: string,
  ttlSeconds: number,
  { old, next }: { readonly old: readonly string[]; readonly next: readonly string[] },
): SetChange | undefined {
  const before = picture.get(name, "TXT");
  const others = before?.values.filter((one) => !old.includes(one)) ?? [];
  const values = [...new Set([...others, ...next])];
  return changeTo(picture, { name, type: "TXT", ttlSeconds, ...before, values });
}

/** undefined: the set is so already. */
function changeTo(picture: Picture, set: RecordSet): SetChange | undefined {
  const before = picture.get(set.name, set.type);
  if (set.values.length === 0) return before && { before, after: undefined };
  const after = before && before.ttlSeconds === undefined ? { ...set, ttlSeconds: undefined } : set;
  const textOf = (one: RecordSet): string => `${one.ttlSeconds} ${one.values.toSorted().join()}`;
  return before && textOf(before) === textOf(after) ? undefined : { before, after };
}

import type { DesiredState, UnreadValue } from "../desired-state";
import { emptyDesiredState } from "../desired-state";
import { readMaintenance } from "../node/maintenance";
import { isRecord } from "../option-readers";
import {
  decodeFramework,
  decodeKills,
  decodeReserved,
  decodeRole,
  unreadableFramework,
  unreadableRole,
} from "./frameworks";
import { places } from "./places";
import { decodePrincipal, unreadablePrincipal } from "./principals";
import {
  decodeElectorate,
  decodeGone,
  decodeKeyRing,
  decodeNode,
  decodeService,
  decodeWantedVoters,
  unreadableNode,
} from "./values";

type Single = "wantedVoters" | "electorate" | "keyRing" | "maintenance";
type Collection = Exclude<keyof DesiredState, Single | "term" | "unread">;
type Draft = Partial<Record<keyof DesiredState, unknown>>;

interface Kind {
  readonly decode: (name: string, value: unknown) => unknown;
  /**
   * Makes a substitute from the readable parts of a damaged value, if no earlier value is known and
   * the entry must not be missing.
   */
  readonly standIn?: (name: string, value: unknown) => unknown;
}

const collections: Readonly<Record<Collection, Kind & { readonly at: (name: string) => string }>> =
  {
    services: { at: places.service, decode: decodeService },
    nodes: { at: places.node, decode: decodeNode, standIn: unreadableNode },
    gone: { at: places.gone, decode: decodeGone, standIn: (name) => ({ name, atMs: 0 }) },
    revoked: { at: places.revoked, decode: decodeGone },
    frameworks: { at: places.framework, decode: decodeFramework, standIn: unreadableFramework },
    roles: { at: places.role, decode: decodeRole, standIn: unreadableRole },
    reserved: { at: places.reserved, decode: decodeReserved },
    kills: { at: places.kills, decode: decodeKills },
    items: { at: places.item, decode: (_, value) => value },
    principals: {
      at: places.principal,
      decode: decodePrincipal,
      standIn: unreadablePrincipal,
    },
  };

const singles: Readonly<Record<Single, Kind & { readonly at: string }>> = {
  wantedVoters: { at: places.voters, decode: (_, value) => decodeWantedVoters(value) },
  electorate: { at: places.electorate, decode: (_, value) => decodeElectorate(value) },
  keyRing: { at: places.keys, decode: (_, value) => decodeKeyRing(value) },
  maintenance: { at: places.maintenance, decode: (_, value) => readMaintenance(value) },
};

const singleKinds = entriesOf(singles);

/** The position in the state of the value stored under a key. */
interface Slot {
  readonly field: Single | Collection;
  /** undefined: the field is the value. */
  readonly name: string | undefined;
  readonly kind: Kind;
}

/**
 * Builds the desired state from the values in the store or in a copy. A value that cannot be read
 * is kept unchanged in `unread`, and the state has its last readable value from `known`. A value
 * that is damaged, or that another version wrote, must not look like a deletion, which would kill
 * tasks.
 */
export class StoredState {
  private readonly found: Draft = {};
  private readonly unread: Record<string, UnreadValue> = {};

  constructor(private readonly known = emptyDesiredState) {}

  /** Returns why the value cannot be read. Ignores keys that only newer versions know. */
  take(place: string, text: string): string | undefined {
    let value: unknown;
    try {
      value = JSON.parse(text) as unknown;
    } catch {
      return this.takeValue(place, unparsed, text);
    }
    return this.takeValue(place, value, text);
  }

  /** Takes the value of `known`, whose stored text has not changed. false: it could not be read then. */
  keep(place: string): boolean {
    if (this.known.unread?.[place]) return false;
    const slot = slotAt(place);
    if (slot) this.put(slot, valueIn(this.known, slot));
    return true;
  }

  takeValue(place: string, value: unknown, text = JSON.stringify(value)): string | undefined {
    const slot = slotAt(place);
    if (!slot) return undefined;
    const { name = "", kind } = slot;
    try {
      if (value === unparsed) throw new Error(`is not JSON (${text.length} characters)`);
      this.put(slot, kind.decode(name, value));
      return undefined;
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      this.unread[place] = { why, text };
      const last = valueIn(this.found, slot) ?? valueIn(this.known, slot);
      this.put(slot, last ?? kind.standIn?.(name, value));
      return why;
    }
  }

  state(term: number): DesiredState {
    const unread = Object.keys(this.unread).length > 0 && { unread: this.unread };
    // The decoder of each field has made its value.
    const found = this.found as Partial<DesiredState>;
    return { ...emptyDesiredState, ...found, ...unread, term };
  }

  private put({ field, name }: Slot, value: unknown): void {
    if (name === undefined) {
      if (value !== undefined) this.found[field] = value;
      return;
    }
    const all = (this.found[field] ??= {}) as Record<string, unknown>;
    if (value !== undefined) all[name] = value;
  }
}

/** Reads a copy from a disk, whichever version wrote it. undefined: it is not a copy of a state. */
export function readCopy(copy: unknown): DesiredState | undefined {
  if (!isRecord(copy) || typeof copy["term"] !== "number") return undefined;
  if (!isRecord(copy["nodes"]) || !isRecord(copy["services"])) return undefined;
  const stored = new StoredState();
  for (const [place, value] of valuesOf(copy)) stored.takeValue(place, value);
  // An older agent may have kept values that this version can read.
  for (const [place, kept] of entriesIn(copy["unread"]))
    if (isRecord(kept) && typeof kept["text"] === "string") stored.take(place, kept["text"]);
  return stored.state(copy["term"]);
}

/** The copy's values by their keys in the store. */
export function valuesOf(copy: Readonly<Record<string, unknown>>): [string, unknown][] {
  const { wantedVoters: wanted } = copy;
  const whole: Readonly<Record<string, unknown>> = {
    ...copy,
    wantedVoters: wanted === undefined ? undefined : { wanted },
  };
  const items = entriesOf(collections).flatMap(([field, kind]) =>
    entriesIn(whole[field]).map(([name, value]): [string, unknown] => [kind.at(name), value]),
  );
  const others = entriesOf(singles).map(([field, { at }]): [string, unknown] => [at, whole[field]]);
  return [...items, ...others.filter(([, value]) => value !== undefined)];
}

/** Replaces values of `state` that cannot be read by those in `before`. */
export function recall(state: DesiredState, before: DesiredState): DesiredState {
  const recalled: Draft = { ...state };
  for (const place of Object.keys(state.unread ?? {})) {
    const slot = slotAt(place);
    const last = slot && valueIn(before, slot);
    if (!slot || last === undefined) continue;
    const { field, name } = slot;
    recalled[field] =
      name === undefined ? last : { ...(recalled[field] as object | undefined), [name]: last };
  }
  return recalled as DesiredState;
}

const unparsed = Symbol("no JSON");

function slotAt(place: string): Slot | undefined {
  for (const [field, kind] of singleKinds)
    if (kind.at === place) return { field, name: undefined, kind };
  const [field = "", name, ...rest] = place.split("/");
  if (!isCollection(field) || name === undefined || rest.length > 0) return undefined;
  return { field, name: decoded(name), kind: collections[field] };
}

function decoded(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

function isCollection(field: string): field is Collection {
  return Object.hasOwn(collections, field);
}

function valueIn(state: Draft, { field, name }: Slot): unknown {
  const value = state[field];
  return name === undefined ? value : (value as Record<string, unknown> | undefined)?.[name];
}

function entriesOf<K extends string, V>(all: Readonly<Record<K, V>>): [K, V][] {
  return Object.entries(all) as [K, V][];
}

function entriesIn(value: unknown): [string, unknown][] {
  return isRecord(value) ? Object.entries(value) : [];
}

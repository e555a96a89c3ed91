import type { DesiredChange, DesiredState } from "../../model/desired-state";
import { grouped } from "../../model/groups";
import { places } from "../../model/stored/places";
import type { FrameworkHost } from "../../ports/framework";
import { atOnce, type Steps } from "../../ports/slices";

/** A framework's items in the store, as this version reads them. */
export interface StoredItems<Item> {
  readonly items: ReadonlyMap<string, Item>;
  /**
   * By name: why a value cannot be read. A newer version wrote it, or it is damaged. It is not a
   * deletion: nothing may be killed because of it.
   */
  readonly unread: ReadonlyMap<string, string>;
}

const resultsOf = new WeakMap<object, WeakMap<object, unknown>>();

/** The stored collection of one framework: a JSON value for each name. */
export class StoredCollection<Item> {
  /** The state is looked at after every change, and most items are the same objects as before. */
  private readonly known: WeakMap<object, Item>;

  private last: { readonly of: DesiredState; readonly found: StoredItems<Item> } | undefined;

  /** `read` throws an Error that names the field. Collections with the same `read` share its results. */
  constructor(
    private readonly framework: string,
    private readonly read: (value: unknown, name: string) => Item,
  ) {
    this.known = (resultsOf.get(read) ?? new WeakMap()) as WeakMap<object, Item>;
    resultsOf.set(read, this.known);
  }

  /** Most changes of the state concern something else: then the answer is the same object. */
  in(state: DesiredState): StoredItems<Item> {
    const { last } = this;
    const read =
      last && last.of.items === state.items && last.of.unread === state.unread
        ? last.found
        : atOnce(this.reading(state));
    const found = last && isSame(last.found, read) ? last.found : read;
    this.last = { of: state, found };
    return found;
  }

  /** Makes items that cannot be read a standing problem. `effect` completes "..., so ...". */
  reportUnread(host: Pick<FrameworkHost, "desired" | "report">, effect: string): void {
    host.report?.(() => {
      const { unread } = this.in(host.desired());
      const [first] = unread;
      if (!first) return [];
      const [name, why] = first;
      const key = `covey/CLUSTER/${places.item(`${this.framework}/${name}`)}`;
      const more = unread.size > 1 ? ` and ${unread.size - 1} more` : "";
      const brief = `the master cannot read '${name}'${more} of the stored ${this.framework}`;
      const message = `${brief} (${why}), so ${effect}. If a newer Covey wrote it, upgrade the agents. Otherwise repair '${key}' in Consul`;
      const about = { kind: "store", name: `items/${this.framework}` } as const;
      return [{ ...about, cause: "unreadable", severity: "error", message, brief }];
    });
  }

  /** After this, `in` finds each item parsed. */
  *reading({ items: all = {}, unread: unreadable = {} }: DesiredState): Steps<StoredItems<Item>> {
    const items = new Map<string, Item>();
    const unread = new Map<string, string>();
    for (const key of keysByFramework(all).get(`${this.framework}/`) ?? []) {
      const name = key.slice(this.framework.length + 1);
      yield;
      try {
        items.set(name, this.readOnce(all[key], name));
      } catch (error) {
        unread.set(name, error instanceof Error ? error.message : String(error));
      }
    }
    for (const [place, { why }] of Object.entries(unreadable)) {
      const folder = places.item("");
      const key = place.startsWith(folder) ? decodeURIComponent(place.slice(folder.length)) : "";
      const name = this.nameIn(key);
      if (name !== undefined) unread.set(name, why);
    }
    return { items, unread };
  }

  private readOnce(value: unknown, name: string): Item {
    if (typeof value !== "object" || value === null) return this.read(value, name);
    const known = this.known.get(value);
    if (known !== undefined) return known;
    const item = this.read(value, name);
    this.known.set(value, item);
    return item;
  }

  private nameIn(key: string): string | undefined {
    const own = `${this.framework}/`;
    return key.startsWith(own) ? key.slice(own.length) : undefined;
  }

  put(name: string, item: Item): DesiredChange {
    return { kind: "put-item", framework: this.framework, name, item };
  }

  remove(name: string): DesiredChange {
    return { kind: "put-item", framework: this.framework, name, item: undefined };
  }
}

const groupedKeys = new WeakMap<object, ReadonlyMap<string, readonly string[]>>();

/** By `FRAMEWORK/`. All collections share it, so that none pays for the items of another. */
function keysByFramework(items: object): ReadonlyMap<string, readonly string[]> {
  const groups =
    groupedKeys.get(items) ??
    grouped(Object.keys(items), (key) => key.slice(0, key.indexOf("/") + 1));
  groupedKeys.set(items, groups);
  return groups;
}

/** Another framework's items may have changed. */
function isSame<Item>(a: StoredItems<Item>, b: StoredItems<Item>): boolean {
  if (a === b) return true;
  if (a.items.size !== b.items.size || a.unread.size + b.unread.size > 0) return false;
  return [...a.items].every(([name, item]) => b.items.get(name) === item);
}

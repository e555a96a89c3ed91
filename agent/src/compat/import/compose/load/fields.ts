import { UsageError } from "../../../../cli/usage-error";
import type { Definition, OtherKey, Place, Text } from "./model";
import { refusal } from "./refusal";
import { dataOf, entriesOf, itemsOf, type Node, nullAt, textIn, unsetBelow } from "./tree";
import type { Read } from "./values";

type Present<T> = { [K in keyof T as undefined extends T[K] ? never : K]: T[K] } & {
  [K in keyof T as undefined extends T[K] ? K : never]?: Exclude<T[K], undefined>;
};

/** Leaves out the fields that are undefined. */
export function present<T extends object>(fields: T): Present<T> {
  return Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value !== undefined),
  ) as Present<T>;
}

/** The last of two entries with the same key takes the place of the first. */
export function lastOfEach<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}

/** Reads a mapping, and remembers which keys nobody asked for, so that none is lost. */
export class Fields {
  readonly entries: ReadonlyMap<string, Node>;
  private readonly taken = new Set<string>();
  private readonly children: Fields[] = [];
  private readonly notes: OtherKey[] = [];

  /** `owner` begins the keys in messages, and `path` leads from the owner to this mapping. */
  constructor(
    readonly node: Node,
    private readonly owner: string,
    private readonly path = "",
  ) {
    this.entries = entriesOf(node, this.fullKey(path));
  }

  get at(): Place {
    return this.node.at;
  }

  has(key: string): boolean {
    return (this.entries.get(key)?.kind ?? "null") !== "null";
  }

  get<T>(key: string, read: Read<T>): T | undefined {
    const node = this.take(key);
    return node.kind === "null" ? undefined : this.attempt(node, this.pathTo(key), read);
  }

  need<T>(key: string, read: Read<T>): T {
    if (!this.has(key))
      throw refusal(this.at, `${this.fullKey(this.path)} has no key "${key}": add it`);
    return read(this.take(key), this.fullKey(this.pathTo(key)));
  }

  /** The mapping below a key. It is empty if the key is absent. */
  below(key: string): Fields {
    return this.child(this.take(key), this.pathTo(key));
  }

  /** Reads each entry of a list, with `long` if it is a mapping. */
  list<T>(key: string, short: Read<T>, long?: (entry: Fields) => T): T[] {
    return itemsOf(this.take(key), this.fullKey(this.pathTo(key))).flatMap((item, index) => {
      const path = `${this.pathTo(key)}[${index}]`;
      const read: Read<T> =
        item.kind === "mapping" && long ? () => long(this.child(item, path)) : short;
      const value = this.attempt(item, path, read);
      return value === undefined ? [] : [value];
    });
  }

  /** Reads each key of the mapping below a key. */
  map<T>(
    key: string,
    read: (mapping: Fields, name: string, node: Node) => T | undefined,
  ): Map<string, T> {
    const mapping = this.below(key);
    const values = new Map<string, T>();
    for (const [name, node] of mapping.entries) {
      mapping.taken.add(name);
      const value = read(mapping, name, node);
      if (value !== undefined) values.set(name, value);
    }
    return values;
  }

  texts(key: string): Map<string, Text> {
    return this.map(key, (mapping, name, node) =>
      textIn(node, mapping.fullKey(mapping.pathTo(name))),
    );
  }

  /** Records a part of a value that the model cannot hold. */
  note(other: OtherKey): void {
    this.notes.push({ ...other, key: this.pathTo(other.key) });
  }

  /** Call this after all keys have been read. */
  other(): OtherKey[] {
    const left = [...this.entries].filter(([key]) => !this.taken.has(key));
    return [
      ...left.map(([key, node]) => ({ key: this.pathTo(key), value: dataOf(node), at: node.at })),
      ...this.notes,
      ...this.children.flatMap((child) => child.other()),
    ];
  }

  /** Call this after all keys have been read. */
  definition(name: string): Definition {
    const places = new Map([...this.entries].map(([key, node]) => [key, node.at]));
    return { name, at: this.at, places, other: this.other() };
  }

  private take(key: string): Node {
    this.taken.add(key);
    return this.entries.get(key) ?? nullAt(this.node);
  }

  private child(node: Node, path: string): Fields {
    const child = new Fields(node, this.owner, path);
    this.children.push(child);
    return child;
  }

  /** A value that is unreadable for lack of a variable does not stop the import. */
  private attempt<T>(node: Node, path: string, read: Read<T>): T | undefined {
    const children = this.children.length;
    try {
      return read(node, this.fullKey(path));
    } catch (error) {
      const unset = unsetBelow(node);
      if (!(error instanceof UsageError) || unset.length === 0) throw error;
      // A project that has outgrown its budget is refused all the same.
      node.scope.budget.spend(0, node.at);
      this.children.length = children;
      this.notes.push({ key: path, value: dataOf(node), at: node.at, unset });
      return undefined;
    }
  }

  private pathTo(key: string): string {
    return this.path === "" ? key : `${this.path}.${key}`;
  }

  private fullKey(path: string): string {
    return [this.owner, path].filter((part) => part !== "").join(".");
  }
}

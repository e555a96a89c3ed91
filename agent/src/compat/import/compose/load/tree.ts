// YAML's values with their places, between the parser and the model.
import { weightOf } from "./budget";
import type { Variables } from "./interpolate";
import type { Data, Place, Text } from "./model";
import { refusal } from "./refusal";
import { literal, unsetIn } from "./text";

/** Files that `extends` and `include` name bring their own folder, and the latter their own variables. */
export interface Scope extends Variables {
  readonly directory: string;
}

interface Located {
  readonly at: Place;
  readonly scope: Scope;
  readonly tag?: "!reset" | "!override";
}

export interface Scalar extends Located {
  readonly kind: "null" | "boolean" | "number" | "string";
  readonly value: Text;
}

interface List extends Located {
  readonly kind: "list";
  readonly items: readonly Node[];
}

export interface Mapping extends Located {
  readonly kind: "mapping";
  readonly entries: ReadonlyMap<string, Node>;
}

export type Node = Scalar | List | Mapping;

export function isScalar(node: Node): node is Scalar {
  return node.kind !== "list" && node.kind !== "mapping";
}

export function mappingAt(
  { at, scope, tag }: Located,
  entries: Iterable<readonly [string, Node]>,
): Mapping {
  return { kind: "mapping", at, scope, ...(tag && { tag }), entries: new Map(entries) };
}

export function listAt({ at, scope, tag }: Located, items: readonly Node[]): List {
  return { kind: "list", at, scope, ...(tag && { tag }), items };
}

export function stringAt({ at, scope }: Located, value: Text | string): Scalar {
  return {
    kind: "string",
    at,
    scope,
    value: typeof value === "string" ? literal(value, at) : value,
  };
}

export function nullAt(place: Located): Scalar {
  return { ...stringAt(place, ""), kind: "null" };
}

/** An absent or empty value counts as an empty mapping. */
export function entriesOf(node: Node | undefined, key: string): ReadonlyMap<string, Node> {
  if (node === undefined || node.kind === "null") return new Map();
  if (node.kind === "mapping") return node.entries;
  throw refusal(node.at, `${key} must be a mapping: write lines of the form "key: value" below it`);
}

/** A single value counts as a list of one. */
export function itemsOf(node: Node | undefined, key: string): readonly Node[] {
  if (node === undefined || node.kind === "null") return [];
  if (node.kind === "mapping")
    throw refusal(node.at, `${key} must be a list: begin each entry with "- "`);
  return node.kind === "list" ? node.items : [node];
}

export function textIn(node: Node, key: string): Text {
  if (isScalar(node)) return node.value;
  throw refusal(
    node.at,
    `${key} must be a single value, not a ${node.kind}: put it in quotes if it has ": " or brackets`,
  );
}

export function mapChildren(node: Node, change: (child: Node) => Node): Node {
  if (isScalar(node)) return node;
  if (node.kind === "list") return listAt(node, node.items.map(change));
  return mappingAt(
    node,
    [...node.entries].map(([key, child]) => [key, change(child)]),
  );
}

function childrenOf(node: List | Mapping): readonly Node[] {
  return node.kind === "list" ? node.items : [...node.entries.values()];
}

export function sizeOf(node: Node): number {
  if (isScalar(node)) return weightOf(node.value.text);
  return childrenOf(node).reduce((sum, child) => sum + sizeOf(child), 1);
}

export function depthOf(node: Node): number {
  return isScalar(node)
    ? 0
    : 1 + childrenOf(node).reduce((most, child) => Math.max(most, depthOf(child)), 0);
}

export function textsIn(node: Node): Text[] {
  return isScalar(node) ? [node.value] : childrenOf(node).flatMap(textsIn);
}

export function unsetBelow(node: Node): string[] {
  return [...new Set(textsIn(node).flatMap(unsetIn))];
}

export function dataOf(node: Node): Data {
  if (node.kind === "list") return node.items.map(dataOf);
  if (node.kind === "mapping")
    return Object.fromEntries([...node.entries].map(([key, child]) => [key, dataOf(child)]));
  const { text } = node.value;
  if (node.kind === "null") return null;
  if (node.kind === "boolean") return text === "true";
  return node.kind === "number" && String(Number(text)) === text ? Number(text) : text;
}

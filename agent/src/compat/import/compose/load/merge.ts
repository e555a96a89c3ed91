// The rules by which a later file, or a service that extends another, changes an earlier definition.
// Lists are joined here; the readers of ports, mounts and the like let the last of two equal entries win.
import { refusal } from "./refusal";
import { entriesOf, isScalar, listAt, type Mapping, mappingAt, type Node } from "./tree";

const REPLACED = /^services\/[^/]*\/(command|entrypoint|healthcheck\/test|ulimits\/[^/]*)$/;
const PAIRS = /^services\/[^/]*\/(environment|labels|sysctls|build\/args|deploy\/labels)\/[^/]*$/;
const LOGGING = /^services\/[^/]*\/logging$/;

/** The result keeps the tags of `over`, because they also apply to earlier files. */
function merge(base: Node | undefined, over: Node, path: readonly string[]): Node {
  const where = path.map((key) => key.replaceAll("/", "_")).join("/");
  if (base === undefined || over.tag || replaces(base, over, where)) return over;
  if (over.kind === "null") return base;
  if (isScalar(base)) return over;
  if (base.kind === "list" && over.kind === "list")
    return listAt(base, [...base.items, ...over.items]);
  if (base.kind === "mapping" && over.kind === "mapping") return mergeMappings(base, over, path);
  throw refusal(
    over.at,
    `${path.join(".")} is a ${base.kind} in ${base.at.file}:${base.at.line}, but not here: use the same form, or !override`,
  );
}

export function mergeMappings(base: Mapping, over: Mapping, path: readonly string[]): Mapping {
  const entries = new Map(base.entries);
  for (const [key, node] of over.entries)
    entries.set(key, merge(entries.get(key), node, [...path, key]));
  return mappingAt(base, entries);
}

function replaces(base: Node, over: Node, where: string): boolean {
  if (REPLACED.test(where) || PAIRS.test(where)) return true;
  if (!LOGGING.test(where)) return false;
  const [before, after] = [base, over].map((node) => {
    const driver = entriesOf(node, "logging").get("driver");
    return driver && isScalar(driver) ? driver.value.text : undefined;
  });
  return before !== undefined && after !== undefined && before !== after;
}

/** Removes the values that `!reset` marks, and all tags. */
export function settled(mapping: Mapping): Mapping {
  const kept = [...mapping.entries].filter(([, node]) => node.tag !== "!reset");
  return mappingAt(
    { at: mapping.at, scope: mapping.scope },
    kept.map(([key, node]) => [key, settledNode(node)]),
  );
}

function settledNode(node: Node): Node {
  const { at, scope } = node;
  if (node.kind === "mapping") return settled(node);
  if (isScalar(node)) return { kind: node.kind, value: node.value, at, scope };
  return listAt({ at, scope }, node.items.filter((item) => item.tag !== "!reset").map(settledNode));
}

// Gives one form to the keys that have two, so that files can be merged whichever form each uses.
import { refusal } from "./refusal";
import { slice, textOf } from "./text";
import {
  entriesOf,
  isScalar,
  itemsOf,
  listAt,
  type Mapping,
  mappingAt,
  type Node,
  nullAt,
  stringAt,
  textIn,
} from "./tree";

type Rewrite = (node: Node, key: string) => Node;

/** `[NAME=value, NAME]` becomes a mapping. */
const pairs: Rewrite = (node, key) => {
  if (node.kind !== "list") return node;
  return mappingAt(
    node,
    node.items.map((item) => {
      if (!isScalar(item))
        throw refusal(
          item.at,
          `an entry of ${key} is a ${item.kind}: write "- NAME=value", in quotes if it has ": "`,
        );
      const { text } = item.value;
      const equals = text.indexOf("=");
      const value = equals < 0 ? nullAt(item) : stringAt(item, slice(item.value, equals + 1));
      return [equals < 0 ? text : text.slice(0, equals), value];
    }),
  );
};

const list: Rewrite = (node, key) => listAt(node, itemsOf(node, key));

const names =
  (valueAt: (item: Node) => Node): Rewrite =>
  (node, key) =>
    node.kind === "list"
      ? mappingAt(
          node,
          node.items.map((item) => [textIn(item, `an entry of ${key}`).text, valueAt(item)]),
        )
      : node;

const hosts: Rewrite = (node, key) => {
  if (node.kind !== "mapping") return node;
  const lines = [...node.entries].flatMap(([host, addresses]) =>
    itemsOf(addresses, key).map((item) =>
      stringAt(item, textOf([{ text: `${host}=` }, ...textIn(item, key).parts], item.at)),
    ),
  );
  return listAt(node, lines);
};

function within(rewrites: Readonly<Record<string, Rewrite>>): (node: Node, key: string) => Mapping {
  const byKey = new Map(Object.entries(rewrites));
  return (node, owner) =>
    mappingAt(
      node,
      [...entriesOf(node, owner)].map(([key, child]) => {
        const rewrite =
          child.tag === "!reset" || child.kind === "null" ? undefined : byKey.get(key);
        return [key, rewrite ? rewrite(child, `${owner}.${key}`) : child];
      }),
    );
}

const build = within({
  args: pairs,
  labels: pairs,
  additional_contexts: pairs,
  ssh: pairs,
  extra_hosts: hosts,
});

export const longService = within({
  annotations: pairs,
  build: (node, key) =>
    build(isScalar(node) ? mappingAt(node, [["context", stringAt(node, node.value)]]) : node, key),
  depends_on: names((item) =>
    mappingAt(item, [
      ["condition", stringAt(item, "service_started")],
      ["required", stringAt(item, "true")],
    ]),
  ),
  deploy: within({ labels: pairs }),
  dns: list,
  dns_opt: list,
  dns_search: list,
  env_file: list,
  environment: pairs,
  extra_hosts: hosts,
  label_file: list,
  labels: pairs,
  models: names(nullAt),
  networks: names(nullAt),
  sysctls: pairs,
  tmpfs: list,
});

export const longResource = within({ labels: pairs });

// Files of version 1 have their services at the top, and a few keys that were renamed later.
import {
  entriesOf,
  isScalar,
  itemsOf,
  type Mapping,
  mappingAt,
  type Node,
  nullAt,
  textIn,
} from "./tree";

const SECTIONS = ["services", "version", "include", "volumes", "networks", "secrets", "configs"];

/** Gives a file of version 1 today's form, and leaves any other as it is. */
export function fromVersion1(document: Mapping): Mapping {
  const entries = [...document.entries].filter(([key]) => !key.startsWith("x-"));
  const isService = (node: Node) =>
    node.kind === "mapping" &&
    ["image", "build", "extends", "ports", "environment", "volumes", "command", "links"].some(
      (key) => node.entries.has(key),
    );
  if (
    entries.some(([key]) => SECTIONS.includes(key)) ||
    !entries.some(([, node]) => isService(node))
  )
    return document;
  const services = entries.map(([name, node]) => [name, renamed(node, name)] as const);
  return mappingAt(document, [
    ["services", mappingAt(document, services)],
    [
      "volumes",
      mappingAt(
        document,
        services.flatMap(([, service]) => namedVolumes(service)),
      ),
    ],
  ]);
}

function renamed(service: Node, name: string): Mapping {
  const entries = new Map(entriesOf(service, name));
  const group = (key: string, members: Readonly<Record<string, string>>) => {
    const found = Object.entries(members).flatMap(([old, member]) => {
      const node = entries.get(old);
      entries.delete(old);
      return node ? [[member, node] as const] : [];
    });
    if (found[0]) entries.set(key, mappingAt(found[0][1], found));
  };
  if (entries.has("dockerfile")) group("build", { build: "context", dockerfile: "dockerfile" });
  group("logging", { log_driver: "driver", log_opt: "options" });
  const net = entries.get("net");
  if (net) entries.set("network_mode", net);
  entries.delete("net");
  return mappingAt(service, entries);
}

/** Version 1 has no section that declares volumes. */
function namedVolumes(service: Mapping): [string, Node][] {
  return itemsOf(service.entries.get("volumes"), "volumes")
    .filter(isScalar)
    .flatMap((item): [string, Node][] => {
      const [, name] = /^(\w[\w.-]+):/.exec(textIn(item, "volumes").text) ?? [];
      return name === undefined ? [] : [[name, nullAt(item)]];
    });
}

import { limits, setPatterns } from "../../contract/index";
import type { ItemSet } from "../../model/sharing/item-set";
import { setsByName } from "../../model/sharing/item-set";
import type { Resource } from "./messages";
import { clip, TaskRefused } from "./refusal";

const kinds = {
  cpus: "SCALAR",
  mem: "SCALAR",
  disk: "SCALAR",
  gpus: "SCALAR",
  ports: "RANGES",
} as const;

/**
 * Refuses resources that no node has, or has with another type. Every other name is the name of a
 * set. Throws TaskRefused.
 */
export function refuseOtherKinds({ name, type }: Pick<Resource, "name" | "type">): void {
  const kind = Object.hasOwn(kinds, name) ? kinds[name as keyof typeof kinds] : undefined;
  if (kind === type) return;
  if (kind !== undefined)
    throw new TaskRefused(`resource '${name}' is ${type}, it must be ${kind}`);
  if (type !== "SET")
    throw new TaskRefused(
      `resource '${clip(name)}' does not exist with type ${type}: nodes have cpus, mem, disk, gpus and ports, and the resources of type SET in their offers`,
    );
  if (!setPatterns.name.regex.test(name))
    throw new TaskRefused(
      `resource '${clip(name)}' does not exist: the name of a SET must be ${setPatterns.name.rule}`,
    );
}

/** Throws TaskRefused. */
export function itemsOf({ name, set }: Resource): readonly ItemSet[] {
  if (!set)
    throw new TaskRefused(`resource '${name}' is a SET without items: name them in set.item`);
  const { item: items = [] } = set;
  if (items.length > limits.setItems)
    throw new TaskRefused(
      `resource '${name}' has ${items.length} items, but a node has at most ${limits.setItems} in a SET`,
    );
  const wrong = items.find((item) => !setPatterns.item.regex.test(item));
  if (wrong !== undefined)
    throw new TaskRefused(
      `resource '${name}': item '${clip(wrong)}' does not exist: an item must be ${setPatterns.item.rule}`,
    );
  return setsByName({ [name]: items });
}

/** Repeated items would count as one when they are added. Throws TaskRefused. */
export function refuseItemTwice(resources: readonly Resource[]): void {
  const seen = new Set<string>();
  for (const { name, set } of resources)
    for (const item of set?.item ?? []) {
      const key = `${name} ${item}`;
      if (seen.has(key))
        throw new TaskRefused(
          `resource '${name}' names item '${item}' more than once: name it once`,
        );
      seen.add(key);
    }
}

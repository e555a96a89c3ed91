import type { VolumeView } from "../../contract/index";

/** The rows of `covey status` for nodes without which a volume's program cannot work. That is no problem. */
export function neededRows(volumes: readonly VolumeView[]): string {
  const byNode = new Map<string, string[]>();
  for (const { spec, declared, members } of volumes) {
    if (!declared || !(spec.essential ?? spec.members === 1)) continue;
    for (const { node, storage } of members.slice(0, spec.members))
      if (storage === undefined && node !== undefined)
        byNode.set(node, [...(byNode.get(node) ?? []), spec.name]);
  }
  return [...byNode]
    .map(([node, names]) => `NEEDS    node ${node} is needed by ${names.sort().join(", ")}\n`)
    .sort()
    .join("");
}

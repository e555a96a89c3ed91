import type { VolumeView } from "../../contract/index";

/** The rows of `covey status` for nodes that hold the only copy of a volume. That is no problem. */
export function neededRows(volumes: readonly VolumeView[]): string {
  const byNode = new Map<string, string[]>();
  for (const { spec, declared, members } of volumes) {
    const { node, storage } = members[0] ?? {};
    if (declared && spec.members === 1 && storage === undefined && node !== undefined)
      byNode.set(node, [...(byNode.get(node) ?? []), spec.name]);
  }
  return [...byNode]
    .map(([node, names]) => `NEEDS    node ${node} is needed by ${names.sort().join(", ")}\n`)
    .sort()
    .join("");
}

import { Annotations } from "./engine";
import { isLate } from "./late";
import type { DataVolume, DataVolumeProps } from "./volume";

/**
 * Says at synth that a volume has more members than the cluster has nodes. Members with `names` wait
 * for each other's addresses, so none would start, and the program is refused. Others may serve as a
 * majority, as after a dead node was removed, so they get a warning.
 */
export function checkNodesFor(
  volume: DataVolume,
  { members = 1, names = false }: Pick<DataVolumeProps, "members" | "names">,
  cluster: { readonly name: string; readonly nodes: readonly unknown[] },
): void {
  const validate = (): string[] => {
    const { length } = cluster.nodes;
    if (isLate(members) || members <= Math.max(length, 1)) return [];
    const text = `volume '${volume.name}' has ${members} members, each of which needs a node of its own, but cluster '${cluster.name}' has ${length}: add ${members - length} more with addNode, or lower members`;
    if (names && !isLate(names)) return [text];
    Annotations.of(volume).addWarning(text);
    return [];
  };
  volume.node.addValidation({ validate });
}

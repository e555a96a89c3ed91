/** `fillFrom`: the files wait in the cluster as an image, until the first task has chosen the node. */
import type { ArchiveSource } from "../../model/volume/order";
import { isUnused, type Member, type Volume, withoutCopy } from "../../model/volume/record";
import { fillingOffered } from "../../model/volume/volume";
import { ControlError } from "../../ports/control";
import type { ImageUse } from "../../ports/images";
import type { Pass } from "./pass";
import { type Registry, withMember } from "./registry";

/** A volume is stored together with its filling, so no task can get it earlier. Throws ControlError. */
export function withFilling(
  registry: Registry,
  volume: Volume,
  filling: string | undefined,
): Volume {
  const { name, states } = volume;
  const [first] = states;
  if (!first || !states.every(isUnused) || filling === first.filling) return volume;
  const next = withMember(volume, 0, { ...withoutCopy(first), filling, problem: undefined });
  if (filling !== fillingOffered) return next;
  // A filling that fails begins anew, because the files or the volume's size may be corrected.
  if (first.filling !== undefined && first.problem === undefined) return volume;
  throw new ControlError(
    "not-found",
    `volume '${name}' has no data yet: store its files as an image, and name that as 'filling'`,
  );
}

export async function firstFilesOf({ registry, member }: Pass): Promise<ArchiveSource | undefined> {
  const image = fillingOf(member);
  if (image === undefined) return undefined;
  const digest = await registry.world.layerOf(image);
  if (digest !== undefined) return { kind: "blob", digest };
  throw new Error(
    "the cluster does not have the files of its 'fillFrom': use 'covey volumes import'",
  );
}

export function awaitedFillings({ volumes }: Registry): ImageUse[] {
  return [...volumes.values()].flatMap(({ name, states }) =>
    states
      .flatMap((member) => fillingOf(member) ?? [])
      .map((image) => ({ image, user: `volume '${name}'` })),
  );
}

function fillingOf(member: Member): string | undefined {
  return isUnused(member) ? member.filling : undefined;
}

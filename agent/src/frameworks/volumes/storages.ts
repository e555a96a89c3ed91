/** The services of shared storages, as far as the data of volumes depends on them. */
import { advanced, type Copy, copiesOf, type Member, type Volume } from "../../model/volume/record";
import { servicesOfStorage, storageLabels } from "../../model/volume/storage";
import { ControlError } from "../../ports/control";
import type { Registry } from "./registry";

/** Throws ControlError while a declared volume, or one that a task mounts, has data behind the service. */
export function refuseRemoval(registry: Registry, service: string): void {
  const { services } = registry.host.desired();
  const liesBehind = ({ storage }: Copy): boolean =>
    storage !== undefined &&
    servicesOfStorage(storage, services[storage]?.containerLabels).includes(service);
  const isUsed = ({ name, removed }: Volume, number: number): boolean =>
    !removed || registry.tasksOf(name, number).some(({ isBeingKilled }) => !isBeingKilled);
  const names = [...registry.volumes.values()]
    .filter((volume) =>
      volume.states.some(
        (member, number) =>
          copiesOf({ ...member, old: [] }).some(liesBehind) && isUsed(volume, number),
      ),
    )
    .map(({ name }) => `volume '${name}'`);
  if (names.length === 0) return;
  throw new ControlError(
    "conflict",
    `service '${service}' cannot be removed, because its storage holds the data of ${names.join(", ")}: move the data off by 'covey volumes move', or first remove each volume and the tasks that mount it`,
  );
}

/** The storage that a declared volume needs, if the cluster has no service of that name. */
export function missingStorageOf({ host }: Registry, volume: Volume): string | undefined {
  const copy = volume.states[0]?.copy;
  const storage = copy ? copy.storage : volume.storage;
  if (storage === undefined || volume.removed) return undefined;
  return host.desired().services[storage] ? undefined : storage;
}

/** The records that change because a storage has taken the place of the one that their copies name. */
export function onRenamedStorages({ host, volumes }: Registry): Volume[] {
  const { services } = host.desired();
  const successors = new Map(
    Object.values(services).flatMap(({ name, containerLabels }) => {
      const former = containerLabels?.[storageLabels.renamedFrom];
      return former === undefined || services[former] ? [] : [[former, name] as const];
    }),
  );
  if (successors.size === 0) return [];
  const isBehind = (member: Member): boolean =>
    copiesOf(member).some(({ storage = "" }) => successors.has(storage));
  const followed = <T extends Copy>(copy: T): T => ({
    ...copy,
    storage: successors.get(copy.storage ?? "") ?? copy.storage,
  });
  const caughtUp = (member: Member): Member => {
    const { copy, move, staged, old } = member;
    return advanced(member, {
      copy: copy && followed(copy),
      move: move && { ...move, other: followed(move.other) },
      staged: staged && { ...staged, copy: followed(staged.copy) },
      old: old.map(followed),
    });
  };
  return [...volumes.values()]
    .filter(({ states }) => states.some(isBehind))
    .map((volume) => ({
      ...volume,
      states: volume.states.map((member) => (isBehind(member) ? caughtUp(member) : member)),
    }));
}

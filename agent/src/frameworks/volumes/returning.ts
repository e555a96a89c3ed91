/** Decides where a volume gets its data when the cluster's backup brings its record back. */
import { freshMember, type Member, type Volume } from "../../model/volume/record";
import type { Registry } from "./registry";
import { emptied, restoredInPlace } from "./restore";
import { foundRecord, seedOf } from "./search";

export interface Returning {
  /**
   * live: the store has the volume. other: it has one of that name with other data. renamed: it has
   * the data under another name. nodes: only the nodes know the data. lost: nobody has it.
   */
  readonly source: "live" | "other" | "renamed" | "nodes" | "repository" | "empty" | "lost";
  /** undefined: the store stays as it is. */
  readonly record?: Volume;
}

/** The saved copies are never used, because the data may have moved since. Throws ControlError. */
export async function returning(
  registry: Registry,
  saved: Volume,
  mayStartEmpty: boolean,
): Promise<Returning> {
  const live = registry.find(saved.name);
  if (live) return fromLive(registry, saved, live, mayStartEmpty);
  if ([...registry.volumes.values()].some(({ uid }) => uid === saved.uid))
    return { source: "renamed" };
  const found = await foundRecord(registry, saved);
  if (found?.uid !== saved.uid || !found.states.some(({ copy }) => copy))
    return withoutData(registry, saved, mayStartEmpty);
  const restoreId = saved.states[0]?.restoreId;
  const states = found.states.map((one, number) => (number ? one : { ...one, restoreId }));
  return { source: "nodes", record: { ...found, states } };
}

function fromLive(
  registry: Registry,
  saved: Volume,
  live: Volume,
  mayStartEmpty: boolean,
): Returning {
  const declared = { ...live, removed: undefined };
  if (mayStartEmpty && live.states.every(({ copy, fresh }) => !copy || fresh)) {
    const states = emptied(registry, live).map((one) => ({ ...one, leads: undefined }));
    return { source: "empty", record: { ...declared, uid: registry.host.random.hex(8), states } };
  }
  return {
    source: live.uid === saved.uid ? "live" : "other",
    ...(live.removed && { record: declared }),
  };
}

function withoutData(registry: Registry, saved: Volume, mayStartEmpty: boolean): Returning {
  const withAll = (member: Member): Volume => ({
    ...saved,
    states: Array.from({ length: saved.members }, () => member),
  });
  const blank = withAll(freshMember);
  if (saved.backup && !mayStartEmpty)
    return { source: "repository", record: restoredInPlace(registry, blank, { backup: "latest" }) };
  if (!mayStartEmpty && saved.states.some(({ fresh }) => !fresh))
    return { source: "lost", record: withAll({ ...freshMember, fresh: false }) };
  // It is other data, whose backups must not prune those of the saved volume.
  const uid = registry.host.random.hex(8);
  const { filling } = saved.states[0] ?? {};
  const first = { ...freshMember, ...(!mayStartEmpty && { ...seedOf(registry, saved), filling }) };
  return { source: "empty", record: { ...blank, uid, states: blank.states.with(0, first) } };
}

/** `renamedFrom`: a volume takes over the data of another. Only records change, and no task is stopped for it. */
import {
  freshMember,
  givenUpFor,
  type Member,
  type Volume,
  withoutMove,
  withoutStaged,
} from "../../model/volume/record";
import { jobsOf, type VolumeSpec } from "../../model/volume/volume";
import type { Registry } from "./registry";
import { emptied } from "./restore";
import { withoutStandby } from "./takeover";

/**
 * The record of `source` under the new name. If the new name has a record already, its own data
 * becomes old copies. It keeps its uid then, because its running services may depend on that.
 */
export function takenOver(
  registry: Registry,
  spec: VolumeSpec,
  source: Volume,
  own: Volume | undefined,
): Volume {
  const formerNames = [...(own?.formerNames ?? []), ...(source.formerNames ?? [])];
  const states = source.states.map((member) => renamed(member, source.name, spec.name));
  const taken = { ...source, name: spec.name, formerNames, states };
  if (!own) return taken;
  const given = emptied(registry, own).map((member) => withoutStandby(registry, member));
  const merged = Array.from({ length: Math.max(states.length, given.length) }, (_, number) => {
    const [member = freshMember, { epoch, old } = freshMember] = [states[number], given[number]];
    return {
      ...member,
      epoch: Math.max(member.epoch, epoch) + 1,
      old: [...member.old, ...old],
      ...(number === 0 && { restoreId: registry.host.random.hex(8) }),
    };
  });
  return { ...taken, uid: own.uid, states: merged };
}

function renamed(before: Member, from: string, to: string): Member {
  const member = withoutStaged(withoutMove(before), givenUpFor(before, "a rename"));
  const { restore, old, epoch } = member;
  const kind = restore?.job === jobsOf(from).seed ? "seed" : "restore";
  return {
    ...member,
    epoch: epoch + 1,
    restore: restore && { ...restore, job: jobsOf(to)[kind] },
    // Sealing a copy again tells its node the new name.
    old: old.map((one) => ({ ...one, sealed: false })),
  };
}

/** The names under which nodes and repositories may know the volume's data. */
export function formerNamesOf(
  before: Volume,
  { name, renamedFrom }: VolumeSpec,
): Volume["formerNames"] {
  const names = new Set([...(before.formerNames ?? []), renamedFrom ?? name]);
  names.delete(name);
  return names.size > 0 ? [...names] : undefined;
}

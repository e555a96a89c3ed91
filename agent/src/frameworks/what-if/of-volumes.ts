/** The cost of a death for volumes. Their services get it passed on. */
import type { Effect, Loss } from "../../contract/what-if";
import { roams, type Volume } from "../../model/volume/record";
import type { Volumes } from "../kit/volume-places";
import { type Death, forgetCommand, nodeWords, untilForgotten, type Verdict } from "./death";
import type { Snapshot } from "./snapshot";
import type { Survey } from "./survey";

/** The nodes of the members whose own disks are dead. */
function lostHomesOf({ states, members }: Volume, dead: ReadonlySet<string>): string[] {
  return states
    .slice(0, members)
    .flatMap((one) => (one.copy && !roams(one) && dead.has(one.copy.node) ? one.copy.node : []));
}

function livingStandby(snapshot: Snapshot, name: string, dead: ReadonlySet<string>) {
  const { copy } = snapshot.standbys.get(name) ?? {};
  return copy && !dead.has(copy.node) ? copy : undefined;
}

export function afterTakeovers({ snapshot, volumes }: Survey, dead: ReadonlySet<string>): Volumes {
  const moved = volumes.flatMap((volume) => {
    const [first] = volume.states;
    if (!first?.copy || !dead.has(first.copy.node)) return [];
    const { node } = livingStandby(snapshot, volume.name, dead) ?? {};
    if (node === undefined) return [];
    const states = volume.states.with(0, { ...first, copy: { ...first.copy, node } });
    return [[volume.name, { ...volume, states }] as const];
  });
  return moved.length === 0 ? snapshot.volumes : new Map([...snapshot.volumes, ...moved]);
}

export function effectsOnVolumes(death: Death): Effect[] {
  return death.survey.volumes.flatMap((volume) => {
    const verdict = verdictOf(volume, death);
    return verdict ? { kind: "volume", name: volume.name, ...verdict } : [];
  });
}

function verdictOf(volume: Volume, death: Death): Verdict | undefined {
  const { dead, survey } = death;
  const homes = lostHomesOf(volume, dead);
  if (homes.length > 0) {
    if (volume.members > 1 || volume.essential === false) return ofReplicated(volume, homes, death);
    const standby = livingStandby(survey.snapshot, volume.name, dead);
    return standby ? ofStandby(volume, homes, death) : ofOnlyCopy(volume, homes, survey.snapshot);
  }
  const [first] = volume.states;
  if (volume.members === 1 && first && !first.copy && !first.fresh)
    return { outcome: "down", reason: "no node has its data at present" };
  return ofSharedStorage(volume, dead);
}

function ofSharedStorage({ states }: Volume, dead: ReadonlySet<string>): Verdict | undefined {
  const mounts = states.flatMap(({ copy }) => copy?.mounts ?? []);
  const locked = mounts.flatMap(({ node }) => (dead.has(node) ? node : []));
  if (locked.length === 0) return undefined;
  const reason = `its storage locks out ${nodeWords(locked)}, and then it follows its tasks`;
  return { outcome: "pauses", reason };
}

function ofStandby({ name }: Volume, homes: readonly string[], death: Death): Verdict {
  const { snapshot } = death.survey;
  const { copy, everyMs = 0, slowed, failure, isOld } = snapshot.standbys.get(name) ?? {};
  // The death may come just before the next update ends.
  const ageMs = Math.max(snapshot.atMs - (copy?.atMs ?? 0), 2 * everyMs);
  const remark = isOld
    ? `old${failure === undefined ? "" : ` (${failure})`}`
    : slowed && `updated less often (${slowed})`;
  const reason = `its standby copy on ${copy?.node ?? ""} takes over when ${nodeWords(homes)} is known to be off`;
  return {
    ...untilForgotten(death, homes, remark ? `${reason}, but it is ${remark}` : reason),
    loss: { kind: "since-standby", ageMs },
    ...(isOld && {
      mend: `do what 'covey problems' says of volume '${name}'`,
      breaksPromise: true,
    }),
  };
}

function ofOnlyCopy(volume: Volume, homes: readonly string[], snapshot: Snapshot): Verdict {
  const { name, onNodeGone, standby, sizeMiB, constraints } = volume;
  const loss = lossWithoutCopy(name, snapshot);
  const { copy, reason: why = "" } = snapshot.standbys.get(name) ?? {};
  const meets = constraints.length > 0 ? ", which meets the volume's constraints" : "";
  const mend =
    standby === false
      ? `remove 'standby: false' from volume '${name}'`
      : `leave ${sizeMiB} MiB of disk free for its standby copy on a second node${meets}`;
  const restore =
    onNodeGone === "restore" ? "" : ` && covey volumes restore ${name} --backup latest`;
  return {
    outcome: "down",
    reason: copy
      ? `its standby copy on ${copy.node} dies too`
      : `only ${nodeWords(homes)} has its data${why && `: ${why}`}`,
    loss,
    ...(!copy && { mend }),
    ...(loss.kind === "since-backup" && { recovery: forgetCommand(homes) + restore }),
    breaksPromise: true,
  };
}

function lossWithoutCopy(name: string, { backupsMs, atMs }: Snapshot): Loss {
  const lastMs = backupsMs.get(name);
  if (lastMs === undefined) return { kind: "everything" };
  return { kind: "since-backup", ageMs: Math.max(0, atMs - lastMs) };
}

/** Covey knows no system. It knows only whether the program says that it needs every member. */
function ofReplicated(volume: Volume, homes: readonly string[], death: Death): Verdict {
  const { name, members, essential, states } = volume;
  const vacant = states.slice(0, members).filter(({ copy, fresh }) => !copy && !fresh).length;
  const left = members - homes.length - vacant;
  const said = `${members - left} of its ${members} members ${members - left === 1 ? "is" : "are"} lost`;
  const unknown = { kind: "unknown" } as const;
  if (members === 1)
    return death.dead.size > 1
      ? { outcome: "unknown", reason: "its program may lose other copies too", loss: unknown }
      : { outcome: "stays-up", reason: "its program has the data on other nodes too" };
  if (essential)
    return {
      outcome: "down",
      reason: `${said}, and its program needs each of them`,
      loss: unknown,
      mend: `give the system of volume '${name}' three members that replicate its data`,
      breaksPromise: true,
    };
  if (members - left === 1)
    return {
      outcome: "stays-up",
      reason: `${said}, and the others have its data`,
      loss: { kind: "unreplicated" },
    };
  if (left > members / 2)
    return { outcome: "unknown", reason: `${said}, and only its program knows`, loss: unknown };
  return {
    outcome: "down",
    reason: `${said}, so no majority is left`,
    loss: left === 0 ? lossWithoutCopy(name, death.survey.snapshot) : unknown,
    breaksPromise: true,
  };
}

/** Where and when tasks with volumes can start, as schedulers read it from the stored volumes. */
import { readStored } from "../../model/definition/read";
import { oncePerVolume, type VolumeMount } from "../../model/volume/mount";
import {
  awaitsStop,
  follows,
  freshMember,
  isStopped,
  localMiB,
  type Member,
  recordFields,
  roams,
  titleOf,
  type Volume,
} from "../../model/volume/record";
import { jobsOf, volumesRole } from "../../model/volume/volume";
import { explainNode } from "./constraints";
import type { Home } from "./leading-cause";
import type { Candidate } from "./placement";
import { StoredCollection } from "./stored-items";

export type Volumes = ReadonlyMap<string, Volume>;

export function storedVolumes(): StoredCollection<Volume> {
  return new StoredCollection(volumesRole, (value) => readStored(recordFields, value));
}

/** Why this member's copy cannot be made on the node, apart from room. undefined: it can. */
export function explainHome(
  volume: Volume,
  number: number,
  candidate: Pick<Candidate, "node" | "attributes">,
): string | undefined {
  const sibling = volume.states.findIndex(
    ({ copy, move, successor }, index) =>
      index !== number &&
      [copy, move?.other, successor].some((one) => one?.node === candidate.node),
  );
  if (sibling !== -1) return `${titleOf(volume, sibling)} is here`;
  return explainConstraints(volume, candidate);
}

function explainConstraints(
  { name, constraints }: Volume,
  candidate: Pick<Candidate, "node" | "attributes">,
): string | undefined {
  const refused = explainNode(constraints, candidate);
  return refused && `volume '${name}' has the constraint ${refused}`;
}

/** Tells an instance that its data was restored, and by which restore. */
export const restoreVariable = "COVEY_RESTORE_ID";

/** The same for all members. undefined: none of these volumes holds restored data. */
export function restoreIdOf(volumes: Volumes, mounts: readonly VolumeMount[]): string | undefined {
  const ids = oncePerVolume(mounts).flatMap(
    ({ volume }) => volumes.get(volume)?.states[0]?.restoreId ?? [],
  );
  return ids.length > 0 ? ids.join("-") : undefined;
}

/** A member learns its size here, because its file system shows the whole disk unless it is an image. */
function variablesOf(volumes: Volumes, mounts: readonly VolumeMount[]): Record<string, string> {
  const restoreId = restoreIdOf(volumes, mounts);
  const first = volumes.get(mounts[0]?.volume ?? "");
  return {
    ...(restoreId !== undefined && { [restoreVariable]: restoreId }),
    ...(first && first.members > 1 && { COVEY_MEMBER_MIB: `${first.sizeMiB}` }),
  };
}

interface Use {
  readonly volume: Volume;
  readonly number: number;
  readonly member: Member;
  readonly mount: VolumeMount;
}

/** The volumes of one task. Task N uses member N of a volume that has several. */
export class VolumeNeed {
  /** For the task's specification. */
  readonly mounts: VolumeMount[] = [];
  /** For the environment of a service's instance. */
  readonly env: Readonly<Record<string, string>>;
  private readonly uses: Use[] = [];
  private missing: string | undefined;

  constructor(
    private readonly volumes: Volumes,
    wanted: readonly VolumeMount[],
    private readonly task: number,
  ) {
    this.env = variablesOf(volumes, wanted);
    for (const mount of wanted) {
      const volume = volumes.get(mount.volume);
      const number = volume && volume.members > 1 ? task : 0;
      const member = volume?.states[number];
      this.mounts.push({ ...mount, member: number });
      if (!volume || volume.removed)
        this.missing ??= `there is no volume '${mount.volume}': declare it, or do not mount it`;
      else if (!member || number >= volume.members) this.missing ??= tooFew(volume);
      else if (this.uses.every((use) => use.volume !== volume))
        this.uses.push({ volume, number, member, mount });
    }
  }

  /** Whether the task must have a node of its own. */
  get isReplica(): boolean {
    return this.uses.some(({ volume }) => volume.members > 1);
  }

  /** The nodes that have its data. Empty: there is no data yet, or it is lost. */
  get homes(): string[] {
    return this.uses.flatMap(({ member }) => member.copy?.node ?? []);
  }

  /** The node to which a volume binds an instance, or a run of this job. undefined: it has a choice. */
  homeFor(job?: string): Home | undefined {
    for (const { volume, number, member, mount } of this.uses) {
      const { staged } = volume.states[0] ?? {};
      const at = (node: string, words: string): Home => {
        const which = volume.members > 1 ? number : undefined;
        return { node, volume: volume.name, member: which, bond: `${words} node ${node}` };
      };
      if (staged && staged.job === job)
        return at(staged.copy.node, `the second copy of volume '${volume.name}' is on`);
      const mayLeave = follows(volume, number) || (member.replaceable && job === undefined);
      if (member.copy && !mayLeave && !isReachedAnywhere(member, mount))
        return at(member.copy.node, `${titleOf(volume, number)} is on`);
    }
    return undefined;
  }

  /** Whether the task decides on which node's disk a volume will lie. */
  get makesCopy(): boolean {
    return this.uses.some(
      ({ volume, member }) => localMiB(volume) > 0 && (!member.copy || member.replaceable),
    );
  }

  /** Whether all its volumes follow it to any node. */
  get roams(): boolean {
    return this.uses.length > 0 && this.uses.every(({ member }) => roams(member));
  }

  /** Whether a move or a restore keeps the task from starting for the moment. */
  get isStopped(): boolean {
    return this.uses.some(
      ({ volume, number, member }) => isStopped(member) || follows(volume, number),
    );
  }

  /** Whether a move waits only for the task to stop: no volume is being copied or saved. */
  get awaitsStop(): boolean {
    const isBusy = ({ member }: Use): boolean =>
      member.move?.phase === "copying" || member.claims.some(({ snapshot }) => snapshot);
    return this.uses.some((use) => awaitsStop(use.volume, use.member)) && !this.uses.some(isBusy);
  }

  /** Why an instance of a service could never start. Runs of a job take turns instead. */
  get mistake(): string | undefined {
    const single = this.uses.find(
      ({ volume, number, mount }) =>
        volume.access === "single" && number !== this.task && !mount.snapshot,
    );
    return this.missing ?? (single && tooFew(single.volume));
  }

  /** Why a task that was launched does not get its volumes. */
  get problem(): string | undefined {
    const use = this.uses.find(({ member }) => member.problem !== undefined);
    return use && `${titleOf(use.volume, use.number)}: ${use.member.problem ?? ""}`;
  }

  /** A move waits for running jobs, so no further one starts when it is ready to finish. */
  explainForJob(candidate: Candidate, job: string): string | undefined {
    for (const { volume } of this.uses) {
      const { copy, drill, job: filler } = volume.states[0]?.staged ?? {};
      const { backup } = jobsOf(volume.name);
      // A backup would prune the repository while the restore reads it. During a drill it does not prune.
      if (copy && !drill && job === backup) return `volume '${volume.name}' is being restored`;
      if (copy && job === filler)
        return copy.node === candidate.node ? undefined : `it restores to node ${copy.node}`;
    }
    const use = this.uses.find(
      ({ member }) => isStopped(member) || member.move?.phase === "copied",
    );
    return use ? `${titleOf(use.volume, use.number)} is moving` : this.explain(candidate, false);
  }

  /** Why the task cannot run on this node. undefined: it can. Only an instance may replace a member. */
  explain(candidate: Candidate, mayReplace = true): string | undefined {
    const uses = mayReplace ? this.uses.map((use) => asReplaced(use, candidate)) : this.uses;
    const refused = this.missing ?? uses.map((use) => explainUse(use, candidate)).find(Boolean);
    if (refused !== undefined) return refused;
    const newMiB = uses.reduce(
      (sum, { volume, member }) => sum + (member.copy ? 0 : localMiB(volume)),
      0,
    );
    const freeMiB = Math.floor(candidate.free.diskMiB);
    if (newMiB <= freeMiB) return undefined;
    const wayOut = oldCopyOn(candidate.node, this.volumes);
    return `its volumes need ${newMiB} MiB of disk, ${freeMiB} free${wayOut}`;
  }
}

/** A replaceable member needs a new copy on any node but its own. */
function asReplaced(use: Use, { node }: Candidate): Use {
  const { replaceable, copy } = use.member;
  return replaceable && copy?.node !== node ? { ...use, member: freshMember } : use;
}

/** Names an old copy that takes room on the node, and the command that frees it. '': there is none. */
function oldCopyOn(node: string, volumes: Volumes): string {
  for (const { name, states } of volumes.values())
    for (const one of states.flatMap(({ old }) => old))
      if (one.node === node && ![one.storage, one.missing, one.discard].some(Boolean))
        return `, and an old copy takes ${one.sizeMiB} MiB ('covey volumes rm ${name} --copy ${one.id}' deletes it)`;
  return "";
}

function explainUse(
  { volume, number, member, mount }: Use,
  candidate: Candidate,
): string | undefined {
  const { copy, fresh } = member;
  const title = titleOf(volume, number);
  if (follows(volume, number)) return `${title} waits for the restored member`;
  if (isReachedAnywhere(member, mount)) return explainConstraints(volume, candidate);
  if (copy) return copy.node === candidate.node ? undefined : `${title} is on node ${copy.node}`;
  if (!fresh) return `${title} is lost`;
  if (member.staged?.imported) return `${title} waits for its import`;
  return mount.snapshot ? `${title} has not been used yet` : explainHome(volume, number, candidate);
}

/** A restore fills a copy on that copy's node, and a snapshot is taken there. */
function isReachedAnywhere({ copy, restore }: Member, { snapshot }: VolumeMount): boolean {
  return Boolean(copy?.storage) && !restore && !snapshot;
}

function tooFew({ name, members }: Volume): string {
  return `volume '${name}' serves ${members === 1 ? "one task" : `${members} tasks`}: run fewer, or change its 'members' or 'access'`;
}

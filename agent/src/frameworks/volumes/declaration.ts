/** Declaring a volume, and removing the declaration. */
import type { JobSpec } from "../../model/job";
import {
  copiesOf,
  freshMember,
  type Member,
  type Volume,
  withoutCopy,
} from "../../model/volume/record";
import { jobsOf, ownerVariable, type VolumeSpec } from "../../model/volume/volume";
import type { JobView } from "../../contract/index";
import { ControlError, stillRecovering } from "../../ports/control";
import { withRepositorySince } from "./backup-jobs";
import type { DiskAccount } from "./disk-account";
import { withFilling } from "./first-files";
import type { Registry } from "./registry";
import { formerNamesOf, takenOver } from "./rename";
import { hasData } from "./rules";
import { foundRecord, newRecord, seedOf } from "./search";

export async function declare(
  registry: Registry,
  account: DiskAccount,
  spec: VolumeSpec,
  { jobs, filling }: { readonly jobs: readonly JobSpec[]; readonly filling: string | undefined },
): Promise<void> {
  await registry.host.settled();
  if (registry.host.recovering()) throw stillRecovering();
  for (const { name } of jobs) {
    const job = findJob(registry.world.jobs, name);
    if (job && !isOwn(job, spec.name))
      throw new ControlError(
        "conflict",
        `volume '${spec.name}' needs a job '${name}', but another has that name: rename one of them`,
      );
  }
  const { name, renamedFrom = name } = spec;
  const { first, source } = await origin(registry, spec);
  await registry.update(() => {
    const own = registry.find(name);
    const isNews = source && own?.renamedFrom !== renamedFrom;
    const before = isNews
      ? takenOver(registry, spec, source.isStored ? registry.get(renamedFrom) : source.record, own)
      : (own ?? first ?? registry.get(name));
    refuseSize(account, before, spec);
    return [
      withFilling(registry, changed(registry, before, spec), filling),
      ...(isNews ? [renamedFrom] : []),
    ];
  });
  if (!registry.find(renamedFrom)) await keepJobs(registry, renamedFrom, []);
  await keepJobs(registry, name, jobs);
}

interface Origin {
  /** For a volume that the store does not know. */
  readonly first?: Volume;
  /** The volume whose data it takes over. */
  readonly source?: { readonly record: Volume; readonly isStored: boolean };
}

/** A volume starts empty only if no node has data under its name, or under its former one. */
async function origin(registry: Registry, spec: VolumeSpec): Promise<Origin> {
  const own = registry.find(spec.name);
  const first = own ? undefined : await foundRecord(registry, spec);
  if (first) return { first };
  const source = await sourceOf(registry, spec, own);
  if (source) return { source };
  return own ? {} : { first: await newRecord(registry, spec) };
}

/** Only a new `renamedFrom` counts, because another volume may get that name afterwards. */
async function sourceOf(
  registry: Registry,
  spec: VolumeSpec,
  own: Volume | undefined,
): Promise<Origin["source"]> {
  const { name, renamedFrom } = spec;
  if (renamedFrom === undefined || own?.renamedFrom === renamedFrom) return undefined;
  const stored = registry.find(renamedFrom);
  const record = stored ?? (await foundRecord(registry, { ...spec, name: renamedFrom }));
  // A volume without data must not displace data.
  if (record && (!own || record.states.flatMap(copiesOf).length > 0))
    return { record, isStored: record === stored };
  if (!own || own.formerNames?.includes(renamedFrom)) return undefined;
  throw new ControlError(
    "conflict",
    `volume '${name}' cannot take over '${renamedFrom}', because no available node has data of that name: correct 'renamedFrom', or wait for its node`,
  );
}

export async function undeclare(registry: Registry, name: string): Promise<void> {
  await registry.host.settled();
  await keepJobs(registry, registry.get(name).name, []);
  await registry.update(() => {
    const volume = registry.get(name);
    return [{ ...volume, removed: volume.removed ?? volume.onDestroy }];
  });
}

function changed(registry: Registry, before: Volume, spec: VolumeSpec): Volume {
  if (before.removed === "delete" && before.states.some(({ copy, fresh }) => !copy && !fresh))
    throw new ControlError(
      "conflict",
      `the data of volume '${spec.name}' is being deleted: try again when 'covey volumes' does not list it`,
    );
  const length = Math.max(spec.members, before.states.length);
  const [first = freshMember] = before.states;
  const states = Array.from({ length }, (_, number) =>
    number === 0
      ? seeded(registry, { before, first }, spec)
      : (before.states[number] ?? freshMember),
  );
  return { ...spec, uid: before.uid, formerNames: formerNamesOf(before, spec), states };
}

/** A corrected `restoreFrom` applies as long as no task has had the volume. */
function seeded(
  registry: Registry,
  { before, first }: { readonly before: Volume; readonly first: Member },
  spec: VolumeSpec,
): Member {
  const isUnused =
    first.fresh &&
    (first.epoch === 0 || first.restore?.job === jobsOf(spec.name).seed) &&
    !before.states.some(hasData);
  const isSame =
    JSON.stringify(before.restoreFrom) === JSON.stringify(spec.restoreFrom) && !first.problem;
  if (isUnused && !isSame)
    return { ...withoutCopy(first), ...seedOf(registry, spec), problem: undefined };
  // Members that are added during a restore wait for it, too.
  return first.restore ? { ...first, leads: spec.members > 1 } : first;
}

function refuseSize(account: DiskAccount, { states }: Volume, { name, sizeMiB }: VolumeSpec): void {
  const nodes = account.free();
  for (const { copy } of states) {
    if (!copy?.mark || copy.sizeMiB === sizeMiB) continue;
    if (sizeMiB < copy.sizeMiB)
      throw new ControlError(
        "conflict",
        `volume '${name}' has ${copy.sizeMiB} MiB and cannot shrink to ${sizeMiB}: keep its size, or restore a backup into a new volume`,
      );
    const freeMiB = nodes.find(({ node }) => node === copy.node)?.free.diskMiB ?? Infinity;
    if (copy.storage === undefined && sizeMiB - copy.sizeMiB > freeMiB)
      throw new ControlError(
        "conflict",
        `volume '${name}' cannot grow to ${sizeMiB} MiB, because node ${copy.node} has ${Math.floor(freeMiB)} MiB free: move it first`,
      );
  }
}

async function keepJobs(
  registry: Registry,
  volume: string,
  wanted: readonly JobSpec[],
): Promise<void> {
  const desk = registry.world.jobs;
  for (const name of Object.values(jobsOf(volume))) {
    const [spec, present] = [
      wanted.find((one) => one.name === name),
      findJob(registry.world.jobs, name),
    ];
    if (spec) await desk.putJob(withRepositorySince(spec, present, registry.host.clock.wallMs()));
    else if (present && isOwn(present, volume))
      await desk.deleteJob(name).catch((error: unknown) => {
        // A rename and the removal of the former volume may both delete its jobs.
        if (!isNotFound(error)) throw error;
      });
  }
}

function isNotFound(error: unknown): boolean {
  return error instanceof ControlError && error.fault === "not-found";
}

export function findJob(
  jobs: Pick<Registry["world"]["jobs"], "job">,
  name: string,
): JobView | undefined {
  try {
    return jobs.job(name);
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}

function isOwn({ spec }: JobView, volume: string): boolean {
  return spec.env[ownerVariable] === volume;
}

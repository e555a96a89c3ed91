/** Declaring a volume, and taking the declaration back. */
import type { JobSpec } from "../../model/job";
import { freshMember, type Member, type Volume, withoutCopy } from "../../model/volume/record";
import { jobsOf, ownerVariable, type VolumeSpec } from "../../model/volume/volume";
import type { JobView } from "../../contract/index";
import { ControlError, stillRecovering } from "../../ports/control";
import type { DiskAccount } from "./disk-account";
import type { Registry } from "./registry";
import { hasData } from "./rules";
import { firstRecord, seedOf } from "./search";

export async function declare(
  registry: Registry,
  account: DiskAccount,
  spec: VolumeSpec,
  jobs: readonly JobSpec[],
): Promise<void> {
  await registry.host.settled();
  if (registry.host.recovering()) throw stillRecovering();
  refuseForOlder(registry, spec);
  for (const { name } of jobs) {
    const job = findJob(registry, name);
    if (job && !isOwn(job, spec.name))
      throw new ControlError(
        "conflict",
        `volume '${spec.name}' needs a job '${name}', but another has that name: rename one of them`,
      );
  }
  const first = registry.find(spec.name) ? undefined : await firstRecord(registry, spec);
  await registry.update(() => {
    const before = registry.find(spec.name) ?? first ?? registry.get(spec.name);
    refuseSize(account, before, spec);
    return [changed(registry, before, spec)];
  });
  await keepJobs(registry, spec.name, jobs);
}

export async function undeclare(registry: Registry, name: string): Promise<void> {
  await registry.host.settled();
  await keepJobs(registry, registry.get(name).name, []);
  await registry.update(() => {
    const volume = registry.get(name);
    return [{ ...volume, removed: volume.removed ?? volume.onDestroy }];
  });
}

/** The store would refuse it, too, but older agents would fail the search before. */
function refuseForOlder(registry: Registry, spec: VolumeSpec): void {
  const older = registry.olderAgents(spec);
  if (older) throw new ControlError("conflict", `volume '${spec.name}' is not stored: ${older}`);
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
  return { ...spec, uid: before.uid, formerNames: before.formerNames, states };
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
    if (sizeMiB - copy.sizeMiB > freeMiB)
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
  const desk = registry.master.jobs();
  for (const name of Object.values(jobsOf(volume))) {
    const [spec, present] = [wanted.find((one) => one.name === name), findJob(registry, name)];
    if (spec) await desk.putJob(spec);
    else if (present && isOwn(present, volume)) await desk.deleteJob(name);
  }
}

export function findJob({ master }: Registry, name: string): JobView | undefined {
  try {
    return master.jobs().job(name);
  } catch (error) {
    if (error instanceof ControlError && error.fault === "not-found") return undefined;
    throw error;
  }
}

function isOwn({ spec }: JobView, volume: string): boolean {
  return spec.env[ownerVariable] === volume;
}

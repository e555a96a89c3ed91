/** When a volume tries its newest backup. `stage` then fills and checks the copy, as for a restore. */
import { type DrillView, nextTimes } from "../../contract/index";
import { errorMessage } from "../../model/error-message";
import {
  advanced,
  type Member,
  runKeyOf,
  type Staged,
  type Volume,
} from "../../model/volume/record";
import { type Drill, jobsOf } from "../../model/volume/volume";
import { ControlError } from "../../ports/control";
import { hasBackedUp } from "./backup-jobs";
import { findJob } from "./declaration";
import type { DiskAccount } from "./disk-account";
import type { Pass, Step } from "./pass";
import { type Registry, withMember } from "./registry";
import { nodeForDrill, restoreOf } from "./restore";
import { stopRuns } from "./restore-runs";

/** The keys of a drill's runs begin with it. */
const keyPrefix = "drill";
/** Each try may download the whole backup, so the pause doubles. */
const pause = { leastMs: 600_000, mostMs: 4 * 3_600_000 } as const;
/** A later backup may pass, as when the first one came before the app's tables. Each try is a download. */
const afterFailureMs = 3_600_000;
const overdue = { leastMs: 3_600_000, mostMs: 24 * 3_600_000 } as const;

/** Throws ControlError if no drill can begin at present. */
export function requestDrill(registry: Registry, account: DiskAccount, volume: Volume): Volume {
  const [first] = volume.states;
  if (first?.staged?.drill) return volume;
  const refusal = (why: string): ControlError =>
    new ControlError("conflict", `volume '${volume.name}' ${why}`);
  const obstacle = obstacleOf(registry, volume);
  if (obstacle !== undefined || !first) throw refusal(obstacle ?? "has no member");
  const restore = restoreOf(registry, volume, { backup: "latest" });
  const staged = {
    ...restore,
    key: keyPrefix + restore.key.slice(keyPrefix.length),
    copy: registry.newCopy(volume, nodeForDrill(registry, account, volume)),
    claims: [],
    drill: true,
  };
  const drills = { ...first.drills, postponed: undefined };
  return withMember(volume, 0, advanced(first, { staged, drills }));
}

function obstacleOf(registry: Registry, volume: Volume): string | undefined {
  const { name, backup, removed, states } = volume;
  if (!backup || removed) return "has no 'backup', which a drill would try: declare one";
  if (!isBackedUp(registry, volume))
    return `has no backup yet: run 'covey run ${jobsOf(name).backup}' first`;
  if (states.some(({ staged, restore, leads }) => staged ?? restore ?? leads))
    return "is being restored: try again afterwards";
  return states.some(({ move }) => move) ? "is moving: try again afterwards" : undefined;
}

function isBackedUp({ world }: Registry, { name }: Volume): boolean {
  const job = findJob(world.jobs, jobsOf(name).backup);
  return job !== undefined && hasBackedUp(job);
}

/** Begins the drills of the schedule. One that cannot begin stays due, and says why. */
export const drill: Step = (pass) => {
  const { volume, number, member, registry } = pass;
  const times = volume.removed ? undefined : volume.backup?.drill;
  const { drills = {}, staged } = member;
  if (number > 0 || staged?.drill) return undefined;
  const dueMs = times && (drills.dueMs ?? newlyDue(registry, volume, times));
  if (dueMs !== drills.dueMs) return { ...member, drills: { ...drills, dueMs } };
  return dueMs === undefined ? undefined : begun(pass, dueMs);
};

function begun(pass: Pass, dueMs: number): Member | undefined {
  const { volume, member, registry, account } = pass;
  const { drills = {} } = member;
  const isPostponed = drills.postponed !== undefined;
  const halfMs = (registry.host.clock.wallMs() - dueMs) / 2;
  const pauseMs = Math.min(pause.mostMs, Math.max(pause.leastMs, halfMs));
  if (pass.hasLasted("drill postponed", isPostponed, pauseMs) !== isPostponed) return undefined;
  pass.memory.since.delete("drill postponed");
  try {
    return requestDrill(registry, account, volume).states[0];
  } catch (error) {
    if (!(error instanceof ControlError)) throw error;
    return { ...member, drills: { ...drills, postponed: errorMessage(error) } };
  }
}

/** The present time, if a drill has become due. */
function newlyDue(registry: Registry, volume: Volume, times: Drill): number | undefined {
  const wallMs = Math.round(registry.host.clock.wallMs());
  const { endedMs, failure } = volume.states[0]?.drills ?? {};
  if (endedMs === undefined) return isBackedUp(registry, volume) ? wallMs : undefined;
  const mayPass = failure !== undefined && hasNewerBackup(registry, volume, endedMs);
  return mayPass || timeAfter(times, endedMs) <= wallMs ? wallMs : undefined;
}

function hasNewerBackup({ world }: Registry, { name }: Volume, failedMs: number): boolean {
  const { lastSuccessMs = 0 } = findJob(world.jobs, jobsOf(name).backup) ?? {};
  return lastSuccessMs >= failedMs + afterFailureMs;
}

/** A repeat without a start begins in the second after `sinceMs`, and that first time must have passed. */
function timeAfter({ schedule, timeZone }: Drill, afterMs: number): number {
  return nextTimes({ schedule, timeZone, sinceMs: afterMs - 1000 }, afterMs, 1)[0] ?? Infinity;
}

/** Stops the runs of a drill that has given way. A killed task would count as a failure of their job. */
export const stopFormerDrill: Step = async ({ volume, number, member, registry }) => {
  const { jobs } = registry.world;
  const job =
    number === 0 && member.drills ? findJob(jobs, jobsOf(volume.name).restore) : undefined;
  if (!job || job.open <= Number(job.last?.id.endsWith(`-${runKeyOf(member)}`))) return undefined;
  const isFormer = (id: string): boolean =>
    id.includes(`-${keyPrefix}`) && !id.endsWith(runKeyOf(member));
  await stopRuns(registry, job.spec.name, isFormer, "the drill was postponed");
  return undefined;
};

export function viewDrill(
  { backup, removed, states }: Volume,
  wallMs: number,
): DrillView | undefined {
  const { drills, staged }: Partial<Member> = states[0] ?? {};
  if (!backup || removed || !(drills ?? staged?.drill)) return undefined;
  const { failure, postponed, dueMs } = drills ?? {};
  return {
    doing: staged?.drill ? doingOf(staged) : undefined,
    ...{ failure, postponed, dueMs },
    isOverdue:
      backup.drill && dueMs !== undefined ? overdueAt(backup.drill, dueMs, wallMs) : undefined,
  };
}

function overdueAt(times: Drill, dueMs: number, wallMs: number): true | undefined {
  // Schedules with time zones are slow, and alerts ask every few seconds.
  if (wallMs < dueMs + overdue.leastMs) return undefined;
  return wallMs > Math.min(dueMs + overdue.mostMs, timeAfter(times, dueMs)) || undefined;
}

function doingOf({ check, copy }: Staged): string {
  const doing = {
    none: "restic restores the newest backup",
    system: "the service's check runs",
    own: "the drill's command runs",
  };
  return `${doing[check ?? "none"]} on node ${copy.node}`;
}

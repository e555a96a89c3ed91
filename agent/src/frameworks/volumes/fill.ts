/** Runs the job that fills a copy from a backup. A failed restore never leaves an empty volume to a task. */
import type { RunView } from "../../contract/index";
import { errorMessage } from "../../model/error-message";
import {
  advanced,
  givenUpFor,
  type Member,
  type Staged,
  withoutCopy,
  withoutStaged,
} from "../../model/volume/record";
import { runVariables } from "../../model/volume/run-variables";
import { jobsOf } from "../../model/volume/volume";
import { findJob } from "./declaration";
import { isFlushed } from "./mounts";
import { hasService } from "./move";
import type { Pass, Step } from "./pass";
import { awaitsRoom, leftAlone, switchTogether } from "./refresh";
import { withMember } from "./registry";
import { switched } from "./restore";
import {
  failureOf,
  hasFailed,
  nextCheck,
  obstacleOfCheck,
  runOf,
  stopRuns,
  type Work,
} from "./restore-runs";
import { insist } from "./rules";

const againMs = 60_000;
/** How long a staged restore may fail to make its copy, to reach it, and to find room for its job. */
const patienceMs = { making: 5000, filling: 30_000, placing: 30_000 } as const;
/** A drill must not make its member busy, because a busy member takes no snapshots. */
const drillLooksMs = 1000;

/** Fills the member's own copy, if it has no data to go on with. It tries until it succeeds. */
export const fill: Step = async (pass) => {
  const { member, registry } = pass;
  const { restore } = member;
  if (!restore || !pass.report || pass.volume.removed) return undefined;
  const run = await runOf(pass, restore);
  if (run.state === "succeeded") {
    const check = nextCheck(pass, restore);
    return check ? advanced(member, { restore: { ...restore, check } }) : filled(pass, restore);
  }
  // A failed check may have changed the files, so the next try begins with restic.
  if (pass.hasLasted("restore failed", hasFailed(run), againMs))
    return {
      ...member,
      restore: { ...restore, key: registry.host.random.hex(8), check: undefined },
    };
  if (hasFailed(run)) throw new Error(failureOf(restore, run) + wayBack(pass));
  pass.isBusy = true;
  return undefined;
};

/** A copy whose mount has lost the last writes is discarded, and the next one is filled anew. */
async function filled(pass: Pass, restore: Work): Promise<Member | undefined> {
  const { member } = pass;
  try {
    if (member.copy && !(await isFlushed(pass, member.copy))) return undefined;
    return advanced(member, { fresh: false, restore: undefined, ...successOf(pass, restore) });
  } catch (error) {
    return {
      ...withoutCopy({ ...member, restore: { ...restore, check: undefined } }),
      givenUp: `its restore is repeated: ${errorMessage(error)}`,
    };
  }
}

function successOf(pass: Pass, { beganMs, drill, check }: Work): Partial<Member> {
  const { registry, volume, member } = pass;
  const atMs = Math.round(registry.host.clock.wallMs());
  const tookMs = Math.max(0, atMs - (beganMs ?? atMs));
  return {
    // An older master has begun a restore without `beganMs`.
    ...(beganMs !== undefined && {
      restored: { atMs, tookMs, isDrill: drill, isChecked: check !== undefined },
    }),
    ...(!drill && { owesBackup: volume.backup?.pointInTime, ...withoutGivenUpDrill(member) }),
  };
}

/** Only a drill of the schedule is tried again, so the reason of another would stand for ever. */
function withoutGivenUpDrill({ drills }: Member): Partial<Member> {
  return drills && drills.dueMs === undefined
    ? { drills: { ...drills, postponed: undefined } }
    : {};
}

/** Fills another copy beside the running tasks. They are stopped only when that has succeeded. */
export const stage: Step = async (pass) => {
  const { member, volume } = pass;
  const { staged } = member;
  if (!staged || staged.imported) return undefined;
  if (volume.removed || member.move)
    return withoutStaged(member, givenUpFor(member, member.move ? "a move" : "a removal"));
  if (staged.drill) pass.dueInMs = Math.min(pass.dueInMs, drillLooksMs);
  else pass.isBusy = true;
  const failing = `failing ${staged.copy.id}`;
  try {
    const next = await advance(pass, staged);
    // An order that is being tried again has not succeeded yet.
    if (!pass.isWorking) pass.memory.since.delete(failing);
    return next;
  } catch (error) {
    if (pass.hasLasted(failing, true, patienceMs[staged.copy.mark ? "filling" : "making"]))
      return withoutStaged(member, `its ${workOf(staged)} failed (${errorMessage(error)})`);
    // The member itself has no problem if only its drill has one.
    if (staged.drill) return undefined;
    throw error;
  }
};

function workOf({ refresh }: Staged): string {
  return refresh ? "refresh" : "restore";
}

async function advance(pass: Pass, staged: Staged): Promise<Member | undefined> {
  const { copy, refresh } = staged;
  const given = refresh && (await leftAlone(pass, staged));
  if (given) return given;
  if (!pass.isThere(copy)) throw new Error(`node ${copy.node} is unavailable`);
  return refresh?.isReady ? switchTogether(pass, staged) : prepare(pass, staged);
}

async function prepare(pass: Pass, staged: Staged): Promise<Member | undefined> {
  const { member } = pass;
  const { copy, claims } = staged;
  if (!copy.mark) return made(pass, staged);
  if (awaitsBackup(pass, staged)) return undefined;
  const run = await runOf(pass, staged);
  // A run that somebody has stopped says nothing about the backup.
  if (run.state === "stopped") return withoutStaged(member, failureOf(staged, run));
  if (hasFailed(run)) return failed(pass, staged, failureOf(staged, run));
  const report = await pass.order(copy, { kind: "hold", role: "partial", claims });
  if (!claims.every(({ task }) => report?.users?.includes(task) === false)) return undefined;
  return run.state === "succeeded" ? succeeded(pass, staged, run) : claimed(pass, staged, run);
}

async function made(pass: Pass, staged: Staged): Promise<Member | undefined> {
  const obstacle = obstacleOfCheck(pass, staged);
  if (obstacle !== undefined) return failed(pass, staged, obstacle);
  if (awaitsRoom(pass, staged)) return undefined;
  const copy = await pass.make(staged.copy, { needsRoom: staged.drill });
  return copy && { ...pass.member, staged: { ...staged, copy } };
}

/** A backup that began before the drill prunes the repository. Those that begin later do not. */
function awaitsBackup({ registry, volume }: Pass, { drill, check, claims }: Staged): boolean {
  if (!drill || check || claims.length > 0) return false;
  return (findJob(registry.world.jobs, jobsOf(volume.name).backup)?.open ?? 0) > 0;
}

function failed({ member, registry }: Pass, { drill }: Staged, failure: string): Member {
  const rest = withoutStaged(member, failure);
  if (!drill) return rest;
  return { ...rest, drills: { endedMs: Math.round(registry.host.clock.wallMs()), failure } };
}

/** The run has ended, and no container has the copy. */
async function succeeded(pass: Pass, staged: Staged, run: RunView): Promise<Member | undefined> {
  const { member, registry, volume } = pass;
  const { copy, claims } = staged;
  insist(
    claims.some(({ task }) => run.attempts.some((one) => one.task === task)),
    `no task of job '${run.job}' has had copy ${copy.id}`,
  );
  const check = nextCheck(pass, staged);
  if (check) return advanced(member, { staged: { ...staged, check, claims: [] } });
  if (staged.refresh) {
    const refresh = { ...staged.refresh, isReady: true };
    return (await isFlushed(pass, copy))
      ? { ...member, staged: { ...staged, refresh } }
      : undefined;
  }
  const success = successOf(pass, staged);
  if (staged.drill)
    return {
      ...withoutStaged(member, ""),
      ...success,
      drills: { endedMs: success.restored?.atMs },
    };
  if (await isFlushed(pass, copy))
    await pass.store(switched(registry, withMember(volume, 0, { ...member, ...success }), staged));
  return undefined;
}

/** Gives the staged copy to the job's next task. */
function claimed(pass: Pass, staged: Staged, run: RunView): Member | undefined {
  const { member, fillers } = pass;
  const lack = staged.drill ? "found no spare capacity" : "did not start";
  if (pass.hasLasted(`unplaced ${run.id}`, fillers.length === 0, patienceMs.placing))
    return withoutStaged(member, `its ${workOf(staged)} ${lack} (${run.message})`);
  const next = fillers.find(({ node }) => node === staged.copy.node)?.spec.id;
  if (next === undefined || staged.claims.some(({ task }) => task === next)) return undefined;
  return advanced(member, { staged: { ...staged, claims: [{ task: next }] } });
}

/** Lets the other members start, once the restored one is ready. */
export const lead: Step = (pass) => {
  const { member, registry, tasks } = pass;
  if (!member.leads || member.fresh) return undefined;
  // A job has no readiness, so a volume that only jobs mount goes on when one of them runs.
  const isRunning = (): boolean =>
    !hasService(pass) && tasks.some(({ status }) => status.state === "TASK_RUNNING");
  return registry.isServed(member) || isRunning() ? { ...member, leads: undefined } : undefined;
};

/** The key makes the request idempotent, so a new master does not back up twice. */
export const backUpRestored: Step = async (pass) => {
  const { member, registry, volume } = pass;
  if (!member.owesBackup) return undefined;
  await stopBackupsOfOldCopies(pass);
  if (!registry.isServed(member)) return undefined;
  const request = { key: backupKeyOf(member), args: [], env: { [runVariables.extra]: "1" } };
  if (volume.backup) await registry.world.jobs.startRun(jobsOf(volume.name).backup, request);
  return { ...member, owesBackup: undefined };
};

const owedKeyPrefix = "restored";

/** Data that comes back keeps its copy, so the turn names the run. A new volume has none yet. */
function backupKeyOf({ turn, copy }: Member): string {
  return `${owedKeyPrefix}${turn ?? copy?.id ?? ""}`;
}

/** The backup that an earlier restore has started would fail, or store the new data a second time. */
async function stopBackupsOfOldCopies({ member, registry, volume }: Pass): Promise<void> {
  const job = findJob(registry.world.jobs, jobsOf(volume.name).backup);
  if (!job || job.open === 0) return;
  const isOld = (run: string): boolean =>
    run.includes(`-${owedKeyPrefix}`) && !run.endsWith(backupKeyOf(member));
  await stopRuns(registry, job.spec.name, isOld, "another restore has replaced its data");
}

function wayBack({ volume, member }: Pass): string {
  const last = member.old.findLast(({ discard }) => !discard);
  return last ? `; 'covey volumes restore ${volume.name} --copy ${last.id}' goes back` : "";
}

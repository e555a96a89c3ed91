/** Runs the job that fills a copy from a backup. A failed restore never leaves an empty volume to a task. */
import type { RunView } from "../../contract/index";
import { errorMessage } from "../../model/error-message";
import {
  advanced,
  type Member,
  runKeyOf,
  type Staged,
  withoutCopy,
  withoutStaged,
} from "../../model/volume/record";
import { isFlushed } from "./mounts";
import { hasService } from "./move";
import type { Pass, Step } from "./pass";
import { switched } from "./restore";
import { insist } from "./rules";

const againMs = 60_000;
/** How long a staged restore may fail to make its copy, to reach it, and to find room for its job. */
const patienceMs = { making: 5000, filling: 30_000, placing: 30_000 } as const;

/** Fills the member's own copy, if it has no data to go on with. It tries until it succeeds. */
export const fill: Step = async (pass) => {
  const { member, registry } = pass;
  const { restore } = member;
  if (!restore || !pass.report || pass.volume.removed) return undefined;
  const run = await runOf(pass, restore);
  if (run.state === "succeeded") return filled(pass);
  if (pass.hasLasted("restore failed", hasFailed(run), againMs))
    return { ...member, restore: { ...restore, key: registry.host.random.hex(8) } };
  if (hasFailed(run)) throw new Error(failureOf(run) + wayBack(pass));
  pass.isBusy = true;
  return undefined;
};

/** A copy whose mount has lost the last writes is discarded, and the next one is filled anew. */
async function filled(pass: Pass): Promise<Member | undefined> {
  const { member } = pass;
  try {
    if (member.copy && !(await isFlushed(pass, member.copy))) return undefined;
    return advanced(member, { fresh: false, restore: undefined });
  } catch (error) {
    return { ...withoutCopy(member), givenUp: `its restore is repeated: ${errorMessage(error)}` };
  }
}

/** Fills another copy beside the running tasks. They are stopped only when that has succeeded. */
export const stage: Step = async (pass) => {
  const { member, volume } = pass;
  const { staged } = member;
  if (!staged || staged.imported) return undefined;
  if (volume.removed || member.move)
    return withoutStaged(
      member,
      `its restore was given up for a ${member.move ? "move" : "removal"}`,
    );
  pass.isBusy = true;
  const failing = `failing ${staged.copy.id}`;
  try {
    const next = await advance(pass, staged);
    // An order that is being tried again has not succeeded yet.
    if (!pass.isWorking) pass.memory.since.delete(failing);
    return next;
  } catch (error) {
    if (!pass.hasLasted(failing, true, patienceMs[staged.copy.mark ? "filling" : "making"]))
      throw error;
    return withoutStaged(member, `its restore failed (${errorMessage(error)})`);
  }
};

async function advance(pass: Pass, staged: Staged): Promise<Member | undefined> {
  const { member, registry } = pass;
  const { copy, claims } = staged;
  if (!pass.isThere(copy)) throw new Error(`node ${copy.node} is unavailable`);
  if (!copy.mark) {
    const made = await pass.make(copy);
    return made && { ...member, staged: { ...staged, copy: made } };
  }
  const run = await runOf(pass, staged);
  if (hasFailed(run)) return withoutStaged(member, failureOf(run));
  const report = await pass.order(copy, { kind: "hold", role: "partial", claims });
  const isFree = claims.every(({ task }) => report?.users?.includes(task) === false);
  if (run.state !== "succeeded") return isFree ? claimed(pass, staged, run) : undefined;
  insist(claims.length > 0, `no task of job '${run.job}' has filled copy ${copy.id}`);
  if (isFree && (await isFlushed(pass, copy)))
    await pass.store(switched(registry, pass.volume, staged));
  return undefined;
}

/** Gives the staged copy to the job's next task. */
function claimed(pass: Pass, staged: Staged, run: RunView): Member | undefined {
  const { member, fillers } = pass;
  if (pass.hasLasted(`unplaced ${staged.copy.id}`, fillers.length === 0, patienceMs.placing))
    return withoutStaged(member, `its restore did not start (${run.message})`);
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

/** Starts the run unless it has begun. */
function runOf(
  { registry, member }: Pass,
  { job, backup }: NonNullable<Member["restore"]>,
): Promise<RunView> {
  const env = { BACKUP: backup };
  return registry.world.jobs.startRun(job, { key: runKeyOf(member), args: [], env });
}

function wayBack({ volume, member }: Pass): string {
  const last = member.old.findLast(({ discard }) => !discard);
  return last ? `; 'covey volumes restore ${volume.name} --copy ${last.id}' goes back` : "";
}

function hasFailed({ state }: RunView): boolean {
  return ["failed", "stopped", "skipped"].includes(state);
}

function failureOf({ job, message }: RunView): string {
  return `its restore failed (${message}): see 'covey logs ${job}'`;
}

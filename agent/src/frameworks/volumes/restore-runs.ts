/**
 * The runs of one restore: restic fills a copy, and then each check runs on it. All are runs of the same
 * job, so that one `covey logs` shows them.
 */
import { readZonedTime, type RunView } from "../../contract/index";
import { errorMessage } from "../../model/error-message";
import type { JobSpec } from "../../model/job";
import type { ServiceSpec } from "../../model/service";
import { memoryLimitOf } from "../../model/task/usual-limits";
import { checkCopyVariable, commandIn } from "../../model/volume/check-command";
import { type Member, runKeyOf, type Staged, type Volume } from "../../model/volume/record";
import { runVariables } from "../../model/volume/run-variables";
import { drillDefaults, ownerVariable } from "../../model/volume/volume";
import { ControlError } from "../../ports/control";
import type { Registry } from "./registry";

/** A restore in place has neither `drill` nor `refresh`. */
export type Work = NonNullable<Member["restore"]> & Pick<Staged, "drill" | "refresh">;
type Check = NonNullable<Work["check"]>;
type Step = Work & { readonly check: Check };
/** A service or job that mounts the volume. */
type User = ServiceSpec | JobSpec;

interface Seen {
  readonly registry: Registry;
  readonly volume: Volume;
}

/** A check may use as much memory as its service, but a small cluster could not reserve that twice. */
const reserved = { cpus: 0.1, memMiB: 256 } as const;

const scrubWithinMs = 6 * 3_600_000;

/** Starts the run of the present step, unless it has begun. Throws Error if the step has no command. */
export function runOf(seen: Seen & { readonly member: Member }, work: Work): Promise<RunView> {
  const { registry, member } = seen;
  const request = {
    key: runKeyOf(member),
    args: [],
    env: variablesOf(work),
    spec: definitionOf(seen, work),
  };
  return registry.world.jobs.startRun(work.job, request);
}

/**
 * The check after the present step. undefined: the copy is proven. A restore of a plain backup has no
 * check, because after a disaster damaged data is better than none.
 */
export function nextCheck(seen: Seen, { check, drill, time, refresh }: Work): Check | undefined {
  if (refresh) return refresh.scrub && !check ? "own" : undefined;
  if (!drill) return time !== undefined && !check ? "system" : undefined;
  const later = { none: ["system", "own"], system: ["own"], own: [] } as const;
  const user = userOf(seen);
  return later[check ?? "none"].find((one) => commandOf(seen.volume, user, one) !== undefined);
}

/** Why the first check could never run. This is asked first, so that no backup is downloaded in vain. */
export function obstacleOfCheck(seen: Seen, work: Work): string | undefined {
  try {
    const check = nextCheck(seen, work);
    if (check) commandAndUser(seen, { ...work, check });
    return undefined;
  } catch (error) {
    return errorMessage(error);
  }
}

/** Stops the job's open runs whose ids are chosen. One may end by itself meanwhile. */
export async function stopRuns(
  { world: { jobs } }: Registry,
  job: string,
  isChosen: (id: string) => boolean,
  why: string,
): Promise<void> {
  for (const { id, endedMs } of await jobs.runs(job))
    if (endedMs === undefined && isChosen(id))
      await jobs.stopRun(job, id, why).catch((error: unknown) => {
        if (!(error instanceof ControlError) || error.fault !== "conflict") throw error;
      });
}

export function hasFailed({ state }: RunView): boolean {
  return ["failed", "stopped", "skipped"].includes(state);
}

export function failureOf(work: Work, { job, id, message }: RunView): string {
  const { check, drill, time, refresh } = work;
  if (refresh)
    return `its ${check ? "scrub" : "refresh"} failed (${message}): see 'covey logs ${job}/${id}'`;
  const ofCheck = check === "own" ? "the drill's command" : "its service's check";
  const replay = `the replay up to ${time ?? ""}`;
  const what = check && `${drill ? ofCheck : replay} failed on the restored copy`;
  return `${what ?? "its restore failed"} (${message}): see 'covey logs ${job}${drill ? `/${id}` : ""}'`;
}

function variablesOf({ backup, check, drill, time = "" }: Work): Record<string, string> {
  const target = readZonedTime(time);
  return {
    ...(!check && { BACKUP: backup }),
    ...(drill && { [runVariables.drill]: "1" }),
    ...(target && { [runVariables.time]: target.text, [runVariables.seconds]: target.seconds }),
  };
}

/** undefined: the run goes by the job as it is stored. */
function definitionOf(seen: Seen, work: Work): JobSpec | undefined {
  const { job: name, check, drill, refresh } = work;
  const job = seen.registry.world.jobDefinitions().find((one) => one.name === name);
  if (!job || !(check ?? drill)) return undefined;
  const { timeoutMs } = seen.volume.backup?.drill ?? drillDefaults;
  return {
    ...(check ? checking(seen, job, { ...work, check }) : job),
    ...(refresh && { timeoutMs: scrubWithinMs }),
    ...(drill && { yields: true, mayRepeat: true, timeoutMs }),
  };
}

/**
 * The container of the volume's service, with another command. It has no network, no token for Consul,
 * no other volume and no folder of the node, so it cannot reach production.
 */
function checking(seen: Seen, job: JobSpec, step: Step): JobSpec {
  const { name: volume } = seen.volume;
  const { user, program, words } = commandAndUser(seen, step);
  const { name, keep, overlap, missed, killGraceMs, gpus } = job;
  const { image, provision, memMiB, volumes = [] } = user;
  return {
    ...{ name, keep, overlap, missed, killGraceMs, gpus, image, provision },
    ...{
      ports: [],
      constraints: [],
      network: "bridge",
      command: words.length > 0 ? words : undefined,
    },
    cpus: Math.min(user.cpus, reserved.cpus),
    memMiB: Math.min(memMiB, reserved.memMiB),
    memLimitMiB: memoryLimitOf(user),
    env: { ...user.env, [ownerVariable]: volume, [runVariables.check]: step.check },
    container: { ...harmless(user), network: "none", entrypoint: [program] },
    volumes: volumes
      .filter((mount) => mount.volume === volume)
      .map(({ target, subpath }) => ({ volume, target, subpath })),
  };
}

function commandAndUser(seen: Seen, { check, refresh }: Step) {
  const user = userOf(seen);
  const [program, ...words] = refresh?.scrub ?? commandOf(seen.volume, user, check) ?? [];
  const what = refresh ? "scrub" : "check";
  if (!user)
    throw new Error(`no service or job mounts it, so its ${what} has no image: deploy one`);
  if (program !== undefined) return { user, program, words };
  throw new Error(`'${user.name}' cannot replay a log: restore a backup by its id instead`);
}

function harmless({ container = {} }: User): JobSpec["container"] {
  const { user, workdir, init, readOnlyRoot, tmpfs, shmMiB, ulimits, pidsLimit } = container;
  const { capDrop, runtime } = container;
  return { user, workdir, init, readOnlyRoot, tmpfs, shmMiB, ulimits, pidsLimit, capDrop, runtime };
}

/** Prefers one that brings a check, then services to jobs, then the first name. */
function userOf({ registry, volume }: Seen): User | undefined {
  const byName = (a: User, b: User): number => (a.name < b.name ? -1 : 1);
  const services = Object.values(registry.host.desired().services).sort(byName);
  const jobs = registry.world.jobDefinitions().filter(({ env }) => !(ownerVariable in env));
  const users = [...services, ...jobs.sort(byName)].filter(({ volumes = [] }) =>
    volumes.some((mount) => mount.volume === volume.name),
  );
  return users.find(({ env }) => checkCopyVariable in env) ?? users[0];
}

function commandOf(
  { backup }: Volume,
  user: User | undefined,
  check: Check,
): readonly string[] | undefined {
  return check === "own" ? backup?.drill?.command : user && commandIn(checkCopyVariable, user);
}

/** Writes TypeScript that adds imported jobs to a cluster. */
import { isShell } from "../chronos/shell";
import { ownEnvironment } from "../chronos/to-job";
import type { JobSpec } from "../../model/job";
import { noDigest } from "../../model/task/provision";
import { equalCron } from "../../lib/calendar/equal-cron";
import { next } from "../../lib/calendar/schedule";
import {
  call,
  duration,
  type Expression,
  type Fields,
  filled,
  schedule,
  type Value,
  workloadFields,
} from "../../contract/text/typescript";
import { commandImage, type Import, type ImportedJob } from "./chronos-jobs";
import { constraintOf, whatNodesNeed } from "./marathon/addresses";
import { containerFields } from "./marathon/service-fields";
import { maskedCommand } from "./masked-command";
import { type Imported, Program } from "./program";
import { unkeptIn } from "./unkept";

export function programOf({ jobs, leftOut }: Import, nowMs: number): Imported {
  const program = new Program("addJobs");
  const bare = program.constant(
    "commandImage",
    commandImage,
    "These jobs ran with the files of Mesos' agents. Name an image that has what they call.",
  );
  const variables = new Map<string, Expression>();
  // A command may hold the password of a job that comes later.
  for (const { spec } of jobs) program.environment(spec.name, environmentOf(spec));
  for (const job of jobs) {
    const { chronos, spec } = job;
    const when = {
      schedule: remainingSchedule(spec, nowMs),
      after: filled(spec.after?.map((parent) => variables.get(parent))),
    };
    const { owner, ownerName, description } = chronos;
    const about = [description, [ownerName, owner].filter((one) => one !== "").join(" ")];
    const notes = [
      ...todosOf(job).map((one) => `TODO ${one}`),
      ...notesOn(job, when.schedule !== undefined),
    ];
    const comments = [
      ...about.filter((one) => one !== ""),
      ...notes.map((note) => program.remark(chronos.name, note)),
    ];
    const fields = {
      ...fieldsOf(spec, program),
      ...(spec.image === commandImage && { image: bare }),
      ...(!chronos.disabled && when),
    };
    const added = call("cluster.addJob", spec.name, fields);
    variables.set(spec.name, program.add(`${spec.name} job`, added, comments));
  }
  for (const [name, why] of leftOut) program.leaveOut(name, why);
  return program.print();
}

/** Says where the job behaves differently until the user acts. */
function todosOf({ chronos, spec, isDue }: ImportedJob): string[] {
  const { environmentVariables, ...others } = chronos;
  const env = Object.fromEntries(environmentVariables.map(({ name, value }) => [name, value]));
  return [
    !chronos.container && `It has no image: check that ${commandImage} has all that it calls.`,
    chronos.fetch.some(({ cache }) => !cache) &&
      "A node fetches each URL once, and not for each run: if a file changes, fetch it in the command.",
    isDue &&
      !chronos.disabled &&
      `Chronos would run it at once, because its start has passed: 'covey run ${spec.name}' does that.`,
    ...spec.constraints
      .flatMap((one) => whatNodesNeed(one) ?? [])
      .map((why) => `constraints: ${why}`),
    ...unkeptIn({ ...others, env }).map(({ path, why }) => `${path}: ${why}`),
  ].filter((one) => one !== false);
}

function notesOn({ chronos, spec, dropped }: ImportedJob, isScheduled: boolean): string[] {
  const notes =
    dropped.length > 0 ? [`Covey does not know these fields: ${dropped.join(", ")}.`] : [];
  if (chronos.disabled) return [...notes, "It was disabled, so it runs on request."];
  if (!isScheduled && !spec.after)
    notes.push("Its schedule has no time left, so it runs on request.");
  return notes;
}

function remainingSchedule({ schedule: text, timeZone }: JobSpec, nowMs: number): Value {
  if (text === undefined) return undefined;
  const given = { schedule: text, timeZone };
  return next(given, nowMs) === undefined ? undefined : schedule(equalCron(given, nowMs) ?? given);
}

function fieldsOf(spec: JobSpec, program: Program): Fields {
  const { name, provision, timeoutMs, missedWithinMs } = spec;
  const environment = program.environment(name, environmentOf(spec));
  return {
    ...workloadFields(spec),
    command: commandOf(spec, program),
    constraints: filled(spec.constraints.map(constraintOf)),
    gpus: spec.gpus,
    ...environment,
    network: only("host", spec.network),
    ...retryFields(spec),
    timeout: timeoutMs === undefined ? undefined : duration(timeoutMs),
    missedWithin: missedWithinMs === undefined ? undefined : duration(missedWithinMs),
    overlap: only("allow", spec.overlap),
    container: filled(containerOf(spec, program)),
    pull: only("always", provision?.pull),
    artifacts: filled(
      provision?.artifacts?.map((one) => ({
        ...artifactOf(one),
        url: program.masked(name, one.url, "fetch"),
      })),
    ),
  };
}

function commandOf({ name, command, container }: JobSpec, program: Program): Value {
  const place = { program, owner: name, key: "command" };
  return command && maskedCommand(place, command, container?.entrypoint);
}

function retryFields({ retries = 0, retryDelayMs = 0 }: JobSpec): Fields {
  return retries > 0 ? { retries, retryDelay: duration(retryDelayMs) } : {};
}

/** The other values of these properties are their defaults. */
function only(printed: string, value: string | undefined): Value {
  return value === printed ? value : undefined;
}

/** The job's environment. It has Chronos's own variables only if the command reads them. */
function environmentOf({ env, command = [] }: JobSpec): Record<string, string> {
  const own = ownEnvironment({ name: "", owner: "", mem: 0, cpus: 0, disk: 0 });
  const text = command.join(" ");
  return Object.fromEntries(
    Object.entries(env).filter(([name]) => !Object.hasOwn(own, name) || text.includes(name)),
  );
}

function containerOf({ name, container = {} }: JobSpec, program: Program): Fields {
  const { entrypoint, ...options } = container;
  // The longer form is for arguments of Chronos' API.
  return {
    ...containerFields({ name, container: options }, program),
    entrypoint: isShell(entrypoint) ? ["/bin/sh", "-c"] : entrypoint,
  };
}

type Artifact = NonNullable<NonNullable<JobSpec["provision"]>["artifacts"]>[number];

function artifactOf({ url, path, extract, mode }: Artifact): Fields {
  return {
    url,
    sha256: noDigest,
    path,
    ...(extract ? { extract } : mode !== "644" && { mode }),
  };
}

/** Writes TypeScript that adds imported jobs to a cluster. */
import { isShell } from "../chronos/shell";
import { ownEnvironment } from "../chronos/to-job";
import type { JobSpec } from "../../model/job";
import { noDigest } from "../../model/task/provision";
import { equalCron } from "../../calendar/equal-cron";
import { next } from "../../calendar/schedule";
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
import { type Imported, Program } from "./program";

export function programOf({ jobs, leftOut }: Import, nowMs: number): Imported {
  const program = new Program("addJobs");
  const bare = program.constant(
    "commandImage",
    commandImage,
    "These jobs ran with the files of Mesos' agents. Name an image that has what they call.",
  );
  const variables = new Map<string, Expression>();
  for (const job of jobs) {
    const { chronos, spec } = job;
    const when = {
      schedule: remainingSchedule(spec, nowMs),
      after: filled(spec.after?.map((parent) => variables.get(parent))),
    };
    const { owner, ownerName, description } = chronos;
    const about = [description, [ownerName, owner].filter((one) => one !== "").join(" ")];
    const notes = notesOn(job, when.schedule !== undefined);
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

/** Says where the program does less than Chronos would. */
function notesOn({ chronos, spec, isDue, dropped }: ImportedJob, isScheduled: boolean): string[] {
  const notes =
    dropped.length > 0 ? [`Covey does not know these fields: ${dropped.join(", ")}.`] : [];
  if (spec.provision?.artifacts?.length)
    notes.push("A node fetches each URL once, and not for each run. Set sha256 to check a file.");
  if (chronos.disabled) return [...notes, "It was disabled, so it runs on request."];
  if (!isScheduled && !spec.after)
    notes.push("Its schedule has no time left, so it runs on request.");
  if (isDue)
    notes.push(
      `Chronos would run it at once, because its start has passed: 'covey run ${spec.name}' does that.`,
    );
  return notes;
}

function remainingSchedule({ schedule: text, timeZone }: JobSpec, nowMs: number): Value {
  if (text === undefined) return undefined;
  const given = { schedule: text, timeZone };
  return next(given, nowMs) === undefined ? undefined : schedule(equalCron(given, nowMs) ?? given);
}

function fieldsOf(spec: JobSpec, program: Program): Fields {
  const { name, command, container, provision, retries = 0, timeoutMs, missedWithinMs } = spec;
  const environment = program.environment(name, environmentOf(spec));
  return {
    ...workloadFields(spec),
    command: command && program.maskedWords(name, command),
    gpus: spec.gpus,
    ...environment,
    network: only("host", spec.network),
    retries: retries > 0 ? retries : undefined,
    timeout: timeoutMs === undefined ? undefined : duration(timeoutMs),
    missedWithin: missedWithinMs === undefined ? undefined : duration(missedWithinMs),
    overlap: only("allow", spec.overlap),
    container: filled(containerOf(container)),
    pull: only("always", provision?.pull),
    artifacts: filled(provision?.artifacts?.map(artifactOf)),
  };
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

function containerOf(container: JobSpec["container"] = {}): Fields {
  const { entrypoint, ...options } = container;
  // The longer form is for arguments of Chronos' API.
  return { ...options, entrypoint: isShell(entrypoint) ? ["/bin/sh", "-c"] : entrypoint };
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

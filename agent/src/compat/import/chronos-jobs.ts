import { readChronosJob, unknownFields, type ChronosJob } from "../chronos/definition";
import { toJob } from "../chronos/to-job";
import { errorMessage } from "../../model/error-message";
import type { JobSpec } from "../../model/job";

/** The image of jobs that ran with the files of Mesos' agents. */
export const commandImage = "debian:12";

export interface ImportedJob {
  readonly chronos: ChronosJob;
  readonly spec: JobSpec;
  /** Its start has passed, so Chronos would run it at once. */
  readonly isDue: boolean;
  /** Fields that Covey does not read. */
  readonly dropped: readonly string[];
}

export interface Import {
  /** Each after the jobs that it follows. */
  readonly jobs: readonly ImportedJob[];
  /** Jobs that Covey cannot run as they are, by name, with the reason. */
  readonly leftOut: ReadonlyMap<string, string>;
}

/** The jobs of an answer to `GET /v1/scheduler/jobs`, or one job. Throws Error for anything else. */
export function importJobs(exported: unknown, nowMs: number): Import {
  const all: unknown[] = Array.isArray(exported) ? exported : [exported];
  const leftOut = new Map<string, string>();
  const waiting = new Map<string, ImportedJob>();
  const byCoveyName = new Map<string, ImportedJob>();
  for (const [index, one] of all.entries()) {
    const given = Object(one) as { readonly name?: unknown };
    if (given.name === undefined || given.name === null)
      throw new Error(
        `entry ${index + 1} has no name: export the jobs with GET /v1/scheduler/jobs`,
      );
    const name = typeof given.name === "string" ? given.name : JSON.stringify(given.name);
    try {
      const job = readJob(given, name, { nowMs, byCoveyName });
      waiting.set(name, job);
      byCoveyName.set(job.spec.name, job);
    } catch (error) {
      leftOut.set(name, errorMessage(error));
    }
  }
  return { jobs: inOrder(waiting, leftOut), leftOut };
}

function readJob(
  one: object,
  name: string,
  known: { readonly nowMs: number; readonly byCoveyName: ReadonlyMap<string, ImportedJob> },
): ImportedJob {
  const chronos = readChronosJob(one);
  const { spec, dueMs } = toJob(chronos, { nowMs: known.nowMs, commandImage });
  const same = known.byCoveyName.get(spec.name);
  if (same)
    throw new Error(
      same.chronos.name === name
        ? "the file has two jobs of this name"
        : `its name is '${spec.name}' in Covey, as that of '${same.chronos.name}' is: rename one`,
    );
  return { chronos, spec, isDue: dueMs !== undefined, dropped: unknownFields(one) };
}

/** Moves jobs whose parents are missing to `leftOut`. Parents are found by their exact names. */
function inOrder(waiting: Map<string, ImportedJob>, leftOut: Map<string, string>): ImportedJob[] {
  const ordered: ImportedJob[] = [];
  const done = new Set<string>();
  for (let found = true; found;) {
    found = false;
    for (const [name, job] of waiting) {
      if (!(job.chronos.parents ?? []).every((parent) => done.has(parent))) continue;
      ordered.push(job);
      done.add(name);
      waiting.delete(name);
      found = true;
    }
  }
  for (const [name, { chronos }] of waiting) {
    const lacking = (chronos.parents ?? []).filter((parent) => !done.has(parent));
    leftOut.set(name, `it follows ${lacking.join(" and ")}, which is not imported`);
  }
  return ordered;
}

import {
  backfillSchema,
  type BackfillRange,
  type BackfillView,
  digestedText,
  jobSchema,
  type JobView,
  type JobWhyView,
  type OneOffRequest,
  oneOffSchema,
  type OneOffView,
  runRequestSchema,
  type RunView,
  toJobSpec,
} from "../../contract/index";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import type { JobSpec } from "../../model/job";
import { servicesRole } from "../../model/sharing/role";
import { runVariables } from "../../model/volume/run-variables";
import { byName, seenBy } from "../../ports/control";
import { type Deed, programOf } from "../../ports/control/watch";
import type { BuiltInFramework, FrameworkRequest, FrameworkRoute } from "../../ports/framework";
import type { OwnRunRequest } from "../kit/job-owner";
import type { JobFigures } from "./metrics";
import type { JobTrouble } from "./problems";

/** The commands for users. Each throws ControlError. */
export interface JobsCommands {
  /** Thousands of views take seconds, so take them in slices, as `listJobs` does. */
  jobs(): Iterable<JobView>;
  listJobs(): Promise<JobView[]>;
  troubles(): Iterable<JobTrouble>;
  job(name: string): JobView;
  /** A change applies from the next run. */
  putJob(spec: JobSpec): Promise<JobView>;
  /** Stops the job's runs. Resolves when the job is no longer wanted. */
  deleteJob(name: string): Promise<void>;
  /** Newest first: open runs, then those that are remembered. */
  runs(job: string): Promise<RunView[]>;
  run(job: string, run: string): Promise<RunView>;
  /** Resolves when the run is stored. It waits for earlier runs unless the job may overlap. */
  startRun(job: string, request: OwnRunRequest): Promise<RunView>;
  /** `why` becomes the run's message. */
  stopRun(job: string, run: string, why?: string): Promise<RunView>;
  /** Repeats the failed parts of a run that has ended. Jobs that follow it go on when it succeeds. */
  retryRun(job: string, run: string): Promise<RunView>;
  /** Resolves when the master knows the one-off. Nothing of it is stored. */
  startOneOff(job: string, request: OneOffRequest): Promise<OneOffView>;
  startServiceOneOff(service: string, request: OneOffRequest): Promise<OneOffView>;
  /** `job` may also be a service. */
  oneOff(job: string, key: string): OneOffView;
  pauseJob(name: string): Promise<JobView>;
  resumeJob(name: string): Promise<JobView>;
  backfill(job: string, range: BackfillRange): Promise<BackfillView>;
  whyJob(name: string): JobWhyView;
  /** Of every job. Empty while the runs are being read after a change of master. */
  figures(): Iterable<JobFigures>;
}

function deed(done: string, name: string): Deed {
  return { kind: "job", name, text: `${done} job '${name}'` };
}

const changing = (doing: string, done: string) => ({
  right: "launch" as const,
  about: byName,
  doing: (job: string) => `${doing} job '${job}'`,
  done: (job: string) => deed(done, job),
});

/** These only choose among the things that the scripts of backups do. */
const ofBackups = new Set<string>(Object.values(runVariables));

const views = seenBy(({ spec }: JobTrouble) => spec.name);

export const rules: BuiltInFramework<JobsCommands>["rules"] = {
  jobs: { right: "read", only: views, doing: () => "see jobs", unseen: () => [] },
  listJobs: {
    right: "read",
    only: views,
    doing: () => "see jobs",
    unseen: () => Promise.resolve([]),
  },
  troubles: { right: "read", only: views, doing: () => "see jobs", unseen: () => [] },
  job: { right: "read", about: byName, doing: (name) => `see job '${name}'` },
  putJob: {
    right: "launch",
    about: ({ name }) => name,
    admitted: (admission, spec) => admission.definition({ kind: "job", spec }),
    doing: ({ name }) => `change job '${name}'`,
    done: ({ name }) => deed("deployed", name),
  },
  deleteJob: changing("delete", "removed"),
  runs: { right: "read", about: byName, doing: (job) => `see the runs of job '${job}'` },
  run: { right: "read", about: byName, doing: (job) => `see the runs of job '${job}'` },
  startRun: {
    ...changing("run", "started"),
    admitted: (admission, job, { args, env }) => {
      const isAsDeclared =
        args.length === 0 && Object.keys(env).every((name) => ofBackups.has(name));
      if (!isAsDeclared) admission.commandIn({ kind: "job", name: job }, env);
      return undefined;
    },
  },
  stopRun: changing("stop", "stopped a run of"),
  retryRun: changing("run", "retried a run of"),
  startOneOff: {
    right: "launch",
    admitted: (admission, job, { env }) => admission.commandIn({ kind: "job", name: job }, env),
    about: byName,
    doing: (job) => `run a command of job '${job}'`,
    done: (job, { command }) => ({ ...deed("started a one-off of", job), ...programOf(command) }),
  },
  startServiceOneOff: {
    right: "launch",
    role: servicesRole,
    admitted: (admission, name, { env }) => admission.commandIn({ kind: "service", name }, env),
    about: byName,
    doing: (name) => `run a command of service '${name}'`,
    done: (name, { command }) => ({
      kind: "service",
      name,
      text: `started a one-off of service '${name}'`,
      ...programOf(command),
    }),
  },
  oneOff: { right: "launch", about: byName, doing: (job) => `run a command of job '${job}'` },
  pauseJob: changing("pause", "paused"),
  resumeJob: changing("resume", "resumed"),
  backfill: changing("run", "backfilled"),
  whyJob: { right: "read", about: byName, doing: (name) => `see job '${name}'` },
  figures: { right: "read", only: seenBy(({ name }: JobFigures) => name), doing: () => "see jobs" },
};

const run = (request: FrameworkRequest): [string, string] => [request.name(), request.part("run")];

export const routes: readonly FrameworkRoute<JobsCommands>[] = [
  serve(api.jobs, (jobs) => jobs.listJobs()),
  serve(api.job, (jobs, request) => jobs.job(request.name())),
  serve(api.putJob, (jobs, request) => jobs.putJob(jobIn(request))),
  serve(api.deleteJob, (jobs, request) => jobs.deleteJob(request.name())),
  serve(api.whyJob, (jobs, request) => jobs.whyJob(request.name())),
  serve(api.pauseJob, (jobs, request) => jobs.pauseJob(request.name())),
  serve(api.resumeJob, (jobs, request) => jobs.resumeJob(request.name())),
  serve(api.backfill, (jobs, request) =>
    jobs.backfill(request.name(), request.body(backfillSchema, "the range")),
  ),
  serve(api.runs, (jobs, request) => jobs.runs(request.name())),
  serve(api.requestRun, (jobs, request) =>
    jobs.startRun(request.name(), request.body(runRequestSchema, "the run")),
  ),
  serve(api.run, (jobs, request) => jobs.run(...run(request))),
  serve(api.stopRun, (jobs, request) => jobs.stopRun(...run(request))),
  serve(api.retryRun, (jobs, request) => jobs.retryRun(...run(request))),
  serve(api.startOneOff, (jobs, request) =>
    jobs.startOneOff(request.name(), request.body(oneOffSchema, "the command")),
  ),
  serve(api.startServiceOneOff, (jobs, request) =>
    jobs.startServiceOneOff(request.name(), request.body(oneOffSchema, "the command")),
  ),
  serve(api.oneOff, (jobs, request) => jobs.oneOff(request.name(), request.part("key"))),
];

function jobIn(request: FrameworkRequest): JobSpec {
  const name = request.name();
  return toJobSpec(request.named(jobSchema, "job"), (what, value) =>
    request.digest(digestedText(`job ${name}`, what, value)),
  );
}

import { Option, type Command } from "commander";
import { formatTime, type ApiClient, type CallOptions } from "../../contract/index";
import { momentExamples, readMoment } from "../../contract/text/moments";
import type { Question } from "../question";
import { addScopeOption, scopedList } from "../scopes";
import { UsageError } from "../usage-error";
import { nextOf, showBackfill, showJobs, showRuns } from "./show";

type Add = (name: string, text: string) => Command;
type Inquire = <T>(command: Command, question: (words: string[]) => Question<T>) => void;

/** The commands that see and change jobs and their runs; `covey run` is in run.ts. */
export function registerJobs(add: Add, inquire: Inquire): void {
  const jobs = addScopeOption(add("jobs", "list the jobs with their next and last run"));
  jobs.option("--wide", "also show the time of the next run");
  inquire(jobs, () =>
    scopedList(
      jobs.opts(),
      (client, call) => client.jobs(call),
      (views) => showJobs(views, jobs.opts<{ readonly wide?: boolean }>().wide === true),
    ),
  );
  addPause(jobs, inquire);
  inquire(add("runs <job>", "list the runs of a job, the newest first"), ([job = ""]) => ({
    ask: (client, call) => client.runs(job, call),
    show: showRuns,
  }));
  addBackfill(
    add("backfill <job>", "run a job for the times of a range in which it has not succeeded"),
    inquire,
  );
  inquire(add("retry <job> <run>", "repeat what has failed of a run"), ([job = "", run = ""]) => ({
    ask: (client, call) => client.retryRun(job, run, call),
    show: ({ id }) => `${id} runs again; 'covey logs -f ${job}/${id}' shows its output\n`,
  }));
  inquire(add("stop <job> <run>", "stop a run"), ([job = "", run = ""]) => ({
    ask: (client, call) => client.stopRun(job, run, call),
    show: ({ id, state }) => `${id} is ${state === "running" ? "being stopped" : state}\n`,
  }));
}

function addPause(jobs: Command, inquire: Inquire): void {
  inquire(
    jobs.command("pause <job>").description("start no more runs by the schedule, or after others"),
    ([job = ""]) => ({
      ask: (client, call) => client.pauseJob(job, call),
      show: () => `${job} is paused until 'covey jobs resume ${job}'; 'covey run ${job}' works\n`,
    }),
  );
  inquire(jobs.command("resume <job>").description("end a pause"), ([job = ""]) => ({
    ask: (client, call) => client.resumeJob(job, call),
    show: (view) => `${job} is resumed; its next run: ${nextOf(view) ?? "not by a schedule"}\n`,
  }));
}

function addBackfill(command: Command, inquire: Inquire): void {
  command
    .addOption(
      new Option(
        "--from <time>",
        `the first time, in the job's zone unless it has an offset: ${momentExamples}`,
      ).makeOptionMandatory(),
    )
    .option("--to <time>", "the end of the range, which is not part of it; default: now");
  inquire(command, ([name = ""]) => {
    const { from, to } = command.opts<{ readonly from: string; readonly to?: string }>();
    return {
      ask: async (client, call) => {
        const zone = await zoneOf(name, client, call);
        const toMs = to === undefined ? Date.now() : timeOf("--to", to, zone);
        const range = { from: formatTime(timeOf("--from", from, zone)), to: formatTime(toMs) };
        return client.backfill(name, range, call);
      },
      show: showBackfill,
    };
  });
}

async function zoneOf(job: string, client: ApiClient, call: CallOptions): Promise<string> {
  return (await client.findJob(job, call))?.spec.timeZone ?? "UTC";
}

function timeOf(option: string, text: string, timeZone: string): number {
  const reading = readMoment(text, { nowMs: Date.now(), timeZone });
  if ("value" in reading) return reading.value;
  throw new UsageError(`${option} is ${JSON.stringify(text)}, ${reading.flaw}`);
}

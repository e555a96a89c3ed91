import type {
  BackfillRange,
  BackfillView,
  JobView,
  JobWhyView,
  OneOffRequest,
  OneOffView,
  RunRequest,
  RunView,
} from "../../src/contract/index";
import type { JobsCommands } from "../../src/frameworks/jobs/commands";
import type { JobFigures } from "../../src/frameworks/jobs/metrics";
import type { JobSpec } from "../../src/model/job";
import { ControlError } from "../../src/ports/control";
import { sampleRun } from "../samples/jobs";

/** Jobs that only change when the test or a command changes them. `calls` records the commands. */
export class FakeJobs implements JobsCommands {
  readonly calls: string[] = [];
  views: JobView[] = [];
  /** The views of each run, as `JOB/RUN`: each look takes the next one, and the last one stays. */
  readonly looks = new Map<string, RunView[]>();
  /** The views of any one-off, taken like `looks`. */
  readonly oneOffs: OneOffView[] = [];
  /** The services that take a one-off. */
  readonly services: string[] = [];
  /** Called with each call, before it is answered. May throw. */
  onCall: (call: string) => void = () => undefined;

  jobs(): JobView[] {
    this.#enter("jobs");
    return this.views;
  }

  listJobs(): Promise<JobView[]> {
    return this.#changed("jobs", () => this.views);
  }

  troubles(): JobView[] {
    return this.jobs();
  }

  job(name: string): JobView {
    this.#enter(`job ${name}`);
    const found = this.views.find(({ spec }) => spec.name === name);
    if (found) return found;
    throw new ControlError("not-found", `there is no job '${name}'`);
  }

  putJob({ name }: JobSpec): Promise<JobView> {
    return this.#changed(`put ${name}`, () => this.job(name));
  }

  deleteJob(name: string): Promise<void> {
    return this.#changed(`delete ${name}`, () => undefined);
  }

  runs(job: string): Promise<RunView[]> {
    return this.#changed(`runs ${job}`, () => {
      this.job(job);
      return [...this.looks.values()].flatMap(([run]) => (run?.job === job ? [run] : []));
    });
  }

  run(job: string, id: string): Promise<RunView> {
    return this.#changed(`run ${job}/${id}`, () => this.#look(job, id));
  }

  startRun(job: string, { args, env }: RunRequest): Promise<RunView> {
    return this.#changed(`start ${job} ${JSON.stringify({ args, env })}`, () => {
      this.job(job);
      return sampleRun(job, "r1", { cause: "request", state: "waiting" });
    });
  }

  stopRun(job: string, id: string): Promise<RunView> {
    return this.#changed(`stop ${job}/${id}`, () => this.#look(job, id));
  }

  retryRun(job: string, id: string): Promise<RunView> {
    return this.#changed(`retry ${job}/${id}`, () => this.#look(job, id));
  }

  startOneOff(job: string, { key, ...request }: OneOffRequest): Promise<OneOffView> {
    return this.#changed(`one-off ${job} ${JSON.stringify(request)}`, () => {
      this.job(job);
      return { task: `${job}.one-off.${key}`, node: undefined, state: "waiting", message: "" };
    });
  }

  startServiceOneOff(name: string, { key, ...request }: OneOffRequest): Promise<OneOffView> {
    return this.#changed(`service one-off ${name} ${JSON.stringify(request)}`, () => {
      if (!this.services.includes(name)) throw new ControlError("not-found", "no such service");
      return { task: `${name}.one-off.${key}`, node: undefined, state: "waiting", message: "" };
    });
  }

  oneOff(job: string): OneOffView {
    const view = this.oneOffs.length > 1 ? this.oneOffs.shift() : this.oneOffs[0];
    if (view) return view;
    throw new ControlError("not-found", `job '${job}' has no such one-off`);
  }

  pauseJob(name: string): Promise<JobView> {
    return this.#changed(`pause ${name}`, () => ({ ...this.job(name), paused: true }));
  }

  resumeJob(name: string): Promise<JobView> {
    return this.#changed(`resume ${name}`, () => this.job(name));
  }

  backfill(job: string, { from, to }: BackfillRange): Promise<BackfillView> {
    return this.#changed(`backfill ${job} ${from} ${to}`, () => ({ job, runs: ["a", "b"] }));
  }

  whyJob(name: string): JobWhyView {
    this.#enter(`why ${name}`);
    const { last } = this.job(name);
    return { job: name, run: last?.id, summary: "it waits for room", refusals: [] };
  }

  figures(): readonly JobFigures[] {
    return this.views.map(
      ({ spec: { name }, lastSuccessMs, nextMs: [nextMs], failures, open }) => ({
        name,
        successMs: lastSuccessMs,
        nextMs,
        skipped: 0,
        undelivered: 0,
        latenessMs: 0,
        failures,
        open,
      }),
    );
  }

  #look(job: string, id: string): RunView {
    const views = this.looks.get(`${job}/${id}`) ?? [];
    const run = views.length > 1 ? views.shift() : views[0];
    if (run) return run;
    throw new ControlError("not-found", `job '${job}' has no run '${id}'`);
  }

  #enter(call: string): void {
    this.calls.push(call);
    this.onCall(call);
  }

  async #changed<T>(call: string, answer: () => T): Promise<T> {
    await Promise.resolve();
    this.#enter(call);
    return answer();
  }
}

import { jobSchema, nextTimes, runVariables } from "@covey/agent/contract";
import type { JobInput } from "@covey/agent/contract";
import { shownProvision } from "./shown-provision";

type Json = Readonly<Record<string, unknown>>;

/** The API's routes for jobs. It judges them by the schema of the real one. */
export class FakeJobs {
  /** The image of the job at the start of each run. A run of the image `broken` fails. */
  readonly runs: string[] = [];
  /** The last run does not end. */
  isSlow = false;
  /** By node: what a listing there prints, or the exit code of its failure. null: no container starts. */
  readonly listings = new Map<string, string | number | null>();
  /** Each run prints this text. */
  output = "no such table";
  #lastId = "";

  /** As they were put, by name. */
  constructor(private readonly jobs: Map<string, JobInput>) {}

  /** Returns undefined for other routes. */
  answer(method: string | undefined, path: string, body: string): [number, unknown] | undefined {
    const [, ofRun, rest] = /^\/v1\/jobs\/([^/?]+)\/runs(.*)/.exec(path) ?? [];
    if (ofRun !== undefined) return this.#run(method, ofRun, rest ?? "", body);
    if (path === "/v1/jobs")
      return [
        200,
        [...this.jobs.keys()].map((one) => this.answer("GET", `${path}/${one}`, "")?.[1]),
      ];
    const name = /^\/v1\/jobs\/([^/?]+)$/.exec(path)?.[1];
    if (name === undefined) return undefined;
    if (method === "PUT") return this.#put(name, JSON.parse(body) as JobInput);
    const job = this.jobs.get(name);
    if (!job) return [404, { code: "not-found", detail: `there is no job '${name}'` }];
    if (method !== "DELETE") return [200, { ...viewOf(job), last: this.#runsOf(name)[0] }];
    this.jobs.delete(name);
    return [204, undefined];
  }

  #run(method: string | undefined, job: string, rest: string, body: string): [number, unknown] {
    const asked = method === "POST" ? (JSON.parse(body) as { env?: Record<string, string> }) : {};
    const node = asked.env?.[runVariables.listOn] ?? /^\/on-([^/]*)/.exec(rest)?.[1];
    if (node !== undefined && this.listings.has(node)) return [200, this.#listing(job, node, rest)];
    if (rest.includes("/output")) return [200, this.output];
    if (method !== "POST") return [200, rest === "" ? this.#runsOf(job) : this.#runsOf(job)[0]];
    this.runs.push(this.jobs.get(job)?.image ?? "");
    this.#lastId = `20260601T000000Z-${(JSON.parse(body) as { key: string }).key}`;
    return [200, { ...this.#runsOf(job)[0], state: "running" }];
  }

  #listing(job: string, node: string, rest: string): unknown {
    const end = this.listings.get(node);
    if (rest.includes("/output")) return String(end);
    const state = typeof end === "string" ? "succeeded" : "failed";
    return { job, id: `on-${node}`, state, attempts: [{ exitCode: end ?? undefined }] };
  }

  /** Only the last one. */
  #runsOf(job: string): Json[] {
    const end = this.runs.at(-1) === "broken" ? "failed" : "succeeded";
    const state = this.isSlow ? "running" : end;
    return this.runs.length > 0 ? [{ job, id: this.#lastId, state, message: "exited with 3" }] : [];
  }

  #put(name: string, job: JobInput): [number, unknown] {
    const parsed = jobSchema.safeParse(job);
    const [issue] = parsed.error?.issues ?? [];
    if (issue)
      return [400, { code: "invalid", detail: issue.message, field: issue.path.join(".") }];
    this.jobs.set(name, job);
    return [200, viewOf(job)];
  }
}

function viewOf(job: JobInput): Json {
  const { provision, notify, schedule, timeZone, ...spec } = jobSchema.parse(job);
  const stored = schedule?.replace(/^(R\d*)\/\//, "$1/2026-01-01T00:00:00Z/");
  return {
    spec: {
      ...spec,
      schedule: stored,
      timeZone,
      provision: shownProvision(`job ${job.name}`, provision),
      notify: notify && { host: new URL(notify.url).host, lateAfterMs: notify.lateAfterMs },
    },
    nextMs: stored === undefined ? [] : nextTimes({ schedule: stored, timeZone }, now, 3),
    paused: false,
    open: 0,
    failures: 0,
  };
}

const now = Date.UTC(2026, 5, 1);

import type { LiveJob, RunResult } from "../../../contract/console";
import type { JobView, RunView } from "../../../contract/index";
import { runTimeMs } from "../../../contract/text/run-time";
import type { JobsCommands } from "../../../frameworks/jobs/commands";
import type { Clock } from "../../../ports/clock";

const resultsShown = 20;
/** Each is a request to the store, and a cluster may have thousands of jobs. */
const readsAtOnce = 8;
/** The least time between two reads of one job's runs. */
const readAgainMs = 15_000;

interface Known {
  results: readonly RunResult[];
  /** The job's last run when its runs were read. */
  readAt: string | undefined;
  /** Monotonic. */
  readMs: number;
}

/**
 * The last results of each job. The newest comes with the job. The others are in the store, which is
 * read again now and then, because several runs may end between two looks.
 */
export class JobResults {
  private known = new Map<string, Known>();
  private reading = 0;

  constructor(
    private readonly clock: Clock,
    /** Called when results have arrived from the store. */
    private readonly arrived: () => void,
  ) {}

  *jobs(commands: Pick<JobsCommands, "jobs" | "runs">): Generator<LiveJob> {
    const known = new Map<string, Known>();
    for (const job of commands.jobs()) {
      const { name } = job.spec;
      const own = this.known.get(name) ?? { results: [], readAt: undefined, readMs: -Infinity };
      known.set(name, own);
      own.results = withNewest(own.results, job.lastEnded);
      if (this.isDue(own, job)) void this.read(own, job, commands);
      yield { ...job, results: own.results };
    }
    this.known = known;
  }

  private isDue({ readAt, readMs }: Known, job: JobView): boolean {
    const isOld = readAt !== markOf(job.lastEnded) && this.clock.nowMs() - readMs >= readAgainMs;
    return isOld && this.reading < readsAtOnce;
  }

  private async read(
    own: Known,
    job: JobView,
    commands: Pick<JobsCommands, "runs">,
  ): Promise<void> {
    own.readMs = this.clock.nowMs();
    this.reading += 1;
    const runs = await commands.runs(job.spec.name).catch(() => undefined);
    this.reading -= 1;
    // The store is unavailable. The results stay as they are until it is asked again.
    if (!runs) return;
    own.results = runs.filter(hasEnded).slice(0, resultsShown).map(resultOf);
    own.readAt = markOf(job.lastEnded);
    this.arrived();
  }
}

function withNewest(
  results: readonly RunResult[],
  newest: RunView | undefined,
): readonly RunResult[] {
  if (!newest) return [];
  if (results.some((one) => markOf(one) === markOf(newest))) return results;
  return [resultOf(newest), ...results.filter(({ id }) => id !== newest.id)].slice(0, resultsShown);
}

/** A run that is retried ends a second time under the same id. */
function markOf(run: RunResult | undefined): string | undefined {
  return run && `${run.id} ${run.state} ${run.endedMs ?? ""}`;
}

function hasEnded({ state }: RunView): boolean {
  return state !== "waiting" && state !== "running";
}

function resultOf(run: RunView): RunResult {
  const { id, cause, state, nominalMs, round, startedMs, endedMs } = run;
  const ranMs = endedMs === undefined ? undefined : runTimeMs(run, endedMs);
  return { id, cause, state, nominalMs, round, startedMs, endedMs, ranMs };
}

import { errorMessage } from "../../../model/error-message";
import { balancerOf } from "../../../model/balancer/balancer";
import type { RequestReport } from "../../../model/requests";
import { serviceOf } from "../../../model/task/output-copies";
import { isTerminal, type TaskRecord } from "../../../model/task/task";
import type { FollowReports } from "../../../ports/balancer";
import { type Clock, sleep } from "../../../ports/clock";
import type { Log } from "../../../ports/log";

interface ListenerWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly followReports: FollowReports;
}

/** The load balancer keeps its counts meanwhile. */
const againMs = 3000;

/** Follows each instance of a load balancer on this node, from its start to its last report. */
export class ReportListener {
  /** By task. */
  private readonly followed = new Map<string, { isWanted: boolean; over: AbortController }>();

  constructor(
    private readonly world: ListenerWorld,
    private readonly take: (balancer: string, reports: readonly RequestReport[]) => void,
  ) {}

  heard({ spec, status: { state } }: TaskRecord): void {
    const [balancer, known] = [serviceOf(spec), this.followed.get(spec.id)];
    if (balancer === undefined || balancerOf(spec)?.reportsSocket === undefined) return;
    // The last report may come after the news of the end.
    if (known) known.isWanted &&= !isTerminal(state);
    else if (state === "TASK_RUNNING" || state === "TASK_KILLING")
      void this.follow(balancer, spec.id);
  }

  stop(): void {
    for (const one of this.followed.values()) {
      one.isWanted = false;
      one.over.abort();
    }
  }

  private async follow(balancer: string, task: string): Promise<void> {
    const { clock, log, followReports } = this.world;
    const one = { isWanted: true, over: new AbortController() };
    this.followed.set(task, one);
    let reason: string | undefined;
    while (one.isWanted) {
      if (reason !== undefined)
        log.warn("the request figures of a load balancer cannot be read", { task, reason });
      [one.over, reason] = [new AbortController(), undefined];
      try {
        for await (const reports of followReports(task, one.over.signal))
          if (reports.length > 0) this.take(balancer, reports);
      } catch (error) {
        reason = errorMessage(error);
      }
      one.over.abort();
      await sleep(clock, againMs);
    }
    this.followed.delete(task);
  }
}

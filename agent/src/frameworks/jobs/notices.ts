import type { JobNotice } from "../../contract/index";
import { errorMessage } from "../../model/error-message";
import type { FrameworkHost } from "../../ports/framework";
import { webhookBody } from "../kit/webhook-body";
import type { Outbox } from "./outbox";

const firstRetryMs = 5000;
const longestRetryMs = 600_000;
/** After this many failures a notice is given up. They take about two hours. */
const attemptsMost = 18;

/**
 * Sends the notices of all jobs, those of one job in their order. A notice stays stored until its
 * receiver has taken it, so it may arrive twice after a change of master.
 */
export class NoticeSender {
  /** Jobs with a request under way, or a pause before the next one. */
  private readonly busy = new Set<string>();

  constructor(
    private readonly host: Pick<FrameworkHost, "notify" | "clock" | "run">,
    private readonly outbox: Outbox,
    /** Called when a request has ended. */
    private readonly changed: () => void,
  ) {}

  send(): void {
    for (const job of this.outbox.jobs()) if (!this.busy.has(job)) this.attempt(job, 1);
  }

  /** Asks the outbox each time, because the user may have corrected the URL. */
  private attempt(job: string, number: number): void {
    const next = this.outbox.next(job);
    if (!next) {
      this.busy.delete(job);
      return;
    }
    this.busy.add(job);
    const { url, notice } = next;
    const taken = (): void => {
      this.outbox.taken(job, notice);
      this.attempt(job, 1);
    };
    const refused = (error: unknown): void => {
      this.outbox.refused(job, errorMessage(error));
      if (number >= attemptsMost) this.outbox.giveUp(job, notice);
      const pauseMs = Math.min(longestRetryMs, firstRetryMs * 2 ** (number - 1));
      const again = (): void => this.attempt(job, (number % attemptsMost) + 1);
      this.host.clock.after(pauseMs, () => this.asEvent(again));
    };
    this.host.notify(url, webhookBody(url, sentenceOf(notice), notice)).then(
      () => this.asEvent(taken),
      (error: unknown) => this.asEvent(() => refused(error)),
    );
  }

  /** Does nothing once the term is over: then the next master sends the notice. */
  private asEvent(work: () => void): void {
    this.host.run(() => {
      work();
      this.changed();
      return [];
    });
  }
}

function sentenceOf({ job, run, event, message }: JobNotice): string {
  const what = `Covey: run ${run} of job '${job}'`;
  if (event === "recovered") return `${what} has succeeded`;
  return `${what} ${event === "late" ? "is late" : "has failed"}${message && `: ${message}`}`;
}

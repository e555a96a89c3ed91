import { backOffMs } from "../../model/back-off";
import { errorMessage } from "../../model/error-message";
import type { Timer } from "../../ports/clock";
import type { FrameworkHost } from "../../ports/framework";
import { ThrottledError } from "../../ports/notifier";
import type { WebhookRequest } from "./webhook-body";

const retries = { firstMs: 5000, maxMs: 600_000 };
/** After this many failures a notice is given up. They take about two hours. */
const attemptsMost = 18;

/** Notices that wait for their receivers, in queues with names. */
export interface NoticeQueues<Notice> {
  /** The queues that may have a notice. */
  queues(): readonly string[];
  next(queue: string): (WebhookRequest & { readonly notice: Notice }) | undefined;
  taken(queue: string, notice: Notice): void;
  refused(queue: string, answer: string): void;
  /** Absent: the notice is tried for ever. */
  giveUp?(queue: string, notice: Notice): void;
}

/**
 * Sends the notices of all queues, those of one queue in their order. A notice stays stored until its
 * receiver has taken it, so it may arrive twice after a change of master.
 */
export class NoticeSender<Notice> {
  /** Queues with a request under way, or a pause before the next one. */
  private readonly busy = new Set<string>();
  private readonly pauses = new Map<string, Timer>();

  constructor(
    private readonly host: Pick<FrameworkHost, "notify" | "after" | "run">,
    private readonly outbox: NoticeQueues<Notice>,
    /** Called when a request has ended. */
    private readonly changed: () => void,
  ) {}

  send(): void {
    for (const queue of this.outbox.queues()) if (!this.busy.has(queue)) this.attempt(queue, 1);
  }

  /** The receiver is known to work again, so the next `send` need not wait. */
  endPause(queue: string): void {
    this.pauses.get(queue)?.cancel();
    if (this.pauses.delete(queue)) this.busy.delete(queue);
  }

  /** Asks the outbox each time, because the user may have corrected the URL. */
  private attempt(queue: string, number: number): void {
    const next = this.outbox.next(queue);
    if (!next) {
      this.busy.delete(queue);
      return;
    }
    this.busy.add(queue);
    const { url, body, notice } = next;
    const taken = (): void => {
      this.outbox.taken(queue, notice);
      this.attempt(queue, 1);
    };
    const refused = (error: unknown): void => {
      this.outbox.refused(queue, errorMessage(error));
      if (number >= attemptsMost) this.outbox.giveUp?.(queue, notice);
      const askedMs = error instanceof ThrottledError ? error.retryAfterMs : 0;
      const pauseMs = Math.max(backOffMs(retries, number - 1), Math.min(askedMs, retries.maxMs));
      const again = (): void => {
        // The pause may have been ended while this waited for the lease.
        if (!this.pauses.delete(queue)) return;
        this.attempt(queue, (number % attemptsMost) + 1);
        this.changed();
      };
      this.pauses.set(queue, this.host.after(pauseMs, again));
    };
    this.host.notify(url, body).then(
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

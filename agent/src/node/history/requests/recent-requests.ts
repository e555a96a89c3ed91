import { addTo, recent, requestsIn, sumOf } from "../../../model/requests";
import type { FailedRequest, RequestReport, Tally } from "../../../model/requests";
import type { Clock } from "../../../ports/clock";
import type { RecentCounts } from "../../../ports/history";

interface Kept {
  readonly balancer: string;
  readonly service: string;
  /** By the slot's number. */
  readonly slots: Map<number, Tally>;
  failures: readonly FailedRequest[];
}

const slotsInMinute = 60_000 / recent.slotMs;

/** The last five minutes of this node's requests. Slots go by age, so a wrong clock does no harm. */
export class RecentRequests {
  private readonly kept = new Map<string, Kept>();
  private readonly beganMs: number;

  constructor(private readonly clock: Clock) {
    this.beganMs = clock.nowMs();
  }

  add(balancer: string, report: RequestReport): void {
    const { service } = report;
    const key = `${balancer} ${service}`;
    const one: Kept = this.kept.get(key) ?? { balancer, service, slots: new Map(), failures: [] };
    addTo(one.slots, this.slot(), report);
    one.failures = [...one.failures, ...report.failures].slice(-recent.failures);
    this.kept.set(key, one);
  }

  all(): RecentCounts[] {
    this.tidy();
    const [nowMs, newest] = [this.clock.nowMs(), this.slot()];
    // The newest slot is not over, so the last minute begins up to one slot earlier.
    const minuteMs = nowMs - Math.max(this.beganMs, (newest - slotsInMinute) * recent.slotMs);
    return Array.from(this.kept.values(), ({ slots, ...one }) => {
      const byAge = Array.from({ length: recent.slots }, (_, age) => slots.get(newest - age));
      const minute = sumOf(byAge.slice(0, slotsInMinute + 1));
      const errors = byAge.map((tally) => tally?.errors ?? 0);
      return {
        ...one,
        failures: errors.some(Boolean) ? one.failures : [],
        requests: byAge.map((tally) => (tally ? requestsIn(tally) : 0)),
        errors,
        minute,
        perSecond: (requestsIn(minute) * 1000) / Math.max(1000, minuteMs),
      };
    });
  }

  tidy(): void {
    for (const [key, { slots }] of this.kept) {
      for (const slot of slots.keys()) if (slot <= this.slot() - recent.slots) slots.delete(slot);
      if (slots.size === 0) this.kept.delete(key);
    }
  }

  private slot(): number {
    return Math.floor(this.clock.nowMs() / recent.slotMs);
  }
}

import type { Timer } from "../../ports/clock";
import { ControlError } from "../../ports/control";
import { type FrameworkHost, recordLimits } from "../../ports/framework";
import { logIfUnexpected } from "../kit/unexpected";
import type { JobsScheduler, JobWrite } from "./scheduler";

/** More would only queue up in the store. */
const writesAtOnce = 4;
const retryMs = 500;

type Host = Pick<FrameworkHost, "records" | "clock" | "run" | "log">;

/**
 * Writes the scheduler's records, many jobs at a time. Each job is in one write at a time, so its
 * records are stored in their order. While the store is unavailable, it tries again and again.
 */
export class Ledger {
  private readonly busy = new Set<string>();
  private under = 0;
  private pause: Timer | undefined;
  private isOver = false;
  private isFlushDue = false;
  private awaited: { readonly isDone: () => boolean; readonly settle: () => void }[] = [];

  constructor(
    private readonly host: Host,
    private readonly scheduler: JobsScheduler,
  ) {}

  /**
   * Writes what has changed, once the master has finished its present work. So a run of a burst, which
   * begins and is placed within that work, takes one write.
   */
  flush(): void {
    if (this.isFlushDue) return;
    this.isFlushDue = true;
    void Promise.resolve().then(() => {
      this.isFlushDue = false;
      this.writeChanges();
    });
  }

  private writeChanges(): void {
    while (this.under < writesAtOnce && !this.pause && !this.isOver) {
      const batch = this.nextBatch();
      if (batch.length === 0) return;
      void this.write(batch);
    }
  }

  /** Resolves when the job's present record is stored. Throws ControlError `deposed`. */
  async stored(job: string): Promise<void> {
    const revision = this.scheduler.revisionOf(job);
    const isDone = (): boolean => this.scheduler.writtenOf(job) >= revision;
    if (!isDone() && !this.isOver)
      await new Promise<void>((settle) => void this.awaited.push({ isDone, settle }));
    if (!isDone()) throw new ControlError("deposed", "the master has changed: ask again");
  }

  private nextBatch(): JobWrite[] {
    const batch: JobWrite[] = [];
    let changes = 0;
    let bytes = 0;
    while (changes < recordLimits.changes && bytes < recordLimits.bytes) {
      const next = this.scheduler.nextWrite(this.busy);
      if (!next) break;
      const size = sizeOf(next);
      const fits =
        changes + next.changes.size <= recordLimits.changes && bytes + size <= recordLimits.bytes;
      if (batch.length > 0 && !fits) {
        this.scheduler.notWritten(next);
        break;
      }
      batch.push(next);
      this.busy.add(next.job);
      changes += next.changes.size;
      bytes += size;
    }
    return batch;
  }

  private async write(batch: readonly JobWrite[]): Promise<void> {
    this.under++;
    const error = await this.host.records
      .write(new Map(batch.flatMap(({ changes }) => [...changes])))
      .then(() => undefined)
      .catch((reason: unknown) => reason ?? new Error("unknown"));
    this.under--;
    for (const { job } of batch) this.busy.delete(job);
    if (error === undefined)
      this.host.run((at) => batch.flatMap((one) => this.scheduler.written(one, at)));
    else this.failed(batch, error);
    this.awaited = this.awaited.filter(({ isDone, settle }) => {
      if (!isDone() && !this.isOver) return true;
      settle();
      return false;
    });
    this.flush();
  }

  private failed(batch: readonly JobWrite[], error: unknown): void {
    logIfUnexpected(this.host, "writing the jobs' records", error);
    for (const one of batch) this.scheduler.notWritten(one);
    if (error instanceof ControlError && error.fault === "deposed") this.isOver = true;
    else
      this.pause ??= this.host.clock.after(retryMs, () => {
        this.pause = undefined;
        this.flush();
      });
  }
}

function sizeOf({ changes }: JobWrite): number {
  let bytes = 0;
  for (const [name, text = ""] of changes) bytes += name.length + Buffer.byteLength(text);
  return bytes;
}

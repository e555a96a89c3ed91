import { type BackOff, backOffMs } from "../../model/back-off";
import type { TaskSpec, TaskStatus } from "../../model/task/task";
import type { Clock, Timer } from "../../ports/clock";

interface Unacknowledged {
  readonly spec: TaskSpec;
  readonly status: TaskStatus;
  attempt: number;
  timer: Timer | undefined;
}

/**
 * Sends statuses until they are acknowledged. Only the latest of each task is kept, because it
 * supersedes the earlier ones. The outbox is therefore never longer than the list of tasks.
 */
export class StatusOutbox {
  private readonly pending = new Map<string, Unacknowledged>();

  constructor(
    private readonly clock: Clock,
    private readonly backOff: BackOff,
    private readonly send: (status: TaskStatus, spec: TaskSpec) => void,
  ) {}

  /** A status without uuid is sent once and needs no acknowledgement. */
  put(spec: TaskSpec, status: TaskStatus): void {
    this.drop(status.taskId);
    if (status.uuid === "") {
      this.send(status, spec);
      return;
    }
    const entry: Unacknowledged = { spec, status, attempt: 0, timer: undefined };
    this.pending.set(status.taskId, entry);
    this.deliver(entry);
  }

  /** Returns true if this was the awaited status. */
  acknowledge(taskId: string, uuid: string): boolean {
    if (this.pending.get(taskId)?.status.uuid !== uuid) return false;
    this.drop(taskId);
    return true;
  }

  /** There is a new master. It receives everything that is not acknowledged at once. */
  resend(): void {
    for (const entry of [...this.pending.values()]) {
      entry.attempt = 0;
      this.deliver(entry);
    }
  }

  drop(taskId: string): void {
    this.pending.get(taskId)?.timer?.cancel();
    this.pending.delete(taskId);
  }

  stop(): void {
    for (const taskId of [...this.pending.keys()]) this.drop(taskId);
  }

  private deliver(entry: Unacknowledged): void {
    entry.timer?.cancel();
    entry.timer = this.clock.after(backOffMs(this.backOff, entry.attempt), () => {
      entry.attempt++;
      this.deliver(entry);
    });
    this.send(entry.status, entry.spec);
  }
}

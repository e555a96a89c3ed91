import { backOffMs } from "../../../model/back-off";
import type { Clock, Timer } from "../../../ports/clock";
import type { MesosCall } from "../messages";

/**
 * No task has this id. The master answers for it once it knows all agents, and after it has
 * answered for real tasks.
 */
const nobody = "nobody";
const retries = { firstMs: 500, maxMs: 10_000 };
/**
 * After this time, tasks on agents that are still away do not delay the others any longer; they are
 * still asked for.
 */
const patienceMs = 15_000;

/**
 * Finds out which tasks run after a scheduler has subscribed (Mesos' docs/reconciliation.md). Asks
 * for all tasks, and for the known ones by id, until each is answered for. The master does not
 * answer for tasks that it cannot know about yet.
 */
export class Reconciliation {
  private state: "idle" | "asking" | "done" = "idle";
  private readonly waiting = new Set<string>();
  private timer: Timer | undefined;
  private sinceMs = 0;

  /** `places` holds the last node of each task. */
  constructor(
    private readonly world: { readonly clock: Clock; send(call: MesosCall): void },
    private readonly places: ReadonlyMap<string, string>,
    private readonly onDone: () => void,
  ) {}

  /** Whether the running tasks are known, so that offers may be accepted. */
  get done(): boolean {
    return this.state === "done";
  }

  start(): void {
    this.stop();
    this.state = "asking";
    for (const id of [nobody, ...this.places.keys()]) this.waiting.add(id);
    this.sinceMs = this.world.clock.nowMs();
    this.ask(0);
  }

  stop(): void {
    this.state = "idle";
    this.timer?.cancel();
    this.waiting.clear();
  }

  /** The status of this task has arrived and has been handled. */
  answered(taskId: string): void {
    this.waiting.delete(taskId);
    if (this.waiting.size === 0) this.timer?.cancel();
    this.conclude();
  }

  /** Whether this is the id that no task has. */
  isNobody(taskId: string): boolean {
    return taskId === nobody;
  }

  private ask(attempt: number): void {
    const tasks = [...this.waiting].map((id) => {
      const node = this.places.get(id) ?? "";
      return { task_id: { value: id }, ...(node !== "" && { agent_id: { value: node } }) };
    });
    if (!this.done) this.world.send({ type: "RECONCILE", reconcile: { tasks: [] } });
    this.world.send({ type: "RECONCILE", reconcile: { tasks } });
    this.timer = this.world.clock.after(backOffMs(retries, attempt), () => {
      this.ask(attempt + 1);
      this.conclude();
    });
  }

  private conclude(): void {
    if (this.state !== "asking" || this.waiting.has(nobody)) return;
    const late = this.world.clock.nowMs() - this.sinceMs >= patienceMs;
    if (this.waiting.size > 0 && !late) return;
    this.state = "done";
    this.onDone();
  }
}

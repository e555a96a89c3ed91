import type { TaskState, TaskStatus } from "../../model/task/task";
import type { TaskCounts, Inventory, ListedTask, TaskChange } from "../../ports/control/figures";
import { isTerminal } from "../../model/task/task";

/** The number of ended tasks by state. Each task is counted once. */
export class EndedTaskCounts {
  private readonly counts = new Map<TaskState, number>();

  add(state: TaskState): void {
    this.counts.set(state, (this.counts.get(state) ?? 0) + 1);
  }

  all(): TaskCounts {
    return Object.fromEntries(this.counts);
  }
}

export type TaskChanges = Pick<Inventory, "past" | "changes">;

/** Enough for a client that polls every second, except during a storm of changes. */
const changesKept = 5000;
/** For all frameworks together. */
const endedKept = 5000;

/** For people who watch the cluster. */
const latestKept = 100;

/** The history of tasks for clients that poll: recent state changes and recently ended tasks. */
export class TaskHistory {
  private changed: TaskChange[] = [];
  private readonly ended = new Map<string, ListedTask>();
  private readonly latest: ListedTask[] = [];
  private count = 0;

  add({ spec, role }: Pick<ListedTask, "spec" | "role">, status: TaskStatus): void {
    this.count += 1;
    this.changed.push({ number: this.count, spec, role, status });
    // Trimmed rarely, because trimming copies the whole list.
    if (this.changed.length >= 2 * changesKept) this.changed = this.changed.slice(-changesKept);
    if (!isTerminal(status.state)) return;
    const isNew = !this.ended.delete(spec.id);
    // The large fields are dropped, because nobody sees them.
    const task = { spec: { ...spec, env: {}, command: undefined }, role, status };
    this.ended.set(spec.id, task);
    if (isNew) this.latest.push(task);
    if (this.latest.length > latestKept) this.latest.shift();
    const [oldest] = this.ended.keys();
    if (this.ended.size > endedKept && oldest !== undefined) this.ended.delete(oldest);
  }

  /** The last tasks that ended, newest first. */
  lastEnded(): ListedTask[] {
    return this.latest.toReversed();
  }

  /** The oldest first. `known`: tasks that are still listed, which are left out of `past`. */
  all(known: ReadonlyMap<string, unknown>): TaskChanges {
    const past = [...this.ended.values()].filter(({ spec }) => !known.has(spec.id));
    return { past, changes: this.changed };
  }
}

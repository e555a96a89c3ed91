import type { TaskRecord, TaskSpec, TaskState } from "../../src/model/task/task";
import { type Clock, sleep, type Timer } from "../../src/ports/clock";
import type { GrowingLog, LinePlace, LogNews, PlacedLine } from "../../src/ports/log-search";
import { outputTimeOf } from "../../src/ports/output-copies";
import { taskStatus } from "../samples/specs";

/** A container's log. The container has the id of its task, unless it is given another. */
export class FakeLog implements GrowingLog {
  readonly lines: PlacedLine[] = [];
  readonly startedAtMs: number;
  readonly watches = new Set<() => void>();
  exit: GrowingLog["exit"];
  /** Count the calls of `after` and `newest`. */
  reads = 0;
  endReads = 0;
  /** Each call of `after` takes this long. */
  readMs = 0;
  isFlood = false;
  canBeWatched = true;
  state: TaskState = "TASK_RUNNING";

  constructor(
    readonly spec: TaskSpec,
    private readonly clock: Clock,
    readonly container = spec.id,
  ) {
    this.startedAtMs = clock.wallMs();
  }

  get record(): TaskRecord {
    const { spec, state, container: containerId } = this;
    return { spec, status: taskStatus(spec.id, "n1", state, { containerId }) };
  }

  write(text: string, more: Partial<PlacedLine> = {}): void {
    const place = { time: outputTimeOf(this.clock.wallMs()), number: this.lines.length + 1 };
    this.lines.push({ ...place, stream: "stdout", text: Buffer.from(text), isEnd: true, ...more });
    for (const listener of this.watches) if (this.watches.delete(listener)) listener();
  }

  end(state: TaskState, code = 0): void {
    this.state = state;
    this.exit = { time: outputTimeOf(this.clock.wallMs()), code };
  }

  async *after(place: LinePlace | undefined): AsyncGenerator<LogNews> {
    this.reads++;
    const lines = this.lines.slice(place?.number ?? 0);
    if (this.readMs > 0) await sleep(this.clock, this.readMs);
    while (lines.length > 0) yield { lines: lines.splice(0, 7) };
  }

  async *newest(most: number, place: LinePlace | undefined): AsyncGenerator<LogNews> {
    this.endReads++;
    const lines = this.lines.slice(place?.number ?? 0).slice(-most);
    // The timers that are due run during a read.
    await sleep(this.clock, 0);
    const [first] = lines;
    if (place && first && lines.length === most)
      yield { dropped: { first: place.time, last: first.time } };
    while (lines.length > 0) yield { lines: lines.splice(0, 500) };
  }

  onGrowth(listener: () => void): Timer | undefined {
    if (!this.canBeWatched) return undefined;
    this.watches.add(listener);
    return { cancel: () => void this.watches.delete(listener) };
  }

  hasGrownMuch(): boolean {
    return this.isFlood;
  }
}

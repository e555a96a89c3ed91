import { constants, gunzipSync, gzipSync } from "node:zlib";
import { pagesOf } from "../../src/contract/log-pages";
import type { Member } from "../../src/model/mesh/member";
import type { TaskRecord, TaskState } from "../../src/model/task/task";
import { ClusterSearch } from "../../src/node/logs/week/cluster-search";
import { LogCollector } from "../../src/node/logs/log-collector";
import { roleOf } from "../../src/node/logs/week/log-files";
import { LogStore } from "../../src/node/logs/week/log-store";
import { NodeSearch } from "../../src/node/logs/week/node-search";
import { sleep } from "../../src/ports/clock";
import type {
  FoundLine,
  GrowingLog,
  LinePlace,
  LogNews,
  LogPage,
  LogQuestion,
  PlacedLine,
} from "../../src/ports/log-search";
import { outputTimeOf } from "../../src/ports/output-copies";
import { MemoryShelf } from "../fakes/memory-shelf";
import { silentLog } from "../fakes/silent-log";
import { VirtualClock } from "../fakes/virtual-clock";
import { member } from "../samples/specs";

class FakeLog implements GrowingLog {
  readonly lines: PlacedLine[] = [];
  reads = 0;
  readMs = 0;
  isFlood = false;
  state: TaskState = "TASK_RUNNING";
  private grown: (() => void) | undefined;

  constructor(
    readonly spec: { readonly id: string; readonly framework: string },
    private readonly clock: VirtualClock,
  ) {}

  write(text: string, more: Partial<PlacedLine> = {}): void {
    const place = { time: outputTimeOf(this.clock.wallMs()), number: this.lines.length + 1 };
    this.lines.push({ ...place, stream: "stdout", text: Buffer.from(text), isEnd: true, ...more });
    this.grown?.();
  }

  async *after(place: LinePlace | undefined): AsyncGenerator<LogNews> {
    this.reads++;
    const lines = this.lines.slice(place?.number ?? 0);
    if (this.readMs > 0) await sleep(this.clock, this.readMs);
    while (lines.length > 0) yield { lines: lines.splice(0, 7) };
  }

  onGrowth(listener: () => void) {
    this.grown = listener;
    return { cancel: () => (this.grown = undefined) };
  }

  hasGrownMuch(): boolean {
    return this.isFlood;
  }

  get record(): TaskRecord {
    const { spec, state } = this;
    return { spec, status: { state, containerId: spec.id } } as TaskRecord;
  }
}

/** A container has the id of its task. */
class LogNode {
  readonly logs = new Map<string, FakeLog>();
  readonly shelf: MemoryShelf;
  budgetMiB: number | undefined;
  unpackMs = 0;
  agent: { readonly collector: LogCollector; readonly search: NodeSearch };

  constructor(
    private readonly self: string,
    private readonly clock: VirtualClock,
  ) {
    this.shelf = new MemoryShelf(clock);
    this.agent = this.start();
  }

  run(id: string, framework = roleOf(id) ?? ""): FakeLog {
    const log = new FakeLog({ id, framework }, this.clock);
    this.logs.set(id, log);
    this.agent.collector.heard(log.record);
    return log;
  }

  async remove(id: string): Promise<void> {
    await this.agent.collector.beforeRemoval(id);
    this.logs.delete(id);
  }

  async restart(): Promise<void> {
    await this.agent.collector.stop();
    this.agent = this.start();
    await this.clock.advanceSettled(0);
  }

  private start(): LogNode["agent"] {
    const { self, clock, shelf, budgetMiB, logs } = this;
    // Threads would not keep to simulated time.
    const gzip = {
      pack: (data: Uint8Array) => Promise.resolve(gzipSync(data, { level: 1 })),
      unpack: async (data: Uint8Array) => {
        if (this.unpackMs > 0) await sleep(clock, this.unpackMs);
        return gunzipSync(data, { finishFlush: constants.Z_SYNC_FLUSH });
      },
    };
    const store = new LogStore({ clock, shelf, gzip, budgetMiB });
    const that = (isRunning: boolean) =>
      [...logs.values()].filter(({ state }) => (state === "TASK_RUNNING") === isRunning);
    const collector = new LogCollector({
      clock,
      store,
      log: silentLog,
      open: (id) => Promise.resolve(logs.get(id)),
      tasks: () => that(true).map(({ record }) => record),
      ended: () => Promise.resolve(that(false).map(({ spec: { id } }) => ({ id, taskId: id }))),
    });
    collector.start();
    return { collector, search: new NodeSearch({ self, clock, store, collector }) };
  }
}

/** The logs of two nodes in simulated time. Any further member never answers. */
export class LogsBench {
  readonly clock = new VirtualClock();
  readonly n1 = new LogNode("n1", this.clock);
  readonly n2 = new LogNode("n2", this.clock);
  readonly members: Member[] = [member("n1"), member("n2")];
  readonly search = new ClusterSearch({
    self: "n1",
    clock: this.clock,
    log: silentLog,
    members: () => this.members,
    voters: () => ["n1", "n2"],
    ask: (node, question) =>
      node === "n1" || node === "n2"
        ? this[node].agent.search.answer(question)
        : new Promise(() => undefined),
  });

  /** All pages of a search. */
  async find(
    question: LogQuestion = {},
  ): Promise<{ lines: FoundLine[]; texts: string[]; gaps: string[]; pages: number }> {
    const pages: LogPage[] = [];
    for await (const page of pagesOf((cursor) => this.page({ ...question, cursor })))
      pages.push(page);
    const lines = pages.flatMap((page) => page.lines);
    const gaps = new Set(pages.flatMap((page) => page.gaps.map(({ message }) => message)));
    return { lines, texts: lines.map(({ text }) => text), gaps: [...gaps], pages: pages.length };
  }

  private async page(question: LogQuestion): Promise<LogPage> {
    const state = { isDone: false };
    const page = this.search.page(question).finally(() => (state.isDone = true));
    while (!state.isDone) await this.clock.advanceSettled(50);
    return page;
  }
}

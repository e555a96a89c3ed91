import { pagesOf } from "../../src/contract/log-pages";
import type { Member } from "../../src/model/mesh/member";
import { NodeLogs } from "../../src/node/logs/node-logs";
import { ClusterSearch } from "../../src/node/logs/week/cluster-search";
import { roleOf } from "../../src/node/logs/week/log-files";
import { sleep } from "../../src/ports/clock";
import type { FoundLine, Gzip, LogPage, LogQuestion } from "../../src/ports/log-search";
import { FakeLog } from "../fakes/fake-log";
import { logShelves, logsWorld, syncGzip } from "../fakes/logs-world";
import { MemoryShelf } from "../fakes/memory-shelf";
import { silentLog } from "../fakes/silent-log";
import { VirtualClock } from "../fakes/virtual-clock";
import { member, taskSpec } from "../samples/specs";

/** A container has the id of its task. */
class LogNode {
  readonly logs = new Map<string, FakeLog>();
  readonly shelf: MemoryShelf;
  budgetMiB: number | undefined;
  unpackMs = 0;
  agent: NodeLogs;

  constructor(
    private readonly self: string,
    private readonly clock: VirtualClock,
  ) {
    this.shelf = new MemoryShelf(clock);
    this.agent = this.start();
  }

  run(id: string, framework = roleOf(id) ?? ""): FakeLog {
    const log = new FakeLog(taskSpec(id, { framework }), this.clock);
    this.logs.set(id, log);
    this.agent.heard(log.record);
    return log;
  }

  async remove(id: string): Promise<void> {
    await this.agent.collector.beforeRemoval(id);
    this.logs.delete(id);
  }

  async restart(): Promise<void> {
    await this.agent.stop();
    this.agent = this.start();
    await this.clock.advanceSettled(0);
  }

  private start(): NodeLogs {
    const { self, clock, budgetMiB } = this;
    const gzip: Gzip = {
      ...syncGzip,
      unpack: async (...packed) => {
        if (this.unpackMs > 0) await sleep(clock, this.unpackMs);
        return syncGzip.unpack(...packed);
      },
    };
    const shelves = { ...logShelves(clock), week: this.shelf };
    const agent = new NodeLogs({ ...logsWorld(clock, this.logs), self, shelves, gzip, budgetMiB });
    agent.start();
    return agent;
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

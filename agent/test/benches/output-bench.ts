import type { TaskSpec } from "../../src/model/task/task";
import { taskLabels } from "../../src/model/task/task-labels";
import { OutputKeeper } from "../../src/node/logs/jobs/output-keeper";
import { NodeLogs } from "../../src/node/logs/node-logs";
import { type CopyPiece, type CopyState, outputTimeOf } from "../../src/ports/output-copies";
import type { OutputQuery } from "../../src/ports/task-output";
import { FakeLog } from "../fakes/fake-log";
import { logShelves, logsWorld } from "../fakes/logs-world";
import { MemoryShelf } from "../fakes/memory-shelf";
import { silentLog } from "../fakes/silent-log";
import { VirtualClock } from "../fakes/virtual-clock";
import { member } from "../samples/specs";
import { benchTask } from "./worker-bench";

/** A task of a job whose output n2 and n3 copy. */
export function copiedTask(id: string, labels: Readonly<Record<string, string>> = {}): TaskSpec {
  const own = {
    [taskLabels.outputCopies]: "n2,n3",
    [taskLabels.outputKiB]: "1024",
    [taskLabels.outputRuns]: "50",
  };
  return benchTask(id, { framework: "jobs", labels: { ...own, ...labels } });
}

/** A node that keeps copies. Its answers may be lost on the way. */
class KeepingNode {
  readonly shelf: MemoryShelf;
  readonly keeper: OutputKeeper;
  readonly received: CopyPiece[] = [];
  /** `away`: nothing arrives. `mute`: pieces arrive, but the answers do not. */
  state: "there" | "away" | "mute" = "there";

  constructor(clock: VirtualClock) {
    this.shelf = new MemoryShelf(clock);
    this.keeper = new OutputKeeper({ clock, log: silentLog, shelf: this.shelf });
  }

  async keep(piece: CopyPiece): Promise<CopyState> {
    if (this.state === "away") throw new Error("no answer");
    this.received.push(piece);
    const answer = await this.keeper.keep("n1", piece);
    if (this.state === "mute") throw new Error("no answer");
    return answer;
  }

  find(task: string): Promise<CopyState | undefined> {
    return this.keeper.find(task);
  }

  async read(task: string, query: Partial<OutputQuery> = {}): Promise<string | undefined> {
    const all = { follow: false, tail: undefined, sinceMs: undefined, stream: "both" } as const;
    const copy = await this.keeper.read(task, { ...all, ...query });
    if (!copy) return undefined;
    const chunks: Uint8Array[] = [];
    for await (const chunk of copy) chunks.push(chunk);
    return Buffer.concat(chunks).toString();
  }
}

/** The agent of n1 with its containers' output, and two nodes that copy it. */
export class OutputBench {
  readonly clock = new VirtualClock();
  readonly nodes = { n2: new KeepingNode(this.clock), n3: new KeepingNode(this.clock) };
  readonly shelves = logShelves(this.clock);
  private readonly logs = new Map<string, FakeLog>();
  private agent = this.start();

  /** The task has a container from the first call on. */
  logOf(task: TaskSpec): FakeLog {
    const id = containerOf(task);
    return this.logs.getOrInsertComputed(id, () => new FakeLog(task, this.clock, id));
  }

  /** The task reports its state, even if its container is gone. */
  hear(task: TaskSpec): void {
    const log = this.logs.get(containerOf(task)) ?? new FakeLog(task, this.clock, "gone");
    this.agent.heard({ ...log.record, spec: task });
  }

  /** Nanoseconds count the lines, so that each has its own time, as with a real engine. */
  write(task: TaskSpec, ...texts: readonly string[]): void {
    const log = this.logOf(task);
    const now = outputTimeOf(this.clock.wallMs());
    for (const text of texts) {
      const nanos = String((log.lines.length + 1) % 1e6).padStart(6, "0");
      log.write(text, { time: now.replace("000000Z", `${nanos}Z`) });
    }
  }

  end(task: TaskSpec, exitCode = 0): void {
    this.logOf(task).end("TASK_FINISHED", exitCode);
    this.hear(task);
  }

  pass(ms: number): Promise<void> {
    return this.clock.advanceSettled(ms);
  }

  /** The agent's process ends, and another one begins. */
  async restart(): Promise<void> {
    await this.agent.stop();
    this.agent = this.start();
  }

  private start(): NodeLogs {
    const agent = new NodeLogs({
      ...logsWorld(this.clock, this.logs),
      shelves: this.shelves,
      members: () => [member("n2"), member("n3")],
      dial: (name) => this.nodes[name as "n2" | "n3"],
    });
    agent.start();
    return agent;
  }
}

function containerOf({ id }: TaskSpec): string {
  return Buffer.from(id).toString("hex").slice(-12);
}

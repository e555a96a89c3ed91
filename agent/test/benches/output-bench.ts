import type { TaskSpec } from "../../src/model/task/task";
import { taskLabels } from "../../src/model/task/task-labels";
import { OutputCopier } from "../../src/node/logs/jobs/output-copier";
import { OutputKeeper } from "../../src/node/logs/jobs/output-keeper";
import type { EndedContainer } from "../../src/ports/containers";
import type { CopyPiece, CopyState } from "../../src/ports/output-copies";
import type { OutputQuery } from "../../src/ports/task-output";
import { MemoryShelf } from "../fakes/memory-shelf";
import { ScriptedSource } from "../fakes/scripted-source";
import { silentLog } from "../fakes/silent-log";
import { VirtualClock } from "../fakes/virtual-clock";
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
  readonly source = new ScriptedSource(this.clock);
  readonly nodes = { n2: new KeepingNode(this.clock), n3: new KeepingNode(this.clock) };
  /** Containers that are kept for their logs. */
  ended: EndedContainer[] = [];
  private copier = this.makeCopier();

  /** Something happened to the task, whose container is named after it. */
  hear(task: TaskSpec): void {
    this.copier.heard(task, { containerId: containerOf(task) });
  }

  write(task: TaskSpec, ...texts: readonly string[]): void {
    this.source.write(containerOf(task), ...texts);
  }

  end(task: TaskSpec, exitCode = 0): void {
    this.source.end(containerOf(task), exitCode);
  }

  pass(ms: number): Promise<void> {
    return this.clock.advanceSettled(ms);
  }

  /** The agent's process ends, and another one begins. */
  async restart(): Promise<void> {
    this.copier.stop();
    this.copier = this.makeCopier();
    await this.copier.start();
  }

  private makeCopier(): OutputCopier {
    const { clock, source } = this;
    const stock = () => Promise.resolve({ ended: this.ended, images: [], disk: undefined });
    return new OutputCopier({
      clock,
      source,
      log: silentLog,
      containers: { stock },
      keeperOn: (name) => this.nodes[name as "n2" | "n3"],
    });
  }
}

export function containerOf({ id }: TaskSpec): string {
  return Buffer.from(id).toString("hex").slice(-12);
}

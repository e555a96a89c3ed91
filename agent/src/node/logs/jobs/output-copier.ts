import type { OutputCopies } from "../../../model/task/output-copies";
import { outputCopiesOf } from "../../../model/task/output-copies";
import type { TaskSpec, TaskStatus } from "../../../model/task/task";
import type { Clock } from "../../../ports/clock";
import type { Containers, EndedContainer } from "../../../ports/containers";
import type { Log } from "../../../ports/log";
import type { CopyKeeper, OutputSource } from "../../../ports/output-copies";
import { CopyLoop } from "./copy-loop";

export interface CopierWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly source: OutputSource;
  readonly containers: Pick<Containers, "stock">;
  /** The node of this name, whether it is there or not. */
  keeperOn(node: string): Pick<CopyKeeper, "keep">;
}

/**
 * Copies of tasks that ended longer ago are complete, or were removed for good reasons. Only a
 * restart of the agent leaves others behind.
 */
const recentMs = 10 * 60_000;

/** Sends the output of this node's tasks to the nodes that keep copies of it. */
export class OutputCopier {
  private readonly loops = new Map<string, CopyLoop>();
  private isOver = false;

  constructor(private readonly world: CopierWorld) {}

  /** Finishes the copies of tasks that ended just before this process began. */
  async start(): Promise<void> {
    const { containers, clock, log } = this.world;
    try {
      const { ended } = await containers.stock([], []);
      const isRecent = ({ endedAtMs }: EndedContainer): boolean =>
        clock.wallMs() - endedAtMs < recentMs;
      for (const { taskId, id, copies } of ended.filter(isRecent))
        if (copies) this.copy(taskId, id, copies);
    } catch (error) {
      log.warn("could not list ended tasks; copies of their output may lack the end", {
        error: String(error),
      });
    }
  }

  /** Something happened to a task of this node. */
  heard(spec: TaskSpec, { containerId }: Pick<TaskStatus, "containerId">): void {
    const copies = outputCopiesOf(spec);
    if (copies && containerId !== undefined) this.copy(spec.id, containerId, copies);
  }

  stop(): void {
    this.isOver = true;
    for (const loop of this.loops.values()) loop.stop();
  }

  private copy(task: string, container: string, { keepers, ...limits }: OutputCopies): void {
    for (const node of keepers) {
      const name = `${container} ${node}`;
      if (this.isOver || this.loops.has(name)) continue;
      const world = { ...this.world, keeper: this.world.keeperOn(node) };
      const loop = new CopyLoop(world, { task, container, ...limits });
      this.loops.set(name, loop);
      void loop.run().finally(() => this.loops.delete(name));
    }
  }
}

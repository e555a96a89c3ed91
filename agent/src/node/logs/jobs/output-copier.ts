import { type OutputCopies, outputCopiesOf } from "../../../model/task/output-copies";
import { isTerminal, type TaskRecord } from "../../../model/task/task";
import type { EndedContainer } from "../../../ports/containers";
import type { CopyKeeper } from "../../../ports/output-copies";
import { CopyLoop, type CopyWorld } from "./copy-loop";

interface CopierWorld extends Omit<CopyWorld, "keeper"> {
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

  /** Finishes the copies of a task that ended just before this process began. */
  adopt({ taskId, id, copies, endedAtMs }: EndedContainer): void {
    if (copies && this.world.clock.wallMs() - endedAtMs < recentMs)
      this.copy(taskId, id, copies, true);
  }

  /** A task of this node runs, or has ended. */
  heard({ spec, status: { containerId, state } }: TaskRecord): void {
    const copies = outputCopiesOf(spec);
    if (copies && containerId !== undefined)
      this.copy(spec.id, containerId, copies, isTerminal(state));
  }

  stop(): void {
    this.isOver = true;
    for (const loop of this.loops.values()) loop.stop();
  }

  private copy(task: string, container: string, copies: OutputCopies, isEnded: boolean): void {
    if (this.isOver) return;
    const { keepers, ...limits } = copies;
    for (const node of keepers) {
      const name = `${container} ${node}`;
      const loop = this.loops.getOrInsertComputed(name, () => {
        const world = { ...this.world, keeper: this.world.keeperOn(node) };
        const begun = new CopyLoop(world, { task, container, ...limits });
        void begun.run().finally(() => this.loops.delete(name));
        return begun;
      });
      if (isEnded) loop.hurry();
    }
  }
}

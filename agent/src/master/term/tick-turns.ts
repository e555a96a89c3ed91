import type { Clock } from "../../ports/clock";
import { isSliceOver } from "../../ports/slices";

export interface Ticking {
  tickKernel(): void;
  frameworks(): Iterable<string>;
  isDue(framework: string): boolean;
  tick(framework: string): void;
}

/**
 * Ticks the kernel, and then each framework that is due. When a slice is over, the next turn goes on
 * with the frameworks that are left, so a busy one neither starves the others nor adds to their time.
 */
export class TickTurns {
  private left: string[] = [];

  constructor(
    private readonly clock: Pick<Clock, "nowMs">,
    private readonly ticking: Ticking,
  ) {}

  turn(): void {
    const { clock, ticking } = this;
    const beganMs = clock.nowMs();
    this.left = this.left.filter((name) => ticking.isDue(name));
    // Something ticks even if the process pauses here, because only a tick sets the next timer.
    const first = this.left.shift();
    if (first === undefined) {
      this.left = [...ticking.frameworks()];
      ticking.tickKernel();
    } else ticking.tick(first);
    while (!isSliceOver(clock, beganMs)) {
      const name = this.left.shift();
      if (name === undefined) return;
      if (ticking.isDue(name)) ticking.tick(name);
    }
  }
}

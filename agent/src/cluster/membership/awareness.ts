/**
 * This node's own health: Lifeguard's local health multiplier (Dadgar, Phillips, Currey, DSN 2018,
 * section 3.1). 0 is healthy. The score rises with each failed probe that no relay confirms, each
 * suspicion that this node must refute, and each pause of its own; it falls with each answered
 * probe. An unhealthy node waits longer before it accuses others.
 */
export class Awareness {
  private value = 0;

  /** The score stays below `levels`; 1 disables it. */
  constructor(private readonly levels: number) {}

  get score(): number {
    return this.value;
  }

  adjust(delta: number): void {
    this.value = Math.min(this.levels - 1, Math.max(0, this.value + delta));
  }

  /** How long this node must wait instead of `ms`. */
  scale(ms: number): number {
    return ms * (this.value + 1);
  }
}

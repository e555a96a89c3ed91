/** Counts the tasks on each node. */
export class NodeCounts {
  private readonly counts = new Map<string, number>();

  on(node: string): number {
    return this.counts.get(node) ?? 0;
  }

  /** A task moves, comes or goes. undefined: it is on no node, or its node is unavailable. */
  move(from: string | undefined, to: string | undefined): void {
    if (from === to) return;
    if (from !== undefined) this.add(from, -1);
    if (to !== undefined) this.add(to, 1);
  }

  private add(node: string, by: 1 | -1): void {
    const here = this.on(node) + by;
    if (here === 0) this.counts.delete(node);
    else this.counts.set(node, here);
  }
}

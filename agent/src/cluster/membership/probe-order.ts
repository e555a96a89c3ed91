import { shuffle } from "./shuffle";

/**
 * Randomised round robin (SWIM 4.3): each member is probed once before any is probed twice, so one
 * prober finds a death within 2n - 1 intervals. A new member gets a random place in the rest of the
 * round.
 */
export class ProbeOrder {
  private names: string[] = [];
  private readonly members = new Set<string>();
  /**
   * Removed members stay in `names` until the round ends, as removing each would walk through the
   * list.
   */
  private readonly removed = new Set<string>();
  private at = 0;

  constructor(private readonly random: () => number) {}

  add(name: string): void {
    if (this.members.has(name)) return;
    this.members.add(name);
    if (this.removed.delete(name)) return;
    const place = this.at + Math.floor(this.random() * (this.names.length - this.at + 1));
    const displaced = this.names[place];
    this.names[place] = name;
    if (displaced !== undefined) this.names.push(displaced);
  }

  remove(name: string): void {
    if (this.members.delete(name)) this.removed.add(name);
  }

  next(): string | undefined {
    if (this.members.size === 0) return undefined;
    for (;;) {
      if (this.at >= this.names.length) this.beginRound();
      const name = this.names[this.at++];
      if (name !== undefined && !this.removed.has(name)) return name;
    }
  }

  private beginRound(): void {
    this.names = shuffle([...this.members], this.random);
    this.removed.clear();
    this.at = 0;
  }
}

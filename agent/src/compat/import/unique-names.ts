/** Gives each name once: 'step-1' and 'step1' must stay two, even if both become `step1`. */
export class UniqueNames {
  /** The last number that was tried after each name, so that many equal names cost little. */
  private readonly taken: Map<string, number>;

  constructor(
    private readonly separator: string,
    reserved: readonly string[] = [],
  ) {
    this.taken = new Map(reserved.map((name) => [name, 1]));
  }

  take(plain: string): string {
    let name = plain;
    let count = this.taken.get(plain) ?? 1;
    while (this.taken.has(name)) name = `${plain}${this.separator}${++count}`;
    this.taken.set(name, 1).set(plain, count);
    return name;
  }
}

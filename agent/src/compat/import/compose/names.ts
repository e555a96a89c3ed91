const longest = 40;

/** Gives DNS labels. Two names of the file that would get the same label stay two. */
export class Labels {
  private readonly taken: Set<string>;

  constructor(reserved: readonly string[] = []) {
    this.taken = new Set(reserved);
  }

  take(name: string): string {
    const plain = labelOf(name);
    let label = plain;
    for (let count = 2; this.taken.has(label); count++) label = `${plain}-${count}`;
    this.taken.add(label);
    return label;
  }
}

/** It has no `--`, which parts a service from its port in DNS. */
export function labelOf(name: string): string {
  const words = (name.toLowerCase().match(/[a-z\d]+/g) ?? []).join("-");
  return (/^[a-z]/.test(words) ? words : `the-${words}`).slice(0, longest).replace(/-$/, "");
}

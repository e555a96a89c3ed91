/** Pieces of the language of nftables. */

type Elements = readonly (string | number)[];

export function set(name: string, type: string, elements: Elements, flags = ""): string {
  const all = [...new Set(elements)];
  const listed = all.length === 0 ? "" : ` elements = { ${all.join(", ")} };`;
  return `set ${name} { type ${type};${flags}${listed} }\n`;
}

/** nftables refuses intervals that overlap, unless it may merge them. */
export function intervals(name: string, type: string, elements: Elements): string {
  return set(name, type, elements, " flags interval; auto-merge;");
}

export function chain(name: string, rules: readonly string[]): string {
  return `chain ${name} {\n${rules.map((rule) => `  ${rule.trim()}\n`).join("")}}\n`;
}

/** The rules by which a client learns at once that its packets, which `match`, lead nowhere. */
export function refusing(match: string): string[] {
  return [`${match} meta l4proto tcp reject with tcp reset`, `${match} reject`];
}

/** Addresses come from other nodes, and one malformed element would fail the whole table. */
export function isIpv4(text: string): boolean {
  const parts = text.split(".");
  return parts.length === 4 && parts.every((part) => /^(0|[1-9]\d*)$/.test(part) && +part < 256);
}

export function devices(names: readonly string[]): string[] {
  return names.filter((name) => /^[\w.@-]{1,15}$/.test(name)).map((name) => `"${name}"`);
}

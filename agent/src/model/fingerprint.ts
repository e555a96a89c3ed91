/** A short name for a definition. It stays the same when the definition is stored and read. */
export function fingerprint(value: unknown): string {
  return fnv1a64(canonicalJson(value)).toString(36);
}

/**
 * Sorts keys and leaves out undefined, so that storing a spec as JSON does not change the result.
 */
export function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(",")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const entries = Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${entries.map(([key, item]) => `${JSON.stringify(key)}:${canonicalJson(item)}`).join(",")}}`;
}

/** The prime is 2^40 plus this. */
const primeLow = 0x1b3;

/**
 * FNV-1a, 64 bit (Fowler, Noll, Vo), over UTF-16 units, low byte first. It tells shapes apart and
 * protects no secret. It works on two halves, because BigInt takes a new master 0.1 s for 1000 services.
 */
function fnv1a64(text: string): bigint {
  let [high, low] = [0xcbf29ce4, 0x84222325];
  for (let i = 0; i < 2 * text.length; i++) {
    const unit = text.charCodeAt(i >> 1);
    const mixed = (low ^ (i % 2 === 0 ? unit & 0xff : unit >> 8)) >>> 0;
    const product = mixed * primeLow;
    high = (high * primeLow + (mixed << 8) + Math.floor(product / 2 ** 32)) >>> 0;
    low = product >>> 0;
  }
  return (BigInt(high) << 32n) | BigInt(low);
}

import { digestBuckets } from "../../model/mesh/mesh-message";

/** The part of a claim on which two nodes must agree. */
export interface Fingerprinted {
  readonly name: string;
  readonly incarnation: number;
}

/**
 * A digest of the present members: names are divided into buckets, and each bucket has the sum of
 * its members' fingerprints. Nodes compare some 160 bytes instead of all records, and exchange only
 * the buckets that differ. Members that are gone do not count, as each node forgets them at its own
 * time. Suspicion does not count either, as it soon ends.
 */
export class StateDigest {
  private readonly sums = new Uint32Array(digestBuckets);

  add(claim: Fingerprinted): void {
    this.shift(claim, fingerprint(claim));
  }

  remove(claim: Fingerprinted): void {
    this.shift(claim, -fingerprint(claim));
  }

  /** The sums with one more claim. */
  with(more: Fingerprinted): number[] {
    const sums = [...this.sums];
    const bucket = bucketOf(more.name);
    sums[bucket] = ((sums[bucket] ?? 0) + fingerprint(more)) >>> 0;
    return sums;
  }

  private shift(claim: Fingerprinted, by: number): void {
    const bucket = bucketOf(claim.name);
    // Sums wrap around, so removing a fingerprint restores the former sum.
    this.sums[bucket] = (this.sums[bucket] ?? 0) + by;
  }
}

export function bucketOf(name: string): number {
  return hash(name) % digestBuckets;
}

function fingerprint({ name, incarnation }: Fingerprinted): number {
  const low = incarnation >>> 0;
  const high = Math.floor(incarnation / 2 ** 32);
  return mix(mix(mix(hash(name) ^ low) ^ high) + 0x9e3779b9);
}

/** FNV-1a over UTF-16 units. */
function hash(text: string): number {
  let value = 0x811c9dc5;
  for (let at = 0; at < text.length; at++)
    value = Math.imul(value ^ text.charCodeAt(at), 0x01000193) >>> 0;
  return mix(value);
}

/** The finalizer of MurmurHash3: each input bit changes half of the output bits. */
function mix(value: number): number {
  let mixed = value >>> 0;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return (mixed ^ (mixed >>> 16)) >>> 0;
}

/** Arithmetic on IPv4 addresses, and on blocks of them such as `10.216.4.0/22`. */
import { isIpv4 } from "./packet-rules";

function numberOf(address: string): number {
  return address.split(".").reduce((sum, octet) => sum * 256 + Number(octet), 0);
}

/** An address without a prefix is a block of one. */
function boundsOf(block: string): { readonly first: number; readonly size: number } {
  const size = sizeOf(block);
  const number = numberOf(block.replace(/\/.*/, ""));
  return { first: number - (number % size), size };
}

export function prefixOf(block: string): number {
  return Number(block.split("/")[1] ?? 32);
}

/** The number of addresses. */
export function sizeOf(block: string): number {
  return 2 ** (32 - prefixOf(block));
}

/** Whether the text is a block's first address with its prefix. */
export function isBlock(text: string): boolean {
  const [, address = ""] = /^([\d.]+)\/(?:3[0-2]|[12]?\d)$/.exec(text) ?? [];
  return isIpv4(address) && addressAt(text, 0) === address;
}

/** @param index counts from 0 */
export function addressAt(block: string, index: number): string {
  const number = boundsOf(block).first + index;
  return [24, 16, 8, 0].map((bits) => (number >>> bits) & 255).join(".");
}

/** Whether all of `inner`, an address or a block, lies in `block`. */
export function contains(block: string, inner: string): boolean {
  const [outer, { first, size }] = [boundsOf(block), boundsOf(inner)];
  return outer.first <= first && first + size <= outer.first + outer.size;
}

export function overlaps(one: string, other: string): boolean {
  return contains(one, other) || contains(other, one);
}

/** The addresses at which visitors reach a node. */
import { isPublicAddress } from "../private-address";

/** An address of one of the machine's interfaces. */
export interface OwnAddress {
  readonly device: string;
  readonly address: string;
}

export const publicAddressesMost = 4;

/** Docker may give its bridges a part of the machine's global prefix. */
const ofContainers = /^(docker|br-|veth|covey)/;

export function isIpv6(address: string): boolean {
  return address.includes(":");
}

/** An IPv6 address has many spellings. This is that of RFC 5952. Other texts stay as they are. */
export function canonicalAddress(address: string): string {
  return URL.parse(`http://[${address}]`)?.hostname.slice(1, -1) ?? address;
}

/** Whether the text is an address that the Internet routes. For IPv6 that is 2000::/3. */
export function isGlobalAddress(text: string): boolean {
  if (isIpv6(text)) return /^[23][0-9a-f]{3}:/i.test(text);
  return /^\d+(\.\d+){3}$/.test(text) && isPublicAddress(text);
}

/**
 * The first global address of each family.
 * @param known addresses at which the node is known to be reached. A cloud's NAT may hide them.
 */
export function publicAddressesOf(known: readonly string[], own: readonly OwnAddress[]): string[] {
  const found = own.flatMap(({ device, address }) => (ofContainers.test(device) ? [] : address));
  const global = [...known, ...found].filter(isGlobalAddress).map(canonicalAddress);
  return [global.find((one) => !isIpv6(one)) ?? [], global.find(isIpv6) ?? []].flat();
}

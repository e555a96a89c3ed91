import { readFileSync } from "node:fs";
import { networkInterfaces } from "node:os";
import { canonicalAddress, type OwnAddress } from "../../model/node/public-addresses";

/** IFA_F_TEMPORARY, IFA_F_DADFAILED and IFA_F_DEPRECATED: such an address is gone within a day. */
const passing = 0x01 | 0x08 | 0x20;

/** The addresses that the machine keeps, in the order of its interfaces. */
export function ownAddresses(): OwnAddress[] {
  const skipped = passingAddresses(ipv6Table());
  return Object.entries(networkInterfaces()).flatMap(([device, all = []]) =>
    all.flatMap(({ address }) => (skipped.includes(address) ? [] : { device, address })),
  );
}

/** @param table the text of /proc/net/if_inet6 */
export function passingAddresses(table: string): string[] {
  return table.split("\n").flatMap((line) => {
    const [hex = "", , , , flags = "0"] = line.split(/\s+/);
    if ((Number.parseInt(flags, 16) & passing) === 0) return [];
    return canonicalAddress(hex.replaceAll(/(.{4})(?!$)/g, "$1:"));
  });
}

function ipv6Table(): string {
  try {
    return readFileSync("/proc/net/if_inet6", "utf8");
  } catch {
    // The kernel has no IPv6.
    return "";
  }
}

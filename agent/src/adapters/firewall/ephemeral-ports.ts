import { readFileSync } from "node:fs";
import { join } from "node:path";

/** The settings of IPv4 hold for IPv6 too. Linux' defaults stand in for unreadable ones. */
export function readEphemeralPorts(folder = "/proc/sys/net/ipv4"): {
  range: string;
  reserved: string[];
} {
  const entriesOf = (name: string): string[] | null => {
    try {
      return readFileSync(join(folder, name), "utf8").match(/[\d-]+/g);
    } catch {
      return null;
    }
  };
  return {
    range: entriesOf("ip_local_port_range")?.join("-") ?? "32768-60999",
    reserved: entriesOf("ip_local_reserved_ports") ?? [],
  };
}

import type { Host } from "./host";

/** Hosts by the number in their node's name. They are added in ascending order. */
export type NumberedHosts = Readonly<Record<number, Host>>;

/** Each host with the name of its node. */
export function numbered(
  prefix: string,
  hosts: NumberedHosts | readonly Host[],
): (readonly [string, Host])[] {
  const isList = Array.isArray(hosts);
  return Object.entries<Host>(hosts).map(([key, host]) => {
    if (isList) return [`${prefix}-${Number(key) + 1}`, host];
    if (!/^(0|[1-9]\d{0,8})$/.test(key))
      throw new Error(
        `addNodes('${prefix}'): the key '${key}' must be a whole number such as 1; addNode takes other names`,
      );
    // The default is the next free address, which changes when an earlier host is taken out.
    if (host.address === undefined)
      throw new Error(
        `addNodes('${prefix}'): host ${key} has no address, and would move when another host is taken out; set address in Host.${host.kind} ('covey nodes' shows that of a running node)`,
      );
    return [`${prefix}-${key}`, host];
  });
}

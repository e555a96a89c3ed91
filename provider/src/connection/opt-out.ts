/** What a node on a server gets by default. Each part needs the ones before it. */
export const protections = ["firewall", "encryption", "network"] as const;
export type Protection = (typeof protections)[number];

/** The line that switches a part off, for a message that goes on with "set". */
export function optOut(part: Protection): string {
  return `'${part}: false' on the cluster (in HCL, 'without = ["${part}"]' on each node)`;
}

/** The part of the table in which the kernel notes the connections that no route has taken, or that lack a link. */
import { set } from "../../model/node/packet-rules";

export interface Attempt {
  /** The addresses of the client, and the one that it tried. */
  readonly from: string;
  readonly to: string;
  readonly protocol: string;
  readonly port: number;
}

const protocols = ["tcp", "udp"];

/** An element outlasts some checks of the table. A full set notes nothing, and stops no packet. */
export const attemptSets = protocols.map((protocol) =>
  set(
    `refused_${protocol}`,
    "ipv4_addr . ipv4_addr . inet_service",
    [],
    " size 1024; flags timeout; timeout 20s;",
  ),
);

export function notingAttempts(match: string): string[] {
  return protocols.map(
    (protocol) =>
      `${match} meta l4proto ${protocol} update @refused_${protocol} { ip saddr . ip daddr . ${protocol} dport }`,
  );
}

const listedSet = /set refused_(\w+) \{[^{}]*(?:\{([^}]*)\}\s*)?\}/g;

/** Splits the kernel's listing of the table. `rules` changes only if somebody edits the table. */
export function readListing(listed: string): { rules: string; attempts: Attempt[] } {
  const attempts = [...listed.matchAll(listedSet)].flatMap(([, protocol = "", elements = ""]) =>
    [...elements.matchAll(/([\d.]+) \. ([\d.]+) \. (\d+)/g)].map(
      ([, from = "", to = "", port]) => ({ from, to, protocol, port: Number(port) }),
    ),
  );
  return { rules: listed.replace(listedSet, ""), attempts };
}

import { readFileSync } from "node:fs";
import type { Connection, Connections, End, Peers } from "../../ports/connections";
import { isSilent } from "./silence";
import { ss } from "./ss";
import { forwarded } from "./tracked";

/** The kernel takes a filter of 64 kB, and a connection needs about 40 bytes of it. */
const termsInFilter = 500;

export const systemConnections: Connections = { forwarded, ofContainers, reset, isSilent };

async function ofContainers(ids: readonly string[], peers: Peers): Promise<Connection[]> {
  const filters = peers ? anyOf(peers.map((address) => `dst ${address}`)) : [[]];
  const lines = await Promise.all(filters.map((filter) => ss("--processes", filter)));
  const sockets = lines.flat().flatMap((line) => socketIn(line) ?? []);
  const pids = [...new Set(sockets.map(({ pid }) => pid))];
  const theirs = new Set(pids.filter((pid) => runsIn(pid, ids)));
  return sockets.filter(({ pid }) => theirs.has(pid)).map(({ from, to }) => ({ from, to }));
}

/** undefined: the line is not of an IPv4 connection of a process that the agent may look into. */
export function socketIn(line: string): (Connection & { readonly pid: number }) | undefined {
  const [from, to] = line.trim().split(/\s+/).slice(3, 5).map(endIn);
  const pid = /",pid=(\d+),fd=\d+\)\)\s*$/.exec(line)?.[1];
  return from && to && pid !== undefined ? { from, to, pid: Number(pid) } : undefined;
}

function endIn(text: string): End | undefined {
  const [, address, port] = /^([\d.]+):(\d+)$/.exec(text) ?? [];
  return address === undefined ? undefined : { address, port: Number(port) };
}

/** Each of Docker's cgroup drivers names a container's cgroup after its id. */
function runsIn(pid: number, ids: readonly string[]): boolean {
  try {
    const cgroups = readFileSync(`/proc/${pid}/cgroup`, "utf8");
    return ids.some((id) => cgroups.includes(id));
  } catch {
    return false;
  }
}

async function reset(
  namespace: string | undefined,
  connections: readonly Connection[],
): Promise<number> {
  const terms = connections.map(
    ({ from, to }) => `( src ${from.address}:${from.port} and dst ${to.address}:${to.port} )`,
  );
  let count = 0;
  for (const filter of anyOf(terms)) {
    const { length } = await ss("--kill", filter, namespace);
    // `ss` says nothing if the kernel cannot end sockets.
    if (length === 0 && (await ss("--options", filter, namespace)).length > 0)
      throw new Error("'ss --kill' has no effect; it needs a kernel with CONFIG_INET_DIAG_DESTROY");
    count += length;
  }
  return count;
}

/** Filters that together match what any of the terms matches. */
function anyOf(terms: readonly string[]): string[][] {
  return Array.from({ length: Math.ceil(terms.length / termsInFilter) }, (_, index) =>
    terms
      .slice(index * termsInFilter, (index + 1) * termsInFilter)
      .join(" or ")
      .split(" "),
  );
}

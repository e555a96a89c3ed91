import { readFileSync } from "node:fs";
import { open, readFile } from "node:fs/promises";
import type { Listener } from "../../ports/prober";

/** A row has about 150 bytes. The kernel makes no more rows than a read asks for. */
const chunkBytes = 1024;
/** The state of a socket that listens (include/net/tcp_states.h). */
const listening = "0A";

export function socketCount(pid: number, proc = "/proc"): number | undefined {
  const inUse = (file: string) => numberIn(`${proc}/${pid}/net/${file}`, /^TCP6?: inuse (\d+)/m);
  const ofV4 = inUse("sockstat");
  return ofV4 === undefined ? undefined : ofV4 + (inUse("sockstat6") ?? 0);
}

/** The sixth counter is PassiveOpens (RFC 4022). Linux raises it when a connection joins a queue. */
export function arrivalCount(pid: number, proc = "/proc"): number | undefined {
  return numberIn(`${proc}/${pid}/net/snmp`, /^Tcp:(?: -?\d+){5} (\d+)/m);
}

function numberIn(file: string, pattern: RegExp): number | undefined {
  try {
    const count = pattern.exec(readFileSync(file, "utf8"))?.[1];
    return count === undefined ? undefined : Number(count);
  } catch {
    return undefined;
  }
}

/**
 * Reads the sockets of a container's network from Linux's tables, which every user may read. A
 * connection would not do: Docker's proxy accepts it even if nothing listens in the container.
 */
export async function listenersIn(
  { id, pid }: { readonly id: string; readonly pid: number },
  isEnough: (one: Listener) => boolean,
  proc = "/proc",
): Promise<Listener[] | undefined> {
  try {
    // The number may belong to another process, in another machine or namespace, or since an exit.
    if (!(await readFile(`${proc}/${pid}/cgroup`, "utf8")).includes(id)) return undefined;
    const ofV4 = await listenersOf(`${proc}/${pid}/net/tcp`);
    if (ofV4.some(isEnough)) return ofV4;
    // A kernel without IPv6 has no such table.
    return [...ofV4, ...(await listenersOf(`${proc}/${pid}/net/tcp6`).catch(() => []))];
  } catch {
    return undefined;
  }
}

/**
 * The table lists listening sockets first, so thousands of connections after them are not read. To find
 * its end, the kernel searches the buckets of all networks, which are 262144 with 32 GiB of memory.
 */
async function listenersOf(table: string): Promise<Listener[]> {
  const file = await open(table);
  const buffer = Buffer.alloc(chunkBytes);
  try {
    for (let text = ""; ;) {
      const { bytesRead } = await file.read(buffer, 0, chunkBytes, null);
      text += buffer.toString("latin1", 0, bytesRead);
      const rows = [...text.matchAll(/\d: (\w+):(\w{4}) \w+:\w{4} (\w\w) \w+:(\w+) /g)];
      const found = rows.filter((row) => row[3] === listening);
      if (bytesRead === chunkBytes && found.length === rows.length) continue;
      return found.map(([, address = "", port = "", , queue = ""]) => ({
        address: addressOf(address),
        port: Number.parseInt(port, 16),
        // For a socket that listens, rx_queue counts the connections that are not accepted yet.
        ...(/[^0]/.test(queue) && { waiting: Number.parseInt(queue, 16) }),
      }));
    }
  } finally {
    await file.close();
  }
}

/** Each four bytes stand in reverse. A JVM listens on IPv4 by a mapped address of IPv6. */
function addressOf(hex: string): string {
  const v4 = /^(?:0{24}(?=0{8})|0{16}FFFF0000)?(\w{8})$/.exec(hex)?.[1];
  if (v4 !== undefined) return Buffer.from(v4, "hex").reverse().join(".");
  return /^0{24}01000000$/.test(hex) ? "::1" : "ipv6";
}

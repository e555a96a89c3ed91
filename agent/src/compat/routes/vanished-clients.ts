import { readFile } from "node:fs/promises";
import type { ServerResponse } from "node:http";

/** The kernel's table of connections (Documentation/networking/proc_net_tcp.rst). */
const tables = ["/proc/net/tcp", "/proc/net/tcp6"];
const lookIntervalMs = 10_000;
/**
 * Linux waits 0.2 s before the first retransmission and twice as long before each further one: 102
 * s without an answer. Mesos' clients give up after 75 s.
 */
const mostResent = 9;

/**
 * Cuts streams whose client's machine has vanished silently. Linux itself gives up only after about
 * 15 minutes, and Node.js cannot shorten that: keep-alive probes only idle connections, and a
 * heartbeat is always on its way. But the kernel reports how often it has retransmitted in a row.
 * On other systems, and over IPv6, the system's own limit applies.
 */
export class VanishedClients {
  readonly #streams = new Set<ServerResponse>();
  #timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly read: (path: string) => Promise<string> = (path) => readFile(path, "latin1"),
  ) {}

  watch(stream: ServerResponse): void {
    this.#streams.add(stream);
    stream.once("close", () => this.#forget(stream));
    this.#timer ??= setInterval(() => void this.look(), lookIntervalMs).unref();
  }

  async look(): Promise<void> {
    const found = await Promise.all(tables.map((path) => this.read(path).catch(() => "")));
    const vanished = new Set(found.flatMap(unanswered));
    for (const stream of this.#streams)
      if (vanished.has(connectionOf(stream) ?? "")) stream.destroy();
  }

  #forget(stream: ServerResponse): void {
    this.#streams.delete(stream);
    if (this.#streams.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }
}

/** Both ends of each connection, in the form of `connectionOf`. */
function unanswered(table: string): string[] {
  return table.split("\n").flatMap((line) => {
    const [, local = "", remote = "", , , , resent = ""] = line.trim().split(/\s+/, 7);
    return Number.parseInt(resent, 16) >= mostResent ? [`${endOf(local)} ${endOf(remote)}`] : [];
  });
}

/** An IPv4 address is at the end of the IPv6 address that represents it. */
function endOf(column: string): string {
  return column.slice(-"0100007F:1D10".length);
}

function connectionOf({ socket }: ServerResponse): string | undefined {
  if (!socket) return undefined;
  const { localAddress, localPort, remoteAddress, remotePort } = socket;
  const local = endIn(localAddress, localPort);
  const remote = endIn(remoteAddress, remotePort);
  return local && remote && `${local} ${remote}`;
}

/** `127.0.0.1` and 7440 become `0100007F:1D10`. */
function endIn(address = "", port = 0): string | undefined {
  const [, ...bytes] = /(\d+)\.(\d+)\.(\d+)\.(\d+)$/.exec(address) ?? [];
  if (bytes.length === 0) return undefined;
  const hex = (value: number, digits: number): string =>
    value.toString(16).toUpperCase().padStart(digits, "0");
  return `${bytes
    .map((byte) => hex(Number(byte), 2))
    .reverse()
    .join("")}:${hex(port, 4)}`;
}

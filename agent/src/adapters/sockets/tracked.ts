/** Reads the kernel's connection tracking, which alone knows where a link has led a connection. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import type { End, LedConnection, Peers } from "../../ports/connections";
import scripts from "./generated.json";
import { withSystemPath } from "./ss";

const deadlineMs = 30_000;

/** The list can have some 100,000 lines, so only the wanted ones are kept. */
export async function forwarded(peers: Peers): Promise<LedConnection[]> {
  const child = spawn("sh", ["-c", scripts.tracked, "sh", "/proc/net/nf_conntrack"], {
    env: withSystemPath(),
    stdio: ["ignore", "pipe", "pipe"],
    timeout: deadlineMs,
  });
  const wanted = peers && new Set(peers);
  const found: LedConnection[] = [];
  createInterface(child.stdout).on("line", (line) => {
    const one = forwardedIn(line);
    if (one && wanted?.has(one.peer.address) !== false) found.push(one);
  });
  const [said] = await Promise.all([text(child.stderr), once(child, "close")]);
  if (child.exitCode === 0) return found;
  throw new Error(`connection tracking cannot be read: ${said.trim() || "it timed out"}`);
}

const ends = /src=(\S+) dst=(\S+) sport=(\d+) dport=(\d+)/.source;
/** The first ends are those of the client's packets, the second those of the answers. */
const openEntry = new RegExp(`^ipv4 +2 tcp +6 \\d+ (?!TIME_WAIT|CLOSE )\\w+ ${ends} .*?${ends}`);

/** undefined: the line is not of an open TCP connection whose destination was rewritten. */
export function forwardedIn(line: string): LedConnection | undefined {
  const [, from, to, fromPort, toPort, peer, , peerPort] = openEntry.exec(line) ?? [];
  if (to === peer) return undefined;
  const end = (address = "", port = ""): End => ({ address, port: Number(port) });
  return { from: end(from, fromPort), to: end(to, toPort), peer: end(peer, peerPort) };
}

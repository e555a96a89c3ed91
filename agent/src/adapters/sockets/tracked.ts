/** Reads the kernel's connection tracking, which alone knows where a link has led a connection. */
import { createInterface } from "node:readline";
import { contains } from "../../model/node/ipv4-block";
import type { End, LedConnection, Peers } from "../../ports/connections";
import { runProgram } from "../system/run-program";
import scripts from "./generated.json";

const deadlineMs = 30_000;

/** The list can have some 100,000 lines, so only the wanted ones are kept. */
export async function forwarded(peers: Peers): Promise<LedConnection[]> {
  const isWanted = ({ peer }: LedConnection): boolean =>
    peers?.some((one) => contains(one, peer.address)) ?? true;
  const found: LedConnection[] = [];
  const hear = (line: string): void => {
    const one = forwardedIn(line);
    if (one && isWanted(one)) found.push(one);
  };
  const { code, errors } = await runProgram(
    ["sh", "-c", scripts.tracked, "sh", "/proc/net/nf_conntrack"],
    {
      deadlineMs,
      talk: {
        stdio: ["ignore", "pipe", "pipe"],
        connect: ({ stdout }) => stdout && createInterface(stdout).on("line", hear),
      },
    },
  );
  if (code === 0) return found;
  throw new Error(`connection tracking cannot be read: ${errors || "it timed out"}`);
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

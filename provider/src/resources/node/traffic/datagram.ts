/** Tries whether a UDP packet gets from one machine to another. */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { firewall } from "@covey/agent/contract";
import type { CommandResult, Connection } from "../../../connection";
import scripts from "./generated.json";

interface End {
  readonly address: string;
  readonly use: (act: (connection: Connection) => Promise<CommandResult>) => Promise<CommandResult>;
}

/** `unknown`: a machine cannot take part, as without Perl, or with the port in use. */
type Arrival =
  { readonly kind: "arrived"; readonly from: string } | { readonly kind: "lost" | "unknown" };

const sendEveryMs = 100;
/** Silence proves a closed port only if the hearer was listening for this many packets. */
const packetsLeast = 3;

/** Never rejects. */
export async function tryDatagram(
  from: End,
  to: End,
  port: number,
  patienceSeconds = 8,
): Promise<Arrival> {
  const word = randomUUID();
  const run = ({ use }: End, role: string, ...more: string[]) => {
    const script = ["/bin/sh", "-c", scripts.datagram, "sh", role, word, `${port}`, ...more];
    return use((connection) => connection.run("env", [`PATH=${firewall.path}`, ...script])).catch(
      () => undefined,
    );
  };
  const sentAtMs: number[] = [];
  const hearing = new AbortController();
  const send = async (): Promise<void> => {
    while (!hearing.signal.aborted) {
      const atMs = performance.now();
      if ((await run(from, "send", from.address, to.address))?.code !== 0) return;
      sentAtMs.push(atMs);
      await sleep(sendEveryMs);
    }
  };
  // Not awaited, because the sender's machine may be slow to let Covey in.
  void send();
  const heard = await run(to, "hear", `${patienceSeconds}`);
  hearing.abort();
  if (heard?.code !== 0) return { kind: "unknown" };
  const said = heard.stdout.trim();
  if (said !== "silence") return { kind: "arrived", from: said };
  const sinceMs = performance.now() - patienceSeconds * 1000;
  const isProven = sentAtMs.filter((atMs) => atMs > sinceMs).length >= packetsLeast;
  return { kind: isProven ? "lost" : "unknown" };
}

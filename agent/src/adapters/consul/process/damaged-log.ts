import { rmSync } from "node:fs";
import { join } from "node:path";
import { moveIntoPlaceSync } from "../../../lib/files/index";
import type { Log } from "../../../ports/log";
import { createConsulCall } from "../http";
import type { ProcessSettings } from "./process-config";
import { processFiles } from "./process-config";

const askMs = 5000;

/**
 * Recognises how Consul ends at a start with a damaged raft log: by a panic or, where it checks the
 * log earlier, by an error. A full disk can leave a hole, for which every version says "log not
 * found". The other texts come from the log's storage: BoltDB reports an overwritten file, the
 * write-ahead log anything that does not fit. "fault" is how Go ends when a mapped file is shorter
 * than expected; only BoltDB maps files. No text is a sign by itself: a leader also says "log not
 * found" about followers that are far behind.
 */
const signs =
  "log not found|invalid database|checksum error|WAL is corrupt|unsealed segment is not at tail";
const damaged = new RegExp(
  `^panic: (?:${signs})|^BoltDB: panic: |^fatal error: fault$|Failed to start Raft: .*(?:${signs})`,
);

/**
 * The first line of a Go program's crash; the stacks that follow help few people. BoltDB trusts the
 * pages of its file, and a damaged one can cause any panic. So its panics get its name.
 */
export function panicIn(stderr: string): string | undefined {
  const line = /^(?:panic|fatal error): .*/m.exec(stderr)?.[0];
  const [, stack = ""] = stderr.split(/^goroutine \d+ .*/m, 2);
  return line?.startsWith("panic") && /^\S*\/b?bolt\./m.test(stack) ? `BoltDB: ${line}` : line;
}

export function isLogDamaged(lastWords: string): boolean {
  return damaged.test(lastWords);
}

export type DamagedLogOptions = Pick<
  ProcessSettings,
  "dataDir" | "address" | "httpPort" | "servers" | "server" | "token"
> & { readonly log: Log };

/**
 * Called for a Consul that exited at once. If its raft log is damaged, and the other servers have a
 * leader without it, this puts the raft data aside and returns true. On the next start the server
 * is accepted again and gets the leader's data. It does not form a cluster of its own, because the
 * others tell it that they have one. Throws Error with the way out if no other server is known to
 * have the data. Nothing is changed then.
 */
export async function putDamagedLogAside(
  options: DamagedLogOptions,
  lastWords: string,
  signal: AbortSignal,
): Promise<boolean> {
  if (!options.server || !isLogDamaged(lastWords)) return false;
  const raft = join(processFiles(options.dataDir).data, "raft");
  const others = options.servers.filter((server) => server !== options.address);
  const led = await Promise.all(others.map((server) => hasLeader(options, server, signal)));
  if (signal.aborted) return false;
  if (!led.includes(true))
    throw new Error(
      `Consul's raft log in ${raft} is damaged (${lastWords}) and was not changed: ${wayOut(others)}`,
    );
  const aside = `${raft}.damaged`;
  rmSync(aside, { recursive: true, force: true });
  moveIntoPlaceSync(raft, aside);
  options.log.warn("Consul's damaged raft log was put aside; the other servers have its data", {
    reason: lastWords,
    aside,
  });
  return true;
}

function wayOut(others: readonly string[]): string {
  return others.length === 0
    ? "this is the only server. Move that folder away, which empties the store, and restore a backup (consul snapshot restore)"
    : `no other server (${others.join(", ")}) has a leader. Once they have one, this server recovers by itself: start them, or, where most are ` +
        "lost or damaged too, run `covey recover --consul` on a node whose Consul is undamaged";
}

/**
 * Uses a consistent read, for which the leader checks that a majority still follows it;
 * `/v1/status/leader` names a dead leader for a while. Only an answer from the data has an index.
 */
async function hasLeader(
  { httpPort, token }: DamagedLogOptions,
  server: string,
  signal: AbortSignal,
): Promise<boolean> {
  const call = createConsulCall({ address: `http://${server}:${httpPort}`, token });
  try {
    const query = { consistent: "" };
    const path = "/v1/kv/covey";
    return (await call({ method: "GET", path, query, deadlineMs: askMs, signal })).index > 0;
  } catch {
    return false;
  }
}

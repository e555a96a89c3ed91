import { errorMessage } from "../../../model/error-message";
import type { Log } from "../../../ports/log";
import { isSilent } from "../../sockets/silence";
import { ss } from "../../sockets/ss";

/** Port of Consul's servers for RPC between Consuls. */
const rpcPort = 8300;
/** Filter for connections to or from that port. */
const ofRpc = ["(", "dport", "=", `:${rpcPort}`, "or", "sport", "=", `:${rpcPort}`, ")"];

/** Longer than a connection takes within one site, with one retry by the system. */
const silentAfterMs = 1200;
/**
 * The mesh may learn of the death before Consul does, and Consul may then try the same server
 * again.
 */
const againAfterMs = [0, 1000, 3000];

/**
 * Ends the connections of this node's Consul to a server whose machine is dead, so that Consul
 * turns to another server at once. A machine that lost its power closes no connection, and Consul
 * and its clients would wait half a minute for its keepalive. A machine that accepts or refuses a
 * connection is alive, even if its agent is not: nothing is ended there. If `ss` cannot
 * end them, nothing happens, and Consul waits.
 */
export function abandonServer(address: string, log: Log): void {
  void isSilent({ address, port: rpcPort }, silentAfterMs).then((silent) => {
    for (const delayMs of silent ? againAfterMs : [])
      setTimeout(() => void endConnections(address, log), delayMs).unref();
  });
}

async function endConnections(address: string, log: Log): Promise<void> {
  try {
    const ended = (await ss("--kill", ["dst", address, "and", ...ofRpc])).length;
    if (ended > 0) log.info("ended Consul's connections to a dead node", { address, ended });
  } catch (error) {
    const why = errorMessage(error);
    log.debug("cannot end Consul's connections to a dead node", { address, why });
  }
}

/**
 * After this many unanswered tries, in about three seconds, TCP waits at least three more seconds
 * before the next.
 */
const stalledAfterTries = new Map([
  ["ESTAB", 4],
  ["SYN-SENT", 2],
]);

/**
 * Ends the connections of this node's Consul that wait for TCP to retry, so that Consul connects
 * anew at once. After a cut of some seconds TCP would wait as long again, and so would everybody
 * who asks Consul for a name. To be called when the mesh hears again from a member that it had
 * missed.
 * @param own this node's address: other agents' Consuls may be on the machine
 */
export async function endStalledConnections(own: string, log: Log): Promise<void> {
  try {
    const lines = await ss("--options", ["src", own, "and", ...ofRpc]);
    const stalled = lines.flatMap((line) => stalledEnds(line) ?? []);
    for (const { from, to } of stalled) await ss("--kill", ["src", from, "and", "dst", to]);
    if (stalled.length > 0)
      log.info("ended stalled connections of Consul", { to: stalled.map(({ to }) => to) });
  } catch (error) {
    const why = errorMessage(error);
    log.debug("cannot end stalled connections of Consul", { why });
  }
}

/** Both ends as ADDRESS:PORT; undefined if the connection has not stalled. */
export function stalledEnds(
  line: string,
): { readonly from: string; readonly to: string } | undefined {
  const [state = "", , , from, to, timer = ""] = line.trim().split(/\s+/);
  // Only retransmissions count. Other timers probe a peer that answers but has no room, or nothing
  // to send.
  const tries = Number(/^timer:\(on,[^,]*,(\d+)\)$/.exec(timer)?.[1] ?? 0);
  const isStalled = tries >= (stalledAfterTries.get(state) ?? Infinity);
  if (!isStalled || from === undefined || to === undefined) return undefined;
  return { from, to };
}

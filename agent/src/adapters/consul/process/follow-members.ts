import { errorMessage } from "../../../model/error-message";
import type { MemberRecord, MemberStatus } from "../../../model/mesh/member";
import type { Clock } from "../../../ports/clock";
import type { Log } from "../../../ports/log";
import { type ConsulCall, createConsulCall } from "../http";
import { abandonServer, endStalledConnections } from "./connections";
import { type ProcessSettings, recoveryToken } from "./process-config";

/** Consul does not notice shorter absences. */
const missedForMs = 3000;
/** Members that return within this time are handled together. */
const togetherMs = 200;
/** Each member asked tells Consul about all others. */
const askedAtOnce = 3;

export interface MemberActs {
  /** A server whose machine may be dead. */
  lost(address: string): void;
  /** Missed members answer again. Consul should join these of them, which may be none. */
  returned(addresses: readonly string[]): void;
}

/**
 * Tells this node's Consul what the mesh already knows and Consul would learn only by waiting: that
 * a server is dead, and that other members can be reached again.
 *
 * A member is often missed because it is overloaded, and a join from every node would keep it so.
 * So only pairs with a server join, and a node acts at most once in `missedForMs`.
 * @returns takes each change of a member's status
 */
export function followMembers(
  clock: Clock,
  acts: MemberActs,
  isServer: boolean,
): (member: Pick<MemberRecord, "mesh" | "voter">, status: MemberStatus) => void {
  const missedAtMs = new Map<string, number>();
  /** By address: whether the member is a server. */
  const back = new Map<string, boolean>();
  let restsUntilMs = -Infinity;
  const tell = (): void => {
    const servers = [...back.keys()].filter((address) => back.get(address));
    const joined = new Set([...servers, ...(isServer ? back.keys() : [])]);
    acts.returned([...joined].slice(0, askedAtOnce));
    back.clear();
    restsUntilMs = clock.nowMs() + missedForMs;
  };
  return ({ mesh: { address }, voter }, status) => {
    if (status === "dead") acts.lost(address);
    if (status === "dead" || status === "suspect") {
      if (!missedAtMs.has(address)) missedAtMs.set(address, clock.nowMs());
      return;
    }
    const sinceMs = missedAtMs.get(address);
    missedAtMs.delete(address);
    if (status !== "alive" || sinceMs === undefined) return;
    if (clock.nowMs() - sinceMs < missedForMs) return;
    if (back.size === 0) clock.after(Math.max(togetherMs, restsUntilMs - clock.nowMs()), tell);
    back.set(address, voter);
  };
}

/** The actions for this node's managed Consul. */
export function actsOnConsul(
  { address, httpPort, token }: Pick<ProcessSettings, "address" | "httpPort" | "token">,
  log: Log,
): MemberActs {
  // This token also works without a leader.
  const call = createConsulCall({
    address: `http://${address}:${httpPort}`,
    token: recoveryToken(token),
  });
  return {
    lost: (server) => abandonServer(server, log),
    returned: (addresses) =>
      void endStalledConnections(address, log).then(() => rejoin(call, addresses, log)),
  };
}

const deadlineMs = 5000;

/**
 * Makes this node's Consul exchange all its member lists with the Consuls at these addresses. A
 * server that was cut off takes the others for dead after some seconds. After it is back, it finds
 * them again only by chance, within half a minute or, in one observed case, more than two and a
 * half, and reaches no leader until then. Never rejects.
 */
async function rejoin(call: ConsulCall, addresses: readonly string[], log: Log): Promise<void> {
  await Promise.all(
    addresses.map(async (address) => {
      try {
        const path = `/v1/agent/join/${encodeURIComponent(address)}`;
        const { status, text } = await call({ method: "PUT", path, deadlineMs });
        if (status !== 200) throw new Error(`answered ${status}: ${text.slice(0, 200)}`);
      } catch (error) {
        const why = errorMessage(error);
        log.debug("Consul could not rejoin another node", { address, why });
      }
    }),
  );
}

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { replaceFileSync } from "../../../lib/files/index";
import { majorityOf } from "../../../model/mesh/electorate";
import type { ConsulCall } from "../http";
import { createConsulCall, parseAnswer } from "../http";
import type { ProcessSettings } from "./process-config";
import { processFiles } from "./process-config";
import { raftLogIn } from "./raft-log";

/**
 * For one question. A machine that is gone does not refuse connections, and the operator waits for
 * the recovery.
 */
const askMs = 1500;
/** Consul's port for raft, which Covey does not change. */
const raftPort = 8300;

interface Outcome {
  readonly said: string;
  /** Consul reads the written file when it starts. */
  readonly restart: boolean;
}

type RecoveryOptions = Pick<ProcessSettings, "dataDir" | "address" | "httpPort" | "servers">;

/**
 * Consul's own procedure for when most of its servers are lost or cannot start: `raft/peers.json`
 * names the remaining servers, here only this one. Other remaining servers are accepted again
 * through gossip.
 */
export async function takeOverAlone(options: RecoveryOptions, call: ConsulCall): Promise<Outcome> {
  const { dataDir, address, servers } = options;
  if (await hasLeader(call))
    return { said: "Consul has a leader, so nothing was changed", restart: false };
  const { data } = processFiles(dataDir);
  if (raftLogIn(dataDir) === undefined && existsSync(join(data, "raft")))
    return {
      said: `Consul has no leader, but ${data}/raft has no log in a form that Covey knows, so nothing was changed: recover on another voter, or by Consul's manual (raft/peers.json)`,
      restart: false,
    };
  if (raftLogIn(dataDir) === undefined)
    return {
      said:
        `Consul has no leader, and no server runs here: the servers are at ${servers.join(", ")}. Where one of them is left, recover there; ` +
        "where none is left, the data is lost: declare other voters and deploy again",
      restart: false,
    };
  const voters = (await votersBy(call)) ?? servers;
  const running = await thatRun(
    options,
    voters.filter((voter) => voter !== address),
  );
  const votes = running.length + (voters.includes(address) ? 1 : 0);
  if (running.length > 0 && votes >= majorityOf(voters))
    return {
      said: `Consul has no leader, but its servers at ${running.join(", ")} run and form a majority with this one: they will elect a leader, so nothing was changed`,
      restart: false,
    };
  const id = readFileSync(join(data, "node-id"), "utf8").trim();
  const peers = [{ id, address: `${address}:${raftPort}`, non_voter: false }];
  replaceFileSync(join(data, "raft", "peers.json"), JSON.stringify(peers));
  return { said: "Consul had no leader: its server here continues alone", restart: true };
}

/**
 * Addresses of the servers that elect the leader, as the server here knows them; a server that was
 * unavailable may run without a vote. undefined if the server here does not answer.
 */
async function votersBy(call: ConsulCall): Promise<string[] | undefined> {
  try {
    const answer = await call({ method: "GET", path: "/v1/agent/self", deadlineMs: askMs });
    const { Stats } = parseAnswer(answer) as {
      Stats?: { raft?: { latest_configuration?: string } };
    };
    // Printed by Go as: [{Suffrage:Voter ID:... Address:10.0.0.1:8300} {Suffrage:Nonvoter ...}]
    const configuration = Stats?.raft?.latest_configuration ?? "";
    const voters = configuration.matchAll(/Suffrage:Voter ID:\S* Address:([^\s}]+):\d+}/g);
    const addresses = [...voters].map(([, address = ""]) => address);
    return addresses.length > 0 ? addresses : undefined;
  } catch {
    return undefined;
  }
}

/** The servers that give any answer; a server without a leader answers too. */
async function thatRun(
  { httpPort }: RecoveryOptions,
  servers: readonly string[],
): Promise<string[]> {
  const answers = await Promise.all(
    servers.map((server) => {
      const call = createConsulCall({ address: `http://${server}:${httpPort}` });
      return call({ method: "GET", path: "/v1/status/leader", deadlineMs: askMs }).then(
        () => true,
        () => false,
      );
    }),
  );
  return servers.filter((_, index) => answers[index]);
}

async function hasLeader(call: ConsulCall): Promise<boolean> {
  try {
    const answer = await call({ method: "GET", path: "/v1/status/leader", deadlineMs: askMs });
    return answer.status === 200 && parseAnswer(answer) !== "";
  } catch {
    return false;
  }
}

import { CoveyClient } from "../../client";
import type { Connection, NodePaths } from "../../connection";
import { present } from "../../plugin";
import { isObject } from "../keys/key-text";
import { apiOf, decodeJoinKey } from "../keys/join-key";
import { wayToAgents } from "../way-to-agents";
import type { NodeFacts } from "./install/agent-config";
import type { NodeModel } from "./schema/schema";

/** Addresses and secrets to talk to one node's agent. */
export interface NodeAccess {
  readonly cluster: string;
  readonly node: string;
  readonly api: string;
  readonly token: string;
  readonly ca: string;
  /** APIs of the cluster's voters. */
  readonly voters: readonly string[];
}

/** The access data from the cluster's join key. */
export function accessOf({
  name,
  address,
  key,
}: Pick<NodeFacts, "name" | "address" | "key">): NodeAccess {
  return {
    cluster: key.cluster,
    node: name,
    api: apiOf(address),
    token: key.token,
    ca: key.authority.certificate,
    voters: Object.values(key.voters).map(apiOf),
  };
}

/**
 * Access data of a node whose machine cannot be asked; undefined: the state has no key, as after an
 * import.
 */
export function accessInState(state: NodeModel): NodeAccess | undefined {
  const text = state.cluster as string | null;
  if (text === null) return undefined;
  const address = present(state.address, "address");
  return accessOf({ name: state.name, address, key: decodeJoinKey(text) });
}

/**
 * Access data from agent.json, so that a node can be removed without its cluster's key; undefined:
 * the file is missing.
 */
export async function readAccess(
  connection: Connection,
  paths: NodePaths,
): Promise<NodeAccess | undefined> {
  const text = await connection.readFile(paths.config);
  return text === undefined ? undefined : parseAccess(text);
}

export function parseAccess(text: string): NodeAccess | undefined {
  let config: unknown;
  try {
    config = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (!isObject(config) || !isObject(config["tls"]) || !isObject(config["voters"]))
    return undefined;
  const { cluster, node, address, token, tls, voters } = config;
  const ca = (tls as { ca?: unknown }).ca;
  if (![cluster, node, address, token, ca].every((one) => typeof one === "string"))
    return undefined;
  return {
    cluster: String(cluster),
    node: String(node),
    api: apiOf(String(address)),
    token: String(token),
    ca: String(ca),
    voters: Object.values(voters as object).map((voter) => apiOf(String(voter))),
  };
}

export function ownClient(access: NodeAccess): CoveyClient {
  return clusterClient(access, [access.api]);
}

/** APIs of the other voters. */
export function othersOf(access: NodeAccess): readonly string[] {
  return access.voters.filter((api) => api !== access.api);
}

/** @param endpoints at least one */
export function clusterClient(
  { cluster, token, ca }: NodeAccess,
  endpoints: readonly string[],
  timeoutMs = 2000,
): CoveyClient {
  return new CoveyClient({ endpoints, token, ca, timeoutMs, dial: wayToAgents({ cluster, ca }) });
}

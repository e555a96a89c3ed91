import type { CallOptions } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { accessInState, clusterClient } from "./node-access";
import type { NodeModel } from "./schema/schema";

const askWithinMs = 15_000;

/** Asks a node's cluster before a switch that could cut its traffic. undefined: it does not answer. */
export async function askAround<T>(
  node: NodeModel,
  ask: (client: CoveyClient, call: CallOptions) => Promise<T>,
): Promise<T | undefined> {
  const access = accessInState(node);
  if (!access) return undefined;
  const client = clusterClient(access, [...new Set([access.api, ...access.voters])], askWithinMs);
  try {
    return await ask(client, { signal: AbortSignal.timeout(askWithinMs) });
  } catch {
    return undefined;
  } finally {
    client.close();
  }
}

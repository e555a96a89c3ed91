import { ApiError, type CoveyClient } from "../../client";
import { type DeferrableContext, isUnknown, type Unknown } from "../../plugin";
import { accessOf, withCluster } from "../cluster-client";
import type { ProviderData } from "../provider-data";
import { deadlineIn } from "../waiting";

/**
 * Asks the cluster a question that a plan can do without. After an agent has failed to answer, the
 * plan's other questions to its cluster do not wait again.
 * @param withinMs how long to wait for an agent that accepts a connection and then does not answer
 * @returns undefined if the cluster does not tell
 */
export async function askBriefly<T>(
  { providerData: { contacts }, signal, log }: DeferrableContext<ProviderData>,
  cluster: string | Unknown,
  ask: (client: CoveyClient, call: { readonly signal: AbortSignal }) => Promise<T>,
  withinMs = 1500,
): Promise<T | undefined> {
  if (isUnknown(cluster)) return undefined;
  const access = accessOf(cluster);
  if (!(await contacts.reach(access))) return undefined;
  const call = { signal: deadlineIn(withinMs, signal).signal };
  try {
    return await withCluster(access, (client) => ask(client, call));
  } catch (error) {
    log.debug("the cluster did not answer a question of the plan", { error: String(error) });
    if (!(error instanceof ApiError)) contacts.lost(access);
    return undefined;
  }
}

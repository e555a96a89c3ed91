/**
 * Warns if a deploy leaves a cluster that would not survive one server. No resource knows that it is
 * the last, so the cluster is asked whenever no other write is under way. The last write always asks.
 */
import { breachSentence, thingKey, thingTitle } from "@covey/agent/contract";
import type { ResourceContext } from "../../plugin";
import { accessOf, withCluster } from "../cluster-client";
import type { Guard } from "../guard";
import { sentence } from "../problems";
import type { ProviderData } from "../provider-data";
import { deadlineIn } from "../waiting";

const watched = ["service", "load_balancer", "job", "volume", "survival"].map(
  (kind) => `covey_${kind}`,
);
const askedWithinMs = 5000;
/** `covey what-if` lists the others. */
const warningsMost = 5;

type Context = ResourceContext<ProviderData>;

export const survivalWarning: Guard = {
  thing(inner) {
    if (!watched.includes(inner.type)) return {};
    return {
      create: (context, plan) => thenWarn(context, plan.cluster, () => inner.create(context, plan)),
      update: (context, plan, state) =>
        thenWarn(context, plan.cluster, () => inner.update(context, plan, state)),
    };
  },
};

async function thenWarn<T>(context: Context, cluster: string, write: () => Promise<T>): Promise<T> {
  const part = context.providerData.plan.in(cluster);
  part.writes++;
  const state = await write().finally(() => part.writes--);
  if (part.writes === 0)
    await warn(context, cluster, part.said).catch((error: unknown) =>
      context.log.debug("the cluster did not judge its survival", { error: String(error) }),
    );
  return state;
}

async function warn(context: Context, cluster: string, said: Set<string>): Promise<void> {
  const access = accessOf(cluster);
  const call = { signal: deadlineIn(askedWithinMs, context.signal).signal };
  const breaches = await withCluster(access, async (client) => {
    const { breaches: all } = await client.judgeSurvival({}, call);
    return all.length > 0 && (await client.survival(call)).servers !== 0 ? all : [];
  });
  for (const breach of breaches.slice(0, warningsMost)) {
    if (said.has(thingKey(breach))) continue;
    said.add(thingKey(breach));
    context.diagnostics.warn(
      `Cluster '${access.cluster}' would not survive one server, because of ${thingTitle(breach)}`,
      `${sentence(breachSentence(breach))} 'covey what-if' shows the cost of each server.`,
    );
  }
}

/** Asks the cluster what a plan means for it: for `covey what-if`, and for the work of other stacks. */
import type { ApiClient, CallOptions } from "../../contract/index";
import { plannedChanges, type PlannedResource } from "../../contract/planned-changes";
import { breachSentence, thingKey, thingTitle } from "../../contract/text/effect-words";
import type { PromiseView } from "../../contract/what-if";
import { errorMessage } from "../../model/error-message";
import type { Clusters } from "./clusters";
import { type Thing, unknown } from "./things";

const afterwards = "Run 'covey what-if' after the deploy.";

export async function survivalLines(
  things: readonly Thing[],
  clusters: Clusters,
): Promise<string[]> {
  const changed = things.filter(({ action, type }) => action && type.startsWith("covey_"));
  const leaving = changed.filter(({ type, after }) => type === "covey_cluster" && !after);
  if (leaving.length > 0)
    return (await Promise.all(leaving.map((one) => strangersOf(one, things, clusters)))).flat();
  const ofNodes = changed.filter(({ type }) => type === "covey_node");
  if (ofNodes.some(({ before }) => !before))
    return [`what-if: the room of new nodes is not known yet. ${afterwards}`];
  const byCluster = Map.groupBy(changed, ({ cluster }) => cluster);
  const lines = await Promise.all(
    [...byCluster].map(async ([name, own]) => {
      if (name === undefined) return [];
      const sentences = await clusters
        .ask(name, (client, call) => judge(own, client, call))
        .catch((error: unknown) => [`the plan cannot tell: ${errorMessage(error)}. ${afterwards}`]);
      return sentences.map((one) => `what-if${byCluster.size > 1 ? ` of ${name}` : ""}: ${one}`);
    }),
  );
  return lines.flat();
}

/** The work of other stacks ends with the cluster, and no line of this plan has it. */
async function strangersOf(cluster: Thing, things: readonly Thing[], clusters: Clusters) {
  const name = String(cluster.before?.["name"]);
  const own = new Set(things.map(({ before }) => before?.["id"]));
  const find = async (client: ApiClient, call: CallOptions): Promise<string[]> => {
    const services = (await client.services(call)).filter(({ retired }) => !retired);
    const others = services
      .map(({ spec }) => spec.name)
      .filter((one) => !own.has(`${name}/${one}`));
    return others.length > 0
      ? [
          `Cluster '${name}' also runs services that are not of this stack, and they stop too: ${others.join(", ")}.`,
        ]
      : [];
  };
  return clusters
    .ask(name, find)
    .catch(() => [`Cluster '${name}' does not say whether other stacks use it.`]);
}

async function judge(things: readonly Thing[], client: ApiClient, call: CallOptions) {
  const leaving = things.filter(({ type, after }) => type === "covey_node" && !after);
  const changes = plannedChanges(
    things.flatMap(resourcesOf),
    leaving.map(({ before }) => String(before?.["name"])),
    allKnown,
  );
  if (!changes) return ["this plan changes nothing for the death of a server."];
  const [before, after] = await Promise.all(
    [{}, changes].map((one) => client.judgeSurvival(one, call)),
  );
  return before && after ? verdict(before, after) : [];
}

export function verdict(before: PromiseView, after: PromiseView): string[] {
  if (after.unjudged !== undefined) return [`no verdict: ${after.unjudged}.`];
  const [former, next] = [before, after].map(({ breaches }) => new Set(breaches.map(thingKey)));
  const { standing = [], fresh = [] } = Object.groupBy(after.breaches, (one) =>
    former?.has(thingKey(one)) ? "standing" : "fresh",
  );
  const mended = before.breaches.filter((one) => !next?.has(thingKey(one)));
  const titles = (all: typeof mended): string => all.map(thingTitle).join(", ");
  return [
    ...fresh.map((one) => `after this change, ${breachSentence(one)}.`),
    ...(standing.length > 0 ? [`as before, a server's death would stop ${titles(standing)}.`] : []),
    ...(mended.length > 0 ? [`this change ends the risk for ${titles(mended)}.`] : []),
    ...(after.breaches.length === 0 ? ["the cluster survives the death of any one server."] : []),
    ...(after.waiting ?? []).map(
      (one) =>
        `if ${one.nodes.join(" or ")} dies, ${thingTitle(one)} is down until you run a command, which 'covey what-if' names.`,
    ),
  ];
}

function resourcesOf({ type, action, before, after }: Thing): PlannedResource[] {
  return action === "replace"
    ? [
        { type, before },
        { type, after },
      ]
    : [{ type, before, after }];
}

function allKnown(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return value !== unknown;
  return Object.values(value).every(allKnown);
}

/** Refuses to isolate the scopes of a living cluster unasked, because they may call each other. */
import { balancerOf, defaultIsolation, scopeKeyOf } from "@covey/agent/contract";
import type { JobView, OwnersView, ServiceView } from "@covey/agent/contract";
import { isUnknown, PluginError } from "../../plugin";
import { askAround } from "./ask-agents";
import type { NodeModel, NodePlan } from "./schema/schema";

type Thing = Pick<(JobView | ServiceView)["spec"], "name" | "scope" | "env">;

export interface Living {
  readonly services: readonly Thing[];
  readonly jobs: readonly Thing[];
  readonly owners: OwnersView;
}

const shownMost = 5;

/** @throws PluginError that names the lines to choose from */
export async function refuseUnreportedIsolation(
  { config, plan, prior }: { config: NodePlan; plan: NodePlan; prior: NodeModel | undefined },
  livingOn: (node: NodeModel) => Promise<Living | undefined> = askCluster,
): Promise<void> {
  if (namesMode(config) || plan.network === null || !isOpenAndAlive(prior)) return;
  const living = await livingOn(prior);
  const scopes = living && scopesIn(living);
  if (scopes && scopes.length <= 1) return;
  const found = scopes
    ? `This cluster has ${scopes.length}: ${scopes.slice(0, shownMost).join(", ")}${scopes.length > shownMost ? " and more" : ""}.`
    : "Covey cannot tell how many this cluster has, because it has no master that answers.";
  throw new PluginError(
    "Isolation could cut calls between scopes",
    [
      `By default, a task reaches another scope or stack only by a link. ${found} Add one of these lines to the cluster, and deploy again:`,
      // Terraform does not wrap indented lines, so they can be copied.
      `  network: { isolation: "report" }  // 'covey status' names the missing links; add them, then remove this line`,
      `  network: { isolation: "${defaultIsolation}" }  // all calls between them have links`,
      '  network: { isolation: "off" }  // every task may reach every other',
    ].join("\n"),
    ["network"],
  );
}

function namesMode({ network }: NodePlan): boolean {
  return isUnknown(network) || (network?.isolation ?? null) !== null;
}

function isOpenAndAlive(node: NodeModel | undefined): node is NodeModel {
  return node?.status === "alive" && (node.network?.isolation ?? "off") === "off";
}

/** Every scope reaches the load balancers. Covey's own jobs have no owner, and are not isolated. */
function scopesIn({ services, jobs, owners }: Living): string[] {
  const apps = services.filter((one) => !balancerOf(one));
  const keysOf = (kind: string, things: readonly Thing[]): string[] =>
    things.flatMap(({ name, scope }) => {
      const stack = owners[`${kind}/${name}`]?.stack;
      return (scope ?? stack) === undefined ? [] : scopeKeyOf({ scope, stack });
    });
  return [...new Set([...keysOf("service", apps), ...keysOf("job", jobs)])].sort();
}

function askCluster(node: NodeModel): Promise<Living | undefined> {
  return askAround(node, async (client, call) => {
    const [services, jobs, owners] = await Promise.all([
      client.services(call),
      client.jobs(call),
      client.owners(call),
    ]);
    const specsOf = (views: readonly { spec: Thing }[]): Thing[] => views.map(({ spec }) => spec);
    return { services: specsOf(services), jobs: specsOf(jobs), owners };
  });
}

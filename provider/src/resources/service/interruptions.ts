/** Warns of updates that may fail requests, where the plan's `effect` does not show it. */
import { type DeferrableContext, isUnknown } from "../../plugin";
import { accessOf } from "../cluster-client";
import { allKnown } from "../known";
import type { ProviderData } from "../provider-data";
import { endsBeforeStart, nothingRestarts } from "./effect";
import { warnWhereNoSuccessor } from "./foresee";
import type { ServiceModel, ServicePlan } from "./schema";

type Context = DeferrableContext<ProviderData>;

export async function warnOfInterruptions(
  context: Context,
  plan: ServicePlan,
  prior?: ServiceModel,
): Promise<void> {
  if (!prior) return;
  warnOfUnknownEffect(context, plan, prior);
  warnOfLinkedPorts(context, plan, prior);
  if (replacesOnlyInstance(plan, prior))
    await warnWhereNoSuccessor(context, { ...plan, instances: 1 }, `service '${prior.name}'`);
}

/** A service that ends first in any case has its own warning or effect. */
function replacesOnlyInstance({ name, effect }: ServicePlan, prior: ServiceModel): boolean {
  const isAlone = prior.healthy === 1 && linkedPorts(prior).length > 0 && !prior.everywhere;
  const isReplaced = effect !== null && effect !== nothingRestarts;
  return name === prior.name && isAlone && isReplaced && !endsBeforeStart(prior);
}

/** An image that the apply builds makes the effect unknown, so the plan does not show it. */
function warnOfUnknownEffect({ diagnostics }: Context, plan: ServicePlan, prior: ServiceModel) {
  // A cluster's key is unknown while its secrets are replaced, which restarts nothing.
  if (!isUnknown(plan.effect) || isUnknown(plan.cluster)) return;
  const known = Object.entries(plan).filter(([, value]) => allKnown(value));
  if (endsBeforeStart({ ...prior, ...Object.fromEntries(known) }))
    diagnostics.warn(
      `Updating service '${prior.name}' may fail requests`,
      "Some of its values, such as a built image, are known only in the apply. If they change, each instance ends first, then starts: the new one needs the old one's volume or port, or the service is exclusive.",
    );
}

/** Both by `CLUSTER/SERVICE` of a link's target. */
interface LinksInPlan {
  readonly closedPorts: Map<string, readonly number[]>;
  readonly clients: Map<string, string>;
}

const linksInPlans = new WeakMap<ProviderData, LinksInPlan>();

/** Terraform may plan client and target in any order, so the later one warns. */
function warnOfLinkedPorts(context: Context, plan: ServicePlan, prior: ServiceModel): void {
  const { providerData, diagnostics } = context;
  const links: LinksInPlan = linksInPlans.get(providerData) ?? {
    closedPorts: new Map(),
    clients: new Map(),
  };
  linksInPlans.set(providerData, links);
  const { cluster } = accessOf(prior.cluster);
  // A link to `db--primary` leads to the service `db`.
  const targets = Object.values(prior.links ?? {}).map((to) => to.replace(/--.*/, ""));
  for (const target of targets) links.clients.set(`${cluster}/${target}`, prior.name);
  links.closedPorts.set(`${cluster}/${prior.name}`, closedPorts(plan, prior));
  for (const target of [prior.name, ...targets]) {
    const id = `${cluster}/${target}`;
    const [ports = [], client] = [links.closedPorts.get(id), links.clients.get(id)];
    if (ports.length === 0 || client === undefined) continue;
    links.closedPorts.delete(id);
    diagnostics.warn(
      `Closing port ${ports.join(", ")} of service '${target}' may fail requests`,
      `Service '${client}' has a link to it, and its running instances may still use that port. To avoid that, add the new port and change the clients in one deploy, and remove the old port in the next.`,
    );
  }
}

function closedPorts({ ports, shared_ports }: ServicePlan, prior: ServiceModel): number[] {
  const next = { ports, shared_ports };
  if (!allKnown(next)) return [];
  return linkedPorts(prior).filter((port) => !linkedPorts(next).includes(port));
}

function linkedPorts(service: Pick<ServiceModel, "ports" | "shared_ports">): number[] {
  const own = (service.ports ?? []).map(({ container_port: port }) => port);
  return [...own, ...(service.shared_ports ?? [])];
}

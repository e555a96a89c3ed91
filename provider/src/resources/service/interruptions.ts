/** Warns of updates that may fail requests, where the plan's `effect` does not show it. */
import { type DeferrableContext, isUnknown } from "../../plugin";
import { allKnown } from "../known";
import { type Finding, warning } from "../plan/finding";
import type { Declared, PlanRecord } from "../plan/record";
import type { ProviderData } from "../provider-data";
import type { Planned } from "../replacements/planned";
import { serviceIn } from "../replacements/whole-plan";
import { endsBeforeStart, nothingRestarts } from "./effect";
import { warnWhereNoSuccessor } from "./foresee";
import type { ServiceModel, ServicePlan } from "./schema";

type Context = DeferrableContext<ProviderData>;
type KeptService = Declared & { readonly prior: Planned };

export async function warnOfInterruptions(
  context: Context,
  plan: ServicePlan,
  prior?: ServiceModel,
): Promise<void> {
  if (!prior) return;
  warnOfUnknownEffect(context, plan, prior);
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

/** Warns if a service closes a port while running clients have a link to it. */
export function ofClosedPorts(latest: Declared, record: PlanRecord): Finding[] {
  if (!isKeptService(latest)) return [];
  const plan = record.home(latest);
  const targetsOf = ({ prior }: KeptService): Declared[] =>
    Object.values((prior.model as ServiceModel).links ?? {}).flatMap(
      (link) => plan.find(latest.type, serviceIn(plan, link) ?? "") ?? [],
    );
  return [latest, ...targetsOf(latest)].filter(isKeptService).flatMap((target) => {
    const ports = closedPorts(target.model as ServicePlan, target.prior.model as ServiceModel);
    if (ports.length === 0) return [];
    const client = plan.declared
      .filter(isKeptService)
      .find((one) => targetsOf(one).includes(target));
    if (!client) return [];
    return warning(
      `Closing port ${ports.join(", ")} of service '${target.name}' may fail requests`,
      `Service '${client.name}' has a link to it, and its running instances may still use that port. To avoid that, add the new port and change the clients in one deploy, and remove the old port in the next.`,
    );
  });
}

function isKeptService(one: Declared): one is KeptService {
  return one.type === "covey_service" && one.prior !== undefined;
}

/** On the cluster network, a link also carries the ports that its target does not declare. */
function closedPorts({ ports, shared_ports, network }: ServicePlan, prior: ServiceModel): number[] {
  const next = { ports, shared_ports };
  if (!allKnown(next) || network === "cluster") return [];
  return linkedPorts(prior).filter((port) => !linkedPorts(next).includes(port));
}

function linkedPorts(service: Pick<ServiceModel, "ports" | "shared_ports">): number[] {
  const own = (service.ports ?? []).map(({ container_port: port }) => port);
  return [...own, ...(service.shared_ports ?? [])];
}

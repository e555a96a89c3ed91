/** Warns of updates that may fail requests, where the plan's `effect` does not show it. */
import { nothingRestarts } from "@covey/agent/contract";
import { type DeferrableContext, isUnknown, PluginError, UNKNOWN } from "../../plugin";
import { allKnown } from "../known";
import { type Finding, warning } from "../plan/finding";
import type { Declared, PlanRecord } from "../plan/record";
import type { ProviderData } from "../provider-data";
import type { Planned } from "../replacements/planned";
import { serviceIn } from "../replacements/whole-plan";
import { endsBeforeStart, plannedEffect } from "./effect";
import { lacksRoomForSuccessor, warnWhereNoSuccessor } from "./foresee";
import type { ServiceModel, ServicePlan } from "./schema";

type Context = DeferrableContext<ProviderData>;
type KeptService = Declared & { readonly prior: Planned };

export async function warnOfInterruptions(
  context: Context,
  plan: ServicePlan,
  prior?: ServiceModel,
): Promise<void> {
  if (!prior) return;
  await refuseGapForNetwork(context, plan, prior);
  warnOfUnknownEffect(context, plan, prior);
  if (replacesOnlyInstance(plan, prior))
    await warnWhereNoSuccessor(context, { ...plan, instances: 1 }, `service '${prior.name}'`);
}

/** The cluster moves all services to its network at once, and their owners may not expect a gap. */
async function refuseGapForNetwork(context: Context, plan: ServicePlan, prior: ServiceModel) {
  const joins = prior.network === "bridge" && plan.network === "cluster";
  if (!joins || plan.name !== prior.name || !prior.healthy) return;
  // An unknown value counts as unchanged, or else the refusal could come in the middle of the apply.
  const known = { ...prior, ...knownIn(plan) };
  const rest: ServicePlan = { ...known, network: prior.network, version: UNKNOWN };
  // Any other change costs the same gap.
  if (plannedEffect(rest, prior) !== nothingRestarts) return;
  const why = await whyGap(context, known);
  if (why === undefined) return;
  throw new PluginError(
    `Service '${prior.name}' would fail requests to join the cluster network`,
    `${why}. Set 'network: "bridge"' on the service, which keeps it running and reachable as it is, and remove that line with its next change. To accept the gap at once, give it a new 'revision'. To keep all services as they are, set 'network: false' on the cluster.`,
    ["network"],
  );
}

async function whyGap(context: Context, service: ServiceModel): Promise<string | undefined> {
  if (endsBeforeStart(service)) return "Each instance must end before its successor starts";
  if (service.ports?.some(({ host_port: port }) => port !== null))
    return "Its fixed host port would pause, or move to another node";
  const lacksRoom =
    isOnlyInstance(service) && (await lacksRoomForSuccessor(context, { ...service, instances: 1 }));
  return lacksRoom ? "The nodes have no room for a new instance beside its only one" : undefined;
}

function knownIn(plan: ServicePlan): Partial<ServiceModel> {
  return Object.fromEntries(Object.entries(plan).filter(([, value]) => allKnown(value)));
}

function isOnlyInstance(service: ServiceModel): boolean {
  return service.healthy === 1 && linkedPorts(service).length > 0 && !service.everywhere;
}

/** A service that ends first in any case has its own warning or effect. */
function replacesOnlyInstance({ name, effect }: ServicePlan, prior: ServiceModel): boolean {
  const isReplaced = effect !== null && effect !== nothingRestarts;
  return name === prior.name && isOnlyInstance(prior) && isReplaced && !endsBeforeStart(prior);
}

/** An image that the apply builds makes the effect unknown, so the plan does not show it. */
function warnOfUnknownEffect({ diagnostics }: Context, plan: ServicePlan, prior: ServiceModel) {
  // A cluster's key is unknown while its secrets are replaced, which restarts nothing.
  if (!isUnknown(plan.effect) || isUnknown(plan.cluster)) return;
  if (endsBeforeStart({ ...prior, ...knownIn(plan) }))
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

/** The cluster network also carries undeclared ports, but the program has probably left such a port. */
function closedPorts({ ports, shared_ports }: ServicePlan, prior: ServiceModel): number[] {
  const next = { ports, shared_ports };
  if (!allKnown(next)) return [];
  return linkedPorts(prior).filter((port) => !linkedPorts(next).includes(port));
}

function linkedPorts(service: Pick<ServiceModel, "ports" | "shared_ports">): number[] {
  const own = (service.ports ?? []).map(({ container_port: port }) => port);
  return [...own, ...(service.shared_ports ?? [])];
}

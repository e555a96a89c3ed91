/**
 * Systems in scopes get ports that follow from their names. So two of them may get the same one, and a
 * move or a rename changes them although the user has touched no port.
 */
import { type DeferrableContext, PluginError } from "../../plugin";
import { allKnown } from "../known";
import { askBriefly } from "../plan/ask-briefly";
import type { ProviderData } from "../provider-data";
import type { ServiceModel, ServicePlan } from "./schema";

type Context = DeferrableContext<ProviderData>;

/** A service, as far as its ports on the nodes go. */
interface Holder {
  readonly name: string;
  readonly scope: string | undefined;
  readonly ports: readonly number[];
  /** Services with different constraints may run on different nodes. */
  readonly constraints: string;
}

/** @throws PluginError if a scope would change the ports of a system, or give it one that is taken */
export async function checkScopePorts(
  context: Context,
  planned: ServicePlan,
  prior: ServiceModel | undefined,
): Promise<void> {
  const next = holderOf(planned);
  if (!next?.ports.length) return;
  const kept = prior?.name === next.name ? holderOf(prior) : undefined;
  if (kept?.ports.join() === next.ports.join()) return;
  const renamedFrom = formerNameOf(planned);
  const running = (next.scope ?? renamedFrom) ? await runningHolders(context, planned) : [];
  const former = kept ?? running.find(({ name }) => name === renamedFrom);
  if (planned.system !== null) refuseMovedPorts(former, next);
  const others = withPlanned(context, planned, running).filter(
    ({ name }) => name !== next.name && name !== renamedFrom,
  );
  for (const other of others) refuseTakenPort(other, next, former);
}

/** Some systems keep each other's ports in their data, and clients may have them in their own code. */
function refuseMovedPorts(former: Holder | undefined, next: Holder): void {
  if (!former) return;
  const isRenamedInScope = next.scope !== undefined && former.name !== next.name;
  if (former.scope === next.scope && !isRenamedInScope) return;
  const changes = former.ports.flatMap((port, index) =>
    next.ports.includes(port) ? [] : `${port} to ${next.ports[index] ?? "none"}`,
  );
  if (changes.length === 0) return;
  throw new PluginError(
    `The ports of service '${next.name}' would change`,
    `In a scope, a system's ports follow from its name, so this deploy would change ${changes.join(", ")}. Keep them by writing the present numbers into the system's props, such as 'port'. docs/guides/stages.md lists these props.`,
    ["shared_ports"],
  );
}

function refuseTakenPort(other: Holder, next: Holder, former: Holder | undefined): void {
  if ((other.scope ?? next.scope) === undefined || other.constraints !== next.constraints) return;
  const port = next.ports.find((one) => other.ports.includes(one) && !former?.ports.includes(one));
  if (port === undefined) return;
  throw new PluginError(
    `Services '${next.name}' and '${other.name}' both need port ${port}`,
    `A node has each port only once. Give the newer of the two another name, from which a system in a scope gets other ports; or set this port in its props, as docs/guides/stages.md lists them; or keep the two on different nodes by constraints.`,
    ["shared_ports"],
  );
}

/** undefined: it is known only in the apply, which plans again. */
function holderOf({ name, scope, shared_ports, constraints }: ServicePlan): Holder | undefined {
  const parts = { name, scope, shared_ports, constraints };
  if (!allKnown(parts)) return undefined;
  const known = parts as Pick<ServiceModel, keyof typeof parts>;
  return {
    name: known.name,
    scope: known.scope ?? undefined,
    ports: known.shared_ports ?? [],
    constraints: textOf(known.constraints ?? []),
  };
}

async function runningHolders(context: Context, { cluster }: ServicePlan): Promise<Holder[]> {
  const views = await askBriefly(context, cluster, (client, call) => client.services(call));
  return (views ?? []).map(({ spec }) => ({
    name: spec.name,
    scope: spec.scope,
    ports: spec.sharedPorts ?? [],
    constraints: textOf(spec.constraints),
  }));
}

/** The running services, with what the plan has so far declared or destroyed. */
function withPlanned(context: Context, { cluster }: ServicePlan, running: readonly Holder[]) {
  const { declared, destroyed } = context.providerData.plan.in(cluster);
  const isService = ({ type }: { readonly type: string }): boolean => type === "covey_service";
  const changed = [...declared, ...destroyed].filter(isService).map(({ name }) => name);
  return [
    ...running.filter(({ name }) => !changed.includes(name)),
    ...declared.filter(isService).flatMap(({ model }) => holderOf(model as ServicePlan) ?? []),
  ];
}

function formerNameOf(planned: ServicePlan): string | undefined {
  if (!allKnown(planned.system)) return undefined;
  const { name, system } = planned as ServiceModel;
  return system?.renamed_from ? system.renamed_from + name.slice(system.name.length) : undefined;
}

function textOf(
  constraints: readonly {
    attribute: string;
    operator: string;
    value?: string | null | undefined;
  }[],
): string {
  const texts = constraints.map((one) => `${one.attribute} ${one.operator} ${one.value ?? ""}`);
  return texts.sort().join("\n");
}

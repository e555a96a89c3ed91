/** The `domains` of a service in a plan, and their move to another service in an apply. */
import { type Claim, claimsOf, endsAtOnce, placeOf, type ServiceView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { isUnknown, PluginError, type ResourceContext } from "../../plugin";
import { accessOf, withCluster } from "../cluster-client";
import type { ClusterPlan } from "../plan/record";
import type { ProviderData } from "../provider-data";
import { type Deadline, pause } from "../waiting";
import type { ServiceModel, ServicePlan } from "./schema";

/** Terraform begins the other services of an apply within this time, unless they wait for something. */
const begunWithinMs = 2000;
/** How long a domain waits for its next service, in each state of that service. */
const patienceMs = {
  removed: Infinity,
  // Storing it takes many requests, perhaps over a slow line to a busy cluster.
  unstored: 120_000,
  starting: Infinity,
  // The failure may be that of the last deploy, and this one may be about to replace the service.
  failing: begunWithinMs,
};
const pollMs = 250;
/** The deploy of the next service gives up after this many failures, so the hand-over does too. */
const failuresMax = 3;

type Claiming = Pick<ServicePlan, "name" | "domains" | "path" | "redirect_from">;

export function claimsOfService({ name, domains, path, redirect_from: from }: Claiming): Claim[] {
  if (isUnknown(name) || isUnknown(path)) return [];
  const known = (hosts: Claiming["domains"]): string[] =>
    isUnknown(hosts) ? [] : (hosts ?? []).filter((one) => typeof one === "string");
  return claimsOf({
    name,
    domains: known(domains),
    path: path ?? undefined,
    redirectFrom: known(from),
  });
}

/** Whether the program gives one of the service's domains to another service. */
export function hasHeir({ providerData }: Context, state: ServiceModel): boolean {
  const heirs = claimsOfService(state).map((claim) => providerData.domains?.[placeOf(claim)]);
  return heirs.some((heir) => heir !== undefined && heir !== state.name);
}

type Context = Pick<ResourceContext<ProviderData>, "providerData">;

/** Calls `remove` when the service's domains do not need it any more. Throws as `handOverDomains`. */
export async function removeAfterHandOver(
  context: Context,
  state: ServiceModel,
  deadline: Deadline,
  remove: () => Promise<void>,
): Promise<void> {
  const { removing } = context.providerData.plan.in(state.cluster);
  removing.set(state.name, claimsOfService(state));
  try {
    await handOverDomains(context, state, null, deadline);
    await remove();
  } finally {
    removing.delete(state.name);
  }
}

/**
 * Call it before a service loses domains. Terraform does that at the same time as it gives them to
 * another service, so this waits until that one has a healthy instance.
 * @throws PluginError if it gets none
 */
export async function handOverDomains(
  { providerData }: Context,
  state: ServiceModel,
  next: ServiceModel | null,
  deadline: Deadline,
): Promise<void> {
  const had = claimsOfService(state).map(placeOf);
  const kept = next ? claimsOfService(next).map(placeOf) : [];
  const leaving = had.filter((place) => !kept.includes(place));
  // The other service may wait for this one's volume.
  if (leaving.length === 0 || endsAtOnce(state)) return;
  const gains = kept.some((place) => !had.includes(place));
  const move = { name: state.name, leaving, gains, apply: providerData.plan.in(state.cluster) };
  await withCluster(accessOf(state.cluster), (client) => awaitHeirs(client, move, deadline));
}

interface Move {
  /** The service that has the domains. */
  readonly name: string;
  readonly leaving: readonly string[];
  /** It also gets new domains. */
  readonly gains: boolean;
  readonly apply: Pick<ClusterPlan, "claims" | "removing">;
}

interface Heir extends Claim {
  /** removed: Terraform removes a service whose first deploy has failed, and may then create it again. */
  readonly state: "removed" | "unstored" | "starting" | "failing";
}

async function awaitHeirs(client: CoveyClient, move: Move, deadline: Deadline): Promise<void> {
  let sinceMs = performance.now();
  let heir: Heir | undefined;
  for (;;) {
    const waitedMs = performance.now() - sinceMs;
    // The change that follows reports a cluster that does not answer.
    heir = await unreadyHeir(client, move).catch(() => heir);
    if (heir?.state === "removed") sinceMs = performance.now();
    if (!heir && waitedMs >= begunWithinMs) return;
    if (heir && (deadline.passed || waitedMs >= patienceMs[heir.state]))
      throw staysFor(move.name, heir);
    await pause(pollMs, deadline);
    deadline.throwIfInterrupted();
  }
}

async function unreadyHeir(client: CoveyClient, move: Move): Promise<Heir | undefined> {
  const heirs = await heirsOf(client, move);
  // A service without a healthy instance has nothing to keep up.
  if (heirs.length === 0 || !(await client.findService(move.name))?.healthy) return undefined;
  for (const heir of heirs) {
    if (heir.state === "unstored") return heir;
    const view = await client.findService(heir.service);
    if (view?.healthy) continue;
    if (heir.state === "removed") return heir;
    // One that has no place may need this one's room.
    if (view && !["running", "unplaceable"].includes(view.phase))
      return { ...heir, state: isFailing(view) ? "failing" : "starting" };
  }
  return undefined;
}

/** The other services that have one of the domains, or get it in this apply. */
async function heirsOf(client: CoveyClient, move: Move): Promise<Heir[]> {
  const { name, leaving, gains, apply } = move;
  const isHeir = (claim: Claim): boolean =>
    leaving.includes(placeOf(claim)) && claim.service !== name && !claim.leadsTo;
  const stored = (await client.domains()).filter(isHeir);
  const removed = [...apply.removing.values()].flat().filter(isHeir);
  // Terraform plans a service again when it begins it. Two that swap domains would wait for each other.
  const unstored = (gains ? [] : [...apply.claims.values()])
    .filter(isHeir)
    .filter((claim) => !stored.some((one) => placeOf(one) === placeOf(claim)));
  return [
    ...removed.map((one) => ({ ...one, state: "removed" }) as const),
    ...unstored.map((one) => ({ ...one, state: "unstored" }) as const),
    ...stored.map((one) => ({ ...one, state: "starting" }) as const),
  ];
}

function isFailing({ failures, step }: ServiceView): boolean {
  return failures >= failuresMax || step?.state === "failed";
}

function staysFor(name: string, { domain, service }: Claim): PluginError {
  return new PluginError(
    `Service '${name}' keeps serving ${domain}`,
    `This deploy moves the domain to service '${service}', which has no healthy instance. Correct the cause that 'covey why ${service}' shows, and deploy again.`,
  );
}

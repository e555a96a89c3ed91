/** The `domains` of a service in a plan, and their move to another service in an apply. */
import { type Claim, claimsOf, endsAtOnce, type ServiceView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { isUnknown, PluginError, type ResourceContext } from "../../plugin";
import { accessOf, withCluster } from "../cluster-client";
import type { ProviderData } from "../provider-data";
import { type Deadline, pause } from "../waiting";
import type { ServiceModel, ServicePlan } from "./schema";

/** Terraform begins the other services of an apply within this time, unless they wait for something. */
const begunWithinMs = 2000;
/** Storing one then takes many requests, perhaps over a slow line to a busy cluster. */
const storedWithinMs = 120_000;
const pollMs = 250;
/** As many as end the other service's own wait. */
const failuresMax = 3;

export function claimsOfService({ name, domains }: ServicePlan): Claim[] {
  if (isUnknown(name) || isUnknown(domains) || domains === null) return [];
  return claimsOf({ name, domains: domains.filter((one) => typeof one === "string") });
}

/**
 * Call it before a service is removed or loses domains. Terraform does that at the same time as it
 * gives them to another service, so this waits until that one has a healthy instance.
 * @throws PluginError if it gets none
 */
export async function handOverDomains(
  { providerData }: Pick<ResourceContext<ProviderData>, "providerData">,
  state: ServiceModel,
  kept: ServiceModel["domains"],
  deadline: Deadline,
): Promise<void> {
  const leaving = (state.domains ?? []).filter((domain) => !kept?.includes(domain));
  // The other service may wait for this one's volume.
  if (leaving.length === 0 || endsAtOnce(state)) return;
  // Terraform plans each service again when it begins it.
  const { claims } = providerData.plan.in(state.cluster);
  // Two services that swap domains would wait for each other.
  const awaited = kept?.some((domain) => !state.domains?.includes(domain)) ? [] : leaving;
  const begun = () => awaited.flatMap((domain) => claims.get(domain) ?? []);
  const startMs = performance.now();
  const isAfter = (ms: number): boolean => performance.now() >= startMs + ms;
  await withCluster(accessOf(state.cluster), async (client) => {
    let heir: Heir | undefined;
    for (;;) {
      // The change that follows reports a cluster that does not answer.
      const isLastLook = isAfter(begunWithinMs);
      heir = await unreadyHeir(client, state.name, leaving, begun).catch(() => heir);
      if (!heir && isLastLook) return;
      const isOverdue = heir?.state === "unstored" && isAfter(storedWithinMs);
      if (heir && (heir.state === "failing" || isOverdue || deadline.passed))
        throw staysFor(state.name, heir);
      await pause(pollMs, deadline);
      deadline.throwIfInterrupted();
    }
  });
}

interface Heir extends Claim {
  readonly state: "unstored" | "starting" | "failing";
}

/** @param begun the claims of the services that this apply has begun to write */
async function unreadyHeir(
  client: CoveyClient,
  name: string,
  leaving: readonly string[],
  begun: () => readonly Claim[],
): Promise<Heir | undefined> {
  const stored = (await client.domains()).filter(
    ({ domain, service, leadsTo }) => leaving.includes(domain) && service !== name && !leadsTo,
  );
  const unstored = begun().find(
    ({ domain, service }) => service !== name && !stored.some((one) => one.domain === domain),
  );
  // A service without a healthy instance has nothing to keep up.
  if (!(unstored ?? stored[0]) || !(await client.findService(name))?.healthy) return undefined;
  if (unstored) return { ...unstored, state: "unstored" };
  for (const heir of stored) {
    const view = await client.findService(heir.service);
    // One that has no place may need this one's room.
    if (!view || view.healthy > 0 || ["running", "unplaceable"].includes(view.phase)) continue;
    return { ...heir, state: isFailing(view) ? "failing" : "starting" };
  }
  return undefined;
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

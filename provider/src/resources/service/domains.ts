/** The `domains` of a service in a plan, and their move to another service in an apply. */
import { type Claim, claimsOf, endsAtOnce } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { isUnknown, PluginError } from "../../plugin";
import { accessOf, withCluster } from "../cluster-client";
import { type Deadline, pause } from "../waiting";
import type { ServiceModel, ServicePlan } from "./schema";

/** Terraform stores the other services of an apply within this time, unless they wait for something. */
const claimedWithinMs = 2000;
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
  state: ServiceModel,
  kept: ServiceModel["domains"],
  deadline: Deadline,
): Promise<void> {
  const leaving = (state.domains ?? []).filter((domain) => !kept?.includes(domain));
  // The other service may wait for this one's volume.
  if (leaving.length === 0 || endsAtOnce(state)) return;
  const untilMs = performance.now() + claimedWithinMs;
  await withCluster(accessOf(state.cluster), async (client) => {
    let heir: Awaited<ReturnType<typeof unreadyHeir>>;
    for (;;) {
      // The change that follows reports a cluster that does not answer.
      heir = await unreadyHeir(client, state.name, leaving).catch(() => heir);
      if (!heir && performance.now() >= untilMs) return;
      if (heir && (heir.isFailing || deadline.passed)) throw staysFor(state.name, heir);
      await pause(pollMs, deadline);
      deadline.throwIfInterrupted();
    }
  });
}

async function unreadyHeir(client: CoveyClient, name: string, leaving: readonly string[]) {
  const heirs = (await client.domains()).filter(
    ({ domain, service, leadsTo }) => leaving.includes(domain) && service !== name && !leadsTo,
  );
  // A service without a healthy instance has nothing to keep up.
  if (heirs.length === 0 || !(await client.findService(name))?.healthy) return undefined;
  for (const heir of heirs) {
    const view = await client.findService(heir.service);
    // One that has no place may need this one's room.
    if (!view || view.healthy > 0 || ["running", "unplaceable"].includes(view.phase)) continue;
    return { ...heir, isFailing: view.failures >= failuresMax || view.step?.state === "failed" };
  }
  return undefined;
}

function staysFor(name: string, { domain, service }: Claim): PluginError {
  return new PluginError(
    `Service '${name}' keeps serving ${domain}`,
    `This deploy moves the domain to service '${service}', which has no healthy instance. Correct the cause that 'covey why ${service}' shows, and deploy again.`,
  );
}

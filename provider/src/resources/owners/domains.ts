/** A domain leads to one service. These are the refusals of a second. */
import { type Claim, clashes, nearestTo, type Owner, placeOf } from "@covey/agent/contract";
import { PluginError, type ResourceContext } from "../../plugin";
import type { ThingPlan } from "../guard";
import type { ProviderData } from "../provider-data";
import type { Stack } from "./stack";
import type { Thing, ThingType } from "./thing";

function claimsIn({ claims }: ThingType, model: ThingPlan | undefined): readonly Claim[] {
  return (model && claims?.(model as never)) ?? [];
}

/** The domains that the change from `prior` adds. */
export function newClaims(type: ThingType, planned: ThingPlan, prior?: ThingPlan): Claim[] {
  const before = new Set(claimsIn(type, prior).map(placeOf));
  return claimsIn(type, planned).filter((claim) => !before.has(placeOf(claim)));
}

/** @throws PluginError if this plan has given one of the domains to another service */
export function refuseSecondClaim(
  { providerData }: ResourceContext<ProviderData>,
  type: ThingType,
  planned: ThingPlan,
): void {
  // A load balancer of the same program may take some paths of a service's domain.
  for (const claim of claimsIn(type, planned).filter(({ leadsTo }) => !leadsTo)) {
    const { claims } = providerData.plan.in(planned.cluster);
    const first = claims.get(placeOf(claim)) ?? claim;
    claims.set(placeOf(claim), first);
    if (clashes(first, claim))
      throw new PluginError(
        `Two services have the domain ${placeOf(claim)}`,
        `Services '${first.service}' and '${claim.service}' both have it in their domains, and a domain leads to one service: give one of them another domain.`,
        ["domains"],
      );
  }
}

/** The cluster's claims that the new ones would take, and then those whose host they would share. */
export function neighboursOf(
  claims: readonly Claim[],
  all: readonly Claim[],
): { readonly claim: Claim; readonly other: Claim }[] {
  const taken = claims.flatMap((claim) =>
    all.filter((other) => clashes(claim, other)).map((other) => ({ claim, other })),
  );
  const shared = claims.flatMap((claim) => {
    const other = claim.leadsTo ? undefined : nearestTo(claim, all);
    return other ? { claim, other } : [];
  });
  return [...taken, ...shared];
}

export function pathNotShared(claim: Claim, other: Claim, asked: string): PluginError {
  return new PluginError(
    `Domain ${claim.domain} is not shared with this stack`,
    `Service '${other.service}' of another stack has ${placeOf(other)}, so '${claim.service}' needs its consent for ${placeOf(claim)}. Give '${claim.service}' another domain. Or let the owner add this line to '${other.service}', and deploy that stack first:\n\n  sharedWith: [${JSON.stringify(asked)}],`,
  );
}

export function takenDomain(
  { name }: Thing,
  { domain, service, leadsTo, owner }: Claim & { readonly owner: Owner | undefined },
  own: Stack,
): PluginError {
  const which = owner?.stack === own.stack ? "a stack with another state, also named" : "stack";
  const whose = owner ? `of ${which} '${owner.stack}'` : "which this stack has not deployed";
  return new PluginError(
    `Domain ${domain} belongs to another owner`,
    `It belongs to ${leadsTo ? "load balancer" : "service"} '${service}' ${whose}, and a domain has one owner. Give '${name}' another domain, or first deploy '${service}' without this one.`,
  );
}

/** A domain leads to one service. These are the refusals of a second. */
import { type Claim, clashes, type Owner, placeOf } from "@covey/agent/contract";
import { PluginError, type ResourceContext } from "../../plugin";
import type { ProviderData } from "../provider-data";
import type { Stack } from "./stack";
import type { Thing, ThingType } from "./thing";

type Model = Readonly<Record<string, unknown>>;

function claimsIn({ claims }: ThingType, model: Model | undefined): readonly Claim[] {
  return (model && claims?.(model as never)) ?? [];
}

/** The domains that the change from `prior` adds. */
export function newClaims(type: ThingType, planned: Model, prior?: Model): Claim[] {
  const before = new Set(claimsIn(type, prior).map(placeOf));
  return claimsIn(type, planned).filter((claim) => !before.has(placeOf(claim)));
}

/** @throws PluginError if this plan has given one of the domains to another service */
export function refuseSecondClaim(
  { providerData }: ResourceContext<ProviderData>,
  type: ThingType,
  planned: Model,
): void {
  // A load balancer of the same program may take some paths of a service's domain.
  for (const claim of claimsIn(type, planned).filter(({ leadsTo }) => !leadsTo)) {
    const { claims } = providerData.plan.in(planned["cluster"]);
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

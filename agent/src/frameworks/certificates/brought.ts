/** Certificates that users give to a load balancer. Nothing renews them. */
import { formatTime, type RaisedProblem } from "../../contract/index";
import { balancerOf } from "../../model/balancer/balancer";
import type { ServiceSpec } from "../../model/service";
import type { Authority } from "../../ports/authority";

const warnBeforeMs = 14 * 86_400_000;
const secretName = /^certificate-\d+\.pem$/;

/** The first expiry among each definition's certificates. */
const expiries = new WeakMap<ServiceSpec, number>();

const hostNames = new WeakMap<ServiceSpec, ReadonlySet<string>>();

const expiriesByName = new WeakMap<ServiceSpec, ReadonlyMap<string, number | undefined>>();

function broughtBy({ provision }: ServiceSpec): string[] {
  return (
    provision?.secrets?.flatMap(({ name, value }) => (secretName.test(name) ? value : [])) ?? []
  );
}

/** Whether one of the load balancer's own certificates is good for the domain. */
export function isBrought(
  balancer: ServiceSpec,
  domain: string,
  authority: Pick<Authority, "namesOf">,
): boolean {
  const names =
    hostNames.get(balancer) ??
    new Set(broughtBy(balancer).flatMap((pem) => authority.namesOf(pem)));
  hostNames.set(balancer, names);
  return names.has(domain) || names.has(domain.replace(/^[^.]+/, "*"));
}

export function broughtProblems(
  spec: ServiceSpec,
  authority: Pick<Authority, "expiryOf">,
  wallMs: number,
): RaisedProblem[] {
  if (!balancerOf(spec)) return [];
  const endMs =
    expiries.get(spec) ??
    Math.min(...broughtBy(spec).map((pem) => authority.expiryOf(pem) ?? Infinity));
  expiries.set(spec, endMs);
  if (endMs - wallMs > warnBeforeMs) return [];
  const hasExpired = endMs <= wallMs;
  const message = `a certificate in its 'https.certificates' ${hasExpired ? "has expired" : "expires"} at ${formatTime(endMs)}: deploy a new one`;
  const severity = hasExpired ? "error" : "warning";
  return [{ kind: "service", name: spec.name, cause: "own-certificate", severity, message }];
}

/** When the load balancer's own certificate for the domain expires. undefined: it has none. */
export function broughtUntilMs(
  balancer: ServiceSpec,
  domain: string,
  authority: Pick<Authority, "namesOf" | "expiryOf">,
): number | undefined {
  if (!isBrought(balancer, domain, authority)) return undefined;
  const known =
    expiriesByName.get(balancer) ??
    new Map(
      broughtBy(balancer).flatMap((pem) =>
        authority.namesOf(pem).map((name) => [name, authority.expiryOf(pem)] as const),
      ),
    );
  expiriesByName.set(balancer, known);
  return known.get(domain) ?? known.get(domain.replace(/^[^.]+/, "*"));
}

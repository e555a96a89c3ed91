/** Certificates that users give to a load balancer. Nothing renews them. */
import { formatTime, type RaisedProblem } from "../../contract/index";
import { balancerAttributesVariable } from "../../model/node/firewall";
import type { ServiceSpec } from "../../model/service";
import type { Authority } from "../../ports/authority";

const warnBeforeMs = 14 * 86_400_000;
const secretName = /^certificate-\d+\.pem$/;

/** The first expiry among each definition's certificates. */
const expiries = new WeakMap<ServiceSpec, number>();

const hostNames = new WeakMap<ServiceSpec, ReadonlySet<string>>();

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
  if (spec.env[balancerAttributesVariable] === undefined) return [];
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

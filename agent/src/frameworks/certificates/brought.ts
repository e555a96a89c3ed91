/** Certificates that users give to a load balancer. Nothing renews them. */
import { claimsOf, formatTime, type RaisedProblem } from "../../contract/index";
import { some } from "../../contract/text/domain-words";
import { balancerOf } from "../../model/balancer/balancer";
import { wildcardFor } from "../../model/dns";
import type { ServiceSpec } from "../../model/service";
import type { Authority } from "../../ports/authority";

const warnBeforeMs = 14 * 86_400_000;
const secretName = /^certificate-\d+\.pem$/;

interface Expiry {
  readonly names: readonly string[];
  readonly endMs: number;
}

const expiries = new WeakMap<ServiceSpec, readonly Expiry[]>();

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
  return names.has(domain) || names.has(wildcardFor(domain));
}

/**
 * A certificate that expires soon is a problem of its load balancer, and of each service whose domain
 * it serves. A service's message names only its own domains, because its reader may see no others.
 */
export function broughtProblems(
  services: readonly ServiceSpec[],
  authority: Pick<Authority, "namesOf" | "expiryOf">,
  wallMs: number,
): RaisedProblem[] {
  const isSoon = ({ endMs }: Expiry): boolean => endMs - wallMs <= warnBeforeMs;
  const balancers = services.filter((spec) => expiriesOf(spec, authority).some(isSoon));
  if (balancers.length === 0) return [];
  const serving = balancers.filter(({ servesDomains }) => servesDomains);
  const servedFor = (spec: ServiceSpec): Expiry[] =>
    claimsOf(spec).flatMap(({ domain }) =>
      serving.map((one) => ({
        names: [domain],
        endMs: broughtUntilMs(one, domain, authority) ?? Infinity,
      })),
    );
  return services.flatMap((spec) => {
    if (spec.retired) return [];
    const own = expiriesOf(spec, authority);
    const ending = (own.length > 0 ? own : servedFor(spec)).filter(isSoon);
    const where = own.length > 0 ? "its" : "the load balancer's";
    return ending.length > 0 ? problemOf(spec.name, ending, where, wallMs) : [];
  });
}

function expiriesOf(
  spec: ServiceSpec,
  authority: Pick<Authority, "namesOf" | "expiryOf">,
): readonly Expiry[] {
  if (!balancerOf(spec)) return [];
  const found =
    expiries.get(spec) ??
    broughtBy(spec).map((pem) => ({
      names: authority.namesOf(pem),
      endMs: authority.expiryOf(pem) ?? Infinity,
    }));
  expiries.set(spec, found);
  return found;
}

function problemOf(
  name: string,
  ending: readonly Expiry[],
  where: string,
  wallMs: number,
): RaisedProblem {
  const soonestFirst = ending.toSorted((a, b) => a.endMs - b.endMs);
  const facts = Array.from(
    Map.groupBy(soonestFirst, ({ endMs }) => endMs),
    ([endMs, same]) => {
      const names = some([...new Set(same.flatMap((one) => one.names))]) || "no domain";
      return `the certificate for ${names} ${endMs <= wallMs ? "has expired" : "expires"} at ${formatTime(endMs)}`;
    },
  );
  const message = `${facts.join("; ")}: put a new one into ${where} 'https.certificates', and deploy`;
  const severity = ending.some(({ endMs }) => endMs <= wallMs) ? "error" : "warning";
  return { kind: "service", name, cause: "own-certificate", severity, message, role: "services" };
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

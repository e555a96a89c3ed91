/** The list of domains that `covey domains` and the console show. */
import {
  type Claim,
  claimsOf,
  type DomainView,
  placeOf,
  type RoutesView,
} from "../../contract/domain";
import type { CertificateView } from "../../contract/index";
import { balancerOf } from "../../model/balancer/balancer";
import { isWildcard } from "../../model/dns";
import type { ServiceSpec } from "../../model/service";

export interface ListSources {
  readonly services: { readyOn(service: string): readonly string[] };
  readonly certificates: {
    viewOf(domains: readonly string[]): CertificateView | undefined;
    /** When the certificate expires that the user has brought for the domain. */
    broughtUntilMs(balancer: ServiceSpec, domain: string): number | undefined;
    ownOf(balancer: ServiceSpec, domain: string): Pick<DomainView, "notAfterMs" | "problem">;
  };
  readonly dns: { addressesOf(domain: string): DomainView["addresses"] };
}

interface Sight extends ListSources {
  /** undefined: the service has no domains. */
  routesOf(spec: ServiceSpec): RoutesView | undefined;
  problemOf(claim: Claim): string | undefined;
  /** Every load balancer leads the domain to this service. */
  isServed(claim: Claim): boolean;
}

export function listDomains(all: readonly ServiceSpec[], sight: Sight): DomainView[] {
  const { certificates, dns } = sight;
  const declared = all.filter((one) => !one.retired);
  const balancers = declared.filter(({ servesDomains }) => servesDomains);
  const views = declared.flatMap((spec) => {
    const routes = sight.routesOf(spec);
    return claimsOf(spec).map((claim): DomainView => {
      if (!routes) return ownViewOf(claim, spec, sight);
      const ordered = certificates.viewOf([claim.domain]);
      const { notAfterMs, problem } = ordered ?? {};
      const brought = balancers.map((one) => certificates.broughtUntilMs(one, claim.domain));
      return {
        ...claim,
        url: balancers[0] && urlOf(claim, balancers[0]),
        isServed: sight.isServed(claim) && (!ordered || notAfterMs !== undefined),
        ...(spec.maintenance && { isInMaintenance: true }),
        notAfterMs: notAfterMs ?? brought.find(Boolean),
        problem: sight.problemOf(claim) ?? problem ?? routes.lag,
      };
    });
  });
  return views
    .map((one) => ({ ...one, addresses: dns.addressesOf(one.domain) }))
    .sort((a, b) => (placeOf(a) < placeOf(b) ? -1 : 1));
}

/** A host that the load balancer names itself. */
function ownViewOf(
  claim: Claim,
  balancer: ServiceSpec,
  { certificates, services }: Sight,
): DomainView {
  const { notAfterMs, problem } = certificates.ownOf(balancer, claim.domain);
  return {
    ...claim,
    url: isWildcard(claim.domain) ? undefined : urlOf(claim, balancer),
    isServed: services.readyOn(balancer.name).length > 0,
    notAfterMs: notAfterMs ?? certificates.broughtUntilMs(balancer, claim.domain),
    problem,
  };
}

function urlOf({ domain, path = "/" }: Claim, balancer: ServiceSpec): string {
  const { https, listeners } = balancerOf(balancer)?.settings ?? {};
  const [scheme, port] = balancer.servesDomains?.https
    ? ["https", https?.port]
    : ["http", listeners?.find(({ mode }) => mode === "http")?.port];
  const isUsual = port === undefined || ["https:443", "http:80"].includes(`${scheme}:${port}`);
  return `${scheme}://${domain}${isUsual ? "" : `:${port}`}${path}`;
}

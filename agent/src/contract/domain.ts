import { balancerAttributesVariable } from "../model/node/firewall";
import type { RuleProblem } from "./rule";

/** A host name that a service has: by its `domains`, or by the rules of a load balancer. */
export interface Claim {
  readonly domain: string;
  readonly service: string;
  /** The service has only the requests below this path. Absent: it has all others. */
  readonly path?: string | undefined;
  /** The host only redirects to this domain of the service. */
  readonly redirectsTo?: string | undefined;
  /** Present if `service` is a load balancer: the services to which it leads this host. */
  readonly leadsTo?: readonly string[] | undefined;
}

export interface DomainAddress {
  readonly address: string;
  /** Absent: no node has it. It may be that of a proxy or a router. */
  readonly node?: string | undefined;
  /** That node has a ready instance of a load balancer for the domain. */
  readonly isLiving: boolean;
}

/** An entry in the answer of `GET /v1/domains`. */
export interface DomainView extends Claim {
  /** Where a browser finds it. */
  readonly url?: string | undefined;
  /** Every instance of the load balancers has its present route and certificate. */
  readonly isServed?: boolean | undefined;
  /** Its service shows the page for maintenance. */
  readonly isInMaintenance?: boolean | undefined;
  /** Its addresses in public DNS. undefined: the master has not asked yet, or got no answer. */
  readonly addresses?: readonly DomainAddress[] | undefined;
  /** When its certificate expires, calendar time. undefined: it has none. */
  readonly notAfterMs?: number | undefined;
  /** Why it is not served, or has no certificate. */
  readonly problem?: string | undefined;
}

/** How far load balancers are with the `domains` of a service. */
export interface RoutesView {
  /** All their ready instances have the present routes and certificates. */
  readonly isServed: boolean;
  /** One sentence with the way out. */
  readonly problem?: string | undefined;
}

interface Claiming {
  readonly name: string;
  readonly domains?: readonly string[] | undefined;
  readonly servesDomains?: object | undefined;
  readonly certificate?: { readonly domains: readonly string[] } | undefined;
  readonly env?: Readonly<Record<string, string>> | undefined;
}

interface Listener {
  readonly service: string | null;
  readonly rules: readonly { readonly host: string | null; readonly service: string }[] | null;
}

/** Only a load balancer that serves domains has claims, because no other meets those of services. */
export function claimsOf(spec: Claiming): Claim[] {
  const { name: service, domains = [], servesDomains, certificate, env } = spec;
  if (!servesDomains) return [...new Set(domains)].map((domain) => ({ domain, service }));
  const listeners = listenersIn(env?.[balancerAttributesVariable]);
  const rules = listeners.flatMap((one) => one.rules ?? []);
  const hosts = rules.flatMap(({ host }) => (host === null || host.startsWith("*") ? [] : host));
  return [...new Set([...hosts, ...(certificate?.domains ?? [])])].map((domain) => {
    const targets = [...rules.filter(({ host }) => host === domain), ...listeners];
    return { domain, service, leadsTo: targets.flatMap((one) => one.service ?? []) };
  });
}

function listenersIn(attributes = ""): readonly Listener[] {
  try {
    return [...(JSON.parse(attributes) as { listeners: Listener[] }).listeners];
  } catch {
    return [];
  }
}

/** Load balancers may share a host. One that leads a host to a service does not take it from it. */
export function clashes(a: Claim, b: Claim): boolean {
  if (a.domain !== b.domain || a.service === b.service || (a.leadsTo && b.leadsTo)) return false;
  return !a.leadsTo?.includes(b.service) && !b.leadsTo?.includes(a.service);
}

interface Routed extends Pick<Claiming, "domains" | "certificate" | "servesDomains"> {
  readonly ports: readonly { readonly protocol: string }[];
  readonly sharedPorts?: readonly number[] | undefined;
}

export function domainProblems(service: Routed): RuleProblem[] {
  const { domains = [], certificate, servesDomains, ports, sharedPorts = [] } = service;
  const refuse = (message: string): RuleProblem[] => [{ path: ["domains"], message }];
  if (domains.length === 0) return [];
  if (certificate ?? servesDomains)
    return refuse(
      "load balancers serve these domains, so the service cannot also have 'certificate' or 'servesDomains': leave out one of the two",
    );
  if (sharedPorts.length > 0 || ports[0]?.protocol === "tcp") return [];
  return refuse(
    "requests for the domains go to the service's first port, which must be a TCP port: set 'port' to the one on which its program listens",
  );
}

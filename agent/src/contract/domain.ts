import { balancerOf } from "../model/balancer/balancer";
import { saysNothing } from "../model/definition/field";
import { pathOf, type Site, siteFields, siteLimits } from "../model/site";
import type { RuleProblem } from "./rule";
import { placeOf } from "./text/place";

export { placeOf };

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
  /** The address's node has a ready instance of a load balancer for the domain. */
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
  /** One sentence about what they wait for. It may pass by itself. */
  readonly lag?: string | undefined;
}

interface Claiming extends Site {
  readonly name: string;
  readonly servesDomains?: object | undefined;
  readonly certificate?: { readonly domains: readonly string[] } | undefined;
  readonly env?: Readonly<Record<string, string>> | undefined;
}

/** Only a load balancer that serves domains has claims, because no other meets those of services. */
export function claimsOf(spec: Claiming): Claim[] {
  const { name: service, domains = [], redirectFrom = [], servesDomains, certificate } = spec;
  const path = pathOf(spec);
  if (!servesDomains)
    return [
      ...[...new Set(domains)].map((domain) => ({ domain, service, ...(path && { path }) })),
      ...[...new Set(redirectFrom)].map((domain) => ({ domain, service, redirectsTo: domains[0] })),
    ];
  const listeners = balancerOf(spec)?.settings.listeners ?? [];
  const rules = listeners.flatMap((one) => one.rules ?? []);
  const hosts = rules.flatMap(({ host }) =>
    host === undefined || host.startsWith("*") ? [] : host,
  );
  return [...new Set([...hosts, ...(certificate?.domains ?? [])])].map((domain) => {
    const targets = [...rules.filter(({ host }) => host === domain), ...listeners];
    return { domain, service, leadsTo: targets.flatMap((one) => one.service ?? []) };
  });
}

/** The service that gets the claim's requests so far, or else the one with the host's shortest path. */
export function nearestTo<T extends Claim>(claim: Claim, others: readonly T[]): T | undefined {
  const sorted = others
    .filter(({ domain, service }) => domain === claim.domain && service !== claim.service)
    .filter(({ leadsTo }) => !leadsTo)
    .toSorted((a, b) => placeOf(a).length - placeOf(b).length);
  const above = sorted.findLast((one) => `${placeOf(claim)}/`.startsWith(`${placeOf(one)}/`));
  return above ?? sorted[0];
}

/** Load balancers may share a host. One that leads a host to a service does not take it from it. */
export function clashes(a: Claim, b: Claim): boolean {
  if (a.domain !== b.domain || a.service === b.service || (a.leadsTo && b.leadsTo)) return false;
  if (!a.leadsTo && !b.leadsTo) return a.path === b.path;
  return !a.leadsTo?.includes(b.service) && !b.leadsTo?.includes(a.service);
}

interface Routed extends Site, Pick<Claiming, "certificate" | "servesDomains"> {
  readonly ports: readonly { readonly protocol: string }[];
  readonly sharedPorts?: readonly number[] | undefined;
}

export function domainProblems(service: Routed): RuleProblem[] {
  return [...portProblems(service), ...siteProblems(service)];
}

function siteProblems(site: Site): RuleProblem[] {
  const { domains = [], redirectFrom = [], responseHeaders = {} } = site;
  if (domains.length === 0) {
    const given = Object.keys(siteFields).filter(
      (name) => !saysNothing(siteFields[name as keyof Site], site[name as keyof Site]),
    );
    const message =
      "it holds for the service's own domains, but there are none: add 'domains', or leave it out";
    return given.map((name) => ({ path: [name], message }));
  }
  const both = redirectFrom.find((host) => domains.includes(host));
  const bytes = Object.entries(responseHeaders).flat().join("::").length;
  const problems = {
    redirectFrom:
      both &&
      `${both} is in 'domains' too, and cannot both serve and redirect: remove it from one of the two`,
    responseHeaders:
      bytes > siteLimits.headerBytes &&
      `they have ${bytes} bytes, but the limit is ${siteLimits.headerBytes}: let the service send the long ones itself`,
  };
  return Object.entries(problems).flatMap(([name, message]) =>
    message ? { path: [name], message } : [],
  );
}

function portProblems(service: Routed): RuleProblem[] {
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

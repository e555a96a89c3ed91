import { type DomainView, serviceBehind, type ServiceView } from "../../contract";

/** The domains of a service: its own, and the hosts that a load balancer's rules lead to it. */
export function domainsOf(name: string, all: readonly DomainView[]): DomainView[] {
  const own = all.filter(({ service }) => service === name);
  const led = all.filter(
    ({ domain, service, leadsTo = [] }) =>
      service !== name &&
      leadsTo.some((target) => serviceBehind(target, (one) => one === name)) &&
      !own.some((one) => one.domain === domain),
  );
  return [...own, ...led];
}

/** A load balancer also shows the domains of all services, if it serves them. */
export function domainsOnPageOf({ spec }: ServiceView, all: readonly DomainView[]): DomainView[] {
  if (!spec.servesDomains) return domainsOf(spec.name, all);
  return all.filter(({ service, leadsTo }) => service === spec.name || !leadsTo);
}

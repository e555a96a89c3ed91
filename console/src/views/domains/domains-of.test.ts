import type { DomainView, ServiceView } from "../../contract";
import { domainsOnPageOf } from "./domains-of";

const all: DomainView[] = [
  { domain: "shop", service: "web" },
  { domain: "shop", service: "front", leadsTo: ["web"] },
  { domain: "admin", service: "front", leadsTo: ["web--admin"] },
  { domain: "blog", service: "blog" },
  { domain: "wiki", service: "inner", leadsTo: ["wiki"] },
];

function shownAt(spec: Partial<ServiceView["spec"]>): string[] {
  return domainsOnPageOf({ spec } as ServiceView, all).map((one) => `${one.domain} ${one.service}`);
}

it("a service has its own domains, and once each host that a rule leads to one of its ports", () => {
  expect(shownAt({ name: "web" })).toEqual(["shop web", "admin front"]);
});

it("a load balancer has the domains of all services, but not the hosts of another one", () => {
  const shown = shownAt({ name: "front", servesDomains: { https: true } });
  expect(shown).toEqual(["shop web", "shop front", "admin front", "blog blog"]);
});

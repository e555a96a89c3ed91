import type { DomainView } from "../contract/index";
import { showDomains } from "./domains";

const at = (node: string, isLiving = true) => ({ address: "192.0.2.1", node, isLiving });
const outside = (last: number) => ({ address: `203.0.113.${last}`, isLiving: false });

it.each<[Partial<DomainView>, string]>([
  [{}, "a.test | web | - | unknown | unknown | -"],
  [
    { path: "/api", isServed: true, notAfterMs: 0, addresses: [at("n1"), at("n1"), at("n2")] },
    "a.test/api | web | 1970-01-01T00:00:00Z | served | 2 living nodes | -",
  ],
  [
    { isServed: true, isInMaintenance: true, addresses: [at("n1"), at("n2", false)] },
    "a.test | web | - | in maintenance | 1 living node; no load balancer on n2 | -",
  ],
  [
    { isServed: true, redirectsTo: "b.test", addresses: [1, 2, 3, 4].map(outside) },
    "a.test | web | - | redirects to b.test | 203.0.113.1, 203.0.113.2, 203.0.113.3 and 1 more outside the cluster | -",
  ],
  [
    { isServed: false, redirectsTo: "b.test", addresses: [], problem: "it is\nlost" },
    "a.test | web | - | not served | no address | it is lost",
  ],
])("tells the state of a domain: %j", (facts, cells) => {
  const [, line = ""] = showDomains([{ domain: "a.test", service: "web", ...facts }]).split("\n");
  expect(line.replaceAll(/ {2,}/g, " | ")).toBe(cells);
});

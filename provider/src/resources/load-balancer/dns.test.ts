import { dnsFields } from "@covey/agent/contract";
import { modelOf } from "../defined/convert";
import { dnsContradictions } from "./dns";

const zone = { provider: "cloudflare", zone: "example.org" };
const ownServer = { ...zone, provider: "rfc2136", server: "ns", keyName: "covey" };
const https = (...domains: string[]) => ({ https: { domains } });

it.each([
  [zone, https("*.example.org", "shop.example.com"), []],
  [undefined, { ...https("*.example.org"), dns_secret: null }, ["https.domains"]],
  [zone, https("*.example.com"), ["https.domains"]],
  [zone, { address: "node" }, ["address"]],
  [zone, { dns_secret: null }, ["dns_secret"]],
  [{ ...zone, ttlSeconds: 30 }, {}, ["dns.ttl_seconds"]],
  [{ ...zone, provider: "route53" }, {}, ["dns.hosted_zone_id", "dns.access_key_id"]],
  [{ ...ownServer, ttlSeconds: 30 }, {}, []],
  [ownServer, { dns_secret: '"c2VjcmV0"' }, ["dns_secret"]],
] as const)("a plan with dns %j and %j refuses %j", (dns, changes, paths) => {
  const model = { ...modelOf(dnsFields, { dns }, null), dns_secret: "c2VjcmV0", https: null };
  const found = dnsContradictions({ ...model, address: "any", ...changes });
  expect(found.map(({ path }) => path.join("."))).toEqual(paths);
});

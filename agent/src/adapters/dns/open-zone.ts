import type { ZoneTerms } from "../../model/dns";
import type { DnsZone, OpenZone } from "../../ports/dns-zone";

/** A provider's code is loaded with the first call: most agents never make one. */
export const openZone: OpenZone = (terms, secret) => {
  let zone: Promise<DnsZone> | undefined;
  const loaded = (): Promise<DnsZone> => (zone ??= load(terms, secret));
  return {
    read: async () => (await loaded()).read(),
    change: async (changes) => (await loaded()).change(changes),
  };
};

async function load(terms: ZoneTerms, secret: string): Promise<DnsZone> {
  switch (terms.provider) {
    case "rfc2136":
      return new (await import("./rfc2136.js")).Rfc2136Zone(terms, secret);
    case "route53":
      return new (await import("./route53.js")).Route53Zone(terms, secret);
    case "cloudflare":
      return new (await import("./cloudflare.js")).CloudflareZone(terms, secret);
  }
}

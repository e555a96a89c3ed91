/** The zone in which the master keeps the records of a load balancer's domains. */
import { choice, object, type StoredOf, text, whole } from "./definition/field";

const hostName =
  /^(?=.{1,253}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

/** The names that a certificate may have. */
export const certifiedPattern = {
  regex:
    /^(?=.{1,253}$)(\*\.)?([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/,
  rule: "a domain in lower case, such as shop.example.org or *.example.org",
};

const tsigAlgorithms = ["hmac-sha256", "hmac-sha384", "hmac-sha512"] as const;

const zoneFields = {
  provider: choice({
    words: ["rfc2136", "route53", "cloudflare"],
    says: "How the zone is changed: by dynamic updates, by Amazon Route 53 or by Cloudflare.",
  }),
  zone: text({
    pattern: { regex: hostName, rule: "a zone's name in lower case, such as example.org" },
    says: "The zone's name. Domains outside of it get no records.",
  }),
  ttlSeconds: whole({
    default: 60,
    min: 1,
    max: 600,
    says: "How long resolvers may keep an answer. A drain waits as long.",
  }),
  server: text({
    optional: true,
    pattern: {
      regex: /^([A-Za-z0-9.-]{1,253}|\[[0-9A-Fa-f:]{2,39}\])(:[1-9]\d{0,4})?$/,
      rule: "a name or an address with an optional port, such as ns1.example.org or [2001:db8::1]:53",
    },
    says: "For `rfc2136`: the zone's primary server, as `HOST` or `HOST:PORT`.",
  }),
  keyName: text({
    optional: true,
    pattern: { regex: /^[\w-]{1,63}(\.[\w-]{1,63}){0,3}\.?$/, rule: "a key's name, such as covey" },
    says: "For `rfc2136`: the name of the TSIG key.",
  }),
  algorithm: choice({
    words: tsigAlgorithms,
    optional: true,
    says: "For `rfc2136`: the algorithm of the TSIG key. Default: `hmac-sha256`.",
  }),
  hostedZoneId: text({
    optional: true,
    pattern: { regex: /^[A-Z0-9]{1,32}$/, rule: "a hosted zone's id, such as Z1D633PJN98FT9" },
    says: "For `route53`: the id of the hosted zone.",
  }),
  accessKeyId: text({
    optional: true,
    pattern: { regex: /^\w{16,128}$/, rule: "the id of an access key, such as AKIA..." },
    says: "For `route53`: the id of the access key.",
  }),
} as const;

/** The fields of a load balancer's service. Only the master reads them. */
export const dnsFields = {
  dns: object({
    inPlace: true,
    optional: true,
    since: "0.6.0",
    fields: zoneFields,
    says: "For a load balancer: the cluster keeps the A and AAAA records of its domains on the nodes with a ready instance. Default: you keep the records.",
  }),
  dnsSecret: text({
    inPlace: true,
    optional: true,
    sensitive: true,
    since: "0.6.0",
    pattern: { regex: /^[!-~]{1,1024}$/, rule: "1 to 1024 ASCII characters without spaces" },
    says: "With `dns`: the TSIG key in base64, the secret access key, or Cloudflare's API token.",
  }),
} as const;

export type ZoneTerms = StoredOf<typeof zoneFields>;

/** The fields that each provider needs. */
export const neededOfZone = {
  rfc2136: ["server", "keyName"],
  route53: ["hostedZoneId", "accessKeyId"],
  cloudflare: [],
} as const satisfies Record<ZoneTerms["provider"], readonly (keyof ZoneTerms)[]>;

/**
 * How long a change takes to all name servers of the zone. Amazon names a minute. Secondary servers
 * follow a NOTIFY, which BIND delays by up to 5 s.
 */
export function spreadMsOf({ provider }: Pick<ZoneTerms, "provider">): number {
  return { rfc2136: 6000, route53: 60_000, cloudflare: 30_000 }[provider];
}

/** How long clients may still come to an address after it has left the records. */
export function fadeMsOf(terms: Pick<ZoneTerms, "provider" | "ttlSeconds">): number {
  return spreadMsOf(terms) + terms.ttlSeconds * 1000;
}

/** The time that a drain needs beyond its usual one, so that its node can leave DNS first. */
export function leavingDnsMs(
  services: readonly { readonly spec: { readonly dns?: ZoneTerms | undefined } }[],
): number {
  return Math.max(0, ...services.map(({ spec: { dns } }) => (dns ? fadeMsOf(dns) : 0)));
}

export function isWithin(name: string, zone: string): boolean {
  return name === zone || name.endsWith(`.${zone}`);
}

export function isWildcard(name: string): boolean {
  return name.startsWith("*.");
}

/** The wildcard that a certificate needs for this host. It covers one label. */
export function wildcardFor(host: string): string {
  return host.replace(/^[^.]+/, "*");
}

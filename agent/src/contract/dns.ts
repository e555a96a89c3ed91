import type { InputOf } from "../model/definition/field";
import { type dnsFields, isWildcard, isWithin, neededOfZone } from "../model/dns";
import type { RuleProblem } from "./rule";

/** How far the cluster is with the records of a load balancer's `dns`. */
export interface DnsView {
  /** The draining nodes to which DNS may still lead visitors. Their instances serve meanwhile. */
  readonly leaving: readonly string[];
  /** One sentence with the way out. */
  readonly problem?: string | undefined;
}

interface WithZone extends InputOf<typeof dnsFields> {
  readonly certificate?: { readonly domains: readonly string[] } | undefined;
}

/** Cloudflare takes no shorter TTL, except in its Enterprise plan. */
const cloudflareTtlLeast = 60;

export function dnsProblems({ dns, dnsSecret, certificate }: WithZone): RuleProblem[] {
  const unproven = certificate?.domains.find(
    (one) => isWildcard(one) && !(dns && isWithin(one, dns.zone)),
  );
  const rules: readonly (readonly [isBroken: boolean, path: string[], message: string])[] = [
    [
      unproven !== undefined,
      ["certificate", "domains"],
      `an authority checks the wildcard ${unproven} by a record in its zone: set 'dns' for that zone, or name each domain`,
    ],
    [!dns !== !dnsSecret, ["dnsSecret"], "'dns' and its secret need each other: set both or none"],
    [
      dns?.provider === "rfc2136" && !/^[A-Za-z0-9+/]*={0,2}$/.test(dnsSecret ?? ""),
      ["dnsSecret"],
      "the secret of a TSIG key is base64: copy it from the key's file, without the quotes",
    ],
    [
      dns?.provider === "cloudflare" && (dns.ttlSeconds ?? Infinity) < cloudflareTtlLeast,
      ["dns", "ttlSeconds"],
      `Cloudflare takes no TTL below ${cloudflareTtlLeast} seconds: raise it, or leave it out`,
    ],
  ];
  return [
    ...rules.flatMap(([isBroken, path, message]) => (isBroken ? { path, message } : [])),
    ...(dns ? missingOf(dns) : []),
  ];
}

function missingOf(dns: NonNullable<WithZone["dns"]>): RuleProblem[] {
  return neededOfZone[dns.provider]
    .filter((name) => dns[name] === undefined)
    .map((name) => ({ path: ["dns", name], message: `'${dns.provider}' needs it: set it` }));
}

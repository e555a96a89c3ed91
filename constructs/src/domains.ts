import { isLate, listOf } from "./late";

/**
 * The domains as clients send them. Takes capitals, other scripts, a final dot and a pasted URL.
 * @throws Error that begins with `title` if one has a wildcard, a port or a path
 */
export function domainsOf(title: string, given: readonly string[] | undefined): string[] {
  const domains = listOf(given);
  if (isLate(domains)) return domains;
  const hosts = domains.map((domain) => (isLate(domain) ? domain : hostOf(title, domain)));
  return [...new Set(hosts)];
}

function hostOf(title: string, domain: string): string {
  const refuse = (why: string): Error => new Error(`${title}: the domain '${domain}' ${why}`);
  if (domain.includes("*"))
    throw refuse("has a wildcard; name each host, or give a load balancer a rule with this host");
  const text = `http://${domain.trim().replace(/^https?:\/\//i, "")}`;
  if (!URL.canParse(text)) throw refuse("is no host name; write it as in 'shop.example.org'");
  const { hostname, href } = new URL(text);
  if (href !== `http://${hostname}/`)
    throw refuse(
      `is more than a host name; write '${hostname}', and give a path as the prop 'path'`,
    );
  return hostname.replace(/\.$/, "");
}

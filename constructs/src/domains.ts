import { isLate, listOf } from "./late";

/**
 * The domains as clients send them. Takes capitals, other scripts, a final dot and a pasted URL.
 * @throws Error that begins with `title` if one has a wildcard, a port or a path
 */
export function domainsOf(title: string, given: readonly string[] | undefined): string[] {
  const domains = listOf(title, given);
  if (isLate(domains)) return domains;
  const hosts = domains.map((domain) => (isLate(domain) ? domain : hostOf(title, domain)));
  return [...new Set(hosts)];
}

function hostOf(title: string, domain: string): string {
  const shown = JSON.stringify(domain).slice(1, -1);
  const refuse = (why: string): Error => new Error(`${title}: the domain '${shown}' ${why}`);
  if (domain.includes("*"))
    throw refuse("has a wildcard; name each host, or give a load balancer a rule with this host");
  const typed = domain.trim().replace(/^https?:\/\//i, "");
  // The parser drops tabs and line breaks, and so would join two names.
  if (/\s/.test(typed))
    throw refuse(
      "is no host name, because it has a space or a line break; make each name an item of the list",
    );
  const text = `http://${typed}`;
  const noName = "is no host name; write it as in 'shop.example.org'";
  if (!URL.canParse(text)) throw refuse(noName);
  const { hostname, href } = new URL(text);
  // The parser takes numbers such as 1.2.3 for a short form of an address.
  if (/^[\d.]+$/.test(hostname) && typed.split(/[:/]/)[0] !== hostname) throw refuse(noName);
  if (href !== `http://${hostname}/`)
    throw refuse(
      `is more than a host name; write '${hostname}', and give a path as the prop 'path'`,
    );
  return hostname.replace(/\.$/, "");
}

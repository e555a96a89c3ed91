import { errorMessage } from "../../model/error-message";
import type { FrameworkHost } from "../../ports/framework";
import type { Resolver } from "../../ports/resolver";
import { tolerate } from "../kit/unexpected";

/** The nodes that should answer for a domain. */
export interface Answerers {
  /** The service's name. */
  readonly service: string;
  /** Addresses of the nodes with its instances. At least one. */
  readonly places: readonly string[];
  readonly thumbprint: string;
}

export interface DomainProblem {
  /** One sentence with the way out, without its full stop. */
  readonly why: string;
  /**
   * The authority may see something else: the domain leads to an address that is not a node's, such
   * as a router that does not lead back in.
   */
  readonly isDoubtful: boolean;
}

interface World {
  readonly host: Pick<FrameworkHost, "random" | "readUrl" | "log">;
  readonly resolver: Resolver;
}

/**
 * Asks the domain as the authority will (RFC 8555, 8.3). The authority counts failures, and refuses
 * whoever has too many. undefined: an instance of the service answered.
 */
export async function checkDomain(
  world: World,
  domain: string,
  answerers: Answerers,
): Promise<DomainProblem | undefined> {
  const { host } = world;
  const token = `covey-check-${host.random.hex(8)}`;
  const expected = `${token}.${answerers.thumbprint}`;
  const reason = await host
    .readUrl(`http://${domain}/.well-known/acme-challenge/${token}`)
    .then(
      (text) => (text.trim() === expected ? undefined : `${domain} is answered by another server`),
      errorMessage,
    );
  return reason === undefined ? undefined : explain(world, domain, answerers, reason);
}

async function explain(
  { host, resolver }: World,
  domain: string,
  { service, places }: Answerers,
  reason: string,
): Promise<DomainProblem> {
  const found = (await resolver.resolve(domain).catch(tolerate(host, "resolving a domain"))) ?? [];
  const nodes = `${places.length > 1 ? "the nodes" : "the node"} of '${service}' (${some(places)})`;
  if (found.length === 0)
    return {
      why: `${domain} has no address in DNS: add an A record that leads to ${nodes}`,
      isDoubtful: false,
    };
  const astray = found.filter((address) => !places.includes(address));
  if (astray.length === 0)
    return {
      why: `${domain} leads to ${nodes}, but ${reason}: port 80 there must be open, and '${service}' must answer on it`,
      isDoubtful: false,
    };
  return {
    why: `${domain} leads to ${some(astray)}, not to ${nodes}, and ${reason}: change its DNS record, or let the router at that address pass port 80 on`,
    isDoubtful: true,
  };
}

/**
 * A likely cause of the authority's objection to a domain that has passed the check, which is content
 * with IPv4. undefined: the domain has no IPv6 address.
 */
export async function ipv6Hint(
  { host, resolver }: World,
  domain: string,
  places: readonly string[],
): Promise<string | undefined> {
  const found =
    (await resolver.resolveIpv6?.(domain).catch(tolerate(host, "resolving a domain"))) ?? [];
  if (found.length === 0) return undefined;
  const astray = found.filter((address) => !places.includes(address));
  const first = `${domain} also has the IPv6 address ${some(astray.length > 0 ? astray : found)}, which authorities try first`;
  return astray.length > 0
    ? `${first}: let its AAAA record lead to a node with a load balancer, or remove it`
    : `${first}: port 80 must be open there too, and the load balancer needs 'address: "any"'`;
}

/** The first few, because a service may run on very many nodes. */
function some(names: readonly string[]): string {
  const [shown, more] = [names.slice(0, 3).join(", "), names.length - 3];
  return more > 0 ? `${shown} and ${more} more` : shown;
}

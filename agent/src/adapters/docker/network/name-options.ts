/** How a container resolves names: its resolver, its `/etc/hosts`, its aliases and its links. */
import type { ContainerCreateOptions, HostConfig } from "dockerode";
import { linkAddress } from "../../../model/link-address";
import { dockerNetworkOf, hasAliases } from "../../../model/node/alias-network";
import type { ContainerNames } from "../../../model/node/container-names";
import type { TaskSpec } from "../../../model/task/task";
import type { NodePlace } from "./node-place";

/** No container has this name, because Docker allows no underscore at the beginning. */
const noContainer = "_link";

/**
 * The service's search domains come before the node's. Behind a bridge, a loopback address means
 * the container itself, where no resolver listens, so such a container gets Docker's choice.
 */
export function resolverOf(spec: TaskSpec, place: NodePlace): HostConfig {
  const { dnsSearch = [] } = spec.container ?? {};
  const dns = spec.network !== "host" && place.dns?.startsWith("127.") ? undefined : place.dns;
  const search = [...dnsSearch, ...(dns === undefined ? [] : place.dnsSearch)];
  return {
    ...(dns === undefined ? {} : { Dns: [dns] }),
    ...(hasAliasesInDns(spec)
      ? bareNamesFirst(dnsSearch)
      : searchFirst(search, dockerNetworkOf(spec, place))),
  };
}

function searchFirst(search: string[], network: string): HostConfig {
  if (search.length === 0) return {};
  const isUserNetwork = !["host", "bridge"].includes(network);
  // On such a network Docker sets ndots to 0, and musl then ignores the search domains.
  return { DnsSearch: search, ...(isUserNetwork && { DnsOptions: ["ndots:1"] }) };
}

/**
 * With the node's search domain, `db` would first mean the cluster's service of that name. And if
 * the container or the machine sets `ndots`, Docker's resolver passes on no name without a dot (moby,
 * libnetwork/resolver.go). Any option replaces the machine's, so this sets one to its default.
 */
function bareNamesFirst(ownSearch: readonly string[]): HostConfig {
  return { DnsSearch: ownSearch.length > 0 ? [...ownSearch] : ["."], DnsOptions: ["attempts:2"] };
}

export function hostsOf(spec: TaskSpec, place: NodePlace): HostConfig {
  const { extraHosts = [], aliases = [] } = spec.container ?? {};
  const hosts = [
    ...extraHosts.map(({ name, address }) => `${name}:${address}`),
    ...linksOf(spec, place).map((link) => link.join(":")),
    ...(spec.network === "host" ? aliases.map((name) => `${name}:${place.address}`) : []),
  ];
  return hosts.length === 0 ? {} : { ExtraHosts: hosts };
}

export function endpointOf(
  spec: TaskSpec,
  place: NodePlace,
  container: string,
): ContainerCreateOptions {
  const endpoint = {
    ...(hasAliasesInDns(spec) && { Links: dockerLinksOf(spec, container) }),
    ...(spec.address !== undefined && { IPAMConfig: { IPv4Address: spec.address } }),
  };
  if (Object.keys(endpoint).length === 0) return {};
  return { NetworkingConfig: { EndpointsConfig: { [dockerNetworkOf(spec, place)]: endpoint } } };
}

/**
 * Unlike Docker's `Aliases`, its `Links` hold for one container alone. A link to no container makes
 * Docker pass the question on, even if a neighbour has that host name (moby, libnetwork/sandbox.go,
 * resolveName). Docker compares these names with their case.
 */
function dockerLinksOf(spec: TaskSpec, container: string): string[] {
  const leading = (to: string, names: readonly string[] = []): string[] =>
    [...new Set([...names, ...names.map((name) => name.toLowerCase())])].map(
      (name) => `${to}:${name}`,
    );
  return [
    ...leading(container, spec.container?.aliases),
    ...leading(noContainer, Object.keys(spec.links ?? {})),
  ];
}

/** undefined: the name server has nothing to answer, or cannot tell this container from its node. */
export function namesOf(
  spec: TaskSpec,
  place: NodePlace,
  container: string,
): ContainerNames | undefined {
  const aliases = (spec.container?.aliases ?? []).map((name) => name.toLowerCase());
  const links = linksOf(spec, place).map(
    ([name, address]) => [name.toLowerCase(), address] as const,
  );
  if (spec.network === "host" || aliases.length + links.length === 0) return undefined;
  return { container, network: dockerNetworkOf(spec, place), aliases, links };
}

function linksOf({ links = {} }: TaskSpec, { cluster, node }: NodePlace): [string, string][] {
  return Object.entries(links).map(([name, to]) => [name, linkAddress(cluster, node, to)]);
}

/** On Docker's own bridges, a container's address is unknown until it starts, so `/etc/hosts` cannot have it. */
function hasAliasesInDns(spec: TaskSpec): boolean {
  return spec.network !== "host" && hasAliases(spec);
}

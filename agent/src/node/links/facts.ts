import { errorMessage } from "../../model/error-message";
import type { LinkPort } from "../../model/link-ports";
import { linksFile } from "../../model/node/firewall";
import { isIpv4 } from "../../model/node/packet-rules";
import type { ScopeTable } from "../../model/node/scope-table";
import type { TaskSpec } from "../../model/task/task";
import { addressOwnerOf, isIsolated } from "../../model/task/task-network";
import type { Disk } from "../../ports/disk";
import type { LinkInstance } from "../../ports/links";
import type { Log } from "../../ports/log";
import type { NetworkPlace } from "../../ports/network";

/** One port of one instance, at its node's address. */
export interface Backend extends LinkPort {
  readonly address: string;
}

/** Packets from outside for the node's port `front` go to its port `hostPort`. */
export interface Front extends Pick<LinkPort, "protocol" | "hostPort"> {
  readonly front: number;
}

export interface LinkTarget {
  readonly name: string;
  readonly backends: readonly Backend[];
  /** The addresses of the target's instances on the cluster network. Absent: no instance has one. */
  readonly addresses?: readonly string[];
  /** The target also has instances without an address. */
  readonly isMixed?: true;
}

/** A task of this node on the cluster network. */
export interface PlacedTask {
  readonly address: string;
  readonly owner: string;
  readonly isIsolated: boolean;
  readonly targets: readonly string[];
  readonly usesConsul: boolean;
  readonly usesMetadata?: boolean | undefined;
}

export interface NetworkFacts extends NetworkPlace {
  readonly tasks: readonly PlacedTask[];
  /** Only with the isolation "scopes". undefined: no master has told it yet. */
  readonly scopes?: ScopeTable | undefined;
}

/** The rules depend on these facts and on the node's configuration. */
export interface LinkFacts {
  readonly targets: readonly LinkTarget[];
  readonly fronts: readonly Front[];
  /** The interfaces of Docker's networks. Only fronts need them. */
  readonly bridges: readonly string[];
  /** Absent: the node has no subnet. */
  readonly network?: NetworkFacts | undefined;
}

export const noFacts: LinkFacts = { targets: [], fronts: [], bridges: [] };

export function isEmpty({ targets, fronts, network }: LinkFacts): boolean {
  return targets.length === 0 && fronts.length === 0 && !network;
}

export function targetsOf({ links = {} }: TaskSpec): string[] {
  return Object.values(links);
}

export function frontsOf({ ports }: TaskSpec): Front[] {
  return ports.flatMap(({ front, protocol, hostPort }) =>
    front === undefined ? [] : [{ front, protocol, hostPort }],
  );
}

export function placedTaskOf(spec: TaskSpec): PlacedTask[] {
  const { address, consulToken: usesConsul = false, cloudMetadata: usesMetadata } = spec;
  if (address === undefined) return [];
  const allowed = { targets: targetsOf(spec), usesConsul, usesMetadata };
  return [{ address, owner: addressOwnerOf(spec), isIsolated: isIsolated(spec), ...allowed }];
}

/**
 * An instance whose node has lost only its Consul still answers, so such instances serve if no other
 * is left. The order is fixed, so that the same instances give the same rules.
 */
export function targetOf(name: string, instances: readonly LinkInstance[]): LinkTarget {
  const seen = instances.filter(({ isNodeSeen }) => isNodeSeen);
  const serving = seen.length > 0 ? seen : instances;
  const addresses = serving.flatMap(({ taskAddress }) => taskAddress ?? []).filter(isIpv4);
  return {
    name,
    backends: backendsOf(serving),
    ...(addresses.length > 0 && {
      addresses: [...new Set(addresses)].sort(),
      ...(addresses.length < serving.length && { isMixed: true }),
    }),
  };
}

export function hasInstances({ backends, addresses = [] }: LinkTarget): boolean {
  return backends.length + addresses.length > 0;
}

function backendsOf(instances: readonly LinkInstance[]): Backend[] {
  const all = instances
    .flatMap(({ address, ports }) => ports.map((port) => ({ address, ...port })))
    .filter(isBackend);
  const byText = new Map(all.map((one) => [JSON.stringify(one), one]));
  return [...byText].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one);
}

interface World {
  readonly disk: Disk;
  readonly log: Log;
}

/** The facts behind the last rules. undefined: the node has no rules of links. */
export function readFacts({ disk, log }: World): LinkFacts | undefined {
  try {
    const found = (disk.read(linksFile) ?? undefined) as LinkFacts | undefined;
    if (found === undefined || isSound(found)) return found;
    throw new Error("it has another form");
  } catch (error) {
    log.warn("the file of links is unreadable: starting without it", {
      error: errorMessage(error),
    });
    return noFacts;
  }
}

/** A full disk must not keep the rules from being set, so a failure is only logged. */
export function keepFacts({ disk, log }: World, facts: LinkFacts | null): void {
  try {
    disk.write(linksFile, facts);
  } catch (error) {
    log.warn("cannot write the file of links", { error: errorMessage(error) });
  }
}

/** Throws if a list is missing. */
function isSound({ targets, fronts, bridges, network }: LinkFacts): boolean {
  return (
    targets.every(({ name, backends }) => typeof name === "string" && backends.every(isBackend)) &&
    targets.every(({ addresses = [] }) => addresses.every(isIpv4)) &&
    (network?.tasks ?? []).every((one) => isIpv4(one.address) && Array.isArray(one.targets)) &&
    fronts.every((one) => isForwarded({ ...one, containerPort: one.front })) &&
    bridges.every((one) => typeof one === "string")
  );
}

/** Backends come from other nodes, and a malformed one would fail the whole table. */
function isBackend(backend: Backend): boolean {
  return isIpv4(backend.address) && isForwarded(backend);
}

function isForwarded({ protocol, containerPort, hostPort }: LinkPort): boolean {
  const isPort = (port: number): boolean => Number.isInteger(port) && port >= 1 && port <= 65_535;
  return ["tcp", "udp"].includes(protocol) && isPort(containerPort) && isPort(hostPort);
}

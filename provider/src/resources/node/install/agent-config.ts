import { isGlobalAddress, isolations, type RawAgentConfig } from "@covey/agent/contract";
import { digestOf } from "../../../connection";
import type { KeyPair, NodeCertificateRequest } from "../../../connection";
import { inputOf } from "../../defined/convert";
import { canonicalJson, isObject } from "../../keys/key-text";
import { isIpv4 } from "../../validators";
import { beginningOf, consulGossipKey } from "../../keys/join-key";
import type { JoinKey, MeshPreset } from "../../keys/join-key";
import { logsConfig } from "../logs";
import { parsePortRanges } from "../schema/port-ranges";
import { offeredFields } from "../schema/schema";
import type { NodeModel } from "../schema/schema";
import { reservedConfig, setsConfig } from "./reserved-config";

/** Settings of a node, from its plan and its cluster's join key. */
export interface NodeFacts {
  readonly name: string;
  readonly address: string;
  readonly publicAddresses?: NodeModel["public_addresses"];
  readonly sshHost?: string | undefined;
  readonly isServer?: boolean;
  readonly dataDir: string;
  readonly dockerSocket: string;
  readonly resources: NodeModel["resources"];
  readonly attributes: NodeModel["attributes"];
  readonly key: JoinKey;
  readonly mesh: MeshPreset;
  /** undefined: the node has no firewall. */
  readonly firewall?: RawAgentConfig["firewall"];
  readonly encryption?: NodeModel["encryption"];
  readonly network?: NodeModel["network"];
  readonly logs?: NodeModel["logs"];
  readonly prepare?: NodeModel["prepare"];
}

export function firewallOf(
  firewall: NodeModel["firewall"],
  sshPort: number | undefined,
): NodeFacts["firewall"] {
  return firewall === null ? undefined : { allow: [...(firewall.allow ?? [])], sshPort };
}

/** Values that are found or created on the machine during the installation. */
export interface MachineFacts {
  readonly certificate: KeyPair;
  /** The node's own Docker network. */
  readonly network: string | undefined;
  /** undefined: the cluster uses an external Consul. */
  readonly consulBinary: string | undefined;
}

export function agentConfig(facts: NodeFacts, machine: MachineFacts): RawAgentConfig {
  const { key, name, address } = facts;
  return {
    cluster: key.cluster,
    datacenter: key.datacenter,
    node: name,
    address,
    ...publicConfig(facts),
    voters: key.voters,
    ...(key.founders && { founders: [...key.founders] }),
    dataDir: facts.dataDir,
    gossipKey: key.gossipKey,
    token: key.token,
    ...beginningOf(key),
    tls: {
      ca: key.authority.certificate,
      cert: machine.certificate.certificate,
      key: machine.certificate.privateKey,
      ...(Object.hasOwn(key.voters, name) && { caKey: key.authority.privateKey }),
    },
    resources: resourcesOf(facts.resources),
    attributes: facts.attributes ?? {},
    docker: {
      socket: facts.dockerSocket,
      ...(machine.network === undefined ? {} : { network: machine.network }),
    },
    consul: consulOf(key, machine.consulBinary ?? "/nonexistent"),
    ...(key.commandImage !== undefined && { mesos: { commandImage: key.commandImage } }),
    ...(facts.firewall && { firewall: facts.firewall }),
    ...encryptionConfig(facts),
    ...networkConfig(facts),
    ...logsConfig(facts.logs),
    ...(facts.prepare === true && { opensHostFirewall: true }),
    ...(facts.isServer === true && { isServer: true }),
    preset: facts.mesh,
  };
}

/**
 * Hash of the settings that follow from the configuration. Values that exist only on the machine
 * (certificate, network, path of Consul) are left out, so that a plan can compute it before the
 * node exists.
 */
export function configHash(config: RawAgentConfig): string {
  return hashOf(config);
}

/** The same hash for an agent.json found on a machine; undefined: the text is not one. */
export function configHashOfFile(text: string): string | undefined {
  try {
    const parsed: unknown = JSON.parse(text);
    return isObject(parsed) ? hashOf(parsed) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * The certificate's names include `covey` and `master.covey`, by which Consul's DNS finds the API.
 */
export function certificateRequest(
  facts: Pick<NodeFacts, "name" | "address" | "key">,
): NodeCertificateRequest {
  const { name, address, key } = facts;
  const isAddress = isIpv4(address);
  return {
    commonName: name,
    dnsNames: [
      name,
      "localhost",
      `${name}.node.${key.datacenter}.consul`,
      "covey.service.consul",
      "master.covey.service.consul",
      ...(name in key.voters ? [`server.${key.datacenter}.consul`] : []),
      ...(isAddress ? [] : [address]),
    ],
    ipAddresses: isAddress ? [address] : [],
  };
}

function hashOf(config: object): string {
  const { tls, docker, consul, ...rest } = config as Record<string, unknown>;
  const decided = {
    ...rest,
    tls: without(tls, "cert", "key"),
    docker: without(docker, "network"),
    consul: without(consul, "binary"),
  };
  return digestOf(canonicalJson(decided));
}

function without(value: unknown, ...names: readonly string[]): unknown {
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).filter(([name]) => !names.includes(name)));
}

/** The agent finds the addresses that its machine has by itself. */
function publicConfig(facts: NodeFacts): Pick<RawAgentConfig, "publicAddresses" | "sshAddress"> {
  const { publicAddresses, sshHost = "", address } = facts;
  if (publicAddresses) return { publicAddresses: [...publicAddresses] };
  return sshHost !== address && isGlobalAddress(sshHost) ? { sshAddress: sshHost } : {};
}

function encryptionConfig({ encryption }: NodeFacts): Pick<RawAgentConfig, "encryption"> {
  if (!encryption) return {};
  return { encryption: encryption.mtu === null ? {} : { mtu: encryption.mtu } };
}

function networkConfig({ network }: NodeFacts): Pick<RawAgentConfig, "network"> {
  if (!network) return {};
  const isolation = isolations.find((one) => one === network.isolation);
  return {
    network: {
      ...(network.range !== null && { range: network.range }),
      ...(isolation && { isolation }),
    },
  };
}

function resourcesOf(resources: NodeModel["resources"]): NonNullable<RawAgentConfig["resources"]> {
  if (!resources) return {};
  const { ports, gpus, sets } = resources;
  const reserved = reservedConfig(resources.reserved);
  const ranges = ports === null ? undefined : parsePortRanges(ports);
  return {
    ...inputOf(offeredFields, resources),
    ...(ranges === undefined ? {} : { ports: [...ranges] }),
    ...(gpus === null ? {} : { gpus: [...gpus] }),
    ...(sets === null ? {} : { sets: setsConfig(sets) }),
    ...(Object.keys(reserved).length === 0 ? {} : { reserved }),
  };
}

function consulOf(key: JoinKey, binary: string): RawAgentConfig["consul"] {
  if (key.consul.mode === "external") return { ...key.consul };
  const { token } = key;
  return { mode: "managed", binary, gossipKey: consulGossipKey(key.gossipKey), token };
}

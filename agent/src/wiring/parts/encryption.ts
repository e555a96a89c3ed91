/** Joins the encryption's core with WireGuard and the other agents. */
import { createHash } from "node:crypto";
import { consulPeerPorts } from "../../adapters/consul/process/managed-consul";
import { systemClock } from "../../adapters/system/clock";
import { deviceOwner } from "../../adapters/wireguard/device";
import { wireguardMachine } from "../../adapters/wireguard/machine";
import { encryptionService } from "../../api/grpc/encryption-service";
import { serve } from "../../api/grpc/peer-server";
import { networkFramework } from "../../frameworks/network/network";
import type { Announcement, Roster, Tunnel } from "../../model/node/encryption";
import { usualSshPort } from "../../model/node/firewall";
import { encryptionTable, wireguard } from "../../model/node/wireguard";
import { Encryption, type EncryptionOptions } from "../../node/encryption/encryption";
import { readStored } from "../../node/encryption/stored";
import type { ClusterNetwork } from "../../node/network/network";
import type { NodePart, PartContext } from "../part";

export interface EncryptionPart extends NodePart {
  /** undefined: the node has no encryption. */
  readonly core?: Encryption;
  readonly tunnel: () => Tunnel;
}

export function encryptionPart(context: PartContext, network: ClusterNetwork): EncryptionPart {
  const core = coreOf(context, network);
  const off: Announcement = { address: context.config.address, stage: "off" };
  const tunnel = (): Tunnel =>
    core?.tunnel() ?? { mtu: wireguard.mtu.usual, own: off, peers: {}, isReady: false, untold: [] };
  // A node without encryption answers too, because it may be the master during a switch.
  const services = [
    serve(encryptionService, {
      Exchange: async (said, from) => core?.exchange(from, said) ?? off,
      Roster: () => Promise.resolve(rosterOf(context)),
      Subnet: async (claim, from) => {
        const { own, peers } = tunnel();
        const announced = subnetsIn({ ...peers, [context.config.node]: own });
        const commands = context.peers.asMaster().commandsOf(networkFramework);
        return { subnet: await commands.claim(from, claim, announced) };
      },
    }),
  ];
  if (!core) return { services, tunnel };
  return {
    core,
    tunnel,
    services,
    api: { encryption: () => core.view() },
    start: () => core.start(),
    stop: () => core.stop(),
    beforeTaskStarts: () => core.beforeTaskStarts(),
    memberChanged: () => void core.update(),
  };
}

function coreOf(context: PartContext, network: ClusterNetwork): Encryption | undefined {
  const { config, disk, log, peers, node } = context;
  const owner = encryptionTable(config.cluster, config.node);
  const stored = readStored(disk, log, deviceOwner() === owner);
  if (!config.encryption && stored === undefined) return undefined;
  const client = peers.client(encryptionService);
  return new Encryption(
    {
      clock: systemClock,
      disk,
      log,
      machine: wireguardMachine(owner, config.address),
      members: () => peers.members(),
      exchange: (name, own) => client.call(name, "Exchange", own),
      roster: async () => client.call(peers.master(), "Roster", {}),
      subnet: () => network.subnet,
      stepped: () => void network.update(),
      lacks: (reason) => node().lacks("encryption", reason),
    },
    optionsOf(context),
    stored,
  );
}

function optionsOf({ config, hasRunBefore }: PartContext): EncryptionOptions {
  const { node, address, ports } = config;
  // An external Consul may talk in plain text.
  const consul = config.consul.mode === "managed" ? consulPeerPorts : { tcp: [], udp: [] };
  return {
    node,
    address,
    hasRunBefore,
    wanted: config.encryption,
    sshPort: config.firewall?.sshPort,
    secrets: createHash("sha256").update(config.declaredTls.ca).digest("hex"),
    bypass: {
      tcp: [usualSshPort, ...Object.values(ports), ...consul.tcp],
      udp: [wireguard.port, ports.mesh, ...consul.udp],
    },
  };
}

function subnetsIn(nodes: Tunnel["peers"]): Record<string, string> {
  return Object.fromEntries(
    Object.entries(nodes).flatMap(([name, { network }]) =>
      network ? [[name, network.subnet]] : [],
    ),
  );
}

function rosterOf(context: PartContext): Roster {
  const nodes = context.peers
    .asMaster()
    .nodes()
    .filter(({ gone, status }) => !gone && status !== "left");
  return Object.fromEntries(nodes.map(({ name, address }) => [name, address]));
}

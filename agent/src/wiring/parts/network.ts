/** Joins the core of the cluster network with Docker, the tunnel and the master. */
import { SubnetMachine } from "../../adapters/docker/network/subnet-machine";
import { systemClock } from "../../adapters/system/clock";
import { run } from "../../adapters/wireguard/programs";
import { encryptionService } from "../../api/grpc/encryption-service";
import type { Tunnel } from "../../model/node/encryption";
import { ClusterNetwork } from "../../node/network/network";
import type { NodePart, PartContext } from "../part";

interface NetworkPart extends NodePart {
  readonly core: ClusterNetwork;
}

/** The parts that depend on the network are made after it, so only its hooks may call these. */
interface Dependants {
  readonly tunnel: () => Tunnel;
  readonly changed: () => void;
}

export function networkPart(context: PartContext, dependants: Dependants): NetworkPart {
  const { config, disk, log, docker, peers, node } = context;
  const client = peers.client(encryptionService);
  const core = new ClusterNetwork(
    {
      ...dependants,
      clock: systemClock,
      disk,
      log,
      machine: new SubnetMachine(docker, run),
      tasks: () => node().tasks(),
      failTask: (id, message) => node().failTask(id, message),
      claim: async (claim) => (await client.call(peers.master(), "Subnet", claim)).subnet,
    },
    { node: config.node, wanted: config.network },
  );
  return {
    core,
    api: { network: () => core.view() },
    start: () => core.start(),
    stop: () => core.stop(),
  };
}

import { connectDocker } from "../../adapters/docker/docker";
import { followExits } from "../../adapters/grpc/containerd-exits";
import type { FrameworkAdapters } from "../../frameworks/built-in";
import type { NodeWorld } from "../../runtime/node";
import type { NodeOptions } from "../../runtime/options";
import { NodeBackups } from "./backups";
import { compatPart } from "./compat";
import { consolePart } from "./console";
import { consulPart } from "./consul";
import { type EncryptionPart, encryptionPart } from "./encryption";
import { historyPart } from "./history";
import { imageFoldersPart } from "./image-folders";
import { imagesPart } from "./images";
import { type LinksPart, linksPart } from "./links";
import { type LogsPart, logsPart } from "./logs";
import { metricsPart } from "./metrics";
import { namesPart } from "./names";
import { networkPart } from "./network";
import { type NodePart, type PartContext, combine } from "../part";
import { principalsPart } from "./principals";
import { renewalPart } from "./renewal";
import { requestWatch, routesPart } from "./routes";
import { NodeSelfTest } from "./self-test";
import { shortagePart } from "./shortage";
import { taskAccessPart } from "./task-access";
import { volumesPart } from "./volumes";

export interface Parts {
  readonly all: Required<NodePart>;
  /** The core and the built-in frameworks get these members from single parts. */
  readonly world: Pick<NodeWorld, "containers" | "volumes" | "addresses" | "watchRequests">;
  readonly options: Pick<NodeOptions, "certificateEnds" | "recoverConsul" | "consulVersion">;
  readonly adapters: Omit<
    FrameworkAdapters,
    "catalog" | "authority" | "resolver" | "alerts" | "dns" | "openCloud"
  >;
}

/**
 * The list of a node's parts. A part that needs another gets it as an argument.
 * @param firewall is made earlier, because its rules must stand before the agent opens a port
 */
export function partsOf(context: PartContext, firewall: NodePart): Parts {
  const consul = consulPart(context);
  const { network, encryption, links } = networkingOf(context);
  const { images, logs, containers } = containersOf(context);
  const volumes = volumesPart(context, containers, images.open);
  const folders = imageFoldersPart(context, containers);
  const backups = new NodeBackups(context, images);
  const tasksVolumes = backups.around(volumes.tasks);
  const selfTest = new NodeSelfTest(context, consul.managed, encryption.core, {
    network: network.core,
    setRules: combine([firewall, links]).beforeTaskStarts,
  });
  const history = historyPart(context);
  const renewal = renewalPart(context);
  const taskAccess = taskAccessPart(context);
  const watchRequests = requestWatch(context);
  return {
    all: combine([
      // It comes first, because a volume on Ceph sends data as soon as it is mounted.
      encryption,
      images,
      folders,
      volumes,
      history,
      logs,
      shortagePart(context, containers),
      backups,
      // A task's rules are set only after the self-test has released its port.
      selfTest,
      // It may make the task's network, which the firewall must then know.
      namesPart(context, consul.managed),
      firewall,
      network,
      links,
      routesPart(context),
      // Consul can join only after the firewall has asked the voters to let this node in.
      consul,
      principalsPart(context),
      renewal,
      taskAccess,
      metricsPart(context, history),
      consolePart(context),
      compatPart(context, taskAccess.output),
    ]),
    world: { containers, volumes: tasksVolumes, addresses: network.core, watchRequests },
    options: {
      certificateEnds: renewal.ends,
      recoverConsul: consul.recover,
      consulVersion: () => consul.managed?.version,
    },
    adapters: {
      images,
      backups,
      orderVolume: volumes.orderVolume,
      importCalls: volumes.importCalls,
      askMember: volumes.askMember,
      askFolders: folders.ask,
      recentCounts: history.recentCounts,
      askSelfTest: (node) => selfTest.askNode(node),
    },
  };
}

/** Docker loads the cluster's images, and the logs are copied before a container is removed. */
function containersOf(context: PartContext) {
  const images = imagesPart(context);
  const logs: LogsPart = logsPart(context, () => containers);
  const containers = connectDocker({
    ...context.docker,
    exits: followExits,
    openBlob: images.open,
    beforeRemoval: logs.beforeRemoval,
  });
  return { images, logs, containers };
}

/** The tunnel carries the cluster network, whose subnet it announces. The links follow both. */
function networkingOf(context: PartContext) {
  const network = networkPart(context, {
    tunnel: () => encryption.tunnel(),
    changed: () => {
      void encryption.core?.update();
      links.networkChanged();
    },
  });
  const encryption: EncryptionPart = encryptionPart(context, network.core);
  const links: LinksPart = linksPart(context, network.core, encryption.tunnel);
  return { network, encryption, links };
}

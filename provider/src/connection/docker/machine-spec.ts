import type { ContainerCreateOptions } from "dockerode";
import { digestOf } from "../digest";
import type { NodeName } from "../network/node-network";
import { withVariables } from "../shell/quoting";
import scripts from "./generated.json";
import {
  clusterNetworkName,
  machineLabel,
  machineLabels,
  machineName,
  machinePaths,
  programsVolumeName,
  readyLine,
} from "./machine-names";

export interface MachineLimits {
  readonly cpus?: number | undefined;
  readonly memoryMiB?: number | undefined;
}

/** Settings of a node's container. */
export interface MachineSpec {
  readonly name: NodeName;
  /** The container's IPv4 address in the cluster's network. */
  readonly address: string;
  readonly image: string;
  /** CIDR of the cluster's network. */
  readonly subnet: string;
  readonly limits: MachineLimits;
  readonly dataDir: string;
  /** Socket of the inner engine. */
  readonly dockerSocket: string;
}

const mebibyte = 1024 * 1024;
/**
 * Longer than the script's own deadlines together, for moving tasks and stopping the agent, the
 * tasks and the engine.
 */
const stopTimeoutS = 70;

/**
 * Added to Docker's default set. SYS_ADMIN: mounts of layers and cgroups. NET_ADMIN: bridges and
 * packet filter of the inner engine. SYS_PTRACE: commands in a task of another user than root.
 * `--privileged` would also give every device of the host, and fails on a host that lacks a single
 * capability (docs/decisions/0010 and 0054).
 */
const capabilities = ["SYS_ADMIN", "NET_ADMIN", "SYS_PTRACE"];

const machineScript = withVariables(scripts.machine, {
  ENGINE_ROOT: machinePaths.engineRoot,
  READY_FILE: machinePaths.ready,
  READY_LINE: readyLine,
});

/** Options of `docker create` for a node's container. */
export function machineOptions(spec: MachineSpec): ContainerCreateOptions {
  const { name, address } = spec;
  const network = clusterNetworkName(name.cluster);
  return {
    name: machineName(name),
    Hostname: name.node,
    Image: spec.image,
    Entrypoint: [],
    Cmd: ["sh", "-c", machineScript, "covey-machine", spec.dataDir, spec.dockerSocket],
    // Tells dockerd that the host's AppArmor is not its own.
    Env: ["container=docker"],
    Labels: { ...machineLabels(name), [machineLabel.madeOf]: machineHash(spec) },
    StopSignal: "SIGTERM",
    StopTimeout: stopTimeoutS,
    HostConfig: {
      Init: true,
      CapAdd: capabilities,
      SecurityOpt: ["seccomp=unconfined", "apparmor=unconfined"],
      // Not read-only: the inner engine sets sysctls of its network, and mounts a /proc for each of
      // its tasks.
      MaskedPaths: [],
      ReadonlyPaths: [],
      Sysctls: { "net.ipv4.ip_forward": "1" },
      NetworkMode: network,
      RestartPolicy: { Name: "unless-stopped" },
      Tmpfs: { "/run": "mode=755" },
      Mounts: [
        { Type: "volume", Source: machineName(name), Target: machinePaths.home },
        {
          Type: "volume",
          Source: programsVolumeName(name.cluster),
          Target: machinePaths.programs,
        },
      ],
      LogConfig: { Type: "json-file", Config: { "max-size": "5m", "max-file": "2" } },
      ...limitOptions(spec.limits),
    },
    NetworkingConfig: { EndpointsConfig: { [network]: { IPAMConfig: { IPv4Address: address } } } },
  };
}

/** Limits for `docker create` and `docker update`. */
export function limitOptions({ cpus, memoryMiB }: MachineLimits): {
  readonly NanoCpus?: number;
  readonly Memory?: number;
  readonly MemorySwap?: number;
} {
  return {
    ...(cpus === undefined ? {} : { NanoCpus: Math.round(cpus * 1e9) }),
    // A swap limit equal to the memory limit allows no swap.
    ...(memoryMiB === undefined
      ? {}
      : { Memory: memoryMiB * mebibyte, MemorySwap: memoryMiB * mebibyte }),
  };
}

/**
 * Hash of the settings that only a new container can change. The script is not part of it, so that
 * a newer provider keeps existing containers and their tasks.
 */
function machineHash({ address, image, dataDir, dockerSocket }: MachineSpec): string {
  const text = JSON.stringify([address, image, dataDir, dockerSocket]);
  return digestOf(text).slice(0, 16);
}

/** The state of an existing container. */
export interface FoundMachine {
  readonly labels: Readonly<Record<string, string>>;
  readonly running: boolean;
  /** When it was last started. */
  readonly startedAt: Date;
  /** 0: no limit. */
  readonly nanoCpus: number;
  readonly memoryBytes: number;
}

export type MachineStep = "create" | "replace" | "limit" | "start";

/** The steps, in order, from the existing container to the wanted one. */
export function machineSteps(
  spec: MachineSpec,
  found: FoundMachine | undefined,
): readonly MachineStep[] {
  if (!found) return ["create", "start"];
  const { NanoCpus = 0, Memory = 0 } = limitOptions(spec.limits);
  // `docker update` can set and change a limit, but not remove it.
  const isLifted =
    (NanoCpus === 0 && found.nanoCpus > 0) || (Memory === 0 && found.memoryBytes > 0);
  if (found.labels[machineLabel.madeOf] !== machineHash(spec) || isLifted)
    return ["replace", "start"];
  const isLimited = NanoCpus === found.nanoCpus && Memory === found.memoryBytes;
  return [...(isLimited ? [] : ["limit" as const]), ...(found.running ? [] : ["start" as const])];
}

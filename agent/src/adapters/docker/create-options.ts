import type { ContainerCreateOptions, HostConfig } from "dockerode";
import { dockerNetworkOf } from "../../model/node/alias-network";
import { driverOfTask, type LogDriver, writesFile } from "../../model/node/log-driver";
import { containerDefaults } from "../../model/task/container";
import type { ContainerOptions } from "../../model/task/container";
import { oneOffOf } from "../../model/task/one-off";
import { sandboxDirectory } from "../../model/task/provision";
import { taskLabels } from "../../model/task/task-labels";
import type { TaskSpec } from "../../model/task/task";
import { isVolumeName } from "./volumes/named-volumes";
import type { Mount } from "../../ports/containers";
import { oomScoreAdjOf } from "./kill-order";
import { labelOfDriver } from "./log-driver";
import { endpointOf, hostsOf, resolverOf } from "./network/name-options";
import type { NodePlace } from "./network/node-place";
import { encodeSpec, label } from "./spec-label";

/** Things of the node that one task gets. */
export interface Given {
  /** The name of the build that the task runs. undefined: the task's own image. */
  readonly image?: string;
  /** The task's secrets and files. */
  readonly files?: readonly Mount[];
  readonly volumes?: readonly Mount[];
  readonly artifacts?: readonly Mount[];
  /**
   * The GPUs of the node that the task gets: a device's path, or the id that Nvidia's driver uses.
   */
  readonly gpus?: readonly string[] | undefined;
  /** The image has an init of its own that must be process 1. */
  readonly ownInit?: boolean;
  /** The working directory unless the task sets one. undefined: the image's. */
  readonly home?: string | undefined;
  /** The limit of open files unless the task sets one. undefined: Docker's. */
  readonly openFiles?: number | undefined;
  /** The log driver unless the task sets one. undefined: Docker writes a file. */
  readonly logDriver?: LogDriver | undefined;
}

/**
 * The lowest memory limit. The runtime's own start counts against it: runc 1.1.15 copies its
 * program of 8 MiB into memory, and is killed under a lower limit. Docker itself refuses less than
 * 6 MiB, and Mesos gives at least 32.
 */
const minMemoryMiB = 16;
const mebibyte = 1024 * 1024;

export function containerName(taskId: string): string {
  return `covey-${taskId}`;
}

/**
 * The name of an ended container that is kept for its log. It records in the engine that the task
 * is over. No running task's container has such a name.
 */
export function endedName(taskId: string): string {
  return `ended-${containerName(taskId)}`;
}

/**
 * The options of `docker create` for a task: limits, ports, environment, resolver, mounts, and the
 * labels that identify it.
 */
export function createOptions(
  spec: TaskSpec,
  place: NodePlace,
  given: Given = {},
): ContainerCreateOptions {
  return asOneOff(spec, {
    name: containerName(spec.id),
    Image: given.image ?? spec.image,
    ...(spec.command ? { Cmd: [...spec.command] } : {}),
    Env: Object.entries(environmentOf(spec, place)).map(([name, value]) => `${name}=${value}`),
    Labels: {
      ...spec.containerLabels,
      [label.cluster]: place.cluster,
      [label.node]: place.node,
      [label.task]: spec.id,
      [label.spec]: encodeSpec(spec),
      ...labelOfAccess(spec),
      ...(given.logDriver && { [label.logDriver]: labelOfDriver(given.logDriver) }),
      ...(given.gpus && { [label.gpus]: given.gpus.join(",") }),
    },
    ExposedPorts: Object.fromEntries(bridged(spec).map((port) => [exposed(port), {}])),
    ...processOf({ ...(given.home && { workdir: given.home }), ...spec.container }),
    ...endpointOf(spec, place, containerName(spec.id)),
    HostConfig: hostConfigOf(spec, place, given),
  });
}

/**
 * A one-off's command also replaces the entrypoint, which may be the job's own work. Its output goes
 * to its client alone, because a console shows data that those who read logs must not see.
 */
function asOneOff(spec: TaskSpec, options: ContainerCreateOptions): ContainerCreateOptions {
  const { tty, stdin } = oneOffOf(spec) ?? {};
  if (tty === undefined) return options;
  const { Cmd: command, HostConfig: host, ...others } = options;
  return {
    ...others,
    Entrypoint: command,
    Tty: tty,
    OpenStdin: stdin,
    StdinOnce: stdin,
    HostConfig: { ...host, Init: true, LogConfig: { Type: "none", Config: {} } },
  };
}

function labelOfAccess({ provision }: TaskSpec): Record<string, string> {
  const { owner = "", mode = "" } = provision?.secretAccess ?? {};
  return owner + mode === "" ? {} : { [label.secretAccess]: `${owner}:${mode}` };
}

/** The process' user, host name, program, working directory and stop signal. */
function processOf(options: ContainerOptions): ContainerCreateOptions {
  const { user, hostname, entrypoint, workdir, stopSignal } = options;
  return {
    ...(user === undefined ? {} : { User: user }),
    ...(hostname === undefined ? {} : { Hostname: hostname }),
    ...(entrypoint === undefined ? {} : { Entrypoint: [...entrypoint] }),
    ...(workdir === undefined ? {} : { WorkingDir: workdir }),
    ...(stopSignal === undefined ? {} : { StopSignal: `SIG${stopSignal}` }),
  };
}

/**
 * The names that Mesos and Marathon use, so that images made for them run unchanged. The task's own
 * `env` takes precedence. `HOST` and `PORT` are set on the host's network only: many programs
 * listen on them, but behind a bridge a program does not have the node's address and must listen on
 * its container port. Marathon sets them there too, and `marathonVariables` asks for that.
 */
function environmentOf(spec: TaskSpec, place: NodePlace): Record<string, string> {
  const isAsMarathon = spec.container?.marathonVariables === true;
  const hasHost = isAsMarathon || spec.network === "host";
  const ports = spec.ports.flatMap((port, index) => [
    ...(isAsMarathon ? [[`PORT_${port.containerPort}`, String(port.hostPort)] as const] : []),
    [`PORT${index}`, String(port.hostPort)] as const,
    [`PORT_${port.name.toUpperCase().replaceAll("-", "_")}`, String(port.hostPort)] as const,
  ]);
  const [first] = spec.ports;
  const service = spec.labels[taskLabels.service];
  return {
    COVEY_TASK_ID: spec.id,
    COVEY_NODE: place.node,
    ...(service === undefined ? {} : { COVEY_SERVICE: service }),
    ...(spec.member !== undefined && { COVEY_MEMBER: String(spec.member) }),
    MESOS_TASK_ID: spec.id,
    COVEY_ADDRESS: place.address,
    ...(hasHost && { HOST: place.address }),
    ...(first && { PORTS: spec.ports.map(({ hostPort }) => hostPort).join(",") }),
    ...(first && hasHost && { PORT: String(first.hostPort) }),
    ...Object.fromEntries(ports),
    ...spec.env,
    ...secretVariablesOf(spec),
  };
}

function secretVariablesOf({ provision }: TaskSpec): Record<string, string> {
  const { secrets = [], secretEnv = [] } = provision ?? {};
  const variables = secrets.filter(({ name }) => secretEnv.includes(name));
  return Object.fromEntries(variables.map(({ name, value }) => [name, value]));
}

/** If a node runs out of memory, the kernel first takes it from containers above their reservation. */
function memoryOf(spec: TaskSpec): HostConfig {
  const { memMiB, memLimitMiB = memMiB } = spec;
  const bytesOf = (amountMiB: number): number => Math.max(amountMiB, minMemoryMiB) * mebibyte;
  return {
    Memory: bytesOf(memLimitMiB),
    /** Equal to `Memory`: no swap. */
    MemorySwap: bytesOf(memLimitMiB),
    ...(memLimitMiB > memMiB && { MemoryReservation: bytesOf(memMiB) }),
    OomScoreAdj: oomScoreAdjOf(spec),
  };
}

function hostConfigOf(spec: TaskSpec, place: NodePlace, given: Given): HostConfig {
  const options = spec.container ?? {};
  return {
    /**
     * An image's program that runs as PID 1 neither reaps processes nor reacts to TERM unless it
     * was written to do so. Docker's init does both.
     */
    Init: options.init ?? !given.ownInit,
    ...(options.cpuHardLimit === false ? {} : { NanoCpus: Math.round(spec.cpus * 1e9) }),
    CpuShares: Math.max(2, Math.round(spec.cpus * 1024)),
    ...memoryOf(spec),
    PidsLimit: options.pidsLimit ?? containerDefaults.pidsLimit,
    RestartPolicy: { Name: "no" },
    NetworkMode: dockerNetworkOf(spec, place),
    PortBindings: Object.fromEntries(
      bridged(spec).map((port) => [
        exposed(port),
        [{ HostIp: place.address, HostPort: String(port.hostPort) }],
      ]),
    ),
    ...resolverOf(spec, place),
    ...hostsOf(spec, place),
    ...logConfigOf(spec, given),
    ...rightsOf(options, given),
    ...kernelOf(options),
    ...devicesOf(options, given),
    ...mountsOf(options, given, spec.provision?.sandbox !== undefined),
  };
}

function kernelOf({ sysctls, runtime }: ContainerOptions): HostConfig {
  return {
    ...(sysctls && {
      Sysctls: Object.fromEntries(sysctls.map(({ name, value }) => [name, value])),
    }),
    ...(runtime !== undefined && { Runtime: runtime }),
  };
}

/** If a log driver sends the output away, Docker keeps a copy of a fixed size for `covey logs`. */
function logConfigOf({ id, container }: TaskSpec, given: Given): HostConfig {
  const ofNode = given.logDriver && driverOfTask(given.logDriver, id);
  const { logs = containerDefaults.logs, logDriver = ofNode } = container ?? {};
  const { name, options } = logDriver ?? { name: "json-file", options: [] };
  const Config = {
    ...Object.fromEntries(options.map((option) => [option.name, option.value])),
    ...(writesFile(name) && {
      "max-size": `${logs.maxSizeMiB}m`,
      "max-file": String(logs.maxFiles),
      // The driver `local` compresses by default, and Docker refuses that for a single file.
      ...(logs.maxFiles === 1 && { compress: "false" }),
    }),
  };
  return { LogConfig: { Type: name, Config } };
}

function rightsOf(options: ContainerOptions, { openFiles }: Given): HostConfig {
  const { capAdd, capDrop = [], readOnlyRoot } = options;
  // With raw sockets, a container could forge its neighbours' packets and read those of its bridge.
  const isDecided = [...(capAdd ?? []), ...capDrop].some(
    (one) => one === "NET_RAW" || one === "ALL",
  );
  const ulimits = [...(options.ulimits ?? [])];
  if (openFiles !== undefined && !ulimits.some(({ name }) => name === "nofile"))
    ulimits.push({ name: "nofile", soft: openFiles, hard: openFiles });
  return {
    ...(readOnlyRoot === undefined ? {} : { ReadonlyRootfs: readOnlyRoot }),
    ...(capAdd && { CapAdd: [...capAdd] }),
    CapDrop: isDecided ? [...capDrop] : [...capDrop, "NET_RAW"],
    ...(ulimits.length > 0 && {
      Ulimits: ulimits.map(({ name, soft, hard }) => ({ Name: name, Soft: soft, Hard: hard })),
    }),
  };
}

/**
 * Nvidia's runtime adds its driver's libraries to the container. Other GPUs are ordinary devices.
 */
function devicesOf({ devices = [] }: ContainerOptions, { gpus = [] }: Given): HostConfig {
  const nvidia = gpus.filter((id) => !isDevicePath(id));
  const paths = new Set([...devices, ...gpus.filter(isDevicePath)]);
  return {
    ...(paths.size > 0 && {
      Devices: [...paths].map((path) => ({
        PathOnHost: path,
        PathInContainer: path,
        CgroupPermissions: "rwm",
      })),
    }),
    ...(nvidia.length > 0 && {
      DeviceRequests: [{ Driver: "nvidia", DeviceIDs: nvidia, Capabilities: [["gpu"]] }],
    }),
  };
}

function isDevicePath(gpu: string): boolean {
  return gpu.startsWith("/");
}

function mountsOf(
  { volumes = [], tmpfs, shmMiB }: ContainerOptions,
  { files = [], volumes: persistent = [], artifacts = [] }: Given,
  sandboxed: boolean,
): HostConfig {
  const mounts = [...volumes, ...persistent, ...artifacts, ...files];
  const taken = [...mounts.map(({ target }) => target), ...(tmpfs ?? []).map(({ path }) => path)];
  const sandbox = sandboxed && !taken.includes(sandboxDirectory);
  return {
    ...(shmMiB === undefined ? {} : { ShmSize: shmMiB * mebibyte }),
    ...(tmpfs && {
      Tmpfs: Object.fromEntries(
        tmpfs.map(({ path, sizeMiB, options = [] }) => [
          path,
          [`size=${sizeMiB}m`, ...options].join(","),
        ]),
      ),
    }),
    // Not `Binds`: with those the engine makes a directory of its own where the source is missing.
    ...((sandbox || mounts.length > 0) && {
      Mounts: [
        ...(sandbox ? [namelessVolume(sandboxDirectory)] : []),
        ...mounts.map(({ source, target, readOnly }) => ({
          Type: isVolumeName(source) ? ("volume" as const) : ("bind" as const),
          Source: source,
          Target: target,
          ReadOnly: readOnly,
        })),
      ],
    }),
  };
}

/** The engine makes it with the container, and removes it with that. */
function namelessVolume(target: string): NonNullable<HostConfig["Mounts"]>[number] {
  return { Type: "volume", Source: "", Target: target };
}

function bridged(spec: TaskSpec): TaskSpec["ports"] {
  return spec.network === "host" ? [] : spec.ports;
}

function exposed(port: TaskSpec["ports"][number]): string {
  return `${port.containerPort}/${port.protocol}`;
}

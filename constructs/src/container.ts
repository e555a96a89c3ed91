import type { ServiceContainer } from "./generated/service";
import { itemsOf, isLate, knownOf, listOf, mapOf, whenKnown } from "./late";
import type { Late } from "./late";
import type { Size } from "./size";

/** A part of the node's file system, or a Docker volume, that the container can use. */
export interface Volume {
  /**
   * An absolute path that exists on every node with an instance, or the name of a Docker volume. A
   * missing volume is created, and no volume is ever removed.
   */
  readonly source: string;
  /** An absolute path in the container. */
  readonly target: string;
  /** Mounts it read-only. @default false */
  readonly readOnly?: boolean | Late;
}

/** Options for Docker alone. The defaults suit most images. */
export interface ContainerOptions {
  /** `USER` or `USER:GROUP`, by name or number. @default the image's */
  readonly user?: string;
  /** Makes the image's files read-only. @default false */
  readonly readOnlyRoot?: boolean | Late;
  /** Capabilities in addition to Docker's own, such as `NET_ADMIN`, or `ALL`. @default none */
  readonly capAdd?: readonly string[];
  /** Capabilities to remove, or `ALL`. @default none */
  readonly capDrop?: readonly string[];
  /** Kernel limits for each process; -1 means no limit. @default Docker's */
  readonly ulimits?: readonly {
    readonly name: string;
    readonly soft: number;
    readonly hard: number;
  }[];
  /** Size of `/dev/shm`. @default 64 MiB */
  readonly shm?: Size;
  /** The most processes and threads. @default 4096 */
  readonly pidsLimit?: number;
  /**
   * True: an instance gets no more than its `cpus`, even while other processors are idle.
   * @default false
   */
  readonly cpuHardLimit?: boolean | Late;
  /**
   * Sets `HOST`, `PORT` and `PORT_<container port>` behind a bridge too, as Marathon does.
   * @default false
   */
  readonly marathonVariables?: boolean | Late;
  /**
   * Kernel parameters that each container has for itself, such as `net.core.somaxconn`.
   * @default Docker's
   */
  readonly sysctls?: Readonly<Record<string, string>>;
  /** A runtime that Docker has on the nodes, such as `runsc`. @default Docker's */
  readonly runtime?: string;
  /**
   * Directories in memory, path to size. Their content counts as the instance's memory.
   * @default none
   */
  readonly tmpfs?: Readonly<Record<string, Size>>;
  /**
   * Mount options for paths of `tmpfs`, such as `{ "/run": ["exec", "mode=1777", "uid=1000"] }`.
   * @default Docker's: noexec, nosuid and nodev
   */
  readonly tmpfsOptions?: Readonly<Record<string, readonly string[]>>;
  /** Paths of the node and Docker volumes to mount. @default none */
  readonly volumes?: readonly Volume[];
  /** Devices of the node, such as `/dev/fuse`. @default none */
  readonly devices?: readonly string[];
  /** Names and their IP addresses, for `/etc/hosts`. @default none */
  readonly extraHosts?: Readonly<Record<string, string>>;
  /** The container's host name. @default chosen by Docker, different for each instance */
  readonly hostname?: string;
  /**
   * Names that lead to the container's own address, at any port. Only this container sees them.
   * @default none
   */
  readonly aliases?: readonly string[];
  /** DNS search domains that are tried before `service.consul`. @default none */
  readonly dnsSearch?: readonly string[];
  /** A Docker network that exists on every node, instead of the node's own. @default the node's */
  readonly network?: string;
  /** The program that gets `command` as its arguments. @default the image's */
  readonly entrypoint?: readonly string[];
  /** The working directory. @default the image's */
  readonly workdir?: string;
  /** The signal that asks the process to end, such as `QUIT`. @default the image's, or TERM */
  readonly stopSignal?: string;
  /** Docker's own init as process 1. @default true */
  readonly init?: boolean | Late;
  /**
   * How much of the output is kept. With a log driver that sends it away, Docker always keeps 5 files of 20 MB.
   * @default 3 files of 10 MiB
   */
  readonly logs?: { readonly maxSize: Size; readonly maxFiles: number };
  /**
   * Where Docker sends the output. `covey logs` works with every driver.
   * @default the cluster's `logs.driver`, or else a file of the node
   */
  readonly logDriver?: {
    readonly name: string;
    readonly options?: Readonly<Record<string, string>>;
  };
}

/**
 * The options as configuration of the Terraform resource.
 * @throws Error for a path that is not absolute, two mounts at the same path, or options without a tmpfs
 */
export function containerConfig(title: string, options: ContainerOptions): ServiceContainer {
  checkMounts(title, options);
  const { shm, tmpfs, tmpfsOptions, volumes, ...others } = options;
  const { logs, ulimits, extraHosts, sysctls, aliases, ...words } = others;
  const { capAdd, capDrop, stopSignal, devices, dnsSearch, entrypoint, logDriver, ...same } = words;
  return {
    ...same,
    ...(capAdd && { capAdd: capabilities(listOf("capAdd", capAdd)) }),
    ...(capDrop && { capDrop: capabilities(listOf("capDrop", capDrop)) }),
    ...(stopSignal !== undefined && { stopSignal: withoutPrefix("SIG", stopSignal) }),
    ...(devices && { devices: listOf("devices", devices) }),
    ...(dnsSearch && { dnsSearch: listOf("dnsSearch", dnsSearch) }),
    ...(entrypoint && { entrypoint: listOf("entrypoint", entrypoint) }),
    ...(ulimits && { ulimits: itemsOf(ulimits) }),
    ...mapsConfig({ extraHosts, sysctls }),
    ...(shm && { shmMib: shm.toMebibytes() }),
    ...(aliases && { aliases: listOf("aliases", aliases) }),
    ...tmpfsConfig(title, { tmpfs, tmpfsOptions }),
    ...(volumes && { volumes: itemsOf(volumes) }),
    ...outputConfig({ logs, logDriver }),
  };
}

function tmpfsConfig(
  title: string,
  { tmpfs, tmpfsOptions = {} }: Given<"tmpfs" | "tmpfsOptions">,
): ServiceContainer {
  const stray = Object.keys(tmpfsOptions).find((path) => tmpfs?.[path] === undefined);
  if (stray !== undefined)
    throw new Error(
      `${title}: tmpfsOptions has the path '${stray}', but tmpfs does not; add it to tmpfs with its size`,
    );
  if (!tmpfs) return {};
  return {
    tmpfs: Object.entries(tmpfs).map(([path, size]) => ({
      path,
      sizeMib: size.toMebibytes(),
      ...(tmpfsOptions[path] && { options: listOf(`tmpfsOptions["${path}"]`, tmpfsOptions[path]) }),
    })),
  };
}

function mapsConfig({ extraHosts, sysctls }: Given<"extraHosts" | "sysctls">): ServiceContainer {
  return {
    ...(extraHosts && { extraHosts: mapOf(extraHosts) }),
    ...(sysctls && { sysctls: mapOf(sysctls) }),
  };
}

function capabilities(names: readonly string[]): string[] {
  return whenKnown(names, (known) => known.map((one) => withoutPrefix("CAP_", one)));
}

/** The kernel's documentation uses the names with this prefix, Docker without it. */
function withoutPrefix(prefix: string, name: string): string {
  return name.startsWith(prefix) ? name.slice(prefix.length) : name;
}

function outputConfig({
  logs,
  logDriver,
}: Given<"logs" | "logDriver">): Pick<ServiceContainer, "logs" | "logDriver"> {
  return {
    ...(logDriver && {
      logDriver: { name: logDriver.name, options: mapOf(logDriver.options) },
    }),
    ...(logs && { logs: { maxSizeMib: logs.maxSize.toMebibytes(), maxFiles: logs.maxFiles } }),
  };
}

type Given<Keys extends keyof ContainerOptions> = {
  readonly [K in Keys]: ContainerOptions[K] | undefined;
};

function checkMounts(title: string, { tmpfs = {}, volumes = [] }: ContainerOptions): void {
  const mounts = isLate(volumes) ? [] : volumes;
  const targets = knownOf([...Object.keys(tmpfs), ...mounts.map(({ target }) => target)]);
  const paths = knownOf(mounts.map(({ source }) => source)).filter((path) => path.includes("/"));
  for (const path of [...targets, ...paths])
    if (!path.startsWith("/"))
      throw new Error(`${title}: path '${path}' must be absolute, beginning with '/'`);
  const twice = targets.find((target, index) => targets.indexOf(target) !== index);
  if (twice !== undefined) throw new Error(`${title}: two mounts have the target '${twice}'`);
}

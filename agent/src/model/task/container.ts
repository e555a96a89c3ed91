import type { StoredOf } from "../definition/field";
import { choice, flag, list, object, pairs, text, whole } from "../definition/field";
import { readOptional } from "../definition/read";
import { containerLimits as limits } from "./limits";

/** Each rule completes the sentence "must be ...". */
export const containerPatterns = {
  envName: {
    regex: /^[^=\0]{1,1024}$/,
    rule: "1 to 1024 characters other than '=', which ends a name, and NUL",
  },
  path: { regex: /^(?!.*\/\.\.(\/|$))\/[^\0]{0,1023}$/, rule: "an absolute path without '..'" },
  target: {
    regex: /^(?!.*\/\.\.(\/|$))\/[^\0]{1,1023}$/,
    rule: "an absolute path without '..', other than '/'",
  },
  volume: {
    regex: /^(?!.*\/\.\.(\/|$))(\/[^\0]{0,1023}|[A-Za-z0-9][A-Za-z0-9_.-]{1,127})$/,
    rule: "an absolute path without '..', or the name of a Docker volume: 2 to 128 of A-Z, a-z, 0-9, '_', '.' and '-', beginning with a letter or digit",
  },
  device: { regex: /^\/dev\/(?!.*\.\.)[^\0:]{1,250}$/, rule: "a path below /dev" },
  /** A GPU of a node, as the node's configuration names it. */
  gpu: {
    regex: /^(\d{1,2}|(GPU|MIG)-[0-9A-Za-z/-]{1,90}|\/dev\/(?!.*\.\.)[\w./-]{1,90})$/,
    rule: "an index, a UUID such as GPU-8f3c1f0e-..., or a device such as /dev/dri/renderD128",
  },
  user: {
    regex: /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,63})?$/,
    rule: "a user's name or number, or USER:GROUP",
  },
  capability: {
    regex: /^(?!CAP_)[A-Z][A-Z_]{1,40}$/,
    rule: "a capability without CAP_, such as NET_ADMIN, or ALL",
  },
  hostName: {
    regex: /^(?=.{1,253}$)[A-Za-z0-9]([A-Za-z0-9-]{0,62})(\.[A-Za-z0-9][A-Za-z0-9-]{0,62})*$/,
    rule: "a host's name: letters, digits, '-' and '.'",
  },
  /** The name of a link, or an alias. Compose allows underscores in them. */
  linkName: {
    regex: /^(?=.{1,253}$)(?![\d.]+$)\w[\w-]{0,62}(\.\w[\w-]{0,62})*$/,
    rule: "a host's name: letters, digits, '_', '-' and '.', and no IP address",
  },
  tmpfsOption: {
    regex:
      /^(r[ow]|(no)?(exec|suid|dev|(dir|rel|strict)?atime)|mode=0?[0-7]{1,4}|[ug]id=\d{1,10}|nr_inodes=\d{1,10}[kKmMgG]?)$/,
    rule: "ro, rw, mode=OCTAL, uid=NUMBER, gid=NUMBER, nr_inodes=NUMBER, or one of exec, suid, dev, atime, diratime, relatime and strictatime, with or without 'no' before it",
  },
  logDriver: {
    regex: /^(?!none$)[a-z0-9][\w./:-]{0,127}$/,
    rule: "a log driver of Docker's, such as syslog or journald; 'none' would leave nothing for covey logs",
  },
  logOption: {
    regex: /^[a-z][\w-]{0,63}$/,
    rule: "an option of the log driver, such as syslog-address",
  },
  /** The kernel keeps these for each namespace, so they do not change the node. */
  sysctl: {
    regex:
      /^(net\.[\w.-]{1,120}|fs\.mqueue\.\w{1,40}|kernel\.(msg(max|mnb|mni)|sem|shm(all|max|mni|_rmid_forced)))$/,
    rule: "a kernel parameter that each container has for itself: net.*, fs.mqueue.*, kernel.msg*, kernel.sem or kernel.shm*",
  },
  runtime: {
    regex: /^[A-Za-z0-9][\w.-]{0,127}$/,
    rule: "the name of a runtime of Docker's, such as runsc or io.containerd.wasmedge.v1",
  },
  network: {
    regex: /^(?!(host|bridge|default)$)[A-Za-z0-9][A-Za-z0-9_.-]{0,127}$/,
    rule: "the name of a Docker network that someone made on the nodes, or none; for the node's own network there is `network`",
  },
} as const;
const patterns = containerPatterns;

export const ulimitNames = [
  "core",
  "cpu",
  "data",
  "fsize",
  "locks",
  "memlock",
  "msgqueue",
  "nice",
  "nofile",
  "nproc",
  "rss",
  "rtprio",
  "rttime",
  "sigpending",
  "stack",
] as const;

export const stopSignals = [
  "ABRT",
  "HUP",
  "INT",
  "KILL",
  "QUIT",
  "TERM",
  "USR1",
  "USR2",
  "WINCH",
] as const;

const capability = text({ pattern: patterns.capability });
const hostName = text({ pattern: patterns.hostName });

/**
 * Options for the container engine alone: neither master nor framework reads them. All are
 * optional, with defaults from the engine or from Covey.
 */
export const containerFields = {
  user: text({
    optional: true,
    wire: 1,
    pattern: patterns.user,
    says: "The user that runs the process, `USER` or `USER:GROUP`, by name or number.",
  }),
  readOnlyRoot: flag({
    optional: true,
    wire: 2,
    says: "Makes the image's files read-only; `tmpfs` and `volumes` stay writable.",
  }),
  capAdd: list({
    optional: true,
    wire: 3,
    of: capability,
    max: limits.capabilities,
    says: "Further capabilities, such as `NET_ADMIN`, or `ALL`. A container has Docker's defaults without `NET_RAW`.",
  }),
  capDrop: list({
    optional: true,
    wire: 4,
    of: capability,
    max: limits.capabilities,
    says: "Capabilities to take away, or `ALL`.",
  }),
  ulimits: list({
    optional: true,
    wire: 5,
    max: ulimitNames.length,
    of: object({
      fields: {
        name: choice({ wire: 1, words: ulimitNames, says: "Which limit." }),
        soft: whole({
          wire: 2,
          wireType: "sint64",
          min: -1,
          max: 1e15,
          says: "The limit at the start; -1 means unlimited.",
        }),
        hard: whole({
          wire: 3,
          wireType: "sint64",
          min: -1,
          max: 1e15,
          says: "How far the process may raise it; -1 means unlimited.",
        }),
      },
    }),
    says: "Limits that the kernel sets for one process (`ulimit`).",
  }),
  shmMiB: whole({
    optional: true,
    wire: 6,
    min: 1,
    max: limits.memoryMiB,
    says: "Size of `/dev/shm`. Default: 64.",
  }),
  pidsLimit: whole({
    optional: true,
    wire: 7,
    min: 2,
    max: limits.pids,
    says: "The most processes and threads. Default: 4096.",
  }),
  cpuHardLimit: flag({
    optional: true,
    wire: 21,
    says: "`true` holds it to its `cpus`, even while processors are idle. Otherwise it may use the idle ones; when all are busy, each container gets its share. Default: false.",
  }),
  marathonVariables: flag({
    optional: true,
    unless: false,
    wire: 22,
    says: "Sets `HOST`, `PORT` and `PORT_<container port>` behind a bridge too, as Marathon does. They name the node's address and ports, on which the process cannot listen.",
  }),
  sysctls: pairs({
    optional: true,
    wire: 23,
    names: ["name", "value"],
    keys: patterns.sysctl,
    of: text({ min: 1, max: 256 }),
    max: limits.listed,
    says: "Kernel parameters of the container, such as `net.core.somaxconn`. On the node's network, Docker refuses those of `net`.",
  }),
  runtime: text({
    optional: true,
    wire: 24,
    pattern: patterns.runtime,
    says: "The runtime with which Docker starts the container, such as `runsc`. The node must have it. Default: Docker's.",
  }),
  tmpfs: list({
    optional: true,
    wire: 8,
    max: limits.listed,
    of: object({
      fields: {
        path: text({ wire: 1, pattern: patterns.target, says: "The path in the container." }),
        sizeMiB: whole({
          wire: 2,
          min: 1,
          max: limits.memoryMiB,
          says: "Its size; what it holds counts as the instance's memory.",
        }),
        options: list({
          optional: true,
          wire: 3,
          of: text({ pattern: patterns.tmpfsOption }),
          max: limits.tmpfsOptions,
          says: "Mount options, such as `exec` or `uid=1000`. Docker's `noexec`, `nosuid` and `nodev` hold unless their opposite is listed.",
        }),
      },
    }),
    says: "Directories in memory.",
  }),
  volumes: list({
    optional: true,
    wire: 9,
    max: limits.listed,
    of: object({
      fields: {
        source: text({
          wire: 1,
          pattern: patterns.volume,
          says: "A path of the node, which must exist, or the name of a Docker volume, which is made where it is missing and never removed.",
        }),
        target: text({ wire: 2, pattern: patterns.target, says: "The path in the container." }),
        readOnly: flag({ wire: 3, default: false, says: "The container can only read it." }),
      },
    }),
    says: "Paths and Docker volumes of the node, mounted in the container.",
  }),
  devices: list({
    optional: true,
    wire: 10,
    of: text({ pattern: patterns.device }),
    max: limits.listed,
    says: "Devices of the node, under the same path.",
  }),
  extraHosts: pairs({
    optional: true,
    wire: 11,
    names: ["name", "address"],
    keys: patterns.hostName,
    of: text({ min: 1, max: 64 }),
    max: limits.listed,
    says: "Names and their IP addresses, for `/etc/hosts`; `host-gateway` stands for the node.",
  }),
  hostname: text({
    optional: true,
    wire: 12,
    pattern: patterns.hostName,
    max: 63,
    says: "Default: a random one for each instance.",
  }),
  aliases: list({
    optional: true,
    wire: 25,
    of: text({ pattern: patterns.linkName }),
    max: limits.aliases,
    says: "Names that lead to the container's own address, at any port. Only this container sees them.",
  }),
  dnsSearch: list({
    optional: true,
    wire: 13,
    of: hostName,
    max: limits.searchDomains,
    says: "Domains in which names are looked up before `service.consul`.",
  }),
  network: text({
    optional: true,
    wire: 14,
    pattern: patterns.network,
    says: "A Docker network that exists on every node, instead of the usual one. With `none`, the container has only its loopback interface.",
  }),
  entrypoint: list({
    optional: true,
    wire: 15,
    of: text({ max: 4096 }),
    min: 1,
    max: 64,
    says: "Replaces the image's entrypoint; `command` follows it.",
  }),
  workdir: text({
    optional: true,
    wire: 16,
    pattern: patterns.path,
    says: "The directory in which the process starts. Default: the image's.",
  }),
  stopSignal: choice({
    optional: true,
    wire: 17,
    words: stopSignals,
    says: "The signal that asks the process to end, such as `INT`. Default: the image's, or `TERM`.",
  }),
  init: flag({
    optional: true,
    wire: 18,
    says: "Runs Docker's init as process 1, which passes signals on and reaps. Default: true, except where the image brings an init of its own.",
  }),
  logs: object({
    optional: true,
    wire: 19,
    fields: {
      maxSizeMiB: whole({ wire: 1, min: 1, max: limits.logMiB, says: "Size of one file." }),
      maxFiles: whole({ wire: 2, min: 1, max: limits.logFiles, says: "Number of files." }),
    },
    says: "How much output is kept. Default: 3 files of 10 MiB. With a log driver that sends it away, Docker always keeps 5 files of 20 MB.",
  }),
  logDriver: object({
    optional: true,
    wire: 20,
    fields: {
      name: text({ wire: 1, pattern: patterns.logDriver, says: "The driver's name in Docker." }),
      options: pairs({
        wire: 2,
        default: [],
        names: ["name", "value"],
        keys: patterns.logOption,
        of: text({ max: 4096 }),
        max: limits.logOptions,
        says: "What the driver needs, such as `syslog-address`.",
      }),
    },
    says: "Where Docker sends the output, instead of a file. `covey logs` reads a copy that Docker keeps.",
  }),
} as const;

export type ContainerOptions = StoredOf<typeof containerFields>;

/** Covey's defaults for tasks that do not set these options. */
export const containerDefaults = {
  pidsLimit: 4096,
  logs: { maxSizeMiB: 10, maxFiles: 3 },
} as const;

/** Throws Error naming the field. */
export function readContainerOptions(value: unknown): ContainerOptions | undefined {
  return readOptional(containerFields, value, "container");
}

import type { StoredOf } from "../definition/field";
import {
  choice,
  command,
  decimal,
  flag,
  list,
  map,
  object,
  text,
  whole,
} from "../definition/field";
import type { ItemSet } from "../sharing/item-set";
import { noSets } from "../sharing/item-set";
import type { Portion } from "../sharing/portion";
import { portion } from "../sharing/portion";
import type { Resources } from "../sharing/resources";
import { normalisePorts, singlePort } from "../sharing/resources";
import { mountFields } from "../volume/mount";
import { containerFields, containerPatterns } from "./container";
import { askedFields, checkFields } from "./health";
import { taskLimits } from "./limits";
import { jobsRole, taskLabels } from "./task-labels";
import { provisionFields } from "./provision";
import { stopCommandFields } from "./stop";

/**
 * States in which a task has its container, or may get it back: an UNREACHABLE task may return with
 * its node.
 */
export const liveStates = [
  "TASK_STAGING",
  "TASK_STARTING",
  "TASK_RUNNING",
  "TASK_KILLING",
  "TASK_UNREACHABLE",
] as const;
export const endStates = [
  "TASK_FINISHED",
  "TASK_FAILED",
  "TASK_KILLED",
  "TASK_ERROR",
  "TASK_LOST",
  "TASK_DROPPED",
  "TASK_GONE",
  "TASK_GONE_BY_OPERATOR",
  "TASK_UNKNOWN",
] as const;

/** Mesos' names and meaning (include/mesos/v1/mesos.proto, TaskState). */
export const taskStates = [...liveStates, ...endStates] as const;
export type TaskState = (typeof taskStates)[number];

/** Why a task is in its state, for programs; `message` says it for people. */
export const taskReasons = [
  "image-not-found",
  "artifact-failed",
  "port-taken",
  "container-create-failed",
  "container-start-failed",
  "container-exited",
  "container-oom",
  "unhealthy",
  "docker-unavailable",
  "killed-by-framework",
  "node-drained",
  "taken-back",
  "node-lost",
  "framework-removed",
  "invalid-offer",
  "task-invalid",
  "reconciliation",
] as const;
export type TaskReason = (typeof taskReasons)[number];

export const protocols = ["tcp", "udp"] as const;

const dnsNameFields = {
  name: text({
    wire: 1,
    pattern: {
      regex: /^[a-z]([a-z0-9-]{0,13}[a-z0-9])?$/,
      rule: "1 to 15 of a-z, 0-9 and '-', starting with a letter, not ending with '-'",
    },
    says: "Instances are found as `SERVICE--NAME.service.consul`.",
  }),
  check: object({ wire: 2, fields: askedFields, says: "Decides which instances have the name." }),
} as const;

/** Systems give one of these `dnsNames` to the member that their clients use. */
const leadingNames = ["primary", "active", "leader"];

export function leadingNameOf({ dnsNames }: Pick<Template, "dnsNames">): string | undefined {
  return dnsNames?.find(({ name }) => leadingNames.includes(name))?.name;
}

/** While the check of this name in `problems` passes, its output names the program and its version. */
export const versionCheck = "version";

const problemFields = {
  name: text({ ...dnsNameFields.name, says: "The `cause` of the standing problem." }),
  check: object({
    wire: 2,
    fields: askedFields,
    says: "A check of the kind `command`. It runs at most every 5 s. The exit code 2 makes the problem an error, and any other but 0 a warning.",
  }),
} as const;

const loadCommandFields = {
  command: command({
    ...stopCommandFields.command,
    says: "The program and its arguments. It runs in a ready instance's container, finds the path that is asked for in `COVEY_LOAD_PATH`, and prints the report in at most 512 bytes.",
  }),
  timeoutMs: whole({ ...stopCommandFields.timeoutMs, default: 5000, max: 5000 }),
} as const;

/** The image that a version of a service ran when it became good. */
const imageBuildFields = {
  /** Docker's ids. They differ between platforms, and between nodes that build the image themselves. */
  ids: list({ wire: 1, default: [], of: text({}), max: taskLimits.imageIds }),
  /** `sha256:...` in the image's registry. Absent: the image came from no registry. */
  digest: text({ wire: 2, optional: true, unless: "" }),
  /** When the version became good, calendar time. */
  atMs: whole({ wire: 3, wireType: "double", min: 0, max: Number.MAX_SAFE_INTEGER }),
} as const;

export type ImageBuild = StoredOf<typeof imageBuildFields>;

export const usualKillGraceMs = 30_000;

/** Fields that a task takes over unchanged from the service, job or framework that launched it. */
export const templateFields = {
  image: text({
    wire: 3,
    min: 1,
    max: 512,
    says: "The image, as in `docker pull`. Each node pulls it as `pull` says.",
  }),
  imageBuild: object({
    internal: true,
    inPlace: true,
    optional: true,
    wire: 47,
    fields: imageBuildFields,
  }),
  command: command({
    optional: true,
    wire: 4,
    max: taskLimits.commandWords,
    says: "Replaces the image's command, as a list of words.",
  }),
  env: map({
    wire: 5,
    default: {},
    keys: containerPatterns.envName,
    of: text({
      maxBytes: taskLimits.envValueBytes,
      pattern: { regex: /^[^\0]*$/, rule: "text without NUL, which ends a value" },
    }),
    max: taskLimits.envEntries,
    says: "Environment variables of the process.",
  }),
  cpus: decimal({
    wire: 7,
    default: 0.1,
    min: 0.01,
    max: 1024,
    says: "Processors that are reserved for one instance; fractions are allowed. It may also use what others leave idle.",
  }),
  memMiB: whole({
    wire: 8,
    wireType: "double",
    attribute: "memory_mib",
    default: 64,
    min: 4,
    max: taskLimits.memoryMiB,
    says: "Memory that is reserved for one instance: its share. If its node runs short, the instance that is farthest beyond its share ends.",
  }),
  memLimitMiB: whole({
    optional: true,
    wire: 53,
    wireType: "double",
    attribute: "memory_limit_mib",
    min: 4,
    max: taskLimits.memoryMiB,
    says: "An instance may exceed its reserved memory up to this limit while its node has memory to spare. A process that takes more is killed. Default: 1024, or the reserved memory if that is more.",
  }),
  gpus: whole({
    wire: 34,
    wireType: "double",
    default: 0,
    unless: 0,
    min: 0,
    max: taskLimits.gpus,
    says: "Whole GPUs for one instance, which it does not share.",
  }),
  network: choice({
    wire: 10,
    words: ["bridge", "host", "cluster"],
    default: "bridge",
    says: '`"bridge"`: ports are published on the node. `"cluster"`: the same, and the container has an address on the cluster network, so links reach all its ports. `"host"`: the container uses the node\'s own network.',
  }),
  isolated: flag({
    optional: true,
    unless: true,
    wire: 54,
    says: '`false`: the containers reach everything in the cluster, whatever its `isolation`. Only containers with the network `"cluster"` are ever isolated.',
  }),
  cloudMetadata: flag({
    optional: true,
    unless: false,
    wire: 56,
    since: "0.6.0",
    withoutIt: "that agent lets every task reach the metadata service",
    says: "Isolated containers may reach the metadata service of the node's cloud, and so use the machine's role.",
  }),
  links: map({
    optional: true,
    wire: 52,
    keys: containerPatterns.linkName,
    of: text({
      pattern: {
        regex: /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/,
        rule: "the name of a service in the catalog, such as cache or db--primary",
      },
    }),
    max: taskLimits.links,
    says: "A host's name to a service's name. In the container, `NAME:CONTAINER_PORT` reaches a healthy instance of that service on any node.",
  }),
  health: object({
    optional: true,
    wire: 11,
    fields: checkFields,
    says: "Decides whether an instance is healthy. One that fails leaves DNS, and is replaced if it does not recover.",
  }),
  /** `maxFailures` has no effect here. */
  readiness: object({
    optional: true,
    wire: 15,
    fields: checkFields,
    says: "While this check fails, the instance is not in DNS and an update waits, but nothing is replaced.",
  }),
  killGraceMs: whole({
    inPlace: true,
    wire: 12,
    default: usualKillGraceMs,
    min: 0,
    max: 86_400_000,
    says: "Time between the signal to end (TERM) and the one that kills (KILL).",
  }),
  container: object({
    optional: true,
    wire: 14,
    fields: containerFields,
    says: "Options for Docker alone. Each has a default.",
  }),
  /**
   * Terraform and the constructs call them `labels`. A task's own `labels` belong to its framework.
   */
  containerLabels: map({
    optional: true,
    attribute: "labels",
    wire: 37,
    keys: {
      regex: /^(?!covey\.)[^=\0]{1,256}$/,
      rule: "1 to 256 characters without '=', not beginning with 'covey.'",
    },
    of: text({ maxBytes: taskLimits.labelBytes }),
    max: taskLimits.labels,
    says: "Docker labels of the containers, for log shippers and other tools on the nodes.",
  }),
  volumes: list({
    optional: true,
    wire: 38,
    of: object({ fields: mountFields }),
    max: taskLimits.volumes,
    says: "Volumes of the cluster. The container runs on their node. An update ends an instance before it starts the next.",
  }),
  /** The number of an instance of a service with volumes, from 0. */
  member: whole({ internal: true, optional: true, wire: 39, min: 0, max: 10_000 }),
  /** The task is among the first of its version, so its node refuses an image with a `VOLUME` that nothing covers. */
  folderCheck: object({
    internal: true,
    optional: true,
    wire: 55,
    since: "0.6.0",
    withoutIt: "that agent refuses no image for its `VOLUME`",
    fields: { scratch: list({ wire: 1, default: [], of: text({}), max: taskLimits.volumes }) },
  }),
  dnsNames: list({
    optional: true,
    wire: 40,
    of: object({ fields: dnsNameFields }),
    max: taskLimits.dnsNames,
    says: "Further names in DNS, each for the instances that pass its check, such as a database's primary. These checks replace nothing and hold up no update.",
  }),
  mayStop: object({
    optional: true,
    wire: 48,
    fields: stopCommandFields,
    says: "With `volumes`: an update, a drain, a move or a shrink stops a ready instance only when this command exits with 0 in its container. Otherwise it runs again after a second.",
  }),
  beforeStop: object({
    optional: true,
    wire: 49,
    fields: stopCommandFields,
    says: "With `volumes`: hands over the instance's work, as a switchover does, once it may stop. The instance stops when this command exits with 0. It must be safe to repeat.",
  }),
  problems: list({
    optional: true,
    wire: 50,
    of: object({ fields: problemFields }),
    max: taskLimits.problems,
    says: "While one of these checks fails in an instance, its output is a standing problem of the service. They replace nothing and hold up no update.",
  }),
  loadCommand: object({
    optional: true,
    wire: 51,
    fields: loadCommandFields,
    says: "Reports the load for services that scale by a report of this one. Without it, they read the report by HTTP.",
  }),
  consulToken: flag({
    optional: true,
    unless: false,
    wire: 41,
    says: "Instances get a token for Consul's sessions and for keys below a prefix of their own, in the secrets `consul-token`, `consul-prefix` and `consul-url`.",
  }),
  /** Absent if the task's container exists already. */
  provision: object({ optional: true, wire: 32, fields: provisionFields }),
} as const;

type Template = StoredOf<typeof templateFields>;

const templateNames = Object.keys(templateFields) as (keyof Template)[];

/**
 * The fields that the tasks of a service take over unchanged. Unset ones are left out, because each
 * costs memory in every task, and time in every copy of it.
 */
export function templateOf(service: Template): Template {
  const set = templateNames.filter((name) => service[name] !== undefined);
  return Object.fromEntries(set.map((name) => [name, service[name]])) as Template;
}

export interface TaskPort {
  readonly name: string;
  /** The port the process listens on; with host networking equal to `hostPort`. */
  readonly containerPort: number;
  readonly hostPort: number;
  readonly protocol: (typeof protocols)[number];
  /** A firewall leaves the port open. */
  readonly public?: boolean | undefined;
  /** `hostPort` lies outside the node's range, so it is no resource of the node. */
  readonly outside?: true | undefined;
  /** Clients use this port of the node, and packet rules lead them to `hostPort`. */
  readonly front?: number | undefined;
}

/** One container, as a framework launches it: everything that the worker needs to know. */
export interface TaskSpec extends Template {
  readonly id: string;
  /** The framework that launched it: `services`, ... */
  readonly framework: string;
  /** The framework's name for the task, for people. */
  readonly name?: string | undefined;
  /** The role whose share the task counts for. undefined: the framework's only role. */
  readonly role?: string | undefined;
  /**
   * The framework's own labels. Every status repeats them, so that the framework can find its tasks
   * again.
   */
  readonly labels: Readonly<Record<string, string>>;
  readonly diskMiB?: number | undefined;
  /** Items of the node that the task uses exclusively. */
  readonly sets?: readonly ItemSet[] | undefined;
  /** How its resources, ports and volumes are reserved. undefined: they are not. */
  readonly portions?: readonly Portion[] | undefined;
  readonly ports: readonly TaskPort[];
  /** The task's name in the catalog. undefined: it has no entry. */
  readonly catalogName: string | undefined;
  /** On the cluster network. The node chooses it, and tells the master in the task's status. */
  readonly address?: string | undefined;
}

/**
 * The fields that may change while the task runs, because its container does not depend on them.
 */
export type TaskTerms = Pick<TaskSpec, "labels" | "health" | "readiness" | "killGraceMs">;

export function termsOf({ labels, health, readiness, killGraceMs }: TaskTerms): TaskTerms {
  return { labels, health, readiness, killGraceMs };
}

export interface TaskStatus {
  readonly taskId: string;
  readonly state: TaskState;
  /** `unhealthy` with TASK_RUNNING: the task has failed its health check for `replaceAfterMs`, and waits to be replaced. */
  readonly reason: TaskReason | undefined;
  readonly message: string;
  /**
   * The result of all checks, readiness included. undefined: there are none, or they have not run
   * yet.
   */
  readonly healthy: boolean | undefined;
  readonly node: string;
  readonly containerId: string | undefined;
  /** The task's address on the cluster network. */
  readonly address?: string | undefined;
  readonly exitCode: number | undefined;
  /** Wall clock. */
  readonly atMs: number;
  /**
   * The status is sent again until a framework acknowledges it. '': it needs no acknowledgement.
   */
  readonly uuid: string;
}

/** A task as an agent reports it when it attaches, and as the master knows it. */
export interface TaskRecord {
  readonly spec: TaskSpec;
  readonly status: TaskStatus;
}

const terminalStates: ReadonlySet<string> = new Set(endStates);

export function isTerminal(state: TaskState): boolean {
  return terminalStates.has(state);
}

/** The node's resources that a task holds from its launch until it has ended. */
export function taskResources(spec: TaskSpec): Resources {
  const overdraws = taskLabels.overdraws in spec.labels && spec.framework === jobsRole;
  return {
    cpus: overdraws ? 0 : spec.cpus,
    memMiB: overdraws ? 0 : spec.memMiB,
    diskMiB: spec.diskMiB ?? 0,
    gpus: spec.gpus ?? 0,
    ports: rangePortsOf(spec.ports),
    sets: spec.sets ?? noSets,
  };
}

/** The ports that count as resources. */
export function rangePortsOf(ports: readonly TaskPort[]): Resources["ports"] {
  const inside = ports.some((one) => one.outside) ? ports.filter((one) => !one.outside) : ports;
  return normalisePorts(inside.map((one) => singlePort(one.hostPort)));
}

/** The same resources, divided by reservation. */
export function taskPortions(spec: TaskSpec): readonly Portion[] {
  return spec.portions ?? [portion(taskResources(spec))];
}

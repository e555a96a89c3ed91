/**
 * The props by which a program gets out. The provider, the API, Marathon, Chronos and Mesos all lead
 * here. Each function returns the words for its first finding, or undefined.
 */
import { balancerOf } from "../balancer/balancer";
import type { JobSpec } from "../job";
import { chosenPortsOf } from "../node/chosen-ports";
import type { ServiceSpec } from "../service";
import { containerDefaults } from "../task/container";
import type { TaskSpec } from "../task/task";
import { isIsolated } from "../task/task-network";
import type { VolumeSpec } from "../volume/volume";

type Findings = Readonly<Record<string, unknown>>;

/** With these limits, a process can take a processor from all others. */
const priorities: readonly string[] = ["rtprio", "nice"];

/** The container could reach its node's paths, devices or network, or the kernel beyond Docker's defaults. */
export function exitToNode(
  task: Pick<TaskSpec, "network" | "container" | "provision" | "cloudMetadata">,
): string | undefined {
  const { network, container = {}, provision = {} } = task;
  return firstOf({
    'network "host"': network === "host",
    // It tells the machine's keys and user data.
    cloudMetadata: task.cloudMetadata,
    "container.volumes": container.volumes?.length,
    "container.devices": container.devices?.length,
    "container.capAdd": container.capAdd?.length,
    "container.network": (container.network ?? "none") !== "none",
    "container.runtime": container.runtime,
    "container.logDriver": container.logDriver,
    "container.ulimits for priorities": container.ulimits?.some(({ name }) =>
      priorities.includes(name),
    ),
    // The node fetches it, so the file could be any answer that only the node gets.
    "artifacts without sha256": provision.artifacts?.some(({ sha256 }) => sha256 === ""),
  });
}

/**
 * restic runs on the node's network, in an image and with variables that the volume chooses. A storage's
 * service tells the node what to mount.
 */
export function exitOfVolume({
  backup,
  restoreFrom,
  refreshFrom,
  adopt,
  storage,
}: VolumeSpec): string | undefined {
  return firstOf({ backup, restoreFrom, refreshFrom, adopt, storage });
}

/** The program stays in its container, but could reach, take or block what other scopes have. */
export function exitFromScope(
  spec: Partial<ServiceSpec & JobSpec> & Pick<TaskSpec, "network" | "env" | "image">,
  hasNetwork: boolean,
): string | undefined {
  const { container = {}, provision = {}, ports = [] } = spec;
  return firstOf({
    "containers that are not isolated":
      hasNetwork && !isIsolated(spec) && container.network !== "none",
    "ports with a hostPort": ports.some(({ hostPort }) => hostPort !== undefined),
    "ports that are public": ports.some((port) => port.public),
    // The holder of a domain's port 80 answers every challenge, and a load balancer gets all keys.
    certificate: spec.certificate,
    servesDomains: spec.servesDomains,
    // The master calls the server that it names, and leads the names of all scopes to this service.
    dns: spec.dns ?? spec.dnsSecret,
    // The master and the node make these requests, and isolation restricts neither.
    notify: spec.notify,
    artifacts: provision.artifacts?.length,
    // One of them lets a process send from a neighbour's address.
    "container.sysctls": container.sysctls?.length,
    "container.pidsLimit": (container.pidsLimit ?? 0) > containerDefaults.pidsLimit,
    // A quota counts one run of a job.
    'overlap "allow"': spec.overlap === "allow",
    // Docker takes the beginning of any image's id.
    "an image's id": /^(sha256:)?[0-9a-f]+$/.test(spec.image),
    "variables that change the firewall": changesFirewall(spec),
  });
}

export function changesFirewall(marks: Pick<TaskSpec, "env" | "container">): boolean {
  return balancerOf(marks) !== undefined || chosenPortsOf(marks).length > 0;
}

function firstOf(findings: Findings): string | undefined {
  return Object.keys(findings).find((words) => Boolean(findings[words]));
}

import type { TaskSpec } from "../../../model/task/task";
import type { ContainerInfo } from "../messages";
import { TaskRefused } from "../refusal";

export interface TaskNetwork {
  readonly kind: TaskSpec["network"];
  /** A Docker network of the nodes, or `none`. undefined: the usual one of its kind. */
  readonly name: string | undefined;
}

/**
 * Finds the network that Mesos gives to `docker run` (src/docker/docker.cpp). `parameter` is the
 * value of `net` or `network`, by which frameworks replace it. Throws TaskRefused.
 */
export function taskNetwork(
  info: ContainerInfo | undefined,
  parameter: string | undefined,
): TaskNetwork {
  if (info?.type !== "DOCKER") return hostNetwork(info);
  const { port_mappings: mappings = [] } = info.docker ?? {};
  const name = dockerNetwork(info, parameter);
  if (["host", "none"].includes(name) && mappings.length > 0)
    throw new TaskRefused(
      `docker.port_mappings belong to network BRIDGE or USER, and this is ${name.toUpperCase()}`,
    );
  if (name === "host") return { kind: "host", name: undefined };
  return { kind: "bridge", name: name === "bridge" || name === "default" ? undefined : name };
}

function dockerNetwork(info: ContainerInfo, parameter: string | undefined): string {
  const mode = info.docker?.network;
  if (mode === "HOST" && parameter !== undefined && parameter !== "host")
    throw new TaskRefused("docker.network HOST contradicts the parameter 'network'");
  return parameter ?? (mode === "USER" ? userNetwork(info) : (mode ?? "HOST").toLowerCase());
}

/** With Mesos' own containerizer, a NetworkInfo without a name means the node's network. */
function hostNetwork(info: ContainerInfo | undefined): TaskNetwork {
  const networks = info?.network_infos ?? [];
  if (networks.some(({ name = "", port_mappings: ports = [] }) => name !== "" || ports.length > 0))
    throw new TaskRefused(
      "container.network_infos: there are no CNI networks; use type DOCKER with network BRIDGE or USER",
    );
  return { kind: "host", name: undefined };
}

/**
 * Mesos' Docker containerizer reads only the name. Addresses are no wish: frameworks send the entry
 * of a task's status again with its successor.
 */
function userNetwork({ network_infos: networks = [] }: ContainerInfo): string {
  const [{ name = "" } = {}] = networks;
  if (name === "" || networks.length > 1)
    throw new TaskRefused(
      "docker.network USER needs one entry in container.network_infos, with the name of a Docker network of the nodes",
    );
  return name;
}

import type { ContainerOptions } from "../../../model/task/container";
import type { ContainerInfo, LinuxInfo } from "../messages";
import { TaskRefused } from "../refusal";

/** Translates `container.linux_info`. Throws TaskRefused for all that weakens the isolation. */
export function linuxOptions(info: ContainerInfo | undefined): ContainerOptions {
  const { linux_info: linux = {}, type = "MESOS" } = info ?? {};
  const { shm_size: shmMiB = 0 } = linux;
  const refused = refusedField(linux);
  if (refused !== undefined)
    throw new TaskRefused(
      `container.linux_info.${refused} is not supported: each task has its own namespaces and Docker's seccomp profile`,
    );
  return { ...capabilitiesOf(linux, type), ...(shmMiB > 0 && { shmMiB }) };
}

function refusedField(linux: LinuxInfo): string | undefined {
  const { unconfined = false, profile_name: profile = "" } = linux.seccomp ?? {};
  if (linux.share_pid_namespace === true) return "share_pid_namespace";
  if (linux.ipc_mode === "SHARE_PARENT") return "ipc_mode SHARE_PARENT";
  return unconfined || profile !== "" ? "seccomp" : undefined;
}

/**
 * Mesos' own containerizer gives a task exactly the listed capabilities. Its Docker containerizer
 * ignores the list, so frameworks have put there also those that they want to drop.
 */
function capabilitiesOf(linux: LinuxInfo, type: ContainerInfo["type"]): ContainerOptions {
  const set = linux.effective_capabilities ?? linux.capability_info ?? linux.bounding_capabilities;
  if (set === undefined) return {};
  const { capabilities: capAdd = [] } = set;
  if (type === "MESOS") return { capDrop: ["ALL"], ...(capAdd.length > 0 && { capAdd }) };
  if (capAdd.length === 0) return {};
  throw new TaskRefused(
    "container.linux_info: capabilities have no effect with type DOCKER; use cap-add and cap-drop in docker.parameters",
  );
}

import type { TaskContainer } from "../../../ports/connections";
import type { DockerOptions } from "../docker";
import { connectEngine } from "../engine/engine-calls";
import { ownContainer } from "./own-container";

/** Returns a function that finds a task's running container. */
export function runningContainers(
  options: Pick<DockerOptions, "socket" | "cluster" | "node">,
): (taskId: string) => Promise<TaskContainer | undefined> {
  const engine = connectEngine(options);
  return async (taskId) => {
    const info = await ownContainer(engine, options, taskId);
    if (info?.State.Running !== true) return undefined;
    // Unlike /proc/PID/ns/net, the sandbox's file opens without the right to trace the task.
    const { SandboxKey: namespace, Networks: networks } = info.NetworkSettings;
    const addresses = Object.values(networks).map(({ IPAddress }) => IPAddress);
    return { id: info.Id, namespace, addresses };
  };
}

import { healthyTasks } from "../../adapters/consul/catalog/healthy-tasks";
import { connectDockerExec } from "../../adapters/docker/tasks/task-exec";
import { connectDockerOutput } from "../../adapters/docker/tasks/task-output";
import type { TaskOutput } from "../../ports/task-output";
import type { NodePart, PartContext } from "../part";

/** Logs, `exec` and port forwarding for this node's tasks. */
export function taskAccessPart({
  config,
  docker,
  store,
  node,
}: PartContext): NodePart & { readonly output: TaskOutput } {
  const output = connectDockerOutput(docker);
  const forwarding = {
    address: config.address,
    tasks: () => node().tasks(),
    healthy: healthyTasks(store),
  };
  return { output, api: { output, exec: connectDockerExec(docker), forwarding } };
}

import { healthyTasks } from "../../adapters/consul/catalog/healthy-tasks";
import { connectDockerExec } from "../../adapters/docker/tasks/task-exec";
import { connectDockerOutput } from "../../adapters/docker/tasks/task-output";
import { systemClock } from "../../adapters/system/clock";
import { NodeOneOffs } from "../../node/one-offs/one-offs";
import type { TaskOutput } from "../../ports/task-output";
import type { NodePart, PartContext } from "../part";

/** Logs, `exec`, one-offs and port forwarding for this node's tasks. */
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
  const exec = connectDockerExec(docker);
  const oneOffs = new NodeOneOffs({
    attach: (task, streams) => exec.attach(task, streams),
    clock: systemClock,
    stop: (task, reason) => node().failTask(task, reason),
  });
  return {
    output,
    api: { output, exec, oneOffs, forwarding },
    beforeTaskStarts: (spec) => oneOffs.beforeStart(spec),
    taskChanged: (task) => oneOffs.taskChanged(task),
  };
}

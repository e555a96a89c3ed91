/** Decides which task and which of its ports a forwarded connection reaches. */
import { leadingNameOf, type TaskSpec } from "../../model/task/task";
import { sharedPortsOf } from "../../model/task/task-labels";
import type { AgentControl } from "../../ports/control";
import type { PlacedTask } from "../../ports/forwarding";
import { clip, refuse } from "./problems";

export function primaryOf(spec: TaskSpec): string | undefined {
  const leading = leadingNameOf(spec);
  return leading && spec.catalogName && `${spec.catalogName}--${leading}`;
}

/**
 * Every agent chooses the same instance, so that a user's connections share its sessions and caches.
 * The mesh notices a dead node before Consul does. Throws ProblemError.
 */
export function chooseInstance(
  service: string,
  healthy: readonly PlacedTask[],
  agent: Pick<AgentControl, "members">,
): PlacedTask {
  const failing = agent.members().filter(({ status }) => status !== "alive");
  const rank = ({ node }: PlacedTask): number => Number(failing.some(({ name }) => name === node));
  const [chosen] = [...healthy].sort((a, b) => rank(a) - rank(b) || (a.task < b.task ? -1 : 1));
  if (chosen) return chosen;
  throw refuse(
    404,
    "not-found",
    `no healthy instance with a port has the name '${clip(service)}': 'covey services' lists the services, and a task's id from 'covey tasks' also reaches an unhealthy one`,
  );
}

interface TcpPort {
  readonly name?: string;
  readonly port: number;
  readonly hostPort: number;
}

/** Only a port that the task declares can be reached. Throws ProblemError. */
export function portOf(spec: TaskSpec, wanted: string | undefined): TcpPort {
  const all = tcpPortsOf(spec);
  const found = all.find(
    ({ name, port }) => wanted === undefined || wanted === String(port) || wanted === name,
  );
  if (found) return found;
  const names = all.map(({ name, port }) => (name === undefined ? port : `${port} (${name})`));
  const detail =
    all.length === 0
      ? `task '${spec.id}' has no TCP port: add one to its ports`
      : `task '${spec.id}' has no TCP port '${wanted ?? ""}': name one of ${names.join(", ")}, or add it to its ports`;
  throw refuse(400, "bad-request", detail, { field: "port" });
}

function tcpPortsOf({ network, labels, ports }: TaskSpec): TcpPort[] {
  // A framework can set any label, but only a task on the node's network can hold a shared port.
  const shared = network === "host" ? sharedPortsOf(labels) : [];
  return [
    ...shared.map((port) => ({ port, hostPort: port })),
    ...ports
      .filter(({ protocol }) => protocol === "tcp")
      .map(({ name, containerPort, hostPort }) => ({
        name,
        port: containerPort || hostPort,
        hostPort,
      })),
  ];
}

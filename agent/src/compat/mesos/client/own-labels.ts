import type { TaskSpec } from "../../../model/task/task";

/**
 * Labels that begin with `covey.` are refused to external frameworks, so these begin differently.
 */
const own = "services.";
const coveys = "covey.";

/**
 * The fields of a task that its framework needs for decisions, and must know again after a restart.
 */
type Shape = Pick<
  TaskSpec,
  "cpus" | "memMiB" | "gpus" | "ports" | "network" | "health" | "readiness" | "killGraceMs"
>;

export const shapeLabel = `${own}shape`;

export function ownLabels(labels: Readonly<Record<string, string>>): Record<string, string> {
  return renamed(labels, coveys, own);
}

export function shapeOf(spec: TaskSpec): string {
  const { cpus, memMiB, gpus, ports, network, health, readiness, killGraceMs } = spec;
  const shape: Shape = { cpus, memMiB, gpus, ports, network, health, readiness, killGraceMs };
  return JSON.stringify(shape);
}

/**
 * Restores a task from its returned labels, without image, command and environment. The server's
 * own labels are left out.
 */
export function specOf(
  task: Pick<TaskSpec, "id" | "framework">,
  labels: Readonly<Record<string, string>>,
): TaskSpec {
  const { [shapeLabel]: shape, ...others } = labels;
  const said = Object.entries(others).filter(([key]) => !key.startsWith(coveys));
  return {
    ...unknownShape,
    // Written by `shapeOf`, and stored only in the cluster.
    ...(shape === undefined ? {} : (JSON.parse(shape) as Shape)),
    ...task,
    image: "",
    command: undefined,
    env: {},
    labels: renamed(Object.fromEntries(said), own, coveys),
    catalogName: undefined,
  };
}

/** For a task that no node has, of which only the id is known. */
const unknownShape = {
  cpus: 0,
  memMiB: 0,
  ports: [],
  network: "bridge",
  health: undefined,
  killGraceMs: 0,
} as const;

function renamed(
  labels: Readonly<Record<string, string>>,
  from: string,
  to: string,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(labels).map(([key, value]) => [
      key.startsWith(from) ? `${to}${key.slice(from.length)}` : key,
      value,
    ]),
  );
}

/** Tells operators why tasks got TASK_ERROR: in the log, the lists of tasks and `covey why`. */
import type { InvalidTask } from "../../model/sharing/scheduler";
import { mesosTaskId } from "../../model/task/task-names";
import type { TaskSpec, TaskStatus } from "../../model/task/task";
import type { KernelFramework, KernelState } from "./state";
import { countEnding } from "./task-registry";

const errorsKept = 10;
/** A scheduler may repeat a wrong task with every offer, which must not flood the log. */
const logged = { lines: 20, withinMs: 60_000 } as const;

/** Records a task that the API has refused before it had a specification. */
export function noteInvalidTask(
  state: KernelState,
  framework: KernelFramework,
  { id, name, node, message }: InvalidTask,
): void {
  const spec: TaskSpec = { ...nothing, id, name, framework: framework.id };
  const status = state.ownStatus({ id, node }, "TASK_ERROR", "task-invalid", message);
  countEnding(state, framework.id, "TASK_ERROR");
  noteTaskError(state, framework, spec, status);
}

/** Built-in frameworks explain their tasks themselves. */
export function noteTaskError(
  state: KernelState,
  { id: framework, builtIn, roles, errors }: KernelFramework,
  spec: TaskSpec,
  status: TaskStatus,
): void {
  if (builtIn) return;
  // The error may be that a task with this id exists, and that one has not ended.
  if (!state.tasks.has(spec.id))
    state.history.add({ spec, role: spec.role ?? roles[0] ?? "*" }, status);
  const { atMs, node, message } = status;
  const task = mesosTaskId(framework, spec.id);
  errors.latest.unshift({ task, node, atMs, message });
  errors.latest.splice(errorsKept);
  if (Math.abs(atMs - errors.loggedSinceMs) >= logged.withinMs) {
    errors.loggedSinceMs = atMs;
    errors.logged = 0;
  }
  errors.logged += 1;
  if (errors.logged > logged.lines) return;
  const more =
    errors.logged === logged.lines
      ? `; for up to a minute, only \`covey why ${framework}\` shows further errors`
      : "";
  const line = `task '${task}' of framework '${framework}' is TASK_ERROR: ${message}${more}`;
  state.emit({ kind: "note", message: line });
}

const nothing = {
  image: "",
  command: undefined,
  env: {},
  labels: {},
  cpus: 0,
  memMiB: 0,
  ports: [],
  network: "host",
  health: undefined,
  killGraceMs: 0,
  catalogName: undefined,
} as const;

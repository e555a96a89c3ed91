import { newestPart, olderAgents, version } from "../../contract/index";
import type { Portion } from "../../model/sharing/portion";
import { explainLack, subtractPortions, withKnownVolumes } from "../../model/sharing/portion";
import type { TaskSpec, TaskStatus } from "../../model/task/task";
import { taskPortions } from "../../model/task/task";
import { exclusiveConflict, exclusiveName } from "./exclusive";
import { noteTaskError } from "./task-errors";
import { countEnding, addLaunched } from "./task-registry";
import type { KernelFramework, KernelState, KernelTask } from "./state";
import { ownStatus } from "./state";

/** The node where tasks are launched, and the role that their resources count for. */
export interface Place {
  readonly node: string;
  readonly role: string;
}

interface Asked {
  readonly task: TaskSpec;
  readonly rest: readonly Portion[];
  readonly place: Place;
  /** Ids and exclusive names of the tasks planned before this one. */
  readonly planned: Set<string>;
}

/**
 * The task as it will be launched and the remaining resources, or one sentence that says why it
 * cannot be launched.
 */
export function planTask(
  state: KernelState,
  framework: KernelFramework,
  asked: Asked,
): { readonly spec: TaskSpec; readonly rest: readonly Portion[] } | string {
  const { task, rest, planned } = asked;
  const portions = task.portions ? withKnownVolumes(rest, task.portions) : taskPortions(task);
  const mistake = taskProblem(state, framework, asked, portions);
  if (mistake !== undefined) return mistake;
  planned.add(task.id);
  const exclusive = exclusiveName(task);
  if (exclusive !== undefined) planned.add(exclusive);
  const plain = portions.every(({ reservations }) => reservations.length === 0);
  return {
    spec: plain ? task : { ...task, portions },
    rest: subtractPortions(rest, portions),
  };
}

function taskProblem(
  state: KernelState,
  { id: framework, builtIn }: KernelFramework,
  { task, rest, place: { node, role }, planned }: Asked,
  portions: readonly Portion[],
): string | undefined {
  if (task.framework !== framework)
    return `task '${task.id}' names framework '${task.framework}', it is '${framework}'`;
  if (task.role !== undefined && task.role !== role)
    return `task '${task.id}' names role '${task.role}', the offer is for role '${role}'`;
  if (!builtIn && (task.volumes ?? task.consulToken))
    return `task '${task.id}' asks for the cluster's volumes or a Consul token, which only built-in frameworks get`;
  const clash = conflictOf(state, task, planned) ?? versionProblem(state, framework, task, node);
  if (clash !== undefined) return clash;
  const lack = explainLack(rest, portions);
  return lack === undefined
    ? mountProblem(task, portions)
    : `the offer does not cover task '${task.id}': ${lack}`;
}

/**
 * Why the agents are too old for this task. The node's agent would ignore fields it does not know,
 * and an older master could not read the task. Tasks of built-in frameworks depend on the node's
 * agent only: their specification is already stored, so an older agent elsewhere must not stop
 * them.
 */
function versionProblem(
  state: KernelState,
  framework: string,
  task: TaskSpec,
  on: string,
): string | undefined {
  const isBuiltIn = state.frameworks.get(framework)?.builtIn === true;
  // An agent of the master's version knows all parts, so the task need not be searched.
  if (isBuiltIn && state.nodes.get(on)?.info?.version === version) return undefined;
  const part = newestPart("services", task);
  if (!part) return undefined;
  const asked = isBuiltIn ? [state.nodes.get(on)] : [...state.nodes.values()];
  const why = olderAgents(
    part,
    asked.flatMap((node) => node?.info ?? []),
  );
  return why && `task '${task.id}' is not launched: ${why}`;
}

function mountProblem(task: TaskSpec, portions: readonly Portion[]): string | undefined {
  if (!task.portions) return undefined;
  for (const [index, { volume }] of portions.entries()) {
    const wanted = task.portions[index]?.volume;
    if (volume && wanted && (volume.path !== wanted.path || volume.readOnly !== wanted.readOnly))
      return `volume '${volume.id}' is mounted as it was created, at '${volume.path}'${volume.readOnly === true ? " to read" : ""}`;
  }
  return undefined;
}

/** Why the task conflicts with another one that exists or is `planned`. */
export function conflictOf(
  state: KernelState,
  task: TaskSpec,
  planned: ReadonlySet<string> = new Set(),
): string | undefined {
  if (state.tasks.has(task.id) || planned.has(task.id))
    return `a task '${task.id}' already exists: task ids must be unique`;
  const exclusive = exclusiveName(task);
  if (exclusive === undefined) return undefined;
  return planned.has(exclusive)
    ? `only one task of '${exclusive}' may run at a time, not two`
    : exclusiveConflict(state, exclusive);
}

export function launch(state: KernelState, { node, role }: Place, spec: TaskSpec): void {
  addLaunched(state, new LaunchedTask(spec, node, role, state.at.wallMs));
  state.tellAgent(node, { kind: "launch", term: state.term, spec });
}

export function refuseTask(
  state: KernelState,
  framework: KernelFramework,
  spec: TaskSpec,
  why: {
    readonly node: string;
    readonly state: "TASK_DROPPED" | "TASK_ERROR";
    readonly reason: "invalid-offer" | "task-invalid";
    readonly message: string;
  },
): void {
  const task = { id: spec.id, node: why.node };
  countEnding(state, framework.id, why.state);
  const status = state.ownStatus(task, why.state, why.reason, why.message);
  if (why.state === "TASK_ERROR") noteTaskError(state, framework, spec, status);
  state.tellFramework(framework.id, { kind: "update", status, spec });
}

/**
 * A task that this master has launched. Its first status is created on demand. Hardly anybody asks
 * for it before the agent reports, and with a million tasks these objects would take an eighth of
 * the memory.
 */
class LaunchedTask implements KernelTask {
  unreachable = false;
  kill: KernelTask["kill"] = undefined;

  constructor(
    public spec: TaskSpec,
    readonly node: string,
    readonly role: string,
    /** The agent's last status. Before the first one: the time of the launch (calendar time). */
    private heard: TaskStatus | number,
  ) {}

  get status(): TaskStatus {
    const { heard, spec, node } = this;
    if (typeof heard !== "number") return heard;
    return ownStatus({ id: spec.id, node }, heard, { state: "TASK_STAGING", message: "launched" });
  }

  set status(status: TaskStatus) {
    this.heard = status;
  }
}

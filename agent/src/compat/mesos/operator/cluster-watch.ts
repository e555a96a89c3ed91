import { mesosTaskState } from "../../../model/task/task-names";
import type { ListedTask } from "../../../ports/control/figures";
import type { SchedulerCluster } from "../../../ports/control/scheduler-door";
import { agentsByName } from "./get-agents";
import { frameworkOf, frameworksOf } from "./get-frameworks";
import { type Addresses, addressesOf, statusOf, taskOf } from "./get-tasks";

/**
 * The most tasks in the first event, and the most that are added at one look; the others follow.
 */
const tasksAtOnce = 1000;

interface Told {
  readonly text: string;
  readonly of: ReturnType<typeof frameworkOf>;
}

/** One operator's picture of the cluster: reports the changes since the last look as events. */
export class ClusterWatch {
  private agents: ReadonlySet<string> = new Set();
  private frameworks: ReadonlyMap<string, Told> = new Map();
  private readonly tasks = new Map<string, string>();
  private addresses: Addresses = new Map();
  /** Number of the last reported change. */
  private told: number | undefined;

  constructor(private readonly cluster: Pick<SchedulerCluster, "agent" | "master">) {}

  /** The first event: all agents and frameworks, and the first tasks. */
  subscribed(heartbeatSeconds: number): object {
    const added = [...this.changes()];
    const of = (type: string, part: string, what: string): object[] =>
      added.flatMap((event) =>
        "type" in event && event.type === type
          ? [(event as Record<string, Record<string, object>>)[part]?.[what] ?? {}]
          : [],
      );
    return {
      type: "SUBSCRIBED",
      subscribed: {
        get_state: {
          get_tasks: { tasks: of("TASK_ADDED", "task_added", "task") },
          get_executors: {},
          get_frameworks: frameworksOf(this.cluster),
          get_agents: { agents: of("AGENT_ADDED", "agent_added", "agent") },
        },
        heartbeat_interval_seconds: heartbeatSeconds,
      },
    };
  }

  /** Throws ControlError if this agent is no longer the master, or cannot tell yet. */
  *changes(): Generator<object> {
    const { master } = this.cluster;
    const { tasks, changes, nodes } = master.inventory();
    this.addresses = addressesOf(nodes);
    yield* this.changedAgents();
    yield* this.changedFrameworks();
    const { told } = this;
    this.told = changes.at(-1)?.number ?? told ?? 0;
    // Changes before the first look are not reported.
    if (told !== undefined)
      for (const change of changes) if (change.number > told) yield* this.changedTask(change);
    yield* this.changedTasks(tasks);
  }

  private *changedAgents(): Generator<object> {
    const now = agentsByName(this.cluster);
    for (const [name, tell] of now)
      if (!this.agents.has(name)) yield { type: "AGENT_ADDED", agent_added: { agent: tell() } };
    for (const name of this.agents)
      if (!now.has(name))
        yield { type: "AGENT_REMOVED", agent_removed: { agent_id: { value: name } } };
    this.agents = new Set(now.keys());
  }

  private *changedFrameworks(): Generator<object> {
    const before = this.frameworks;
    const now = new Map(
      this.cluster.master.frameworks().map((one) => {
        const of = frameworkOf(one);
        return [one.id, { text: JSON.stringify(of), of }] as const;
      }),
    );
    for (const [id, { text, of: framework }] of now) {
      const known = before.get(id);
      if (!known) yield { type: "FRAMEWORK_ADDED", framework_added: { framework } };
      else if (known.text !== text)
        yield { type: "FRAMEWORK_UPDATED", framework_updated: { framework } };
    }
    for (const [id, { of }] of before)
      if (!now.has(id))
        yield {
          type: "FRAMEWORK_REMOVED",
          framework_removed: { framework_info: of.framework_info },
        };
    this.frameworks = now;
  }

  private *changedTasks(tasks: readonly ListedTask[]): Generator<object> {
    const gone = new Set(this.tasks.keys());
    let added = 0;
    for (const task of tasks) {
      const { id } = task.spec;
      gone.delete(id);
      if (!this.tasks.has(id) && added++ >= tasksAtOnce) continue;
      yield* this.changedTask(task);
    }
    for (const id of gone) this.tasks.delete(id);
  }

  private *changedTask(task: ListedTask): Generator<object> {
    const { id, framework } = task.spec;
    const { state, healthy } = task.status;
    const text = `${state} ${String(healthy)}`;
    const known = this.tasks.get(id);
    if (known === text) return;
    this.tasks.set(id, text);
    if (known === undefined)
      yield { type: "TASK_ADDED", task_added: { task: taskOf(task, this.addresses) } };
    else
      yield {
        type: "TASK_UPDATED",
        task_updated: {
          framework_id: { value: framework },
          status: statusOf(task, this.addresses),
          state: mesosTaskState(task.status),
        },
      };
  }
}

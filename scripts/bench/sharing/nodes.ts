import type { Term } from "../../../agent/src/master/term/term";
import type { NodeInfo } from "../../../agent/src/model/node/node-info";
import type { TaskSpec, TaskStatus } from "../../../agent/src/model/task/task";
import { workloadOf } from "../../../agent/src/model/task/task-labels";
import { killedFor } from "../../../agent/src/node/worker/task";
import type { Clock } from "../../../agent/src/ports/clock";
import type { AgentConnection, MasterMessage } from "../../../agent/src/ports/master-link";

/** From a launch until the task is ready. */
const startMs = 3000;

export interface Container {
  readonly spec: TaskSpec;
  readonly link: AgentConnection;
  state: "starting" | "running" | "stopping";
}

/** Agents in simulated time. A task that is killed uses all of its grace. */
export class SimulatedNodes {
  readonly containers = new Map<string, Container>();
  private reported = 0;

  constructor(
    private readonly term: Term,
    private readonly clock: Clock,
  ) {}

  attach(node: NodeInfo): void {
    const link: AgentConnection = {
      node: node.name,
      send: (message) => this.clock.after(1, () => this.obey(link, message)),
      close: () => undefined,
    };
    this.term.agentSaid(link, { kind: "attach", node, tasks: [] });
  }

  running(workload: string): Container[] {
    return [...this.containers.values()].filter(
      ({ spec, state }) => state === "running" && workloadOf(spec.labels) === workload,
    );
  }

  finish(one: Container): void {
    this.containers.delete(one.spec.id);
    this.report(one, { state: "TASK_FINISHED", exitCode: 0 });
  }

  private obey(link: AgentConnection, message: MasterMessage): void {
    if (message.kind === "launch") this.launch({ spec: message.spec, link, state: "starting" });
    const one = message.kind === "kill" ? this.containers.get(message.taskId) : undefined;
    if (message.kind !== "kill" || !one || one.state === "stopping") return;
    one.state = "stopping";
    const killed = killedFor(message.reason);
    this.report(one, { ...killed, state: "TASK_KILLING" });
    this.clock.after(message.graceMs ?? one.spec.killGraceMs, () => {
      this.containers.delete(one.spec.id);
      this.report(one, killed);
    });
  }

  private launch(one: Container): void {
    this.containers.set(one.spec.id, one);
    this.clock.after(startMs, () => {
      if (one.state !== "starting") return;
      one.state = "running";
      this.report(one, { state: "TASK_RUNNING" });
    });
  }

  private report(
    { spec, link }: Container,
    said: Pick<TaskStatus, "state"> & Partial<TaskStatus>,
  ): void {
    const unknown = {
      reason: undefined,
      healthy: undefined,
      containerId: undefined,
      exitCode: undefined,
    };
    const ids = { taskId: spec.id, node: link.node, uuid: `${++this.reported}` };
    const status = { ...unknown, ...ids, message: "", atMs: this.clock.wallMs(), ...said };
    this.term.agentSaid(link, { kind: "status", spec, status });
  }
}

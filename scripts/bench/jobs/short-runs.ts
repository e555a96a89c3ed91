import { taskLabels } from "../../../agent/src/model/task/task-labels";
import type { TaskSpec, TaskState } from "../../../agent/src/model/task/task";
import type { AgentMessage, MasterMessage } from "../../../agent/src/ports/master-link";
import { taskStatus } from "../../../agent/test/samples/specs";

/** A container that a simulated agent was told to start. All times are calendar time. */
export interface Launch {
  readonly job: string;
  /** The time that its run stands for. */
  readonly nominalMs: number;
  readonly atMs: number;
}

/**
 * The work of simulated agents: each container runs at once, and ends as soon as the master has
 * acknowledged that.
 */
export class ShortRuns {
  readonly launches: Launch[] = [];
  /** When the end of each job's last container was first reported. */
  readonly ended = new Map<string, number>();
  private readonly running = new Map<string, TaskSpec>();
  private reported = 0;

  obey(node: string, message: MasterMessage, answer: (message: AgentMessage) => void): void {
    if (message.kind === "launch") {
      const { spec } = message;
      this.launches.push({ ...nameOf(spec), atMs: Date.now() });
      this.running.set(spec.id, spec);
      answer(this.status(node, spec, "TASK_RUNNING"));
    } else if (message.kind === "acknowledge") {
      const spec = this.running.get(message.taskId);
      if (!spec) return;
      this.running.delete(spec.id);
      this.ended.set(nameOf(spec).job, Date.now());
      answer(this.status(node, spec, "TASK_FINISHED"));
    }
  }

  private status(node: string, spec: TaskSpec, state: TaskState): AgentMessage {
    const status = taskStatus(spec.id, node, state, {
      containerId: "0123456789ab",
      exitCode: state === "TASK_FINISHED" ? 0 : undefined,
      atMs: Date.now(),
      uuid: `${node}/${++this.reported}`,
    });
    return { kind: "status", spec, status };
  }
}

function nameOf({ labels }: TaskSpec): Pick<Launch, "job" | "nominalMs"> {
  const { [taskLabels.job]: job = "", [taskLabels.runTime]: time } = labels;
  return { job, nominalMs: Number(time) };
}

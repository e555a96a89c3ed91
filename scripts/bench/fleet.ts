import type { Term } from "../../agent/src/master/term/term";
import type { NodeInfo } from "../../agent/src/model/node/node-info";
import type { TaskRecord, TaskSpec } from "../../agent/src/model/task/task";
import type { AgentConnection, MasterMessage } from "../../agent/src/ports/master-link";

/** In the form of a container engine's ids. */
const containerId = "0123456789ab";

/**
 * One simulated agent's end of its stream: the master's messages wait until the fleet handles them.
 */
class FleetAgent implements AgentConnection {
  constructor(
    readonly node: string,
    private readonly fleet: Fleet,
  ) {}

  send(message: MasterMessage): void {
    this.fleet.hear(this, message);
  }

  close(reason: string): void {
    if (!this.fleet.dismissed)
      throw new Error(`the master closed the stream of ${this.node}: ${reason}`);
  }
}

/**
 * Agents without containers: each launched task runs at once and is reported, as by a worker. There
 * are no streams either: the master's messages go into a list that `work` answers.
 */
export class Fleet {
  launched = 0;
  killed = 0;
  /** The term is about to end, and its streams with it. */
  dismissed = false;
  /** Number of statuses that a framework has acknowledged. */
  acknowledged = 0;
  private readonly launches: { readonly agent: FleetAgent; readonly spec: TaskSpec }[] = [];
  private reported = 0;

  constructor(private readonly term: Term) {}

  /** Starts the term, and returns when the agents of these nodes are attached to it. */
  static async attached(term: Term, nodes: readonly NodeInfo[]): Promise<Fleet> {
    const fleet = new Fleet(term);
    term.start();
    for (const node of nodes) fleet.attach(node);
    await term.writer.settled();
    return fleet;
  }

  attach(node: NodeInfo, tasks: readonly TaskRecord[] = []): void {
    this.term.agentSaid(new FleetAgent(node.name, this), { kind: "attach", node, tasks });
  }

  /** Reports launched tasks as running, all or at most this many, one status after the other. */
  work(most = Infinity): void {
    for (let left = most; left > 0; left--) {
      const next = this.launches.pop();
      if (!next) return;
      const { agent, spec } = next;
      this.term.agentSaid(agent, { kind: "status", spec, status: this.running(agent, spec) });
    }
  }

  hear(agent: FleetAgent, message: MasterMessage): void {
    if (message.kind === "acknowledge") this.acknowledged++;
    if (message.kind === "kill") this.killed++;
    if (message.kind !== "launch") return;
    this.launched++;
    this.launches.push({ agent, spec: message.spec });
  }

  private running({ node }: FleetAgent, { id }: TaskSpec): TaskRecord["status"] {
    // Written out in full, because creating the messages is part of the measurement.
    return {
      taskId: id,
      state: "TASK_RUNNING",
      reason: undefined,
      message: "",
      healthy: undefined,
      node,
      containerId,
      exitCode: undefined,
      atMs: Date.now(),
      uuid: `${node}/${++this.reported}`,
    };
  }
}

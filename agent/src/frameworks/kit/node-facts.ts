import { concerns, type TaskNeeds } from "../../model/node/self-test";
import { holdsPort } from "../../model/sharing/resources";
import type { TaskSpec } from "../../model/task/task";
import type { FrameworkHost } from "../../ports/framework";

/** The master's facts about nodes, beyond their offers. */
export interface NodeFacts {
  /** Whether any node has the port in its range. */
  readonly isInRange: (port: number) => boolean;
  /** The ports on which the node's agent and its Consul listen. */
  readonly ownPortsOf: (node: string) => readonly number[];
  /** The tasks of all frameworks that have not ended on the node, or are about to start there. */
  readonly tasksOn: (node: string) => readonly TaskSpec[];
  /** Why the image cannot run on the node. undefined: nothing is known against it. */
  readonly explainImage: (image: string, node: string) => string | undefined;
  /** Whether the node fails a check that concerns such a task, or lacks the task's network. */
  readonly isUnfit: (node: string, task: TaskNeeds) => boolean;
  /** The nodes of the cluster whose agents the master has given up waiting for, by name. */
  readonly lostNodes: () => readonly string[];
  /** Also true for a node that has left the cluster. */
  readonly isLost: (node: string) => boolean;
}

/** A scheduler outside the master knows only its offers, so it takes all ports from them. */
export const noFacts: NodeFacts = {
  isInRange: () => true,
  ownPortsOf: () => [],
  tasksOn: () => [],
  explainImage: () => undefined,
  isUnfit: () => false,
  lostNodes: () => [],
  isLost: () => false,
};

interface Others extends Pick<NodeFacts, "explainImage"> {
  /** Tasks that a framework has placed on the node, and that the master has not heard of. */
  readonly heldOn: (node: string) => readonly TaskSpec[];
}

export function factsOf(host: FrameworkHost, { explainImage, heldOn }: Others): NodeFacts {
  const { master } = host;
  if (!master) return noFacts;
  return {
    isInRange: (port) =>
      Object.keys(host.desired().nodes).some((node) =>
        holdsPort(master.infoOf(node)?.resources.ports ?? [], port),
      ),
    ownPortsOf: (node) => master.infoOf(node)?.ownPorts ?? [],
    tasksOn: (node) => [...master.tasksOn(node), ...heldOn(node)],
    explainImage,
    isUnfit: (node, task) => {
      const { failedChecks = [], isolation } = master.infoOf(node) ?? {};
      const lacksNetwork = task.network === "cluster" && isolation === undefined;
      return lacksNetwork || failedChecks.some((one) => concerns(one, task));
    },
    lostNodes: () =>
      Object.keys(host.desired().nodes)
        .filter((node) => master.isLost(node))
        .sort(),
    isLost: (node) => master.isLost(node),
  };
}

/** Asks only once about the whole cluster, for a caller that looks at each node by itself. */
export function remembering(facts: NodeFacts): NodeFacts {
  const inRange = new Map<number, boolean>();
  return {
    ...facts,
    isInRange: (port) => {
      const found = inRange.get(port) ?? facts.isInRange(port);
      inRange.set(port, found);
      return found;
    },
  };
}

/**
 * The one list that the API, the command line, the console, metrics and alerts show. It is derived from
 * the master's present state at each request, so an entry cannot outlive its cause.
 */
import { causesFirst, type RaisedProblem } from "../../contract/index";
import { ControlError, type Control, type MasterControl } from "../../ports/control";
import type { BuiltInFramework } from "../../ports/framework";
import type { Steps } from "../../ports/slices";
import { certificateProblems } from "./certificate-problems";
import { nodeProblems } from "./node-problems";

interface Sources {
  readonly master: Pick<MasterControl, "nodes" | "commandsOf" | "storeProblems">;
  readonly frameworks: readonly BuiltInFramework[];
  /** Why Consul does not answer. undefined: it does. */
  readonly consul: string | undefined;
}

/**
 * Lists errors before warnings, and causes such as a lost node before their effects. Throws
 * ControlError `recovering`, because a new master would take every node for lost.
 */
export function* standingProblems({ master, frameworks, consul }: Sources): Steps<RaisedProblem[]> {
  const nodes = master.nodes();
  let storeFault = consul;
  const ofFrameworks: RaisedProblem[] = [];
  for (const framework of frameworks)
    try {
      // A framework may search thousands of items and find no problem.
      yield;
      for (const problem of framework.problems?.(master.commandsOf(framework), nodes) ?? []) {
        // V8 is slow at a spread that a new field follows.
        ofFrameworks.push(Object.assign({}, problem, { role: problem.role ?? framework.name }));
        yield;
      }
    } catch (error) {
      if (!(error instanceof ControlError) || error.fault !== "store-unavailable") throw error;
      storeFault ??= error.message;
    }
  const ofNodes = [...nodes.flatMap(nodeProblems), ...certificateProblems(nodes)];
  const ofStore = storeFault === undefined ? master.storeProblems() : [storeProblem(storeFault)];
  return [...ofStore, ...ofNodes, ...ofFrameworks].sort(byUrgency);
}

/** Only the master reports problems, and a new one only when the agents have returned to it. */
export function* knownProblems(
  { agent, master }: Control,
  frameworks: readonly BuiltInFramework[],
): Steps<RaisedProblem[] | undefined> {
  try {
    return master
      ? yield* standingProblems({ master, frameworks, consul: agent.status().consul })
      : undefined;
  } catch (error) {
    if (error instanceof ControlError) return undefined;
    throw error;
  }
}

function storeProblem(reason: string): RaisedProblem {
  const message = `running tasks continue, but no task with a volume starts, DNS is not updated, and nothing can be changed: ${reason}`;
  return { kind: "store", name: "Consul", cause: "down", severity: "error", message };
}

function byUrgency(a: RaisedProblem, b: RaisedProblem): number {
  return (
    Number(a.severity === "warning") - Number(b.severity === "warning") ||
    causesFirst.indexOf(a.kind) - causesFirst.indexOf(b.kind)
  );
}

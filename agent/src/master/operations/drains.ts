import { type AdmittedNode, drainedBy, drainedUntilRestart } from "../../model/node/node-info";
import { ControlError, type DrainEnd } from "../../ports/control";
import type { Term } from "../term/term";

export async function drain(
  term: Term,
  name: string,
  deadlineMs: number,
  end?: DrainEnd,
): Promise<boolean> {
  await term.writer.settled();
  const byMs = term.now().wallMs + deadlineMs;
  const before = admittedNode(term, name);
  const node =
    end === "restart"
      ? drainedUntilRestart(before, byMs, startOf(term, name))
      : drainedBy(before, byMs, end === "gone" ? "when-empty" : undefined);
  await term.writer.commit([{ kind: "put-node", node }]);
  const { gone, untilRestartOf } = node;
  term.dispatch({ kind: "drain", node: name, byMs, gone, untilRestartOf });
  return !before.draining;
}

export async function undrain(term: Term, name: string): Promise<void> {
  await term.writer.settled();
  const node = drainedBy(admittedNode(term, name), undefined);
  await term.writer.commit([{ kind: "put-node", node }]);
  term.dispatch({ kind: "undrain", node: name });
}

/** Throws ControlError `not-found`. */
export function admittedNode(term: Term, name: string): AdmittedNode {
  const node = term.kernel.nodes().get(name)?.admitted;
  if (node) return node;
  const known = [...term.kernel.nodes().keys()].sort().join(", ");
  const message = `there is no node '${name}'; the admitted nodes are: ${known || "none"}`;
  throw new ControlError("not-found", message);
}

/** The start time distinguishes this agent process from the next one. */
function startOf(term: Term, name: string): number {
  const { info } = term.kernel.nodes().get(name) ?? {};
  if (info?.startedAtMs !== undefined) return info.startedAtMs;
  throw new ControlError(
    "recovering",
    `the agent of '${name}' has not attached to this master yet: ask again in a few seconds`,
  );
}

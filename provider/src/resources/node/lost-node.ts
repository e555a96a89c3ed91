/**
 * A node whose machine Covey cannot enter. If the cluster does without the node, so does a deploy:
 * everything else depends on all nodes, and an error here would block it.
 */
import { isDeepStrictEqual } from "node:util";
import { InstallError } from "../../connection";
import { isUnknown, UNKNOWN } from "../../plugin";
import { decodeJoinKey } from "../keys/join-key";
import { deadlineIn, pause } from "../waiting";
import type { Context } from "./engine-of";
import { accessInState } from "./node-access";
import type { NodeModel, NodePlan } from "./schema/schema";
import { type Standing, standingOf } from "./standing";

const masterWithinMs = 30_000;

/** A failed look at a node's machine. */
export interface Failure {
  readonly error: InstallError;
  /** Nothing answered. A refused login or another host key is an answer. */
  readonly isSilence: boolean;
}

/** The state of a node that a refresh could not read, with a warning. */
export async function unread(
  context: Context,
  state: NodeModel,
  failure: Failure,
): Promise<NodeModel> {
  const standing = await askAbout(context, state);
  const { error, isSilence } = failure;
  if (warnsIfLost(context, state, failure, standing)) return { ...state, status: "lost" };
  if (!isSilence && error.field !== "ssh") throw error;
  const summary = `Node '${state.name}' could not be refreshed`;
  // A refresh has only the login of the last deploy. The plan judges the program's.
  if (!isSilence) {
    context.diagnostics.warn(summary, `With its last login, Covey could not ${error.step}.`);
    return { ...state, status: "refused" };
  }
  context.diagnostics.warn(summary, `${error.message}. Terraform keeps its last known state.`);
  const isBack = state.status === "lost" && standing === "alive";
  return isBack ? { ...state, status: "alive" } : state;
}

/** After a rotation the refresh cannot ask about a node's death, because its state has the old key. */
export function mayBeLost({ cluster }: Pick<NodePlan, "cluster">, before: NodeModel): boolean {
  if (before.status === "lost" || isUnknown(cluster)) return true;
  const token = accessInState(before)?.token;
  return token !== undefined && token !== decodeJoinKey(cluster).token;
}

/** A lost node makes no plan by itself. If something else changes, only the apply knows its status. */
export function planOfLost(plan: NodePlan, prior: NodeModel): NodePlan {
  const isUnchanged = isDeepStrictEqual({ ...plan, status: prior.status }, { ...prior });
  return { ...plan, status: isUnchanged ? prior.status : UNKNOWN };
}

/** Whether an update leaves the node out. It then warns. */
export async function isStillLost(
  context: Context,
  node: NodeModel,
  failure: Failure,
): Promise<boolean> {
  // The same deploy may be restarting another voter, without which the cluster has no master.
  const deadline = deadlineIn(masterWithinMs, context.signal);
  let standing = await askAbout(context, node);
  while (standing === undefined && !deadline.signal.aborted) {
    await pause(context.providerData.nodeTiming.pollMs, deadline);
    standing = await askAbout(context, node);
  }
  return warnsIfLost(context, node, failure, standing);
}

/** Adds the way out to the error of a machine that answers in place of a dead node's. */
export function withWayOut(
  error: InstallError,
  node: string,
  standing: Standing | undefined,
): InstallError {
  if (standing !== "dead") return error;
  const message = `${error.message}.\n\nThe cluster considers the node dead. If its server is gone for good, run 'covey forget ${node}' and deploy again`;
  return new InstallError(error.step, message, error.field, { cause: error.cause });
}

export function askAbout(
  { providerData }: Context,
  node: NodeModel,
): Promise<Standing | undefined> {
  return standingOf(accessInState(node), providerData.nodeTiming.readMs);
}

function warnsIfLost(
  { diagnostics }: Context,
  { name }: NodeModel,
  { error, isSilence }: Failure,
  standing: Standing | undefined,
): boolean {
  // Whatever answers at the address of a forgotten node is not that node.
  if (standing !== "forgotten" && !(standing === "dead" && isSilence)) return false;
  const advice =
    standing === "dead"
      ? `The cluster considers the node dead, so deploys leave it out. Deploy again when its machine is back. If the server is gone for good, run 'covey forget ${name}' and replace it`
      : "The cluster has forgotten the node, so deploys leave it out until the program names a server for it that lets Covey in";
  diagnostics.warn(
    `Node '${name}' is lost`,
    `${error.message}.\n\n${advice} ("Replace a dead server" in docs/operations/servers.md).`,
  );
  return true;
}

import type { ServiceView, TaskView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { deadlineIn, pause } from "../waiting";

const pollMs = 100;
/**
 * An old instance stays in DNS for 1.5 s beside its successor, and drains for 1.5 s more. One that
 * is still there after this time gets no requests, and only uses its grace period.
 */
const servesAtMostMs = 4000;

/**
 * A service runs as soon as its last old instance is told to stop. That instance still answers
 * requests for a moment, so a deploy that ended at once would report the new version too early.
 * @param put the service when it was stored, with the instances that it had then
 */
export async function awaitOldInstances(
  client: Pick<CoveyClient, "tasks">,
  put: ServiceView,
  signal: AbortSignal,
  withinMs = servesAtMostMs,
): Promise<void> {
  const { ports, network } = put.spec;
  if (put.healthy <= put.updated || (ports.length === 0 && network !== "cluster")) return;
  const deadline = deadlineIn(withinMs, signal);
  const isOld = ({ version, state }: TaskView): boolean =>
    version !== undefined &&
    version !== put.version &&
    (state === "TASK_RUNNING" || state === "TASK_KILLING");
  while (!deadline.passed && !signal.aborted) {
    // The update has succeeded, so a question without an answer must not fail the deploy.
    const tasks = await client
      .tasks(put.spec.name, { signal: AbortSignal.timeout(withinMs) })
      .catch(() => undefined);
    if (tasks && !tasks.some(isOld)) return;
    await pause(pollMs, deadline);
  }
}

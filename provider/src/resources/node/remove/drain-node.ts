import { leavingDnsMs } from "@covey/agent/contract";
import type { CoveyClient } from "../../../client";
import { reasonOf } from "../../../connection";
import { PluginError } from "../../../plugin";
import { describeDuration, pause } from "../../waiting";
import type { Deadline } from "../../waiting";
import { clusterClient, othersOf, ownClient } from "../node-access";
import type { NodeAccess } from "../node-access";
import type { Removal } from "./removal";

export interface DrainOptions extends Removal {
  readonly access: NodeAccess;
  readonly deadline: Deadline;
}

/**
 * Moves the node's tasks away and waits for them. A cluster without a master cannot move tasks.
 * After an interrupt the user keeps the node,
 * so it gets tasks again. After the deadline the user still wants it removed, so the drain
 * continues, and the next destroy
 * resumes it.
 * @param tasks number of tasks on the node
 * @throws PluginError after the user's interrupt or the deadline
 */
export async function drainNode(given: DrainOptions, tasks: number): Promise<void> {
  const { access, name, deadline, info, note } = given;
  if (tasks === 0) return;
  const cluster = clusterClient(access, [access.api, ...othersOf(access)]);
  const options = await withTimeForDns(cluster, given);
  info(`moving ${countOf(tasks)} to other nodes, for at most ${longestMs(options) / 1000} s`);
  try {
    const wasDrained = await begun(cluster, options);
    const left = await remaining(options, tasks);
    if (left > 0 && deadline.passed) throw late(options, left);
    if (deadline.signal.aborted && !deadline.passed)
      throw interrupted(options, left, wasDrained || !(await takenBack(cluster, options)));
    if (left > 0)
      note(`some tasks had not moved after ${longestMs(options) / 1000} s; they are stopped`);
  } catch (error) {
    if (error instanceof PluginError) throw error;
    note(`could not drain ${name.node}: ${reasonOf(error)}`);
  } finally {
    cluster.close();
  }
}

/** A load balancer with `dns` serves until its node has left the records. The drain reports a failure. */
async function withTimeForDns(cluster: CoveyClient, options: DrainOptions): Promise<DrainOptions> {
  const { timing } = options;
  const call = { signal: AbortSignal.timeout(timing.noMasterMs) };
  const moreMs = await cluster.services(call).then(leavingDnsMs, () => 0);
  return { ...options, timing: { ...timing, drainMs: timing.drainMs + moreMs } };
}

/**
 * @returns whether the node was already draining: then this waits for that drain and its deadline
 */
async function begun(cluster: CoveyClient, { name, timing }: DrainOptions): Promise<boolean> {
  const call = { signal: AbortSignal.timeout(timing.noMasterMs) };
  const node = await cluster.findNode(name.node, call);
  if (node?.draining === true) return true;
  await cluster.drain(name.node, timing.drainMs, call);
  return false;
}

/**
 * Waits until no task is left, the drain's time is up or the deadline passes. Returns the number of
 * remaining tasks.
 */
async function remaining(options: DrainOptions, tasks: number): Promise<number> {
  const { access, timing, deadline } = options;
  const own = ownClient(access);
  const end = performance.now() + longestMs(options);
  let left = tasks;
  try {
    while (left > 0 && performance.now() < end && !deadline.signal.aborted) {
      await pause(timing.pollMs, deadline);
      // If the agent does not answer, it may be restarting while its tasks keep running.
      left = await own.agent().then(
        (view) => view.tasks,
        () => left,
      );
    }
    return left;
  } finally {
    own.close();
  }
}

async function takenBack(
  cluster: CoveyClient,
  { name, timing, note }: DrainOptions,
): Promise<boolean> {
  try {
    await cluster.undrain(name.node, { signal: AbortSignal.timeout(timing.noMasterMs) });
    return true;
  } catch (error) {
    note(`could not cancel the drain: ${reasonOf(error)}`);
    return false;
  }
}

function late(options: DrainOptions, left: number): PluginError {
  const {
    name: { node },
    deadline,
  } = options;
  return new PluginError(
    `Node '${node}' still has tasks`,
    `${countOf(left)} had not moved to other nodes after ${describeDuration(deadline.ms)}, so nothing was removed. The cluster continues to move them, and the next destroy resumes there. A drain may take ${longestMs(options) / 1000} s: increase timeouts.delete (or timeouts.update if the node moves to another machine). To keep the node instead, run 'covey undrain ${node}'.`,
    ["timeouts"],
  );
}

function interrupted(
  { name: { node } }: DrainOptions,
  left: number,
  isDrained: boolean,
): PluginError {
  const now = isDrained
    ? `The node gets no new tasks until you run 'covey undrain ${node}'`
    : "The node gets tasks again";
  return new PluginError(
    `Destroying node '${node}' was interrupted`,
    `Its tasks were moving to other nodes (${countOf(left)} left). Nothing was removed, and the node still runs. ${now}. The next destroy removes it.`,
  );
}

function longestMs({ timing }: DrainOptions): number {
  return timing.drainMs + timing.stopMs;
}

function countOf(tasks: number): string {
  return tasks === 1 ? "1 task" : `${tasks} tasks`;
}

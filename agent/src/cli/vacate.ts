import { setTimeout as pause } from "node:timers/promises";
import type { Command } from "commander";
import {
  ApiError,
  UnreachableError,
  type ApiClient,
  type CallOptions,
  type NodeView,
} from "../contract/index";
import { durationOption } from "./flag-values";
import type { Question } from "./question";

type Inquire = (command: Command, question: () => Question<Vacated>) => void;

interface Vacated {
  readonly node: string;
  /** How many tasks are left. */
  readonly tasks: number;
}

/**
 * How long the cluster may take to accept the drain; after that the machine is not kept waiting.
 */
const heardWithinMs = 6000;
/** The last part of the deadline, for killing tasks that have not moved. */
const killMs = 15_000;
const pollMs = 250;

/** `covey vacate`: the first step of a machine's shutdown, which the machine runs for itself. */
export function registerVacate(vacate: Command, inquire: Inquire): void {
  vacate.addOption(
    durationOption("--deadline", "give up after this time, even if tasks are left", {
      preset: "1m",
    }),
  );
  inquire(vacate, () => {
    const { deadline } = vacate.opts<{ readonly deadline: number }>();
    return {
      audience: "this agent",
      ask: (client, call) => giveUpTasks(client, Math.round(deadline * 1000), call),
      show: ({ node, tasks }) =>
        `${node} takes no tasks until its agent restarts; ${tasks === 0 ? "none is" : `${tasks} are`} left\n`,
    };
  });
}

async function giveUpTasks(
  client: ApiClient,
  deadlineMs: number,
  call: CallOptions,
): Promise<Vacated> {
  const endMs = performance.now() + deadlineMs;
  const { node, tasks } = await client.agent(call);
  const heard = { signal: AbortSignal.timeout(heardWithinMs) };
  const nodes = await client.nodes(heard);
  if (nodes.some(({ name, master }) => master && name === node)) await handOver(client, heard);
  const moveMs = nodes.some((one) => one.name !== node && takesTasks(one))
    ? Math.max(0, deadlineMs - killMs)
    : 0;
  await client.drain(node, moveMs, { ...heard, untilRestart: true });
  let left = tasks;
  while (left > 0 && performance.now() < endMs) {
    await pause(pollMs);
    left = await client.agent().then(
      (view) => view.tasks,
      () => left,
    );
  }
  return { node, tasks: left };
}

/** Uses the mesh's view, because a new master knows few agents yet. */
export function takesTasks({ status, draining, deactivated, unhealthy }: NodeView): boolean {
  return status === "alive" && !draining && !deactivated && unhealthy === undefined;
}

/**
 * Transfers leadership to another voter first, so that the drain does not lose its master half-way.
 * If no voter can take over, the drain goes as far as possible.
 */
export async function handOver(
  client: Pick<ApiClient, "transfer">,
  call: CallOptions,
): Promise<void> {
  try {
    await client.transfer(undefined, call);
  } catch (error) {
    if (!(error instanceof ApiError || error instanceof UnreachableError)) throw error;
  }
}

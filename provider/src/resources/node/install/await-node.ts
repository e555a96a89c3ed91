import type { AgentView, StatusView } from "@covey/agent/contract";
import { reasonOf } from "../../../connection";
import type { Keeper } from "../../../connection";
import { describeDuration, pause } from "../../waiting";
import type { NodeTiming } from "../../provider-data";
import type { Deadline } from "../../waiting";
import { ownClient } from "../node-access";
import type { NodeAccess } from "../node-access";

export interface AwaitOptions {
  readonly keeper: Pick<Keeper, "look">;
  readonly access: NodeAccess;
  readonly timing: NodeTiming;
  /** Begins anew at each sign of progress. */
  readonly deadline: Deadline;
  /** The nodes that this deploy has seen attach. This node adds itself. */
  readonly attachedNodes: Set<string>;
}

export type Outcome =
  | { readonly kind: "attached" }
  /** The agent works, but too few voters are alive to elect a master. */
  | { readonly kind: "alone"; readonly missing: readonly string[] }
  | { readonly kind: "failed"; readonly reason: string };

/**
 * How often to look at the processes of an agent that does not answer. In a container or over SSH,
 * each look starts a program.
 */
const lookEveryMs = 1_500;

/** After this many ends in a row, another attempt will not help. */
const endsMax = 4;

/** Observations of the agent so far. */
interface Seen {
  readonly pids: Set<number>;
  upSince: number | undefined;
  /** How far the agent has come. */
  stage: string;
  last: string;
}

/**
 * Waits until the agent answers and is connected to the master. Another node that attaches is progress
 * too, because it may have had this node's processors. Each sign counts once, so the wait ends.
 */
export async function awaitNode(options: AwaitOptions): Promise<Outcome> {
  const { timing, attachedNodes } = options;
  let { deadline } = options;
  const last = "its API does not answer";
  const seen: Seen = { pids: new Set(), upSince: undefined, stage: "", last };
  const signs = new Set<string>();
  const client = ownClient(options.access);
  let looked = -Infinity;
  const begun = performance.now();
  try {
    while (!deadline.signal.aborted) {
      const outcome = await look(client, options, seen);
      if (outcome?.kind === "attached") attachedNodes.add(options.access.api);
      if (outcome) return outcome;
      const sign = `${seen.stage} ${attachedNodes.size}`;
      if (!signs.has(sign)) deadline = deadline.anew(deadline.ms);
      signs.add(sign);
      if (seen.upSince === undefined && performance.now() - looked >= lookEveryMs) {
        looked = performance.now();
        const { agentPid } = await options.keeper.look();
        if (agentPid !== undefined) seen.pids.add(agentPid);
        if (seen.pids.size >= endsMax)
          return { kind: "failed", reason: `the agent ended ${endsMax - 1} times in a row` };
      }
      // A slow start means a busy machine, on which each question takes time from the agent.
      const patienceMs = Math.min(5 * timing.pollMs, (performance.now() - begun) / 8);
      await pause(Math.max(timing.pollMs, patienceMs), deadline);
    }
  } finally {
    client.close();
  }
  deadline.throwIfInterrupted();
  return {
    kind: "failed",
    reason: `after ${describeDuration(deadline.ms)} without progress ${seen.last}`,
  };
}

async function look(
  client: ReturnType<typeof ownClient>,
  options: AwaitOptions,
  seen: Seen,
): Promise<Outcome | undefined> {
  let view: AgentView;
  let status: StatusView;
  try {
    view = await client.agent();
    if (view.attached) return answeredBy(view, options.access.node) ?? { kind: "attached" };
    status = await client.status();
  } catch (error) {
    seen.upSince = undefined;
    seen.last = `its API does not answer: ${reasonOf(error)}`;
    return undefined;
  }
  const stranger = answeredBy(view, options.access.node);
  if (stranger) return stranger;
  const now = performance.now();
  seen.upSince ??= now;
  const missing = status.voters.filter((voter) => voter.status !== "alive").map(({ name }) => name);
  seen.last = explain(view, status, missing);
  seen.stage = `${missing.length} ${String(status.master !== undefined)}`;
  const majority = Math.floor(status.voters.length / 2) + 1;
  const alone = status.voters.length - missing.length < majority;
  return alone && now - seen.upSince >= options.timing.missingVotersMs
    ? { kind: "alone", missing }
    : undefined;
}

function answeredBy(view: AgentView, node: string): Outcome | undefined {
  return view.node === node
    ? undefined
    : {
        kind: "failed",
        reason: `the agent of node '${view.node}' answers at this address: two nodes cannot share an address`,
      };
}

function explain(view: AgentView, status: StatusView, missing: readonly string[]): string {
  const unhealthy =
    view.unhealthy === undefined ? "" : `; the node is unhealthy: ${view.unhealthy}`;
  if (missing.length > 0)
    return `the agent runs, but voters ${missing.join(", ")} are missing${unhealthy}`;
  return status.master === undefined
    ? `the agent runs, but no master is elected${unhealthy}`
    : `the agent runs, but is not connected to master '${status.master.name}' yet${unhealthy}`;
}

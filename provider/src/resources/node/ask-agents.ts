/**
 * Asks the agents around one node, which may be no voter, or may be dead. Unlike `askBriefly`, it does not
 * remember silence, because the answers decide about the node's data and traffic.
 */
import type { AgentView, CallOptions } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { accessInState, clusterClient, type NodeAccess, othersOf } from "./node-access";
import type { NodeModel } from "./schema/schema";

type Question<T> = (client: CoveyClient, call: CallOptions) => Promise<T>;

interface Asked {
  /** The agents, in the order in which they are tried. */
  readonly apis: readonly string[];
  readonly withinMs: number;
  /** Limit for one request to one agent. Default: that of `clusterClient`. */
  readonly requestMs?: number;
}

/** undefined: no agent answers in time, or the answer is a refusal. */
export async function askAgents<T>(
  access: NodeAccess,
  { apis, withinMs, requestMs }: Asked,
  ask: Question<T>,
): Promise<T | undefined> {
  if (apis.length === 0) return undefined;
  const client = clusterClient(access, apis, requestMs);
  try {
    return await ask(client, { signal: AbortSignal.timeout(withinMs) });
  } catch {
    return undefined;
  } finally {
    client.close();
  }
}

/** undefined: the node's agent does not answer, or belongs to another node. */
export async function askAgent(
  access: NodeAccess,
  withinMs: number,
): Promise<AgentView | undefined> {
  const view = await askAgents(access, { apis: [access.api], withinMs }, aboutItself);
  return view?.node === access.node ? view : undefined;
}

/** undefined: no other voter answers, as in a new cluster. */
export function askOtherVoter(
  access: NodeAccess,
  withinMs: number,
): Promise<AgentView | undefined> {
  return askAgents(access, { apis: othersOf(access), withinMs }, aboutItself);
}

const aboutItself: Question<AgentView> = (client, call) => client.agent(call);

const aroundMs = 15_000;

/** Asks a node's cluster before a switch that could cut its traffic. undefined: it does not answer. */
export async function askAround<T>(node: NodeModel, ask: Question<T>): Promise<T | undefined> {
  const access = accessInState(node);
  if (!access) return undefined;
  const apis = [access.api, ...othersOf(access)];
  return askAgents(access, { apis, withinMs: aroundMs, requestMs: aroundMs }, ask);
}

import type { FastifyRequest } from "fastify";
import { pingPath, recoverSchema } from "../../contract/index";
import { leaveSchema } from "../../contract/requests";
import { type Route, serve } from "../../contract/route";
import { api } from "../../contract/routes";
import type { StatusView } from "../../contract/views";
import type { AgentControl } from "../../ports/control";
import { parseBody } from "./input";

/** A route that every agent answers itself, without a redirect. */
export interface AgentRoute extends Route {
  /** Only for operators of the cluster; the text completes "may not ...". */
  readonly operates?: string;
  /** Its entry in the audit log, which "node 'NAME'" completes. Absent: it changes nothing. */
  readonly done?: string;
  answer(agent: AgentControl, request: FastifyRequest): unknown;
  /** Runs when the answer has been sent, because it may end this process. */
  after?(agent: AgentControl, request: FastifyRequest): Promise<void>;
}

export const agentRoutes: readonly AgentRoute[] = [
  serve(api.health, (agent) => ({ ok: true, node: agent.status().node })),
  // Polled by load balancers; only the fact of an answer counts.
  { method: "GET", url: "/health", open: true, answer: () => undefined },
  { method: "GET", url: pingPath, open: true, answer: () => "pong" },
  serve(api.agent, (agent) => agent.agent()),
  serve(api.members, (agent) => agent.members()),
  {
    ...serve(api.recover, (agent, request) =>
      agent.recover(parseBody(recoverSchema, request, "the recovery")),
    ),
    operates: "name the voters",
    done: "named new voters on",
  },
  {
    ...serve(api.recoverConsul, async (agent) => ({ consul: await agent.recoverConsul() })),
    operates: "recover Consul",
    done: "recovered Consul on",
  },
  {
    ...serve(api.leave, (agent, request) => ({
      leaving: agent.agent().node,
      ...leaveOptions(request),
    })),
    operates: "end an agent",
    done: "ended the agent of",
    after: (agent, request) => agent.leave(leaveOptions(request)),
  },
];

function leaveOptions(request: FastifyRequest): { readonly stopTasks: boolean } {
  return parseBody(leaveSchema, request, "the leave request");
}

/** The parts of the status that other parts of the node know. */
export interface StatusParts {
  readonly encryption?: () => StatusView["encryption"];
  readonly network?: () => StatusView["network"];
}

export function statusRoute({ encryption, network }: StatusParts): AgentRoute {
  return serve(api.status, (agent: AgentControl) => ({
    ...agent.status(),
    encryption: encryption?.(),
    network: network?.(),
  }));
}

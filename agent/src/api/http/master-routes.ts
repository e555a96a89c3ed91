import type { FastifyRequest } from "fastify";
import * as z from "zod";
import { drainSchema, revokeSchema, transferSchema, votersSchema } from "../../contract/index";
import type { MasterTerm, TaskView, VotersView } from "../../contract/index";
import { serviceFilterSchema } from "../../contract/requests";
import { type Route, serve } from "../../contract/route";
import { api } from "../../contract/routes";
import type { AgentControl, MasterControl } from "../../ports/control";
import { refuse } from "./problems";
import { parseBody, parseName, parseQuery } from "./input";

/**
 * A route that only the master answers. `answer` returns the body; undefined becomes status 204.
 * `caller`: the principal; undefined: it used the cluster's token without a name.
 */
export interface MasterRoute extends Route {
  answer(
    master: MasterControl,
    request: FastifyRequest,
    agent: AgentControl,
    caller?: string,
  ): unknown;
}

export const masterRoutes: readonly MasterRoute[] = [
  serve(api.nodes, (master) => master.nodes()),
  serve(api.node, (master, request) => {
    const name = parseName(request);
    const node = master.nodes().find((one) => one.name === name);
    if (node) return node;
    throw refuse(404, "not-found", `there is no node '${name}'; GET /v1/nodes lists them`);
  }),
  serve(api.drainNode, drain),
  serve(api.undrain, (master, request) => master.undrain(parseName(request))),
  serve(api.forget, (master, request) => master.forget(parseName(request))),
  serve(api.revokeNode, (master, request) =>
    master.revoke(parseName(request), parseBody(revokeSchema, request, "the revocation").beforeMs),
  ),
  serve(api.transferMaster, transfer),
  serve(api.voters, (master) => master.voters()),
  serve(api.putVoters, setVoters),
  serve(api.keys, (master) => master.keys()),
  serve(api.rotateKeys, (master) => master.rotateKeys()),
  serve(api.listTasks, listTasks),
];

async function drain(master: MasterControl, request: FastifyRequest): Promise<void> {
  const { deadlineMs, untilRestart } = parseBody(drainSchema, request, "the drain request");
  await master.drain(parseName(request), deadlineMs, untilRestart ? "restart" : undefined);
}

function transfer(master: MasterControl, request: FastifyRequest): Promise<MasterTerm> {
  return master.transfer(parseBody(transferSchema, request, "the transfer request").to);
}

function setVoters(master: MasterControl, request: FastifyRequest): Promise<VotersView> {
  const { names, awaitUnknown } = parseBody(votersSchema, request, "the list of voters");
  return master.setVoters(names, awaitUnknown);
}

function listTasks(master: MasterControl, request: FastifyRequest): TaskView[] {
  const { service } = parseQuery(serviceFilterSchema, request);
  const tasks = master.tasks();
  return service === undefined ? tasks : tasks.filter((task) => task.service === service);
}

const noQuery = z.strictObject({});

/** Lets a GET that takes no query refuse one. */
export function refusingQuery(route: MasterRoute): MasterRoute {
  if (route.method !== "GET" || route.query) return route;
  return {
    ...route,
    answer: (master, request, ...others) => {
      parseQuery(noQuery, request);
      return route.answer(master, request, ...others);
    },
  };
}

import type { FastifyRequest } from "fastify";
import * as z from "zod";
import { agentSamples, masterSamples, mesosSnapshot } from "../../api/metrics/index";
import { mesosDoorHeader, mesosLists, mesosVersion } from "../../contract/index";
import { ControlError, type AgentControl, type MasterControl } from "../../ports/control";
import { parseQuery } from "../../api/http/input";
import type { MasterRoute } from "../../api/http/master-routes";
import { mesosRoles, mesosSummary, mesosTasks } from "./mesos-lists";
import { mesosState, type MesosState } from "./mesos-state";
import { pageQuery, widePage } from "../../contract/page";

/** A duration in Mesos' form. It is only validated, because answers never take that long. */
const duration = z
  .string()
  .regex(
    /^\d+(\.\d+)?(ns|us|ms|secs|mins|hrs|days|weeks)$/,
    "must be a number and one of ns, us, ms, secs, mins, hrs, days, weeks, as in 5secs",
  );
const snapshotQuery = z.strictObject({ timeout: duration.optional() });

const stateQuery = z.strictObject({
  ...pageQuery,
  slaves_limit: widePage.limit,
  slaves_offset: widePage.offset,
  frameworks_limit: widePage.limit,
  frameworks_offset: widePage.offset,
});

const tasksQuery = z.strictObject({
  limit: pageQuery.limit.default(100),
  offset: pageQuery.offset,
  order: z.enum(["asc", "desc"]).default("desc"),
  framework_id: z.string().optional(),
  task_id: z.string().optional(),
});
const slavesQuery = z.strictObject({ slave_id: z.string().optional() });
const frameworksQuery = z.strictObject({ framework_id: z.string().optional() });

type Answer = MasterRoute["answer"];

const answers: Readonly<Record<(typeof mesosLists)[number], Answer>> = {
  "/metrics/snapshot": snapshot,
  "/state": (master, request, agent) =>
    stateOf(master, { request, agent, asked: parseQuery(stateQuery, request) }),
  "/state-summary": (master, request, agent) =>
    mesosSummary(whole(master, request, agent), master.inventory()),
  "/slaves": (master, request, agent) => {
    const { slave_id: id } = parseQuery(slavesQuery, request);
    const { slaves } = whole(master, request, agent);
    return { slaves: withId(slaves, id), recovered_slaves: [] };
  },
  "/frameworks": (master, request, agent) => {
    const { framework_id: id } = parseQuery(frameworksQuery, request);
    const { frameworks } = whole(master, request, agent);
    const none = { completed_frameworks: [], unregistered_frameworks: [] };
    return { frameworks: withId(frameworks, id), ...none };
  },
  "/tasks": (master, request) => {
    const { limit, offset, order, ...ids } = parseQuery(tasksQuery, request);
    const { framework_id: framework, task_id: task } = ids;
    return mesosTasks(master.inventory(), { page: { limit, offset }, order, framework, task });
  },
  "/roles": (master) => mesosRoles(master.roles()),
  "/version": (_master, _request, agent) => ({
    version: mesosVersion,
    covey_version: agent.status().version,
  }),
};

/** Routes for tools that ask a Mesos master. */
export const mesosRoutes: readonly MasterRoute[] = mesosLists.map((url) => ({
  method: "GET",
  url,
  answer: answers[url],
}));

function withId<T extends { readonly id: string }>(all: readonly T[], id?: string): readonly T[] {
  return id === undefined ? all : all.filter((one) => one.id === id);
}

function snapshot(master: MasterControl, request: FastifyRequest, agent: AgentControl): unknown {
  parseQuery(snapshotQuery, request);
  const samples = [...agentSamples(agent.figures()), ...masterSamples(master.masterFigures())];
  return mesosSnapshot(samples);
}

interface Asked {
  readonly request: FastifyRequest;
  readonly agent: AgentControl;
  readonly asked: z.output<typeof stateQuery>;
}

/** With the largest possible pages. */
function whole(master: MasterControl, request: FastifyRequest, agent: AgentControl): MesosState {
  return stateOf(master, { request, agent, asked: stateQuery.parse({ limit: "10000" }) });
}

function stateOf(master: MasterControl, { request, agent, asked }: Asked): MesosState {
  return mesosState(master.inventory(), {
    status: agent.status(),
    leader: agent.master()?.view,
    door: doorOf(request),
    reserved: reservedOf(master),
    apiOf: (node) => agent.apiOf(node),
    pages: {
      tasks: { limit: asked.limit, offset: asked.offset },
      slaves: { limit: asked.slaves_limit, offset: asked.slaves_offset },
      frameworks: { limit: asked.frameworks_limit, offset: asked.frameworks_offset },
    },
  });
}

/** `HOST:PORT` of the door through which the request came; undefined: it came through none. */
export function doorOf({ headers }: FastifyRequest): string | undefined {
  const said = String(headers[mesosDoorHeader] ?? "");
  return /^([\w.-]{1,253}|\[[0-9a-f:.]{2,45}\]):\d{1,5}$/i.test(said) ? said : undefined;
}

/** The other fields are known even while the store is unavailable. */
function reservedOf(master: MasterControl): ReturnType<MasterControl["reserved"]> | undefined {
  try {
    return master.reserved();
  } catch (error) {
    if (error instanceof ControlError) return undefined;
    throw error;
  }
}

/** The last week. Any agent answers, also without a master, and also for what has been removed. */
import type { FastifyRequest } from "fastify";
import { serviceFilterSchema, usageSchema } from "../../contract/requests";
import { api } from "../../contract/routes";
import { servicesRole } from "../../model/sharing/role";
import type { History } from "../../ports/history";
import type { InstanceCopies } from "../../ports/instance-copies";
import { maySee } from "../access/access";
import { parseName, parseQuery } from "./input";
import type { TaskWorld } from "./send-output";
import type { TaskRoute } from "./task-routes";

export const historyRoutes: readonly TaskRoute[] = [
  {
    ...api.endedInstances,
    answer: (world: TaskWorld, request: FastifyRequest): Promise<unknown> =>
      world.instances.ended(readableService(world, request)),
  },
  {
    ...api.serviceUsage,
    answer: (world: TaskWorld, request: FastifyRequest): Promise<unknown> => {
      const name = readableService(world, request);
      return world.history.usage({ kind: "service", name }, parseQuery(usageSchema, request).range);
    },
  },
  {
    ...api.requests,
    answer: async ({ guard, history }: TaskWorld, request: FastifyRequest): Promise<unknown> => {
      const access = guard.accessOf(request.raw);
      if (!access.maySome("read", servicesRole))
        access.demand("read", servicesRole, "see the requests of services");
      const { services, silent } = await history.requests();
      return {
        services: services.filter((one) => maySee(access, servicesRole, one.service)),
        silent,
      };
    },
  },
  {
    ...api.listStats,
    answer: async ({ guard, history }: TaskWorld, request: FastifyRequest): Promise<unknown> => {
      const access = guard.accessOf(request.raw);
      const all = await history.stats(parseQuery(serviceFilterSchema, request).service);
      return all.flatMap(({ role, ...stats }) => (maySee(access, role, stats.task) ? stats : []));
    },
  },
  {
    ...api.nodeUsage,
    answer: ({ history }: TaskWorld, request: FastifyRequest): Promise<unknown> =>
      history.usage(
        { kind: "node", name: parseName(request) },
        parseQuery(usageSchema, request).range,
      ),
  },
];

function readableService({ guard }: TaskWorld, request: FastifyRequest): string {
  const name = parseName(request);
  guard.accessOf(request.raw).demand("read", servicesRole, `look into service '${name}'`, name);
  return name;
}

export const noInstances: InstanceCopies = {
  ended: () => Promise.resolve({ instances: [], silent: [] }),
  lines: () => Promise.resolve(undefined),
};

export const noHistory: History = {
  stats: () => Promise.resolve([]),
  requests: () => Promise.resolve({ services: [], silent: [] }),
  usage: () => Promise.resolve({ fromMs: 0, toMs: 0, stepMs: 0, points: [], silent: [] }),
};

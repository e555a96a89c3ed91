import type { ApiExtension } from "../../api/http/extension";
import { mesosPaths } from "../../contract/index";
import type { ChronosDoor } from "../../ports/control/chronos-door";
import type { MarathonDoor } from "../../ports/control/marathon-door";
import { chronosApi } from "./chronos-routes";
import { marathonApi } from "./marathon-routes";
import { mesosRoutes } from "./mesos-routes";
import { RelayedRoute } from "./relayed-route";
import { type MesosApis, SchedulerRoute } from "./scheduler-route";

/** Each function loads an API at its first request. An API without a function has no route. */
export interface CompatApis {
  readonly mesos?: MesosApis;
  readonly chronos?: () => Promise<ChronosDoor>;
  readonly marathon?: () => Promise<MarathonDoor>;
}

/** The routes of Mesos, Marathon and Chronos. Mesos' lists, such as `/state`, are always among them. */
export function compatRoutes({ mesos, chronos, marathon }: CompatApis): ApiExtension {
  return {
    masterRoutes: mesosRoutes,
    attach: (app, context) => {
      if (marathon) new RelayedRoute(marathonApi(marathon, context.control), context).attach(app);
      if (chronos) new RelayedRoute(chronosApi(chronos, context.handlerMs), context).attach(app);
      const routes = mesosPaths.flatMap((path) => {
        const load = mesos?.[path];
        return load ? [new SchedulerRoute({ ...context, path, load })] : [];
      });
      for (const route of routes) route.attach(app);
      return {
        close: async () => {
          await Promise.all(routes.map((route) => route.close()));
        },
      };
    },
  };
}

/** Joins the routes of domains with the master and with the containers of load balancers. */
import { connectDockerExec } from "../../adapters/docker/tasks/task-exec";
import { balancerLines } from "../../adapters/haproxy/line";
import { systemClock } from "../../adapters/system/clock";
import { serve } from "../../api/grpc/peer-server";
import { routeService } from "../../api/grpc/route-service";
import { domainsFramework } from "../../frameworks/domains/domains";
import { Routes, servesDomains } from "../../node/routes/routes";
import type { NodePart, PartContext } from "../part";

export function routesPart({ log, docker, peers, node }: PartContext): NodePart {
  const client = peers.client(routeService);
  const routes = new Routes({
    clock: systemClock,
    log,
    open: balancerLines(connectDockerExec(docker)),
    master: () => peers.master(),
    ask: (master, question) => client.call(master, "Routes", question),
    tasks: () => node().tasks(),
  });
  return {
    services: [
      serve(routeService, {
        Routes: async (question, from) =>
          peers.asMaster().commandsOf(domainsFramework).routes(from, question),
      }),
    ],
    afterStart: () => routes.look(),
    stop: () => routes.stop(),
    taskChanged: ({ spec }) => {
      if (servesDomains(spec)) routes.look();
    },
  };
}

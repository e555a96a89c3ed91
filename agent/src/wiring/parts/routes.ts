/** Joins the routes of domains with the master and with the containers of load balancers. */
import { connectDockerExec } from "../../adapters/docker/tasks/task-exec";
import { balancerLines } from "../../adapters/haproxy/line";
import { systemClock } from "../../adapters/system/clock";
import { isUnknownCall } from "../../api/grpc/call-failure";
import { serve } from "../../api/grpc/peer-server";
import { routeService, stopService } from "../../api/grpc/route-service";
import { domainsFramework } from "../../frameworks/domains/domains";
import { noOpenRequests } from "../../model/open-requests";
import { BalancerRequests } from "../../node/routes/open-requests";
import { Routes, servesDomains } from "../../node/routes/routes";
import { StopWaits, type StopWorld } from "../../node/routes/stop-waits";
import type { WatchRequests } from "../../ports/task-requests";
import type { NodePart, PartContext } from "../part";

export function routesPart({ log, docker, peers, node }: PartContext): NodePart {
  const client = peers.client(routeService);
  const open = balancerLines(connectDockerExec(docker));
  const requests = new BalancerRequests(open, () => node().tasks());
  const routes = new Routes({
    clock: systemClock,
    log,
    open,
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
      serve(stopService, {
        Balancers: (question) =>
          Promise.resolve(peers.asMaster().commandsOf(domainsFramework).balancers(question)),
        OpenRequests: ({ servers }) => requests.to(servers),
      }),
    ],
    afterStart: () => routes.look(),
    stop: () => {
      routes.stop();
      requests.stop();
    },
    taskChanged: (task) => {
      if (servesDomains(task.spec)) routes.look();
      requests.taskChanged(task);
    },
  };
}

/** Lets the worker wait for the requests that load balancers have open to its tasks. */
export function requestWatch({ log, peers }: PartContext): WatchRequests {
  const client = peers.client(stopService);
  const world: StopWorld = {
    clock: systemClock,
    log,
    members: () => peers.members(),
    askMaster: (question) => client.call(peers.master(), "Balancers", question),
    askNode: (node, question) =>
      client.call(node, "OpenRequests", question).catch((error: unknown) => {
        // An agent that lacks the call will never answer it.
        if (isUnknownCall(error)) return noOpenRequests;
        throw error;
      }),
  };
  return (task) => new StopWaits(world, task);
}

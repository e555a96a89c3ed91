import type { OpenRequests, StopAnswer, StopQuestion } from "../../model/open-requests";
import { type RouteAnswer, type RouteQuestion, routeWaitMs } from "../../model/routes";
import { jsonCall, type PeerService } from "./peer-service";

/** The nodes of load balancers ask the master for the routes of services' domains. */
export const routeService: PeerService<{ Routes: [RouteQuestion, RouteAnswer] }> = {
  name: "covey.routes.v1.Routes",
  calls: { Routes: { ...jsonCall, workMs: routeWaitMs } },
  isBulk: true,
};

/** The node of an instance that stops asks the master, and then the nodes of load balancers. */
export const stopService: PeerService<{
  Balancers: [StopQuestion, StopAnswer];
  OpenRequests: [StopQuestion, OpenRequests];
}> = {
  name: "covey.routes.v1.Stops",
  calls: { Balancers: jsonCall, OpenRequests: jsonCall },
};

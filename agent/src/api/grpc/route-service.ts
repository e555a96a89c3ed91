import { type RouteAnswer, type RouteQuestion, routeWaitMs } from "../../model/routes";
import { jsonCall, type PeerService } from "./peer-service";

/** The nodes of load balancers ask the master for the routes of services' domains. */
export const routeService: PeerService<{ Routes: [RouteQuestion, RouteAnswer] }> = {
  name: "covey.routes.v1.Routes",
  calls: { Routes: { ...jsonCall, workMs: routeWaitMs } },
  isBulk: true,
};

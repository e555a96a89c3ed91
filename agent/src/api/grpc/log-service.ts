import type { NodeAnswer, NodeQuestion } from "../../ports/log-search";
import { jsonCall, type PeerService } from "./peer-service";

/** The call by which one node searches the logs of another. */
export const logService: PeerService<{ search: [NodeQuestion, NodeAnswer] }> = {
  name: "covey.logs.v1.Logs",
  calls: { search: jsonCall },
  isBulk: true,
};

import type { InstanceCalls } from "../../ports/instance-copies";
import type { NodeAnswer, NodeQuestion } from "../../ports/log-search";
import { historyService } from "./history-service";
import { jsonCall, type PeerService } from "./peer-service";

/** The call by which one node searches the logs of another. */
export const logService: PeerService<{ search: [NodeQuestion, NodeAnswer] }> = {
  name: "covey.logs.v1.Logs",
  calls: { search: jsonCall },
  isBulk: true,
};

/** The calls by which nodes keep each other's last lines. Released agents know them by this name. */
export const instanceService: PeerService<InstanceCalls> = {
  name: historyService.name,
  calls: { keepOutput: jsonCall, listOutput: jsonCall, readOutput: jsonCall },
};

import type { HistoryCalls } from "../../ports/history";
import { jsonCall, type PeerService } from "./peer-service";

/** The calls by which nodes keep and read each other's history. */
export const historyService: PeerService<HistoryCalls> = {
  name: "covey.history.v1.History",
  calls: {
    keepUsage: jsonCall,
    readUsage: jsonCall,
    keepRequests: jsonCall,
    recentRequests: jsonCall,
    taskStats: jsonCall,
  },
};

import { type ScopeAnswer, type ScopeQuestion, scopeWaitMs } from "../../model/node/scope-table";
import { jsonCall, type PeerService } from "./peer-service";

/** Nodes that isolate scopes ask the master which tasks belong together. */
export const scopeService: PeerService<{ Scopes: [ScopeQuestion, ScopeAnswer] }> = {
  name: "covey.network.v1.Scopes",
  calls: { Scopes: { ...jsonCall, workMs: () => scopeWaitMs } },
  isBulk: true,
};

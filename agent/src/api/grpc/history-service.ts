/** The calls by which nodes keep and read each other's history. */
import type { ServiceDefinition, UntypedServiceImplementation } from "@grpc/grpc-js";
import type { HistoryCall, HistoryCalls, HistoryExchange } from "../../ports/history";
import { jsonMethod, starting, unary } from "./json-calls";
import { PeerClient } from "./peer-client";

const calls = ["keepOutput", "listOutput", "readOutput", "keepUsage", "readUsage"] as const;

function methodOf<Call extends HistoryCall>(call: Call) {
  return jsonMethod<HistoryCalls[Call][0], HistoryCalls[Call][1]>(
    `/covey.history.v1.History/${call}`,
  );
}

export class HistoryDoor {
  #answer: HistoryExchange = starting;

  readonly service: ServiceDefinition = Object.fromEntries(
    calls.map((call) => [call, methodOf(call)]),
  );
  readonly handlers: UntypedServiceImplementation = Object.fromEntries(
    calls.map((call) => [
      call,
      unary(async (from, request: HistoryCalls[HistoryCall][0]) =>
        this.#answer(from, call, request),
      ),
    ]),
  );

  serve(answer: HistoryExchange): void {
    this.#answer = answer;
  }
}

export class HistoryClient extends PeerClient {
  exchange(endpointOf: (node: string) => [address: string, port: number]): HistoryExchange {
    return async (node, call, request) => this.call(...endpointOf(node), methodOf(call), request);
  }
}

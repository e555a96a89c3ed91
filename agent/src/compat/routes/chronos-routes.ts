import { chronosPath } from "../../contract/index";
import type { ChronosDoor } from "../../ports/control/chronos-door";
import { within } from "../../api/http/add-master-route";
import { doorOf } from "./mesos-routes";
import type { RestApi } from "./relayed-route";

/**
 * `load` is called once, at the first request that this agent has to answer as master. An answer may
 * take `handlerMs`.
 */
export function chronosApi(load: () => Promise<ChronosDoor>, handlerMs: number): RestApi {
  let door: Promise<ChronosDoor> | undefined;
  return {
    path: chronosPath,
    answer: async (request, { master, agent, caller: _caller, ...asked }) => {
      door ??= load();
      const api = agent.master()?.view.api;
      const leader = doorOf(request) ?? (api === undefined ? request.host : new URL(api).host);
      return { body: await within(handlerMs, (await door).answer({ ...asked, leader }, master)) };
    },
    // Chronos answers 400 to all that the sender can mend, with these two fields.
    refusal: ({ status, title, detail }) => {
      const isTheirs = status === 404 || status === 409;
      return {
        status: isTheirs ? 400 : status,
        body: { status: isTheirs ? "Bad Request" : title, message: detail },
      };
    },
  };
}

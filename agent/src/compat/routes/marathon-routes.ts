import { marathonPath, mesosDoorHeader } from "../../contract/index";
import type { Control } from "../../ports/control";
import type { MarathonDoor } from "../../ports/control/marathon-door";
import { untilMasterChanges } from "../../api/http/ask-master";
import type { RestApi } from "./relayed-route";

/** `load` is called once, at the first request that this agent has to answer as master. */
export function marathonApi(load: () => Promise<MarathonDoor>, control: () => Control): RestApi {
  let door: Promise<MarathonDoor> | undefined;
  return {
    path: marathonPath,
    answer: async ({ headers }, asked) => {
      door ??= load();
      const { accept } = headers;
      const doorAddress = headers[mesosDoorHeader]?.toString();
      const { stream, ...answer } = await (await door).answer({ ...asked, accept, doorAddress });
      if (!stream) return answer;
      return {
        stream: async function* (signal) {
          const term = untilMasterChanges(control, signal);
          try {
            yield* stream(term.signal);
          } finally {
            term.end();
          }
        },
      };
    },
    // Clients read `message`, and only from `application/json`.
    refusal: ({ status, detail }) => ({ status, body: { message: detail } }),
  };
}

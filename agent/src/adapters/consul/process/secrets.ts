import type { ConsulSecrets } from "../../../ports/consul-secrets";
import { type ConsulAnswer, createConsulCall, explainAnswer, parseAnswer } from "../http";
import { type ProcessSettings, recoveryToken, uuidFrom } from "./process-config";

/** A change of the keyring waits for every member's answer. */
const deadlineMs = 15_000;
const managementPolicy = "00000000-0000-0000-0000-000000000001";
const description = "Covey: management";
/** Consul gives the last two to the token from its configuration, before and from version 1.11. */
const ourDescriptions = [description, "Master Token", "Initial Management Token"];
const doneBefore = /already (exists|in use)|cannot find token/i;

interface Token {
  readonly AccessorID: string;
  readonly Description: string;
}

type Method = "GET" | "PUT" | "POST" | "DELETE";

export function consulSecrets(
  settings: Pick<ProcessSettings, "address" | "httpPort" | "token">,
): ConsulSecrets {
  const address = `http://${settings.address}:${settings.httpPort}`;
  const askWith =
    (token: string) =>
    async (method: Method, path: string, body?: object): Promise<ConsulAnswer> => {
      const answer = await createConsulCall({ address, token })({ method, path, body, deadlineMs });
      if (answer.status === 200 || doneBefore.test(answer.text)) return answer;
      throw new Error(explainAnswer(answer, address));
    };
  const ask = askWith(settings.token);
  return {
    async add(token, gossipKey) {
      await ask("PUT", "/v1/acl/token", {
        AccessorID: uuidFrom(`covey management:${token}`),
        SecretID: token,
        Description: description,
        Policies: [{ ID: managementPolicy }],
      });
      await ask("POST", "/v1/operator/keyring", { Key: gossipKey });
      await ask("PUT", "/v1/operator/keyring", { Key: gossipKey });
    },

    async dropOthers() {
      // Proves that this server runs with the new configuration. With the old one it would create
      // the old token again when it becomes leader.
      await askWith(recoveryToken(settings.token))("GET", "/v1/agent/self");
      const own = parseAnswer(await ask("GET", "/v1/acl/token/self")) as Token;
      const all = parseAnswer(await ask("GET", "/v1/acl/tokens")) as readonly Token[];
      for (const { AccessorID, Description } of all)
        if (AccessorID !== own.AccessorID && ourDescriptions.includes(Description))
          await ask("DELETE", `/v1/acl/token/${AccessorID}`);
    },
  };
}

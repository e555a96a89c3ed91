import { secretsStepSchema } from "../../contract/requests";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import { type AgentControl, ControlError } from "../../ports/control";
import type { SecretsControl } from "../../ports/control/secrets";
import type { AgentRoute } from "./agent-routes";
import type { Guard } from "./guard";
import { parseBody } from "./input";

/** The routes by which a deploy replaces the cluster's secrets. */
export function secretsRoutes(
  secrets: SecretsControl | undefined,
  guard: Guard,
): readonly AgentRoute[] {
  if (!secrets) return [];
  return [
    serve(api.secrets, (agent) => ({ ...secrets.view(), apis: livingApis(agent) })),
    {
      ...serve(api.putSecrets, async (_agent, request) => {
        // A principal could otherwise make itself a token that outlasts its removal.
        if (!guard.accessOf(request.raw).whole)
          throw new ControlError(
            "forbidden",
            "a principal may not replace the cluster's secrets: use the cluster's token",
          );
        await secrets.take(parseBody(secretsStepSchema, request, "the step"));
        return { stage: secrets.view().stage };
      }),
      operates: "replace the cluster's secrets",
      done: "took a step towards new secrets on",
    },
  ];
}

function livingApis(agent: AgentControl): Record<string, string> {
  const entries = agent.members().flatMap(({ name, status }) => {
    const url = status === "alive" || status === "suspect" ? agent.apiOf(name) : undefined;
    return url === undefined ? [] : [[name, url] as const];
  });
  return Object.fromEntries(entries);
}

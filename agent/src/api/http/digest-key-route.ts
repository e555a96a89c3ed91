import { createHmac } from "node:crypto";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import type { SecretsControl } from "../../ports/control/secrets";
import type { AgentRoute } from "./agent-routes";

/** The key follows from the cluster's seed, so it outlasts new secrets and does not reveal them. */
export function digestKeyRoute(token: string, secrets: SecretsControl | undefined): AgentRoute {
  const answer = () => ({
    key: createHmac("sha256", secrets?.digestKeyOf(token) ?? token)
      .update("the digests of principals who deploy")
      .digest("base64url"),
  });
  return { ...serve(api.digestKey, answer), operates: "make keys for principals" };
}

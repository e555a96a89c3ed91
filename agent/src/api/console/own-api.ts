import type { Control } from "../../ports/control";
import { refuse } from "../http/problems";

/**
 * A path at this agent's own API, under the address that its certificate names. Throws ProblemError
 * while the agent starts.
 */
export function ownApi({ agent }: Control, path: string): URL {
  const { node } = agent.status();
  const api = agent.apiOf(node);
  if (api !== undefined) return new URL(api + path);
  throw refuse(503, "recovering", `the agent of ${node} is starting: try again in a second`, {
    headers: { "retry-after": "1" },
  });
}

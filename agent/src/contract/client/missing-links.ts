import type { ApiClient } from "./api-client";
import type { CallOptions } from "./route-calls";

/**
 * The paragraphs that say what these services or jobs have tried to reach without a link. To a
 * program, isolation looks like a server that is down. '': there are none, or no answer.
 */
export async function missingLinks(
  names: readonly (string | undefined)[],
  client: Pick<ApiClient, "problems">,
  call?: CallOptions,
): Promise<string> {
  const problems = await client.problems(call).catch(() => []);
  return problems
    .filter(({ name, cause }) => cause === "not-linked" && names.includes(name))
    .map(({ message }) => `\n\nisolation: ${message}`)
    .join("");
}

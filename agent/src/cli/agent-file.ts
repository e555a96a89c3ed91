import { agentConfigSchema, type AgentConfig } from "../contract/index";
import { storedTlsName, storedUnder } from "../model/node/tls";
import { UsageError } from "./usage-error";

/**
 * Throws UsageError if the text is not an agent's configuration. The error never quotes the
 * text, which holds secrets.
 */
export function parseAgentFile(text: string, file: string): AgentConfig {
  const result = agentConfigSchema.safeParse(parseJson(text, file));
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  throw new UsageError(
    `${file} is not an agent configuration: ${issue?.path.join(".") ?? ""}: ${issue?.message ?? ""}`,
  );
}

/**
 * The agent itself comes first, then the voters, which know the cluster too when the agent is down.
 */
export function endpointsIn({ address, ports, voters }: AgentConfig): string[] {
  const addresses = new Set([address, ...Object.values(voters)]);
  return [...addresses].map((one) => `https://${one}:${ports.api}`);
}

/** The authorities that the node's agent trusts: two while the cluster changes its authority. */
export function trustedBy(
  { dataDir, tls }: AgentConfig,
  read: (file: string) => string | undefined,
): string {
  try {
    // The second line is a checksum.
    const [json = "null"] = read(`${dataDir}/state/${storedTlsName}.json`)?.split("\n") ?? [];
    return storedUnder(tls.ca, JSON.parse(json))?.ca ?? tls.ca;
  } catch {
    return tls.ca;
  }
}

function parseJson(text: string, file: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // Without the parser's message, which quotes the file.
    throw new UsageError(`${file} is not an agent configuration: it is not JSON`);
  }
}

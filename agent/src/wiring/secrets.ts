import { consulSecrets } from "../adapters/consul/process/secrets";
import type { AgentConfig } from "../contract/index";
import { SecretsHolder, type SecretsWorld } from "../runtime/secrets-holder";

/** `declared`: as in agent.json, whose authority stays the same while the agent runs. */
export function secretsOf(
  declared: AgentConfig,
  address: string,
  world: Omit<SecretsWorld, "consul">,
): SecretsHolder {
  const { consul, node, voters } = declared;
  const isServer = consul.mode === "managed" && node in voters;
  return new SecretsHolder(
    { ...world, consul: isServer ? consulSecrets({ ...consul, address }) : undefined },
    declared,
  );
}

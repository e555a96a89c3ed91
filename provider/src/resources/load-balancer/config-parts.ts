import { createHash } from "node:crypto";
import { limits } from "@covey/agent/contract";
import { variables } from "./balancing";

/**
 * Largest configuration that, with the attributes and JSON's escapes, fits into one request to the
 * cluster (`limits.bodyBytes`).
 */
export const configBytesMax = 4 * limits.envValueBytes;

/** The configuration has hundreds of lines, so a plan prints only its digest. */
export function configAttributes(config: string): {
  haproxy_config: string;
  program_digest: string;
} {
  const digest = createHash("sha256").update(config).digest("hex").slice(0, 12);
  return { haproxy_config: config, program_digest: digest };
}

export const noConfig = { haproxy_config: null, program_digest: null } as const;

/**
 * Splits the configuration into environment variables of at most `envValueBytes`: HAPROXY_CONFIG,
 * HAPROXY_CONFIG_2 and so on. Lines stay whole.
 */
export function configParts(config: string): Record<string, string> {
  const parts = [""];
  for (const line of config.split(/(?<=\n)/)) {
    const longer = `${parts.at(-1) ?? ""}${line}`;
    if (Buffer.byteLength(longer) <= limits.envValueBytes) parts[parts.length - 1] = longer;
    else parts.push(line);
  }
  return Object.fromEntries(
    parts.map((part, index) => [
      index === 0 ? variables.config : `${variables.config}_${index + 1}`,
      part,
    ]),
  );
}

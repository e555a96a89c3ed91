import { execFileSync } from "node:child_process";
import { configParts } from "./config-parts";
import scripts from "./generated.json";

/** The text that the program writes into HAProxy's file. */
function written(env: Record<string, string>): string {
  const script = `${scripts["config-parts"]}print_config`;
  return execFileSync("sh", ["-euc", script], { env, encoding: "utf8" });
}

test.each([100, 32 * 1024, 33_000, 131_000])(
  "a configuration of %i bytes arrives whole",
  (bytes) => {
    const lines = "  acl rule-7-host hdr(host) -m str 'ä$HOME'\n";
    const config = lines.repeat(Math.ceil(bytes / Buffer.byteLength(lines)));
    const parts = configParts(config);
    for (const part of Object.values(parts))
      expect(Buffer.byteLength(part)).toBeLessThanOrEqual(32 * 1024);
    expect(written(parts)).toBe(`${config}\n`);
  },
);

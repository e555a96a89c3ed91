import { spawn } from "node:child_process";
import { resolve as resolvePath } from "node:path";
import { repository, tsc } from "../paths";

export interface Check {
  readonly name: string;
  /** A program, by its path or its name in `node_modules/.bin`, and its arguments. */
  readonly command: readonly [string, ...string[]];
}

/** A lint without a cache takes nearly 4 GB, which is the default limit of Node.js' heap. */
const env = {
  ...process.env,
  NODE_OPTIONS: `--max-old-space-size=8192 ${process.env["NODE_OPTIONS"] ?? ""}`,
};

/** Checks that do not run the product, the longest first. */
export const sourceChecks: readonly Check[] = [
  {
    name: "lint",
    command: ["eslint", "--cache", "--cache-location", "node_modules/.cache/eslint/", "."],
  },
  { name: "types", command: [tsc, "--noEmit", "-p", "tsconfig.json"] },
  { name: "console's types", command: [tsc, "--noEmit", "-p", "console/tsconfig.json"] },
  { name: "format", command: ["prettier", "--check", "--log-level", "warn", "."] },
  { name: "dead code", command: ["knip"] },
  {
    name: "layers",
    command: ["depcruise", "agent/src", "provider/src", "constructs/src", "console/src"],
  },
  { name: "programs", command: ["tsx", "scripts/check-programs.ts"] },
  { name: "generated pages", command: ["tsx", "scripts/generate-docs.ts", "--check"] },
  { name: "Mesos' tables", command: ["tsx", "scripts/generate-conformance.ts", "--check"] },
  { name: "OpenAPI", command: ["tsx", "scripts/generate-openapi.ts", "--check"] },
  { name: "links in docs", command: ["tsx", "scripts/links.ts"] },
];

/**
 * Runs a check and reports its result, with its output if it failed. Resolves to true if it passed.
 */
export async function runCheck(
  { name, command: [program, ...args] }: Check,
  say: (line: string) => void,
): Promise<boolean> {
  const startedMs = performance.now();
  const path = resolvePath(repository, "node_modules/.bin", program);
  const { code, output } = await outcomeOf(path, args);
  const seconds = ((performance.now() - startedMs) / 1000).toFixed(1);
  say(`${code === 0 ? "ok    " : "FAILED"} ${name} (${seconds} s)`);
  if (code !== 0) say(output);
  return code === 0;
}

function outcomeOf(
  program: string,
  args: readonly string[],
): Promise<{
  readonly code: number | null;
  readonly output: string;
}> {
  return new Promise((resolve) => {
    const child = spawn(program, args, { cwd: repository, env, stdio: ["ignore", "pipe", "pipe"] });
    const chunks: Buffer[] = [];
    child.stdout.on("data", (chunk: Buffer) => chunks.push(chunk));
    child.stderr.on("data", (chunk: Buffer) => chunks.push(chunk));
    child.on("error", (error) => {
      resolve({ code: 1, output: error.message });
    });
    child.on("close", (code) => {
      resolve({ code, output: Buffer.concat(chunks).toString() });
    });
  });
}

import { spawn } from "node:child_process";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { coveyDir, repository } from "../paths";
import { projectEnvironment } from "../project-environment";
import { countsOf, type Counts, type JestReport } from "./counts";
import { runVariable } from "./run-processes";

export const jestProgram = join(repository, "node_modules/jest/bin/jest.js");

/**
 * Restarts a large worker between two files. jest leaves an AsyncLocalStorage enabled for each file,
 * and Node.js before 24 copies all of them to each new promise, so an old worker is slow.
 */
export const workerMemoryLimit = "--workerIdleMemoryLimit=600MB";

export interface JestRun {
  /** Name of jest's report, `.covey/test-NAME.json`. */
  readonly name: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

/**
 * Runs jest. Its output goes to standard error and its report to a file. Nothing goes to standard
 * output.
 */
export async function runJest({ name, args, env = {} }: JestRun): Promise<Counts> {
  const report = join(coveyDir, `test-${name}.json`);
  rmSync(report, { force: true });
  const code = await new Promise<number>((resolve) => {
    const child = spawn(
      process.execPath,
      [jestProgram, "--json", `--outputFile=${report}`, ...args],
      {
        cwd: repository,
        env: { ...projectEnvironment(), ...env },
        // A tracked run handles Ctrl-C, because jest would end without cleaning up.
        detached: runVariable in process.env,
        stdio: ["ignore", "ignore", "inherit"],
      },
    );
    child.on("error", (error) => {
      process.stderr.write(`test: jest was not started: ${error.message}\n`);
      resolve(1);
    });
    child.on("close", (ended) => {
      resolve(ended ?? 1);
    });
  });
  return readReport(report, code);
}

/** If jest fails without a failed test in its report, that counts as one failure. */
function readReport(file: string, code: number): Counts {
  const counts = existsSync(file)
    ? countsOf(JSON.parse(readFileSync(file, "utf8")) as JestReport)
    : { passed: 0, failed: 0, skipped: 0 };
  return code !== 0 && counts.failed === 0 ? { ...counts, failed: 1 } : counts;
}

import { execFile } from "node:child_process";
import type { CommandResult } from "./connection";

/**
 * Environment variables that local programs get from the provider. Terraform's secrets are not
 * among them.
 */
const passedOn = ["PATH", "HOME", "LANG", "TZ", "USER"] as const;

export function environment(): NodeJS.ProcessEnv {
  return Object.fromEntries(
    passedOn.flatMap((name) => {
      const value = process.env[name];
      return value === undefined ? [] : [[name, value]];
    }),
  );
}

interface ProgramOptions {
  readonly cwd?: string;
  /** Added to the variables that every program gets. */
  readonly env?: NodeJS.ProcessEnv;
  readonly signal?: AbortSignal;
}

/** Runs a program on this machine to its end. Rejects if it is not done in time. */
export function runProgram(
  command: string,
  args: readonly string[],
  deadlineMs: number,
  { env, ...more }: ProgramOptions = {},
): Promise<CommandResult> {
  const options = {
    ...more,
    env: { ...environment(), ...env },
    timeout: deadlineMs,
    killSignal: "SIGKILL" as const,
  };
  return new Promise((resolve, reject) => {
    const child = execFile(command, [...args], options, (error, stdout, stderr) => {
      if (error !== null && more.signal?.aborted === true)
        reject(new Error("interrupted", { cause: error }));
      else if (error?.code === "ENOENT") resolve({ code: 127, stdout: "", stderr: error.message });
      else if (error?.killed === true)
        reject(new Error(`it did not end within ${deadlineMs / 1000} s`));
      else resolve({ code: child.exitCode ?? 1, stdout, stderr });
    });
  });
}

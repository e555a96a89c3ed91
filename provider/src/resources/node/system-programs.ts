/** Runs a machine's programs as its agent does, for the code that both share. */
import { firewall } from "@covey/agent/contract";
import type { RunProgram } from "@covey/agent/contract";
import { InstallError } from "../../connection";
import type { CommandResult, Connection } from "../../connection";

const deadlineMs = 120_000;
export const noProgram = 127;

export function attempt(
  connection: Connection,
  ...words: readonly string[]
): Promise<CommandResult> {
  return connection.run("env", [`PATH=${firewall.path}`, "LC_ALL=C", ...words], deadlineMs);
}

/** A missing program prints nothing, because it has set nothing. */
export function programsOn(
  connection: Connection,
  step: string,
  command: "deploy" | "destroy",
): RunProgram {
  return async (...words) => {
    const { code, stdout, stderr } = await attempt(connection, ...words);
    if (code === 0 || code === noProgram) return stdout;
    throw new InstallError(
      step,
      `'${words.join(" ")}' fails on ${connection.description}: ${(stderr || stdout).trim()}. Remove the cause, and ${command} again`,
    );
  };
}

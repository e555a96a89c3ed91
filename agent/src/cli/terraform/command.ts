/** The parts that all commands which run Terraform share. */
import type { Command } from "commander";
import { errorMessage } from "../../model/error-message";
import { repeated } from "../flag-values";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";

/** A signal has stopped Terraform. */
export class Interrupted extends Error {
  constructor(readonly exitCode: number) {
    super("Terraform has stopped. What it has finished stays; repeat the command for the rest");
  }
}

export function addVariableOptions(command: Command): Command {
  return command
    .option("--var <name=value>", "the value of a variable of Terraform; repeatable", repeated)
    .option("--var-file <file>", "a file with values of variables; repeatable", repeated);
}

/** @param work resolves to the exit code */
export async function endAfter(terminal: Terminal, work: () => Promise<number>): Promise<void> {
  const code = await work().catch((error: unknown) => {
    terminal.error(`covey: ${errorMessage(error)}\n`);
    if (error instanceof Interrupted) return error.exitCode;
    return error instanceof UsageError ? 2 : 1;
  });
  if (code !== 0) terminal.exit(code);
}

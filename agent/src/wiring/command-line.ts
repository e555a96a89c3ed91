/** The `covey` command line, with its help and errors. */
import { Command } from "commander";
import { registerCommands } from "../cli/commands";
import { compatCommands } from "../compat/commands";
import { endWithOutput } from "../cli/terminal";
import { registerScheduler } from "./external-scheduler";
import { version } from "../contract/version";

/** `argv` as in `process`. */
export async function runCommandLine(argv: readonly string[]): Promise<void> {
  endWithOutput(process);
  const program = new Command("covey")
    .description("A set of Linux machines as one computer")
    .version(version);
  program
    .command("agent")
    .description("run the agent of this machine")
    .requiredOption(
      "--config <file>",
      "the agent's configuration (JSON, readable by its owner only)",
    )
    .action(async (options: { config: string }) => {
      const { runAgent } = await import("./agent.js");
      await runAgent(options.config);
    });
  registerCommands(program, compatCommands);
  registerScheduler(program);
  await program.parseAsync(argv);
}

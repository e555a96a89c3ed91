import type { Command } from "commander";

/** Replaces Commander's own `help`, which reads only the first word of `help volumes restore`. */
export function registerHelp(program: Command): void {
  program
    .command("help [command...]")
    .description("display help for command")
    .action((words: readonly string[]) => {
      let command = program;
      for (const word of words)
        command =
          command.commands.find((one) => [one.name(), ...one.aliases()].includes(word)) ??
          command.help({ error: true });
      command.outputHelp();
    });
}

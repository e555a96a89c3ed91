import { Argument, type Command } from "commander";
import type { Terminal } from "../terminal";
import scripts from "./generated.json";
import { suggestions } from "./suggestions";

const installation = `
Add one line to your shell's settings:
  bash, in ~/.bashrc:                   eval "$(covey completion bash)"
  zsh, in ~/.zshrc:                     eval "$(covey completion zsh)"
  fish, in ~/.config/fish/config.fish:  covey completion fish | source`;

/** The scripts ask `covey` at each Tab, so a saved script still fits after an upgrade. */
export function registerCompletion(program: Command, terminal: Terminal): void {
  program
    .command("completion")
    .description("print the script for shell completion in bash, zsh or fish")
    .addArgument(new Argument("<shell>", "your shell").choices(Object.keys(scripts)))
    .addHelpText("after", installation)
    .action((shell: keyof typeof scripts) => terminal.out(scripts[shell]));
  program.command("complete-words [word...]", { hidden: true }).action((words: string[]) => {
    const lines = suggestions(program, words).map((one) => `${one.join("\t").trimEnd()}\n`);
    terminal.out(lines.join(""));
  });
}

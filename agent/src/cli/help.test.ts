import { Command } from "commander";
import { registerCommands } from "./commands";
import { compatCommands } from "../compat/commands";
import { registerHelp } from "./help";

function helpOf(...words: string[]): string {
  let text = "";
  const write = (more: string): void => void (text += more);
  const program = new Command("covey").exitOverride();
  program.configureOutput({ writeOut: write, writeErr: write });
  program.command("volumes").command("restore <name>");
  registerHelp(program);
  program.parse(["help", ...words], { from: "user" });
  return text;
}

it("shows the help of the command that all words name", () => {
  expect(helpOf()).toMatch(/^Usage: covey \[options\] \[command\]/);
  expect(helpOf("volumes")).toMatch(/^Usage: covey volumes \[options\]/);
  expect(helpOf("volumes", "restore")).toMatch(/^Usage: covey volumes restore /);
});

it("fails for a command that does not exist", () => {
  expect(() => helpOf("volumes", "restroe")).toThrow("(outputHelp)");
});

it("shows no default as JSON in the help of any command", () => {
  const program = new Command("covey");
  registerCommands(program, compatCommands);
  const helps = (command: Command): string[] => [
    command.helpInformation(),
    ...command.commands.flatMap(helps),
  ];
  const defaults = helps(program).flatMap((text) => text.match(/\(default:\s+\S+/g) ?? []);
  expect(defaults).toContain("(default: 5s)");
  expect(defaults.filter((text) => /[[{]/.test(text))).toEqual([]);
});

import { Command } from "commander";
import { registerCommands } from "../commands";
import { compatCommands } from "../../compat/commands";
import { suggestions } from "./suggestions";

const program = new Command("covey");
registerCommands(program, compatCommands);
const complete = (line: string) => suggestions(program, line.split(" ")).map(([word]) => word);

it.each([
  ["vo", ["volumes", "voters"]],
  ["compl", ["completion"]],
  ["completion ", ["bash", "fish", "zsh"]],
  ["completion bash ", []],
  ["volumes --cluster restore rest", ["restore"]],
  ["volumes --json rest", ["restore"]],
  ["help volumes rest", ["restore"]],
  ["help completion ", []],
  ["init --engine ", ["cdktf", "cdktn"]],
  ["init --engine=cdktn --no", ["--no-install"]],
  ["init --engine=", ["--engine=cdktf", "--engine=cdktn"]],
  ["console --tunnel --no", ["--no-open"]],
  ["logs volumes --fo", ["--follow"]],
  ["run nightly -- --", []],
  ["nothing ", []],
])("completes '%s'", (line, words) => {
  expect(complete(line)).toEqual(words);
});

it("offers each command and option that the help shows, on one line", () => {
  const expectAll = (command: Command, line: string): void => {
    const help = command.createHelp();
    for (const { long, short, description } of help.visibleOptions(command)) {
      expect(complete(`${line}-`)).toContain(long ?? short);
      expect(description).not.toMatch(/[\t\n]/);
    }
    for (const one of help.visibleCommands(command)) {
      expect(complete(line)).toContain(one.name());
      expect(one.description()).not.toMatch(/[\t\n]/);
      if (one.name() !== "help") expectAll(one, `${line}${one.name()} `);
    }
  };
  expectAll(program, "");
});

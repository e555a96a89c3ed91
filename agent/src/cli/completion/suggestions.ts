import type { Command, Option } from "commander";

export type Suggestion = readonly [word: string, description: string];

/** Where the next word stands. */
interface Position {
  readonly command: Command;
  /** How many arguments of the command stand before it. */
  readonly index: number;
  /** The option whose value it may be. */
  readonly option?: Option | undefined;
  /** It follows `help`. */
  readonly isTopic?: boolean;
}

/**
 * The commands, options or values that can complete the last of `words`, which follow the program's
 * name. It asks no cluster, so that Tab never waits for a network or a passphrase.
 */
export function suggestions(program: Command, words: readonly string[]): Suggestion[] {
  const [before, typed] = [words.slice(0, -1), words.at(-1) ?? ""];
  if (before.includes("--")) return [];
  const position = before.reduce(after, { command: program, index: 0 });
  return candidates(position, typed).filter(([word]) => word.startsWith(typed));
}

function after({ option, ...position }: Position, word: string): Position {
  const { command, index } = position;
  if (takesAsValue(option, word)) return position;
  if (word.startsWith("-")) return { ...position, option: optionOf(command, word) };
  const next = command.commands.find((one) => [one.name(), ...one.aliases()].includes(word));
  if (!next || index > 0) return { ...position, index: index + 1 };
  return word === "help" ? { ...position, isTopic: true } : { ...position, command: next };
}

function candidates({ command, index, option, isTopic }: Position, typed: string): Suggestion[] {
  if (takesAsValue(option, typed)) return choicesOf(option);
  const help = command.createHelp();
  const commands = (index === 0 ? help.visibleCommands(command) : []).map((one): Suggestion => [
    one.name(),
    one.description(),
  ]);
  if (isTopic) return commands;
  if (!typed.startsWith("-"))
    return [...commands, ...choicesOf(command.registeredArguments[index])];
  const flag = /^(--[^=]+)=/.exec(typed)?.[1];
  if (flag !== undefined) return choicesOf(optionOf(command, flag), `${flag}=`);
  return help.visibleOptions(command).map((one) => [one.long ?? one.short ?? "", one.description]);
}

function optionOf(command: Command, flag: string): Option | undefined {
  return command.options.find(({ long, short }) => flag === long || flag === short);
}

function takesAsValue(option: Option | undefined, word: string): boolean {
  return option !== undefined && (option.required || (option.optional && !word.startsWith("-")));
}

function choicesOf(owner: Pick<Option, "argChoices"> | undefined, prefix = ""): Suggestion[] {
  return (owner?.argChoices ?? []).map((choice) => [`${prefix}${choice}`, ""]);
}

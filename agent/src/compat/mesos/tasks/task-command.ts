import { basename } from "node:path";
import { limits } from "../../../contract/index";
import type { CommandInfo, Environment } from "../messages";
import { clip, TaskRefused } from "../refusal";

export interface TaskCommand {
  /** undefined: the image's entrypoint. */
  readonly entrypoint: readonly string[] | undefined;
  readonly words: readonly string[] | undefined;
}

/** The containerizer of Mesos for which a command is written; they run commands differently. */
export type Containerizer = "DOCKER" | "MESOS";

/** Throws TaskRefused. */
export function taskCommand(command: CommandInfo, containerizer: Containerizer): TaskCommand {
  const { shell = true, value, arguments: words = [] } = command;
  if (shell) {
    if (value !== undefined) return { entrypoint: ["/bin/sh"], words: ["-c", value] };
    throw new TaskRefused(
      "command.shell is true, but command.value is missing: set it, or set shell to false to run the image's own command",
    );
  }
  const all = value === undefined ? words : [value, ...words];
  if (all.length > limits.commandWords)
    throw new TaskRefused(`command has more than ${limits.commandWords} arguments`);
  if (containerizer === "MESOS" && value !== undefined) return executed(value, words);
  return { entrypoint: undefined, words: all.length === 0 ? undefined : all };
}

/**
 * Follows execvp(3), as Mesos does (src/slave/containerizer/mesos/launch.cpp): the first argument
 * is the program's own name, and the image's ENTRYPOINT and CMD are ignored. Mesos' Docker
 * containerizer appends value and arguments to the ENTRYPOINT instead (src/docker/docker.cpp).
 */
function executed(value: string, [name = value, ...words]: readonly string[]): TaskCommand {
  if (basename(name) === basename(value)) return { entrypoint: [value], words };
  throw new TaskRefused(
    `command.arguments begins with '${clip(name)}', but its first entry is the name of the program '${clip(value)}': begin with '${clip(basename(value))}', followed by the arguments`,
  );
}

/** Only the command, as a check needs it. Throws TaskRefused. */
export function commandWords(
  command: CommandInfo,
  containerizer: Containerizer,
): readonly string[] {
  const { entrypoint = [], words = [] } = taskCommand(command, containerizer);
  if (entrypoint.length + words.length > 0) return [...entrypoint, ...words];
  throw new TaskRefused("a command check must have a command");
}

/** Throws TaskRefused. The last of several variables with one name counts, as in a process. */
export function environmentOf(environment: Environment | undefined): Record<string, string> {
  const variables = environment?.variables ?? [];
  if (variables.length > limits.envEntries)
    throw new TaskRefused(`more than ${limits.envEntries} environment variables`);
  return Object.fromEntries(
    variables.map(({ name, value = "", type = "VALUE" }) => {
      if (type === "SECRET")
        throw new TaskRefused(`environment variable '${clip(name)}': type SECRET is not supported`);
      if (!/^[^=\0]+$/.test(name) || value.includes("\0"))
        throw new TaskRefused(`environment variable '${clip(name)}': must have a name without '='`);
      if (Buffer.byteLength(value) > limits.envValueBytes)
        throw new TaskRefused(
          `environment variable '${clip(name)}': its value has more than ${limits.envValueBytes} bytes`,
        );
      return [name, value] as const;
    }),
  );
}

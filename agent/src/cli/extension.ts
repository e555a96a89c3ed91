import type { Command } from "commander";
import type { ImportCompose } from "./init/compose-project";
import type { Terminal } from "./terminal";
import type { World } from "./world";

/** The wiring passes further commands to the command line, so that the command line need not import them. */
export interface CliExtension {
  /** Adds commands. The help lists them after the commands that talk to a cluster. */
  register(add: (name: string, text: string) => Command, world: World): void;
  /** Makes the function with which `covey init --compose` reads a Compose project. */
  composeImporter(terminal: Terminal): ImportCompose;
}

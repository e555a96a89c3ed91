import type { Screen } from "./screen";
import type { Terminal } from "./terminal";

/** The surroundings of a command that does more than ask one question. */
export interface World {
  readonly terminal: Terminal;
  readonly screen: Screen;
  readonly fail: (error: unknown, terminal: Terminal) => never;
}

import type { ConsoleFiles } from "../../contract/console";

/**
 * The files of the console's page. The build puts a module that has them in this one's place, so an
 * agent that runs from its sources has none.
 */
export function builtFiles(): ConsoleFiles {
  return new Map();
}

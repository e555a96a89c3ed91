import { firstLine } from "./jobs/run";
import type { Screen } from "./screen";
import { UsageError } from "./usage-error";
import type { World } from "./world";

/** Asks on the terminal. Throws with the words `otherwise` unless the user says yes. */
export async function confirm(
  { terminal, screen }: Pick<World, "terminal"> & { screen: Pick<Screen, "input" | "hasKeyboard"> },
  question: string,
  otherwise: string,
): Promise<void> {
  if (!screen.hasKeyboard)
    throw new UsageError(`${otherwise}, because there is no terminal to ask on: add --yes`);
  terminal.error(`${question} [y/N] `);
  if (!/^y(es)?$/i.test(await firstLine(screen.input))) throw new Error(otherwise);
}

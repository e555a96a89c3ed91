import type { Place } from "./model";
import { refusal } from "./refusal";

const MAX_VALUES = 500_000;
const CHARS_OF_A_VALUE = 32;

/** The number of values for which a text counts. */
export function weightOf(text: string): number {
  return 1 + Math.floor(text.length / CHARS_OF_A_VALUE);
}

/**
 * Aliases, variables, `extends`, `include` and port ranges let a small file grow without bound. All of
 * them draw on one budget before they expand.
 */
export class Budget {
  private left = MAX_VALUES;

  spend(values: number, at: Place): void {
    this.left -= values;
    if (this.left >= 0) return;
    throw refusal(
      at,
      `the project expands to more than ${MAX_VALUES} values: use fewer aliases, nested variables, includes or port ranges, or split the project`,
    );
  }
}

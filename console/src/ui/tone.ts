/** The meaning of a colour: well, under way, needs a look, broken, or nothing in particular. */
export type Tone = "good" | "busy" | "warn" | "bad" | "idle";

/** A state in one or two words. Colour never tells it alone. */
export interface Standing {
  readonly tone: Tone;
  readonly label: string;
}

const urgency: readonly Tone[] = ["bad", "warn", "busy", "good", "idle"];

/** Sorts the most urgent first. */
export function compareTones(a: Tone, b: Tone): number {
  return urgency.indexOf(a) - urgency.indexOf(b);
}

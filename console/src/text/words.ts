import { withLocalTimes } from "./times";

export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** The API's messages are parts of sentences. This makes a whole one, in the reader's time zone. */
export function sentence(part: string): string {
  const text = withLocalTimes(part);
  const beginsWithName = /^[a-z]+[-\d._/]\w|^[a-z]+\d/.test(text);
  const capital = beginsWithName ? text : capitalized(text);
  return text === "" || /[.!?]$/.test(text) ? capital : `${capital}.`;
}

/** ECMA-48: a control string such as a title or a link, a control sequence, or a short escape. */
const escapes = new RegExp(
  ["[\\]PX^_][^\\u0007\\u001b\\n]*", "\\[[0-?]*[ -/]*[@-~]", "[ -/]*[0-~]"]
    .map((rest) => `\\u001b${rest}`)
    .join("|"),
  "gu",
);

/** Removes a terminal's sequences, other controls, and the marks that reverse text. */
export function withoutEscapes(text: string): string {
  return text.replaceAll(escapes, "").replaceAll(/[^\P{Cc}\t\n]|\p{Bidi_Control}/gu, "");
}

/** The end of a task's id, which tells it from the other tasks of its service or job. */
export function shortTaskId(id: string): string {
  return id.slice(id.lastIndexOf(".") + 1);
}

export function shortVersion(version: string): string {
  return version.slice(0, 7);
}

/** Sorts `n2` before `n10`. */
export const compareNames: (a: string, b: string) => number = new Intl.Collator("en", {
  numeric: true,
}).compare;

/** Whether each word of the query is somewhere in the text, in any case. */
export function matchesWords(text: string, query: string): boolean {
  const lowered = text.toLowerCase();
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => lowered.includes(word));
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

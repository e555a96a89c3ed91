import type { Part, Place, Text } from "./model";

export function literal(text: string, at: Place): Text {
  return textOf([{ text }], at);
}

/** Joins neighbouring parts that are plain or that come from the same use of a variable. */
export function textOf(pieces: readonly Part[], at: Place): Text {
  const parts: Part[] = [];
  for (const piece of pieces) {
    if (piece.text === "" && piece.variable === undefined) continue;
    const last = parts.at(-1);
    if (last !== undefined && last.variable === piece.variable) {
      parts[parts.length - 1] = { ...last, text: last.text + piece.text };
    } else parts.push(piece);
  }
  return { text: parts.map((part) => part.text).join(""), parts, at };
}

/** Like `String.slice`. Empty variables at both ends belong to the result. */
export function slice(whole: Text, from: number, to = whole.text.length): Text {
  const parts: Part[] = [];
  let start = 0;
  for (const part of whole.parts) {
    const text = part.text.slice(Math.max(0, from - start), Math.max(0, to - start));
    if (text !== "" || (part.text === "" && start >= from && start <= to))
      parts.push({ ...part, text });
    start += part.text.length;
  }
  return textOf(parts, whole.at);
}

export function lacksValue({ variable }: Part): boolean {
  return variable?.state === "unset" || variable?.state === "required";
}

/** The names of the variables in a text that have no value. */
export function unsetIn({ parts }: Text): string[] {
  return parts.filter(lacksValue).flatMap(({ variable }) => variable?.name ?? []);
}

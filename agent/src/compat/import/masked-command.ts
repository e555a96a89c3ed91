/** Puts sensitive variables in place of passwords that only the text around them shows. */
import { type Expression, template, type Value } from "../../contract/text/typescript";
import type { Span } from "./passwords/span";
import type { Program } from "./program";
import { passwordsIn, passwordsInWords } from "./secrets";

interface Place {
  readonly program: Program;
  readonly owner: string;
  readonly key: string;
}

/** @param entrypoint may name the program whose options the words are */
export function maskedCommand(
  place: Place,
  words: readonly string[],
  entrypoint: readonly string[] = [],
): Value[] {
  const spans = passwordsInWords([...entrypoint, ...words]).slice(entrypoint.length);
  return words.map((word, index) => maskedAt(place, word, spans[index] ?? []));
}

/** As `Program.masked`, with the passwords at `spans` too. */
export function maskedAt(
  { program, owner, key }: Place,
  text: string,
  spans: readonly Span[],
): string | Expression {
  // A known password may reach beyond a span, so the text stays whole where it can.
  if (JSON.stringify(spans) === JSON.stringify(passwordsIn(text)))
    return program.masked(owner, text, key);
  const source = `the password inside ${key} of ${owner}`;
  const parts = spans.flatMap(({ start, end }, index) => [
    program.masked(owner, text.slice(spans[index - 1]?.end ?? 0, start), key),
    program.secret(`${owner} ${key} password`, source, text.slice(start, end)),
  ]);
  return concatenated([...parts, program.masked(owner, text.slice(spans.at(-1)?.end ?? 0), key)]);
}

/** As `template`, for parts that may be templates themselves. */
export function concatenated(parts: readonly (string | Expression)[]): string | Expression {
  return template(
    ...parts.flatMap((part) =>
      typeof part !== "string" && part.form.kind === "template" ? part.form.parts : [part],
    ),
  );
}

import { type Expression, type Fields, type Value } from "../../../contract/text/typescript";
import type { Program } from "../program";
import { concatenated, maskedAt } from "../masked-command";
import type { Span } from "../passwords/span";
import { isSecret, passwordsIn, passwordsInWords } from "../secrets";
import { whyUnkept } from "../unkept";
import type { Member } from "./member";
import { isCutPassword } from "./load/cut-password";
import type { Part, Text } from "./load/model";

/**
 * Turns interpolated texts into values of the program. Beside the printer's rule for passwords, it
 * knows from which of Compose's variables each part came.
 */
export class Texts {
  private readonly missing = new Map<string, Expression>();

  constructor(private readonly program: Program) {}

  fields(member: Member, texts: Iterable<readonly [string, Text]>): Fields {
    const all = [...texts].map(([key, text]) => ({
      key,
      text: text.text,
      value: this.withVariables(member, key, text),
    }));
    const plain = all.filter(({ value }) => !value).map(({ key, text }) => [key, text] as const);
    const masked = this.program.maskedFields(member.service.name, Object.fromEntries(plain));
    return Object.fromEntries(all.map(({ key, value }) => [key, value ?? masked[key]]));
  }

  words(member: Member, key: string, words: readonly Text[]): Value[] {
    const known = words.map((word) => this.withVariables(member, key, word));
    const before = key === "command" ? (member.service.entrypoint ?? []) : [];
    const spans = passwordsInWords([...before, ...words].map(({ text }) => text));
    const place = { program: this.program, owner: member.service.name, key };
    return words.map(
      ({ text }, index) =>
        known[index] ?? maskedAt(place, text, spans[before.length + index] ?? []),
    );
  }

  /** Reads a text that cannot hold a secret. */
  plain({ notes }: Member, key: string, { text, parts }: Text): string {
    const unkept = whyUnkept(key, text);
    if (unkept !== undefined) notes.todo(key, unkept);
    // Large projects leave hundreds unset, so all of them share one line of the summary.
    for (const name of unsetIn(parts))
      this.program.remark(`$${name}`, "not set, and therefore empty, as in Compose");
    return text;
  }

  /** undefined: no part is a secret or a variable that the user must still give. */
  private withVariables(member: Member, key: string, text: Text): string | Expression | undefined {
    const why = "has a $ before a name that is not set, so that part is lost, as in Compose";
    if (text.parts.length > 1 && isCutPassword(key, text)) {
      member.notes.add(key, `a password ${why}: write $$ for a dollar sign`);
      return undefined;
    }
    for (const { variable } of text.parts)
      if (variable?.isCut)
        member.notes.add(key, `the value of ${variable.name} ${why}: put it in single quotes`);
    const secrets = text.parts.map((part) => this.secretOf(part, key));
    const parts = text.parts.filter((_, index) => !secrets[index]);
    this.plain(member, key, { ...text, parts });
    if (parts.length === secrets.length) return undefined;
    // A command's name may stand before a variable, and its password after it.
    const pieces = text.parts.map((part, index) => (secrets[index] ? "$_" : part.text));
    const spans = spansByPiece(pieces);
    const place = { program: this.program, owner: member.service.name, key };
    return concatenated(
      pieces.map((piece, index) => secrets[index] ?? maskedAt(place, piece, spans[index] ?? [])),
    );
  }

  /** A secret whose value is unknown. All its users get the same variable, by `key`. */
  withoutValue(key: string, name: string, source: string): Expression {
    const secret = this.missing.get(key) ?? this.program.secret(name, source);
    this.missing.set(key, secret);
    return secret;
  }

  private secretOf({ text, variable }: Part, key: string): Expression | undefined {
    if (!variable) return undefined;
    const { name, state, file } = variable;
    if (state === "set" || state === "default") {
      const where = state === "set" ? (file ?? "your shell") : "the compose file's default";
      const source = `the value of ${name} in ${where}`;
      return isSecret(name, text) ? this.program.secret(name, source, text, name) : undefined;
    }
    const isPassword = [name, key].some((one) => isSecret(one, "any value"));
    if (state === "unset" && !isPassword) return undefined;
    return this.withoutValue(name, name, `a value for ${name}, which is not set`);
  }
}

/** The passwords of the whole text, cut at the ends of its pieces. */
function spansByPiece(pieces: readonly string[]): Span[][] {
  const left = passwordsIn(pieces.join("")).reverse();
  let to = 0;
  return pieces.map(({ length }) => {
    const from = to;
    to += length;
    const own: Span[] = [];
    for (let next = left.at(-1); next && length > 0 && next.start < to; next = left.at(-1)) {
      own.push({ start: Math.max(next.start - from, 0), end: Math.min(next.end - from, length) });
      if (next.end > to) break;
      left.pop();
    }
    return own;
  });
}

/** The names of the variables that have no value. */
export function unsetIn(parts: readonly Part[]): string[] {
  return parts.flatMap(({ variable }) =>
    variable?.state === "unset" || variable?.state === "required" ? [variable.name] : [],
  );
}

import {
  type Expression,
  type Fields,
  template,
  type Value,
} from "../../../contract/text/typescript";
import type { Program } from "../program";
import { isSecret } from "../secrets";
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
    const plain = words.map(({ text }) => text);
    const masked = this.program.maskedWords(member.service.name, plain);
    return known.map((value, index) => value ?? masked[index]);
  }

  /** Reads a text that cannot hold a secret. */
  plain({ notes }: Member, key: string, { text, parts }: Text): string {
    for (const name of unsetIn(parts))
      notes.add(key, `the variable ${name} is not set, so it is empty, as in Compose`);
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
    return template(
      ...text.parts.flatMap((part, index) => {
        const value = secrets[index] ?? this.program.masked(member.service.name, part.text, key);
        return typeof value !== "string" && value.form.kind === "template"
          ? value.form.parts
          : [value];
      }),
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
      return isSecret(name, text) ? this.program.secret(name, source, text) : undefined;
    }
    const isPassword = [name, key].some((one) => isSecret(one, "any value"));
    if (state === "unset" && !isPassword) return undefined;
    return this.withoutValue(name, name, `a value for ${name}, which is not set`);
  }
}

/** The names of the variables that have no value. */
export function unsetIn(parts: readonly Part[]): string[] {
  return parts.flatMap(({ variable }) =>
    variable?.state === "unset" || variable?.state === "required" ? [variable.name] : [],
  );
}

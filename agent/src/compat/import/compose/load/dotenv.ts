// Env files, read as compose-go's dotenv/parser.go reads them.
import { isCutPassword } from "./cut-password";
import { interpolate, type Setting, valueOf, type Variables } from "./interpolate";
import type { Place, Text } from "./model";
import { refusal } from "./refusal";
import { literal } from "./text";

interface EnvFile {
  readonly file: string;
  readonly text: string;
  /** `format: raw`: quotes and dollar signs are a part of the value. */
  readonly raw?: boolean;
}

const BLANKS_AND_COMMENT = /\s*(#[^\n]*)?/y;
const NAME = /(?:export[ \t]+)?([\p{L}\p{N}_.[\]-]+)[ \t]*(?:([=:])[ \t\u00a0]*|(?=\n|$))/uy;
const ESCAPE = /\\(?:[abfnrtv$"\\]|0[0-3][0-7]{2}|0\d{0,3})/g;
const ESCAPED = new Map(
  Object.entries({
    a: "\x07",
    b: "\b",
    f: "\f",
    n: "\n",
    r: "\r",
    t: "\t",
    v: "\v",
    $: "$$",
    '"': '"',
    "\\": "\\",
  }),
);

/** Adds the file's variables to `into`. In its values, `outer` wins over earlier lines and files. */
export function readEnvFile(source: EnvFile, into: Map<string, Setting>, outer: Variables): void {
  const variables: Variables = { ...outer, lookUp: (name) => outer.lookUp(name) ?? into.get(name) };
  for (const { name, at, value, expands } of source.raw ? rawLines(source) : statements(source)) {
    outer.budget.spend(1, at);
    let text: Text | undefined;
    if (value === undefined) text = valueOf(name, at, outer);
    else text = expands ? interpolate(value, at, variables) : literal(value, at);
    if (text && isCutPassword(name, text)) {
      const variable = { name, state: "set", file: source.file, isCut: true } as const;
      text = { ...text, parts: [{ text: text.text, variable }] };
    }
    if (text) into.set(name, { value: text, file: source.file });
  }
}

interface Statement {
  readonly name: string;
  readonly at: Place;
  /** A name alone takes its value from outside. */
  readonly value?: string;
  readonly expands?: boolean;
}

function rawLines({ file, text }: EnvFile): Statement[] {
  return text.split("\n").flatMap((whole, index): Statement[] => {
    const line = whole.trimStart();
    if (line === "" || line.startsWith("#")) return [];
    const at = { file, line: index + 1 };
    const equals = line.indexOf("=");
    return [
      equals < 0
        ? { name: line, at }
        : { name: line.slice(0, equals), at, value: line.slice(equals + 1) },
    ];
  });
}

function* statements({ file, text }: EnvFile): Generator<Statement> {
  let position = 0;
  let line = 1;
  const moveTo = (end: number) => {
    for (; position < end; position++) if (text[position] === "\n") line++;
  };
  const take = (pattern: RegExp) => {
    pattern.lastIndex = position;
    const found = pattern.exec(text);
    if (found) moveTo(position + found[0].length);
    return found;
  };
  for (;;) {
    while (take(BLANKS_AND_COMMENT)?.[1] !== undefined);
    if (position === text.length) return;
    const at = { file, line };
    const [, name, separator] = take(NAME) ?? [];
    if (name === undefined) {
      throw refusal(
        at,
        "the line is not NAME=value: a name has only letters, digits, _, . and -, and a value of several lines needs quotes",
      );
    }
    if (separator === undefined) {
      yield { name, at };
      continue;
    }
    const { end, ...value } = valueAt(text, position, at);
    moveTo(end);
    yield { name, at, ...value };
  }
}

function valueAt(
  text: string,
  start: number,
  at: Place,
): { value: string; expands: boolean; end: number } {
  const quote = text[start];
  if (quote !== '"' && quote !== "'") {
    const newline = text.indexOf("\n", start);
    const end = newline < 0 ? text.length : newline;
    const [value = ""] = text.slice(start, end).split(" #", 1);
    return { value: value.trimEnd(), expands: true, end };
  }
  let value = "";
  for (let index = start + 1; index < text.length; index++) {
    const char = text.charAt(index);
    if (char === quote) {
      return {
        value: quote === '"' ? unescaped(value) : value,
        expands: quote === '"',
        end: index + 1,
      };
    }
    if (char === "\\") value += text[++index] === quote ? quote : `\\${text.charAt(index)}`;
    else value += char;
  }
  throw refusal(at, `the value has no closing ${quote}: add one`);
}

function unescaped(value: string): string {
  return value.replace(ESCAPE, (escape) => {
    if (/^\\0[0-3][0-7]{2}$/.test(escape)) return String.fromCharCode(parseInt(escape.slice(2), 8));
    return ESCAPED.get(escape.slice(1)) ?? `\\${escape.slice(2)}`;
  });
}

/**
 * The rules of a `.dockerignore`, as BuildKit applies them (moby/patternmatcher 0.6). The libraries
 * on npm have those of Docker 19.03. `image-files.long.test.ts` compares these with Docker itself.
 */
import { posix } from "node:path";

interface Rule {
  readonly pattern: string;
  /** Begins with `!`, and so keeps what it matches. */
  readonly isException: boolean;
  readonly matches: (path: string) => boolean;
}

export interface Verdict {
  readonly isIgnored: boolean;
  /** For each rule, whether it has matched the path or a folder above it. */
  readonly matched: readonly boolean[];
}

export class IgnoreRules {
  private readonly rules: readonly Rule[];

  /** @throws SyntaxError that names the line and the way out */
  constructor(text: string) {
    // Docker would misread such rules, and so copy what they were meant to keep out.
    if (text.includes("\0") || /^(?!#).*\uFFFD/m.test(text))
      throw new SyntaxError("it is not UTF-8. Save it as UTF-8");
    if (/\r\S/.test(text)) throw new SyntaxError("its lines end with CR. Save it with LF or CRLF");
    const lines = text.replace(/^\uFEFF/, "").split("\n");
    this.rules = lines.flatMap((line, index) => {
      try {
        return line.startsWith("#") ? [] : ruleOf(trimmed(line));
      } catch (cause) {
        const way = "Separate folders by /, close each [, and put a pattern after !";
        throw new SyntaxError(`line ${index + 1}, '${trimmed(line)}', is no pattern. ${way}`, {
          cause,
        });
      }
    });
  }

  /** Docker's builders and versions disagree about exceptions that reach into folders. */
  get hasDeepException(): boolean {
    return this.rules.some(({ isException, pattern }) => isException && isDeep(pattern));
  }

  /** `parent` is the verdict on the path's folder, unless that is the build's folder. */
  judge(path: string, parent?: Verdict): Verdict {
    let isIgnored = false;
    const matched = this.rules.map(({ isException, matches }, index) => {
      // Docker skips a rule that cannot change the verdict, so a folder's files do not inherit it.
      const isMatch =
        parent?.matched[index] === true || (isException === isIgnored && matches(path));
      if (isMatch) isIgnored = !isException;
      return isMatch;
    });
    return { isIgnored, matched };
  }

  /** Whether an exception spells out the file's name, or its ending. */
  keepsByName(path: string): boolean {
    return this.rules.some(
      ({ isException, pattern, matches }) => isException && !pattern.endsWith("*") && matches(path),
    );
  }

  /** Whether an exception could match something in this ignored folder. */
  mayKeepBelow(folder: string): boolean {
    return this.rules.some(({ isException, pattern }) => {
      if (!isException || !isDeep(pattern)) return false;
      const [fixed = ""] = pattern.split(/[*?[\\^]/);
      return fixed.startsWith(`${folder}/`) || (fixed !== pattern && folder.startsWith(fixed));
    });
  }
}

/** A class such as `[^a]` also matches a slash. */
function isDeep(pattern: string): boolean {
  return /[/[\\]|\*\*/.test(pattern);
}

function trimmed(text: string): string {
  return text.replaceAll(/^\p{White_Space}+|\p{White_Space}+$/gu, "");
}

function cleaned(path: string): string {
  return path && posix.normalize(path).replace(/(?<=.)\/$/, "");
}

function ruleOf(line: string): Rule | [] {
  const mark = line.startsWith("!") ? "!" : "";
  const path = cleaned(trimmed(line.slice(mark.length))).replace(/^\/(?=.)/, "");
  // Docker cleans the line twice, and only then looks for the !. So `/!a` is an exception too.
  const whole = cleaned(trimmed(mark + path));
  if (whole === "") return [];
  if (whole === "!") throw new SyntaxError("an exception is empty");
  const pattern = whole.replace(/^!/, "");
  return { pattern, isException: pattern !== whole, matches: matcherOf(pattern) };
}

/** Docker compares simple patterns as text, which differs: `**.py` matches `a.py`, `**.p?` does not. */
function matcherOf(pattern: string): (path: string) => boolean {
  const [, before, fixed = "", after] = /^(\*\*)?([^*?[\]\\]*)(\*\*)?$/.exec(pattern) ?? [];
  if (fixed === pattern) return (path) => path === fixed;
  if (before && !after) return (path) => `/${path}`.endsWith(fixed);
  if (after && !before) return (path) => path.startsWith(fixed);
  const expression = new RegExp(`^${fromGo(goExpressionOf(pattern))}$`, "u");
  return (path) => expression.test(path);
}

function goExpressionOf(pattern: string): string {
  return pattern.replaceAll(/\\.|\*\*\/?|[*?.+()|{}$]/gu, (token, at: number) => {
    if (token.startsWith("**")) return at + token.length === pattern.length ? ".*" : "(.*/)?";
    if (token === "*") return "[^/]*";
    if (token === "?") return "[^/]";
    return token.length === 1 ? `\\${token}` : token;
  });
}

/** Parts of Go's regular expressions that JavaScript spells in another way. */
const spellings: Readonly<Record<string, string>> = {
  ".": "[^\\n]",
  "]": "\\]",
  "\\a": "\\x07",
  "\\A": "^",
  "\\z": "$",
  "[:alnum:]": "0-9A-Za-z",
  "[:alpha:]": "A-Za-z",
  "[:digit:]": "0-9",
  "[:lower:]": "a-z",
  "[:space:]": "\\t-\\r ",
  "[:upper:]": "A-Z",
  "[:xdigit:]": "0-9A-Fa-f",
};

function fromGo(expression: string): string {
  const spelled = (token: string): string => {
    if (/^\\[^\dA-Za-z]/.test(token)) return `\\u{${token.codePointAt(1)?.toString(16)}}`;
    if (/^\[(\^?|:\w+:)\]$/.test(token) && !spellings[token])
      throw new SyntaxError(`${token} is no class`);
    return spellings[token] ?? token;
  };
  return expression.replaceAll(/\\.|\[(?:\\.|\[:\w+:\]|[^\]\\])*\]|[.\]]/gu, (token) =>
    /^\[.*[^[^].*\]$/u.test(token)
      ? `[${token.slice(1, -1).replaceAll(/\\.|\[:\w+:\]/gu, spelled)}]`
      : spelled(token),
  );
}

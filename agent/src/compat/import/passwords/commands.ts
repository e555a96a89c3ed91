/** Finds passwords among the options of commands. `-p` is one only for some programs. */
import { ruleInText } from "./forms";
import { shifted, type Span, spanInQuotes } from "./span";

interface Tool {
  /** Matches the start of a word whose rest is the password. */
  readonly attached?: RegExp;
  /** Matches the word before the password. */
  readonly before?: RegExp;
  /** The value is `user:password`. */
  readonly hasUser?: true;
}

const option = (letter: string): Tool => ({
  attached: new RegExp(`^-${letter}(?=.)`),
  before: new RegExp(`^-${letter}$`),
});

const tools: readonly (readonly [RegExp, Tool])[] = [
  // The word after a lone -p is the database.
  [
    /^(?:mysql(?:admin|dump|check|import|show|sh|_upgrade)?|mariadb(?:-\w+)?)$/,
    { attached: /^-p/ },
  ],
  [/^(?:redis|valkey|keydb)-(?:cli|benchmark)$/, { before: /^-a$/ }],
  [/^mongo(?:sh|dump|restore|import|export|stat)?$/, option("p")],
  [/^(?:sshpass|cypher-shell|cqlsh|rabbitmqadmin|mydumper|login)$/, option("p")],
  [/^(?:sqlcmd|bcp|mosquitto_[ps]ub|ipmitool)$/, option("P")],
  [/^ldap(?:search|add|modify|delete|whoami)$/, option("w")],
  [
    /^(?:curl|etcdctl)$/,
    { attached: /^(?:-u|--user=)(?=.)/, before: /^(?:-[fsSkLiIv]*u|--user)$/, hasUser: true },
  ],
];
/** Their arguments may be hosts, users or folders with a tool's name. */
const others = /^(?:ssh|scp|mkdir|cp|nc|nmap)$/;

/** The spans in each word of one command. */
export function inOptions(words: readonly string[]): Span[][] {
  let tool: Tool | undefined;
  return words.map((word, index) => {
    const last = words[index - 1] ?? "";
    const own = tool ? ofTool(tool, last, word) : [];
    if (own.length > 0) return own;
    const name = word.slice(word.lastIndexOf("/") + 1);
    // In `-h mysql` and `ssh mysql`, it is a host.
    const mayRun = !/^--?[a-z]/.test(last) && !others.test(last);
    if (others.test(name)) tool = undefined;
    else if (mayRun) tool = tools.find(([names]) => names.test(name))?.[1] ?? tool;
    return afterLongOption(last, word);
  });
}

function ofTool({ attached, before, hasUser }: Tool, last: string, word: string): Span[] {
  const start = before?.test(last) && !word.startsWith("-") ? 0 : attached?.exec(word)?.[0].length;
  if (start === undefined) return [];
  if (!hasUser) return spanInQuotes(word.slice(start), start);
  const after = word.indexOf(":") + 1;
  const isQuoted = /^(["'])[^"']*\1$/.test(word.slice(start));
  return after === 0 ? [] : spanInQuotes(word.slice(after, isQuoted ? -1 : undefined), after);
}

function afterLongOption(last: string, word: string): Span[] {
  const takesValue = /^--?\w[\w.-]+$/.test(last) && !/^--?(?:no|skip|ask|allow|use)-/.test(last);
  const rule = takesValue && !word.startsWith("-") ? ruleInText(last) : undefined;
  return rule ? spanInQuotes(word, 0, rule) : [];
}

/** A piece of a word, or the end of a command. A backslash before a line's end is neither. */
const pieces = /\\\r?\n|([;&|\n()`<>])|("[^"]*"|'[^']*'|\\.|[^\s;&|()`<>"'\\]+)/g;

/** The spans in a shell's text, and in the scripts that it has in quotes. */
export function inScript(text: string): Span[] {
  if (!text.includes("-")) return [];
  const commands: { start: number; end: number }[][] = [[]];
  const inner: Span[][] = [];
  for (const { 1: separator, 2: piece, index } of text.matchAll(pieces)) {
    if (separator !== undefined) commands.push([]);
    if (piece === undefined) continue;
    const words = commands.at(-1) ?? [];
    const last = words.at(-1);
    if (last?.end === index) last.end += piece.length;
    else words.push({ start: index, end: index + piece.length });
    if (/^["']/.test(piece)) inner.push(shifted(inScript(piece.slice(1, -1)), index + 1));
  }
  const own = commands.flatMap((words) => {
    const found = inOptions(words.map(({ start, end }) => text.slice(start, end)));
    return words.flatMap(({ start }, index) => shifted(found[index] ?? [], start));
  });
  return [...own, ...inner.flat()];
}

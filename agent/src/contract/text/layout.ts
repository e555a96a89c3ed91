/** Breaks code into lines as Prettier does at a width of 100, so that it changes nothing. */
import { Expression, type Fields, type Form, nameOf, type Value } from "./expression";

const lineWidth = 100;

interface Entry {
  readonly comments: readonly string[];
  /** Only in objects. */
  readonly key?: string;
  readonly node: Node | undefined;
}

/** `flat` is the code on one line. */
type Node = { readonly flat: string; readonly mustBreak: boolean } & (
  | { readonly kind: "string" | "number" | "name" | "fixed" }
  | { readonly kind: "list" | "object"; readonly entries: readonly Entry[] }
  | { readonly kind: "call"; readonly name: string; readonly values: readonly Node[] }
);

type Block = Extract<Node, { entries: unknown }>;

interface Reading {
  /** Collects the variables, classes and functions that the code uses. */
  readonly used: Set<string>;
  readonly isVerbatim?: boolean;
}

/** The place of a value: its line's indentation, and the columns taken before and after it. */
interface Place {
  readonly indent: string;
  readonly before: number;
  readonly after: number;
}

/** A value on one line, without its comments. */
export function code(value: Value): string {
  return nodeOf(value, { used: new Set() }).flat;
}

/** The first names of all variables and calls in the values. */
export function namesIn(values: readonly Value[]): Set<string> {
  const used = new Set<string>();
  nodeOf(values, { used });
  return used;
}

/** A statement with its line end. With `variable`, it declares that constant. */
export function statement(value: Value, indent: string, variable?: string): string {
  const node = nodeOf(value, { used: new Set() });
  return variable === undefined
    ? `${indent}${laidOut(node, { indent, before: indent.length, after: 1 })};\n`
    : `${assignment(`const ${variable} =`, node, indent)};\n`;
}

/** Comment lines. No character of the text can end the comment or instruct a tool. */
export function comment(text: string, indent: string): string {
  const lines: string[] = [];
  for (const word of escapedUnseen(text.trim().replace(/\s+/g, " ")).split(" ")) {
    const last = lines.at(-1);
    if (last !== undefined && indent.length + last.length + word.length + 4 <= lineWidth)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(/^(?:@|prettier-|eslint-)/.test(word) ? `'${word}'` : word);
  }
  return lines.map((line) => `${indent}// ${line}`.trimEnd() + "\n").join("");
}

/** Writes control characters and other invisible ones as escapes. */
export function escapedUnseen(text: string): string {
  return text.replace(/[\p{C}\p{Zl}\p{Zp}\p{M}]/gu, (sign) => {
    const digits = (sign.codePointAt(0) ?? 0).toString(16);
    if (/\p{M}/u.test(sign) && !/[\u0300-\u036f]|\p{Variation_Selector}/u.test(sign)) return sign;
    return digits.length > 4 ? `\\u{${digits}}` : `\\u${digits.padStart(4, "0")}`;
  });
}

const shortEscapes: Readonly<Record<string, string>> = { "\n": "n", "\r": "r", "\t": "t" };

function escaped(text: string, special: RegExp): string {
  const plain = text.replace(/[\\\n\r\t]/g, (sign) => `\\${shortEscapes[sign] ?? sign}`);
  return escapedUnseen(plain.replace(special, "\\$&"));
}

function quoted(text: string): string {
  return text.split('"').length > text.split("'").length
    ? `'${escaped(text, /'/g)}'`
    : `"${escaped(text, /"/g)}"`;
}

const wide =
  /[\p{Emoji_Presentation}\u1100-\u115f\u2e80-\u303e\u3041-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{20000}-\u{3fffd}]/gu;

function widthOf(text: string): number {
  return /^[ -~]*$/.test(text) ? text.length : Array.from(text.replace(wide, "..")).length;
}

function atom(kind: "string" | "number" | "name" | "fixed", flat: string): Node {
  return { kind, flat, mustBreak: false };
}

function nodeOf(value: Value, reading: Reading): Node {
  if (typeof value === "string")
    return kept(atom("string", quoted(value)), /[$%]\{/.test(value), reading);
  if (typeof value === "number") return atom("number", String(value).replace("e+", "e"));
  if (typeof value !== "object") return atom("fixed", String(value));
  if (value instanceof Expression) return formOf(value.form, reading);
  if (Array.isArray(value)) return listOf(value as readonly Value[], reading);
  return objectOf(value as Fields, reading);
}

/** Terraform must not take a text for its own template. */
function kept(text: Node, looksLikeTemplate: boolean, { used, isVerbatim }: Reading): Node {
  if (!looksLikeTemplate || isVerbatim) return text;
  used.add("literal");
  return callOf("literal", [text]);
}

function formOf(form: Form, reading: Reading): Node {
  if ("name" in form) reading.used.add(form.name.split(".", 1).join(""));
  switch (form.kind) {
    case "name":
      return atom("name", form.name);
    case "call":
      return callOf(
        form.name,
        form.values.map((one) => nodeOf(one, reading)),
      );
    case "template":
      return templateOf(form.parts, reading);
    case "verbatim":
      return nodeOf(form.value, { ...reading, isVerbatim: true });
    case "noted":
      return nodeOf(form.value, reading);
  }
}

function templateOf(parts: readonly (string | Expression)[], reading: Reading): Node {
  const inner = parts.map((part) => {
    if (typeof part === "string") return escaped(part, /`|\$(?=\{)/g);
    nodeOf(part, reading);
    return `\${${nameOf(part)}}`;
  });
  const hasSigns = parts.some(
    (part) => typeof part === "string" && /[$%](?:\{|$)|\r(?!\n)/.test(part),
  );
  return kept(atom("fixed", `\`${inner.join("")}\``), hasSigns, reading);
}

function callOf(name: string, values: readonly Node[]): Node {
  const flat = `${name}(${values.map((one) => one.flat).join(", ")})`;
  return { kind: "call", name, values, flat, mustBreak: values.some((one) => one.mustBreak) };
}

function entryOf(value: Value, reading: Reading): Entry {
  if (!(value instanceof Expression) || value.form.kind !== "noted")
    return { comments: [], node: value === undefined ? undefined : nodeOf(value, reading) };
  const { comments, node } = entryOf(value.form.value, reading);
  return { comments: [...value.form.comments, ...comments], node };
}

const isPrinted = ({ comments, node }: Entry): boolean => node !== undefined || comments.length > 0;
const breaks = ({ comments, node }: Entry): boolean => comments.length > 0 || !!node?.mustBreak;
const nodesOf = (entries: readonly Entry[]): Node[] => entries.flatMap(({ node }) => node ?? []);

function listOf(values: readonly Value[], reading: Reading): Node {
  const entries = values.map((one) => entryOf(one, reading)).filter(isPrinted);
  const nodes = nodesOf(entries);
  const isTable =
    nodes.length > 1 &&
    nodes.every(
      (one) => "entries" in one && one.kind === nodes[0]?.kind && nodesOf(one.entries).length > 1,
    );
  const flat = `[${nodes.map((one) => one.flat).join(", ")}]`;
  return { kind: "list", entries, flat, mustBreak: isTable || entries.some(breaks) };
}

function objectOf(fields: Fields, reading: Reading): Node {
  const entries = Object.entries(fields).flatMap(([name, value]) => {
    const entry = entryOf(value, reading);
    return isPrinted(entry) ? [{ ...entry, key: entry.node ? keyOf(name, reading) : "" }] : [];
  });
  const inner = entries.flatMap(({ key, node }) => (node ? [`${key}: ${node.flat}`] : []));
  const flat = inner.length === 0 ? "{}" : `{ ${inner.join(", ")} }`;
  return { kind: "object", entries, flat, mustBreak: entries.some(breaks) };
}

function keyOf(name: string, reading: Reading): string {
  const { kind, flat } = nodeOf(name, reading);
  // Without brackets, `__proto__` would set the object's prototype.
  if (kind === "call" || name === "__proto__") return `[${flat}]`;
  return /^[\p{L}_$][\p{L}\d_$]*$/u.test(name) && !/[\ud800-\udfff]/.test(name) ? name : flat;
}

function fits(text: string, { before, after }: Place): boolean {
  return before + widthOf(text) + after <= lineWidth;
}

function laidOut(node: Node, place: Place): string {
  if (!node.mustBreak && fits(node.flat, place)) return node.flat;
  if (node.kind === "call") return brokenCall(node.name, node.values, place);
  return "entries" in node ? block(node, place.indent) : node.flat;
}

function block({ kind, entries, flat }: Block, indent: string): string {
  if (entries.length === 0) return flat;
  const inner = `${indent}  `;
  const lines = isNumbers(entries) ? filledLines(entries, inner) : linesOf(entries, inner);
  return kind === "list" ? `[\n${lines}${indent}]` : `{\n${lines}${indent}}`;
}

function linesOf(entries: readonly Entry[], indent: string): string {
  const place = { indent, before: indent.length, after: 1 };
  const lines = entries.map(({ comments, key, node }) => {
    const above = comments.map((text) => comment(text, indent)).join("");
    if (!node) return above;
    const line =
      key === undefined ? indent + laidOut(node, place) : assignment(`${key}:`, node, indent);
    return `${above}${line},\n`;
  });
  return lines.join("");
}

function isNumbers(entries: readonly Entry[]): boolean {
  const nodes = nodesOf(entries);
  const isList = entries.every(({ key }) => key === undefined);
  return isList && nodes.length > 0 && nodes.every(({ kind }) => kind === "number");
}

/** Numbers share a line, and a comment begins a new one. */
function filledLines(entries: readonly Entry[], indent: string): string {
  const lines: string[] = [];
  let isOpen = false;
  for (const { comments, node } of entries) {
    lines.push(...comments.map((text) => comment(text, indent).trimEnd()));
    isOpen &&= comments.length === 0;
    if (!node) continue;
    const longer = `${lines.at(-1) ?? ""} ${node.flat},`;
    if (isOpen && longer.length <= lineWidth) lines[lines.length - 1] = longer;
    else lines.push(`${indent}${node.flat},`);
    isOpen = true;
  }
  return `${lines.join("\n")}\n`;
}

function brokenCall(name: string, values: readonly Node[], { indent, before }: Place): string {
  const last = values.at(-1);
  if (!last) return `${name}()`;
  const others = values.slice(0, -1);
  const head = `${name}(${others.map(({ flat }) => `${flat}, `).join("")}`;
  if (mayHug(last, others) && fits(head, { indent, before, after: 1 }))
    return `${head}${block(last, indent)})`;
  const entries = values.map((node) => ({ comments: [], node }));
  return `${name}(\n${linesOf(entries, `${indent}  `)}${indent})`;
}

/** Whether the last argument may begin on the line of the call. */
function mayHug(last: Node, others: readonly Node[]): last is Block {
  if (!("entries" in last) || last.entries.length === 0) return false;
  if (others.length > 0 && isNumbers(last.entries)) return false;
  return others.at(-1)?.kind !== last.kind && !others.some((one) => one.mustBreak);
}

/** `left` ends with `:` or `=`. One sign follows the value. */
function assignment(left: string, node: Node, indent: string): string {
  const place = { indent, before: indent.length + widthOf(left) + 1, after: 1 };
  const hasShortKey = left.endsWith(":") && widthOf(left) <= 5;
  const staysBeside = hasShortKey || node.kind === "number" || node.kind === "fixed";
  const isKeyCall = left.startsWith("[literal(");
  if ((staysBeside && !isKeyCall) || fits(firstPiece(node), { ...place, after: 0 }))
    return `${indent}${left} ${laidOut(node, place)}`;
  const inner = `${indent}  `;
  return `${indent}${left}\n${inner}${laidOut(node, { indent: inner, before: inner.length, after: 1 })}`;
}

/** The start of a value that must fit beside its name. Otherwise the value goes to the next line. */
function firstPiece(node: Node): string {
  if ("entries" in node && node.entries.length > 0) return "{";
  return node.kind === "call" && !isShortCall(node.values) ? `${node.name}(` : `${node.flat},`;
}

function isShortCall([only, second]: readonly Node[]): boolean {
  if (!only) return true;
  if (only.flat.startsWith("`")) return false;
  return (
    !second &&
    (only.kind === "number" ||
      (!("entries" in only) && only.kind !== "call" && only.flat.length <= lineWidth / 4))
  );
}

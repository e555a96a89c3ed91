import * as YAML from "yaml";
import { weightOf } from "./budget";
import type { Place } from "./model";
import { quoted, refusal } from "./refusal";
import { literal } from "./text";
import {
  depthOf,
  listAt,
  type Mapping,
  mappingAt,
  type Node,
  nullAt,
  type Scope,
  sizeOf,
} from "./tree";
import { plainScalar } from "./yaml-scalar";

const MAX_DEPTH = 64;
const QUOTE_IT = "put the value in quotes";
const NO_BREAK_SPACE = "the text has no-break spaces (U+00A0): replace them with plain spaces";
const TOO_DEEP = `values are nested more than ${MAX_DEPTH} deep: nest fewer`;

// The library's own messages quote the file, and so could show a password.
const ADVICE: Partial<Record<YAML.ErrorCode, string>> = {
  BAD_DQ_ESCAPE:
    "a backslash in double quotes begins no known escape: double it, or use single quotes",
  BAD_INDENT:
    "the indentation is wrong, or a bracket is not closed: align the line with its neighbours",
  BAD_SCALAR_START: `a value begins with a character that YAML reserves: ${QUOTE_IT}`,
  BLOCK_AS_IMPLICIT_KEY: `a value has ": " in it, or the next line is indented too far: ${QUOTE_IT}, or align the lines`,
  MISSING_CHAR: "a closing quote, a colon, a comma, a dash or a space is missing: add it",
  MULTILINE_IMPLICIT_KEY: 'a key has no ": " after it: add a colon and a space',
  RESOURCE_EXHAUSTION: TOO_DEEP,
  TAB_AS_INDENT: "the line is indented with a tab: use spaces",
};

/** The documents of a file, with aliases and merge keys resolved, before interpolation. */
export function parseYaml(file: string, text: string, scope: Scope): Node[] {
  const lines = new YAML.LineCounter();
  const placeOf = (offset: number) => ({ file, line: Math.max(1, lines.linePos(offset).line) });
  // The library's check for repeated keys takes quadratic time.
  const options = {
    schema: "failsafe",
    uniqueKeys: false,
    prettyErrors: false,
    lineCounter: lines,
  };
  const converter = new Converter(placeOf, scope);
  return YAML.parseAllDocuments(text, options).map((document) => {
    const [error] = document.errors;
    if (error) {
      const at = placeOf(error.pos[0]);
      const pasted = pastedIn(text.split("\n").slice(at.line - 1, at.line + 1));
      const advice = pasted ?? ADVICE[error.code] ?? "check its indentation, quotes and brackets";
      throw refusal(at, `this is not valid YAML: ${advice}`);
    }
    return converter.convert(document.contents, placeOf(document.contents?.range[0] ?? 0), 0);
  });
}

/** Text from a web page brings faults that are hard to see. The parser may report the line before. */
function pastedIn(lines: readonly string[]): string | undefined {
  if (lines.some((line) => line.startsWith("```"))) return "remove the ``` lines of Markdown";
  return lines.some((line) => line.includes("\u00a0")) ? NO_BREAK_SPACE : undefined;
}

class Converter {
  private readonly anchors = new Map<string, Node>();

  constructor(
    private readonly placeOf: (offset: number) => Place,
    private readonly scope: Scope,
  ) {}

  /** The value of a key has the place of the key, where a reader looks for it. */
  convert(source: YAML.ParsedNode | null, at: Place, depth: number): Node {
    if (depth > MAX_DEPTH) throw refusal(at, TOO_DEEP);
    if (source === null) return nullAt({ at, scope: this.scope });
    if (YAML.isAlias(source)) return this.alias(source.source, at, depth);
    const node = { ...this.untagged(source, at, depth), ...tagOf(source.tag, at) };
    this.scope.budget.spend("value" in node ? weightOf(node.value.text) : 1, at);
    if (source.anchor !== undefined) this.anchors.set(source.anchor, node);
    return node;
  }

  private alias(name: string, at: Place, depth: number): Node {
    const node = this.anchors.get(name);
    if (node === undefined) {
      throw refusal(
        at,
        `a value begins with *, but no anchor of that name ends before it: define the anchor above, or ${QUOTE_IT}`,
      );
    }
    this.scope.budget.spend(sizeOf(node), at);
    if (depth + depthOf(node) > MAX_DEPTH) throw refusal(at, TOO_DEEP);
    return { ...node, at };
  }

  private untagged(source: Exclude<YAML.ParsedNode, YAML.Alias>, at: Place, depth: number): Node {
    const { scope } = this;
    if (YAML.isMap(source)) return this.mapping(source, at, depth);
    if (YAML.isSeq(source)) {
      const items = source.items.map((item) =>
        this.convert(item, this.placeOf(item.range[0]), depth + 1),
      );
      return listAt({ at, scope }, items);
    }
    const isTyped = /:(int|float|bool|null)$/.test(source.tag ?? "");
    const isPlain = source.type === "PLAIN" && source.tag !== "tag:yaml.org,2002:str";
    const { kind, text } =
      isPlain || isTyped
        ? plainScalar(source.source)
        : { kind: "string" as const, text: source.source };
    return { kind, at, scope, value: literal(text, at) };
  }

  private mapping(source: YAML.YAMLMap.Parsed, at: Place, depth: number): Mapping {
    const entries = new Map<string, Node>();
    const own = new Set<string>();
    for (const pair of source.items) {
      const place = this.placeOf(pair.key.range[0]);
      const key = this.keyOf(pair.key, place, depth);
      const value = this.convert(pair.value, place, depth + 1);
      if (key === "<<") {
        for (const [name, node] of inherited(value))
          if (!entries.has(name)) entries.set(name, node);
        continue;
      }
      if (own.has(key))
        throw refusal(place, `the key ${quoted(key)} appears twice in one mapping: remove one`);
      own.add(key);
      entries.set(key, value);
    }
    return mappingAt({ at, scope: this.scope }, entries);
  }

  private keyOf(source: YAML.ParsedNode, at: Place, depth: number): string {
    const key = this.convert(source, at, depth + 1);
    if (!("value" in key)) {
      throw refusal(
        at,
        `a key is a ${key.kind}, as in a template's {{ name }}: render the template first, or ${QUOTE_IT}`,
      );
    }
    if (key.value.text.startsWith("\u00a0")) throw refusal(at, NO_BREAK_SPACE);
    return YAML.isScalar(source) ? source.source : key.value.text;
  }
}

function inherited(value: Node): [string, Node][] {
  return (value.kind === "list" ? value.items : [value]).flatMap((base) => {
    if (base.kind === "mapping") return [...base.entries];
    throw refusal(value.at, "<< takes a mapping or a list of mappings: give it the alias of one");
  });
}

function tagOf(tag: string | undefined, at: Place): Pick<Node, "tag"> {
  if (tag === "!reset" || tag === "!override") return { tag };
  if (tag === undefined || /^tag:yaml\.org,2002:(str|int|float|bool|null|map|seq)$/.test(tag))
    return {};
  throw refusal(at, `a value begins with !, but is neither !reset nor !override: ${QUOTE_IT}`);
}

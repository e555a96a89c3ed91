/** Reads what a Dockerfile says about its image (docs.docker.com/reference/dockerfile). */
import { posix } from "node:path";
import { taskLimits } from "../../model/task/limits";

export interface ExposedPort {
  readonly port: number;
  readonly protocol: "tcp" | "udp";
}

export interface Exposed {
  /** In the order of the file, each once. */
  readonly ports: readonly ExposedPort[];
  /** Words of EXPOSE that name no port which a service can have, as the file spells them. */
  readonly unread: readonly string[];
}

export interface Copy {
  /** In the build's folder. */
  readonly source: string;
  /** In the image. */
  readonly target: string;
}

interface Stage {
  /** The image that its first ancestor starts from. */
  readonly base: string;
  /** ENV wins over an ARG of the same name. */
  readonly env: Map<string, string>;
  readonly args: Map<string, string | undefined>;
  readonly exposed: (ExposedPort | string)[];
  readonly copies: Copy[];
  readonly volumes: string[];
  /** undefined: the base image decides. */
  workdir: string | undefined;
  /** The words of HEALTHCHECK, from `CMD` or `CMD-SHELL` on. undefined: the base image decides. */
  check: readonly string[] | undefined;
}

/** The values of `--build-arg`. */
type Given = ReadonlyMap<string, string>;

type Lookup = (name: string) => string | undefined;

/** The result of a build with this target and these arguments. The file does not list what a base image declares. */
export function stageOf(
  dockerfile: string,
  target: string | undefined,
  given: Given,
): Exposed & Pick<Stage, "base" | "copies" | "volumes" | "check"> {
  const stage = findStage(instructionsOf(plainText(dockerfile)), target, given);
  return { ...stage, ...exposedIn(stage) };
}

function exposedIn({ exposed }: Stage): Exposed {
  const all = exposed.filter((one) => typeof one !== "string");
  const ports = [...new Map(all.map((one) => [nameOf(one), one])).values()];
  return {
    ports: ports.slice(0, taskLimits.ports),
    unread: [
      ...exposed.filter((one) => typeof one === "string"),
      ...ports.slice(taskLimits.ports).map(nameOf),
    ],
  };
}

const nameOf = ({ port, protocol }: ExposedPort): string => `${port}/${protocol}`;

/** Whether a file that was read as UTF-8 is UTF-16, as Windows PowerShell writes it. */
export function isUtf16(text: string): boolean {
  return text.includes("\0");
}

/** Instructions are ASCII, and UTF-16 only adds a zero to each of their bytes. */
function plainText(text: string): string {
  return text.replaceAll("\0", "").replace(/^[\uFEFF\uFFFD]+/, "");
}

/** One line for each instruction, without comments and here-documents. */
function instructionsOf(text: string): string[] {
  const lines = text.split(/\r\n|\n|\r/);
  const escape = /^(?:[ \t]*#\s*\w+\s*=.*\n)*?[ \t]*#\s*escape\s*=\s*`/i.test(lines.join("\n"));
  const continuation = escape ? /`\s*$/ : /\\\s*$/;
  const instructions: string[] = [];
  let open = "";
  let documentEnds: string[] = [];
  for (const line of lines) {
    if (documentEnds.length > 0) {
      if (line.trim() === documentEnds[0]) documentEnds.shift();
    } else if (!/^\s*(?:#|$)/.test(line)) {
      open += line.replace(continuation, "");
      if (continuation.test(line)) continue;
      instructions.push(open.trim());
      documentEnds = documentEndsOf(open);
      open = "";
    }
  }
  return [...instructions, open.trim()];
}

function documentEndsOf(instruction: string): string[] {
  if (!/^\s*(?:run|copy|add)\s/i.test(instruction)) return [];
  return wordsOf(instruction).flatMap((word) => {
    const end = /^\d*<<-?([^<]+)$/.exec(word)?.[1];
    return end === undefined ? [] : [unquoted(end)];
  });
}

function wordsOf(text: string): string[] {
  return text.match(/(?:"(?:[^"\\]|\\.)*"|'[^']*'|\\.|\S)+/g) ?? [];
}

const unquoted = (word: string): string => word.replaceAll(/["']/g, "");

function findStage(
  instructions: readonly string[],
  target: string | undefined,
  given: Given,
): Stage {
  // It holds the ARGs before the first FROM.
  const head = stageFrom(undefined);
  const named = new Map<string, Stage>();
  let stage = head;
  for (const instruction of instructions) {
    const [keyword = "", ...words] = wordsOf(instruction);
    if (keyword.toUpperCase() !== "FROM") {
      follow(stage, keyword.toUpperCase(), words, head);
      followFiles(stage, keyword.toUpperCase(), words);
      for (const [name, value] of given) if (stage.args.has(name)) stage.args.set(name, value);
      continue;
    }
    const [base = "", , name] = words.filter((word) => !word.startsWith("--"));
    const image = expand(base, lookupIn(head));
    stage = stageFrom(named.get(image.toLowerCase()), image);
    if (name !== undefined) named.set(name.toLowerCase(), stage);
  }
  return named.get(target?.toLowerCase() ?? "") ?? stage;
}

function stageFrom(base: Stage | undefined, image = ""): Stage {
  const empty = { env: new Map(), args: new Map(), exposed: [], copies: [], volumes: [] };
  return structuredClone(base) ?? { ...empty, base: image, workdir: undefined, check: undefined };
}

function lookupIn({ env, args }: Stage): Lookup {
  return (name) => env.get(name) ?? args.get(name);
}

function follow(stage: Stage, keyword: string, words: readonly string[], head: Stage): void {
  const lookup = lookupIn(stage);
  if (keyword === "EXPOSE")
    stage.exposed.push(
      ...words.flatMap<ExposedPort | string>((word) => portsIn(expand(word, lookup)) ?? [word]),
    );
  if (keyword === "HEALTHCHECK") stage.check = checkIn(words);
  if (keyword === "ARG")
    for (const [name, value] of assignments(words, lookup))
      stage.args.set(name, value ?? head.args.get(name) ?? stage.args.get(name));
  if (keyword === "ENV") {
    const [first = "", ...rest] = words;
    const pairs = first.includes("=") ? words : [`${first}=${rest.join(" ")}`];
    for (const [name, value = ""] of assignments(pairs, lookup)) stage.env.set(name, value);
  }
}

function followFiles(stage: Stage, keyword: string, words: readonly string[]): void {
  const given = words.filter((word) => !word.startsWith("--"));
  const paths = (listIn(given) ?? given).map((word) => expand(word, lookupIn(stage)));
  const last = paths.at(-1) ?? "";
  const start = last.startsWith("/") ? "/" : stage.workdir;
  const target = start && posix.resolve(start, last);
  const isFromFolder = !words.some((word) => word.startsWith("--from"));
  if (keyword === "WORKDIR") stage.workdir = target;
  if (keyword === "VOLUME") stage.volumes.push(...paths.map((path) => posix.resolve("/", path)));
  if (["COPY", "ADD"].includes(keyword) && isFromFolder && target !== undefined)
    stage.copies.push(...paths.slice(0, -1).map((source) => ({ source, target })));
}

function checkIn(words: readonly string[]): string[] {
  const start = words.findIndex((word) => word.toUpperCase() === "CMD");
  if (start === -1) return [];
  const command = words.slice(start + 1);
  const list = listIn(command);
  return list ? ["CMD", ...list] : ["CMD-SHELL", command.join(" ")];
}

/** undefined: the words are no list in JSON. */
function listIn(words: readonly string[]): string[] | undefined {
  try {
    const value: unknown = JSON.parse(words.join(" "));
    return Array.isArray(value) ? value.map(String) : undefined;
  } catch {
    return undefined;
  }
}

/** All values see the variables as they were before the instruction. */
function assignments(words: readonly string[], lookup: Lookup): [string, string | undefined][] {
  return words.map((word) => {
    const [name = "", ...value] = word.split("=");
    return [name, value.length === 0 ? undefined : expand(value.join("="), lookup)];
  });
}

/** `$A`, `${A}`, `${A:-default}` and `${A:+other}`. An unknown variable stays, so that it is no port. */
function expand(word: string, lookup: Lookup): string {
  const variable = /\$(?:(\w+)|\{(\w+)(?:(:?)([-+])((?:[^{}]|\{[^{}]*\})*))?\})/g;
  return unquoted(word).replaceAll(variable, (whole, ...groups: (string | undefined)[]) => {
    const [bare, braced, colon, operator, other = ""] = groups;
    const value = lookup(bare ?? braced ?? "");
    if (operator === undefined) return value ?? whole;
    const isSet = value !== undefined && (colon === "" || value !== "");
    if (operator === "+") return isSet ? expand(other, lookup) : "";
    return isSet ? value : expand(other, lookup);
  });
}

/** undefined: the text has something that is no port. */
function portsIn(text: string): ExposedPort[] | undefined {
  const lists = text.trim().split(/\s+/).map(rangeOf);
  return lists.every((list) => list !== undefined) ? lists.flat() : undefined;
}

/** Docker drops the host's part of `8080:80`. */
function rangeOf(word: string): ExposedPort[] | undefined {
  const form = /^(?:\S*:)?(\d+)(?:-(\d+))?(?:\/(tcp|udp))?$/;
  const [, from, to = from, kind] = form.exec(word.toLowerCase()) ?? [];
  const [first, last] = [Number(from), Number(to)];
  const length = last - first + 1;
  if (!(first >= 1 && last <= 65_535 && length >= 1 && length <= taskLimits.ports))
    return undefined;
  const protocol = kind === "udp" ? "udp" : "tcp";
  return Array.from({ length }, (_, index) => ({ port: first + index, protocol }));
}

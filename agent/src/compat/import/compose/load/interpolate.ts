import { type Budget, weightOf } from "./budget";
import type { Part, Place, Text, Variable } from "./model";
import { refusal } from "./refusal";
import { textOf } from "./text";

/** The value of a variable. It has a file unless it comes from the shell. */
export interface Setting {
  readonly value: Text;
  readonly file?: string;
}

export interface Variables {
  readonly lookUp: (name: string) => Setting | undefined;
  readonly budget: Budget;
}

const MAX_DEPTH = 32;
const REFERENCE = /\$(?:\$|([A-Za-z_]\w*)|\{)/g;
const BRACED = /^([A-Za-z_]\w*)(?:(:?)([-+?])([^\n]*))?$/;

/** Replaces `$NAME`, `${NAME}`, the forms with `-`, `+` and `?`, and `$$`. */
export function interpolate(template: string, at: Place, variables: Variables): Text {
  return textOf(partsOf(template, { at, variables, depth: 0 }), at);
}

/** The value that `${NAME}` has, or undefined if the variable is not set. */
export function valueOf(name: string, at: Place, variables: Variables): Text | undefined {
  const setting = variables.lookUp(name);
  if (setting === undefined) return undefined;
  const { value, file } = setting;
  variables.budget.spend(weightOf(value.text) + value.parts.length, at);
  return textOf(from({ name, state: "set", ...(file !== undefined && { file }) }, value.parts), at);
}

interface Context {
  readonly at: Place;
  readonly variables: Variables;
  readonly depth: number;
}

function partsOf(template: string, context: Context): Part[] {
  if (context.depth > MAX_DEPTH) {
    throw refusal(context.at, `variables are nested more than ${MAX_DEPTH} deep: nest fewer`);
  }
  const parts: (readonly Part[])[] = [];
  const reference = new RegExp(REFERENCE);
  let done = 0;
  for (let found = reference.exec(template); found; found = reference.exec(template)) {
    parts.push([{ text: template.slice(done, found.index) }]);
    if (found[0] === "$$") parts.push([{ text: "$" }]);
    else if (found[1] !== undefined) parts.push(substitute(found[1], context));
    else {
      const end = closingBrace(template, reference.lastIndex);
      parts.push(substitute(end < 0 ? "" : template.slice(reference.lastIndex, end), context));
      reference.lastIndex = end + 1;
    }
    done = reference.lastIndex;
  }
  return [...parts.flat(), { text: template.slice(done) }];
}

/** If the braces in a default do not balance, Compose takes the last one of the line. */
function closingBrace(template: string, start: number): number {
  let open = 1;
  let last = -1;
  for (let index = start; index < template.length && template[index] !== "\n"; index++) {
    if (template[index] === "{") open++;
    if (template[index] !== "}") continue;
    last = index;
    if (--open === 0) break;
  }
  return last;
}

function substitute(expression: string, context: Context): readonly Part[] {
  const [, name, colon, operator, rest = ""] = BRACED.exec(expression) ?? [];
  if (name === undefined) {
    throw refusal(
      context.at,
      "a value has a ${ that begins no variable: write ${NAME} or ${NAME:-default}, or $$ for a dollar sign",
    );
  }
  const value = valueOf(name, context.at, context.variables);
  const given = colon === ":" && value?.text === "" ? undefined : value;
  const inner = () => partsOf(rest, { ...context, depth: context.depth + 1 });
  if (operator === "+") return given ? inner() : [];
  if (given) return given.parts;
  if (operator === "-") return from({ name, state: "default" }, inner());
  // The author's message stays as it is written, so that no value gets into it.
  const variable: Variable =
    operator === "?" ? { name, state: "required", message: rest } : { name, state: "unset" };
  return [{ text: "", variable }];
}

/** A value that is made of other variables keeps those, so that a password in a URL stays visible. */
function from(variable: Variable, parts: readonly Part[]): readonly Part[] {
  if (parts.some((part) => part.variable)) {
    // Each use has its own object, by which `textOf` tells two uses from the halves of one.
    return parts.map((part) =>
      part.variable ? { ...part, variable: { ...part.variable } } : part,
    );
  }
  return [{ text: parts.map((part) => part.text).join(""), variable }];
}

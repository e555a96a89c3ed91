/** The name of a scope, and the names and ports that follow from it. */
import { createHash } from "node:crypto";
import { Fn, Op, Token } from "./engine";
import { isLate } from "./late";
import { asArgument } from "./literal";

/** Leaves room for a name with the suffixes of a system, such as `-queue--replica`. */
const scopeMost = 40;

/**
 * Turns a text such as the branch `PR/12` into a part of DNS names: `pr-12`.
 * @throws Error if the result cannot begin a name
 */
export function scopeNameOf(typed: string): string {
  if (isLate(typed))
    return Fn.trim(Fn.replace(Fn.lower(lateText(typed)), "/[^a-z0-9]+/", "-"), "-");
  // Without a type checker, an unset variable of the environment arrives here.
  const text = (typed as string | undefined) ?? "";
  const name = text
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "-")
    .replaceAll(/^-|-$/g, "");
  const why = whyNot(name);
  if (why !== undefined) throw new Error(`scope '${text}': ${why}`);
  return name;
}

function lateText(name: string): string {
  const text = asArgument(name);
  if (text !== undefined) return text;
  throw new Error(
    `the name '${name}' of a scope, or in one, has a template of Terraform; build it from a construct's value, as in \`pr-\${textVariable(stack, "branch")}\``,
  );
}

function whyNot(name: string): string | undefined {
  if (name === "")
    return "its name has none of a-z and 0-9; if it comes from a variable of the environment, set that";
  if (/^\d/.test(name))
    return `its name must begin with a letter, because names in DNS begin with it; put a word first, as in 'pr-${name}'`;
  if (name.length > scopeMost)
    return `its name has ${name.length} characters, but ${scopeMost} is the most; choose a shorter one, such as 'pr-12' for a pull request`;
  return undefined;
}

/**
 * Above the usual ports of most programs, and below the nodes' range for tasks. The count is a prime,
 * so that usual ports such as 6379 and 26379 stay apart. A change would move the ports of users' systems.
 */
const scopedPorts = { first: 10_000, count: 19_997 };

/**
 * The port of a system for which the user has chosen none: `usual` outside a scope. In a scope it
 * follows from `usual` and the system's whole name, so every stack and every deploy finds the same one.
 */
export function defaultPort(
  { scopeName }: { readonly scopeName?: string },
  system: string,
  usual: number,
): number {
  if (scopeName === undefined) return usual;
  const { first, count } = scopedPorts;
  if (!isLate(system)) {
    const hash = createHash("sha256").update(system).digest().readUInt32BE();
    return first + ((hash + usual) % count);
  }
  const hash = Fn.parseint(Fn.substr(Fn.sha256(lateText(system)), 0, 8), 16) as number;
  return Token.asNumber(Op.add(first, Op.mod(Op.add(hash, usual), count)));
}

/**
 * Terraform owns what it deploys, so the console changes no definition. It shows the lines of the
 * user's program instead.
 */
import { code, type Properties } from "../contract";

export { sizeCode } from "../contract";

/** A call of a construct: `cluster.addService("web", { ... })`. */
export interface Call {
  readonly method: string;
  readonly name: string;
  readonly scope?: string | undefined;
  /** Each as TypeScript. Those that are undefined are left out. */
  readonly properties: Properties;
}

export interface Edits {
  /** New values, as TypeScript. */
  readonly set?: Properties;
  /** Properties that need another value, which only the user knows. */
  readonly review?: readonly string[];
}

export interface ProgramLine {
  readonly text: string;
  readonly mark?: "removed" | "added" | "review" | undefined;
}

/** A whole name as the props of a thing in this scope give it. */
export function nameIn(scope: string | undefined, name: string): string {
  if (scope === undefined) return name;
  return name.startsWith(`${scope}-`) ? name.slice(scope.length + 1) : `/${name}`;
}

export function linesOfCall(call: Call, edits: Edits = {}): ProgramLine[] {
  const { method, name, scope, properties } = call;
  const target = scope === undefined ? "cluster" : `cluster.scope(${code(scope)})`;
  const { set = {}, review = [] } = edits;
  const body = Object.keys({ ...properties, ...set }).flatMap((key): ProgramLine[] => {
    const before = properties[key];
    const after = set[key] ?? before;
    const line = (value: string | undefined, mark: ProgramLine["mark"]): ProgramLine[] =>
      value === undefined
        ? []
        : [{ text: `  ${key}: ${value},${mark === "review" ? " // Check this." : ""}`, mark }];
    return after === before
      ? line(before, review.includes(key) ? "review" : undefined)
      : [...line(before, "removed"), ...line(after, "added")];
  });
  const unlisted = review.filter((key) => properties[key] === undefined);
  return [
    { text: `${target}.${method}(${code(nameIn(scope, name))}, {` },
    ...body,
    ...unlisted.map((key): ProgramLine => ({ text: `  // Check ${key}.`, mark: "review" })),
    { text: "  // Other properties stay as they are." },
    { text: "});" },
  ];
}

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

export function linesOfCall({ method, name, properties }: Call, edits: Edits = {}): ProgramLine[] {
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
    { text: `cluster.${method}(${code(name)}, {` },
    ...body,
    ...unlisted.map((key): ProgramLine => ({ text: `  // Check ${key}.`, mark: "review" })),
    { text: "  // Other properties stay as they are." },
    { text: "});" },
  ];
}

/** The few names and texts that CDKTF cannot pass on to a container. Each gets a TODO. */
import { pathText } from "../marathon/json";

/** CDKTF's marks for late texts, lists, maps and numbers. */
const token = /[$#&]\{TfToken\[|-1\.888\d{1,16}e\+289/;

/** undefined: both arrive as they are. */
export function whyUnkept(name: string, text: string): string | undefined {
  if (name === "__proto__") return "CDKTF drops this name: rename it, or set it in the command";
  return token.test(name) || token.test(text)
    ? "CDKTF takes a part of this text for its own token: pass the text by textVariable"
    : undefined;
}

/** Looks at all names and texts of a definition. */
export function unkeptIn(
  json: unknown,
  path: readonly (string | number)[] = [],
): { readonly path: string; readonly why: string }[] {
  const why = whyUnkept(String(path.at(-1)), typeof json === "string" ? json : "");
  if (why !== undefined) return [{ path: pathText(path), why }];
  if (typeof json !== "object" || json === null) return [];
  return Object.entries(json).flatMap(([key, one], index) =>
    unkeptIn(one, [...path, Array.isArray(json) ? index : key]),
  );
}

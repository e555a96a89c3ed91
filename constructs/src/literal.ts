import { Fn } from "./engine";
import { isLate } from "./late";

/** The engine's placeholder for a late value in a text. */
const token = /(\$\{TfToken\[[^\]]+\]\})/;

/**
 * Keeps a text unchanged, for shells and passwords: Terraform would treat `${...}` and `%{...}` as
 * its own templates. The text may contain values of other resources: `literal(`curl -w %{http_code}
 * ${server.url}`)`.
 */
export function literal(text: string): string {
  const parts = text.split(token);
  // After a CR without LF, Terraform reads neither templates nor their escapes.
  const hidesEscapes = /\r(?!\n)/.test(text) && /[$%]\{/.test(text);
  if (parts.length === 1 && !hidesEscapes) return text.replace(/([$%])\{/g, "$1$1{");
  // Within a template that starts here, the engine would write late values without their braces. So
  // the escapes do not open one.
  return parts
    .map((part, index) =>
      index % 2 === 1
        ? part
        : part.replace(/[$%]*\r(?!\n)|[$%]+(?=\{|$)/g, (signs) => `\${${JSON.stringify(signs)}}`),
    )
    .join("");
}

/**
 * The same text for the argument of a function inside another. The engine would warn there of a text
 * that mixes late values and known parts.
 * @returns undefined if the text has a template that was written by hand, which a function would not read
 */
export function asArgument(text: string): string | undefined {
  const parts = text.split(token);
  if (parts.some((part, index) => index % 2 === 0 && /[$%]\{/.test(part))) return undefined;
  return Fn.join(
    "",
    parts.filter((part) => part !== ""),
  );
}

/**
 * Only a `for` in a template defines names that stand alone. All other names of Terraform have
 * several parts: `var.NAME`.
 */
const givesNames = /%\{~?\s*for\b|[[{]\s*for\b/;
const shellVariable =
  /(?<!\$)\$\{(?!\s*~?\s*(?:true|false|null)\b)(?:#|[A-Za-z_][\w-]*(?![\w-]|\s*(?:[.[(]|::)))/;
const noDirective = /(?<!%)%\{(?!~?\s*(?:if|else|endif|for|endfor)\b)/;

/** The first sign that starts an invalid template; undefined: Terraform can read the text. */
function misread(text: string): "%{" | "${" | undefined {
  if (noDirective.test(text)) return "%{";
  return shellVariable.test(text) && !givesNames.test(text) ? "${" : undefined;
}

/**
 * Returns `config` unless a text in it, such as a shell's, is an invalid Terraform template.
 * @throws Error that suggests `literal`; it shows only the sign, because the text may be a password
 */
export function readable<T>(what: string, config: T): T {
  for (const { path, text } of textsIn(config)) {
    const sign = misread(text);
    if (sign !== undefined)
      throw new Error(
        `${what}: ${path} contains '${sign}', which begins a Terraform template, but the text is not a valid one; write literal("...") to keep a text unchanged, for example for a shell`,
      );
  }
  return config;
}

interface Text {
  readonly path: string;
  readonly text: string;
}

function textsIn(value: unknown, path = ""): Text[] {
  if (typeof value === "string") return [{ path, text: value }];
  if (Array.isArray(value)) return value.flatMap((one, index) => textsIn(one, `${path}[${index}]`));
  if (typeof value !== "object" || value === null || isLate(value)) return [];
  return Object.entries(value).flatMap(([name, one]) =>
    textsIn(one, path === "" ? name : `${path}.${name}`),
  );
}

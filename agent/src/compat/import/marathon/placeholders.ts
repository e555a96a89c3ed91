/** Teams often keep a template, which their deploy script fills in. Terraform takes that job. */
import type { AppDefinition } from "../../marathon/definition";
import { Expression, type Fields, template, type Value } from "../../../contract/text/typescript";
import type { Program } from "../program";

const placeholder =
  /\$[A-Za-z_]\w*|\$\{[A-Za-z_]\w*\}|<[A-Za-z_][\w-]*>|\{\{ *[A-Za-z_][\w.-]* *\}\}/g;
/** A URL may have a dollar sign of its own, as in `/$value`. */
const inUrl =
  /\$[A-Z][A-Z\d_]*\b|\$\{[A-Za-z_]\w*\}|<[A-Za-z_][\w-]*>|\{\{ *[A-Za-z_][\w.-]* *\}\}/g;

/** Whether the image has a sign of a template that is not a plain placeholder. */
export function hasOtherTemplate(image: string): boolean {
  return /[$<{]/.test(image.replace(placeholder, ""));
}

/** Also the forms that no variable can replace, such as `${env.STAGE}`, `{{ .Values.id }}` and `%ID%`. */
export function looksLikeTemplate(text: string): boolean {
  return text.search(placeholder) >= 0 || /[$#%]\{|\$\(|\{[{%]|<%|([%@])\w[\w.]*\1/.test(text);
}

/** Hides the placeholders of a URL from a parser. `restore` brings them back in its results. */
export function disguised(url: string): { url: string; restore: (text: string) => string } {
  const found: string[] = [];
  let mark = "placeholder";
  while (url.toLowerCase().includes(mark)) mark += "x";
  return {
    url: url.replace(inUrl, (one) => `${mark}${found.push(one) - 1}x`),
    restore: (text) =>
      text.replace(new RegExp(`${mark}(\\d+)x`, "g"), (_, index) => found[Number(index)] ?? ""),
  };
}

export class Placeholders {
  private readonly variables = new Map<string, Expression>();

  constructor(private readonly program: Program) {}

  /**
   * Puts variables in place of the placeholders that the app's image and URLs have. Other props get
   * only those, because a sign may be HTML there, and they keep `$NAME` for the shell.
   */
  fill(app: AppDefinition, props: Fields): Fields {
    const all = placeholdersOf(app);
    const withoutShell = all.filter((one) => !one.startsWith("$"));
    const entries = Object.entries(props).map(([name, value]) => {
      const known = ["image", "artifacts"].includes(name) ? all : withoutShell;
      return [name, this.replaced(value, new Set(known))] as const;
    });
    return Object.fromEntries(entries);
  }

  private replaced(value: Value, known: ReadonlySet<string>): Value {
    if (known.size === 0) return value;
    if (typeof value === "string") return template(...this.partsOf(value, known));
    if (value instanceof Expression) {
      if (value.form.kind !== "template") return value;
      const { parts } = value.form;
      return template(
        ...parts.flatMap((part) => (typeof part === "string" ? this.partsOf(part, known) : part)),
      );
    }
    if (typeof value !== "object") return value;
    const entries = Object.entries(value).map(
      ([key, one]) => [key, this.replaced(one, known)] as const,
    );
    return Array.isArray(value) ? entries.map(([, one]) => one) : Object.fromEntries(entries);
  }

  private partsOf(text: string, known: ReadonlySet<string>): (string | Expression)[] {
    return text.split(new RegExp(`(${placeholder.source})`)).map((part) => {
      if (!known.has(part)) return part;
      const name = part.replace(/[${}<> ]/g, "");
      const variable =
        this.variables.get(name) ??
        this.program.input(name, `the value of the placeholder ${part}`);
      this.variables.set(name, variable);
      return variable;
    });
  }
}

function placeholdersOf({ container, fetch }: AppDefinition): string[] {
  const inImage = container?.docker?.image.match(placeholder) ?? [];
  return [...inImage, ...fetch.flatMap(({ uri }) => uri.match(inUrl) ?? [])];
}

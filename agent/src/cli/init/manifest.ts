import { errorMessage } from "../../model/error-message";
import { isRecord } from "../../model/option-readers";
import { UsageError } from "../usage-error";
import { addMembers } from "./json-members";

const kinds = [
  "dependencies",
  "devDependencies",
  "peerDependencies",
  "optionalDependencies",
] as const;

/** A project's package.json. */
export class Manifest {
  private constructor(
    readonly text: string,
    /** The names of its packages. */
    readonly declared: readonly string[],
  ) {}

  static create(name: string): Manifest {
    return new Manifest(`${JSON.stringify({ name, private: true }, undefined, 2)}\n`, []);
  }

  /** Throws UsageError if the text is not a package.json. */
  static parse(text: string, file: string): Manifest {
    const content = parseJson(text, file);
    const names = kinds.flatMap((kind) => {
      const packages = content[kind] ?? {};
      if (isRecord(packages)) return Object.keys(packages);
      throw new UsageError(`${file}: ${kind} must be an object of package names and versions`);
    });
    return new Manifest(text, names);
  }

  has(name: string): boolean {
    return this.declared.includes(name);
  }

  /**
   * Adds the missing ones of `packages`. Existing ones keep their version, and the text its format.
   */
  with(kind: (typeof kinds)[number], packages: Readonly<Record<string, string>>): Manifest {
    const missing = Object.entries(packages).filter(([name]) => !this.has(name));
    if (missing.length === 0) return this;
    const text = addMembers(this.text, kind, Object.fromEntries(missing));
    return new Manifest(text, [...this.declared, ...missing.map(([name]) => name)]);
  }
}

function parseJson(text: string, file: string): Readonly<Record<string, unknown>> {
  let content: unknown;
  try {
    content = JSON.parse(text.replace(/^\uFEFF/, ""));
  } catch (cause) {
    const why = errorMessage(cause);
    throw new UsageError(`${file} is not JSON: ${why}. Correct the file; nothing was changed`, {
      cause,
    });
  }
  if (isRecord(content)) return content;
  throw new UsageError(`${file} must be a JSON object. Correct the file; nothing was changed`);
}

/**
 * The beginning of `covey.js`. The rest of that file has the program in parts, as comments, which
 * cost Node.js almost nothing to read (scripts/program-parts.ts). A process compiles a part when it
 * first requires it, and keeps only those parts in memory.
 */
import { fstatSync, openSync, readSync } from "node:fs";
import { createRequire } from "node:module";
import { runInThisContext, type ScriptOptions } from "node:vm";

export interface Part {
  /** In bytes, from the end of the file back to the part's first line. */
  readonly fromEnd: number;
  readonly bytes: number;
  /** Its first line, which holds a digest of the part. */
  readonly heading: string;
  /** How many lines of the file come before it. */
  readonly linesBefore: number;
}

type Program = (...world: readonly unknown[]) => void;

/** By the name that `require` gets. The first is the main program. */
export type Parts = Readonly<Record<string, Part>>;

export function start(
  parts: Parts,
  path = __filename,
  run: (source: string, options: ScriptOptions) => unknown = runInThisContext,
): void {
  // Stays open, because an upgrade puts another file under this name while the process runs.
  const file = openSync(path, "r");
  const { size } = fstatSync(file);
  const ofNodeJs = createRequire(path);
  const loaded = new Map<string, { exports: unknown }>();

  const sourceOf = ({ fromEnd, bytes, heading }: Part): string => {
    const buffer = Buffer.allocUnsafeSlow(bytes);
    const text = buffer.toString("latin1", 0, readSync(file, buffer, 0, bytes, size - fromEnd));
    if (!text.startsWith(heading) || text.length < bytes)
      throw new Error(`${path} was overwritten while it ran: start it again`);
    return text.replaceAll("\n//", "\n");
  };

  const load = (name: string): unknown => {
    const part = parts[name];
    if (!part) return ofNodeJs(name);
    const known = loaded.get(name);
    if (known) return known.exports;
    const program = run(sourceOf(part), {
      filename: path,
      lineOffset: part.linesBefore,
    }) as Program;
    const module = { exports: {} };
    program(module.exports, load, module, path, __dirname);
    loaded.set(name, module);
    return module.exports;
  };

  load(Object.keys(parts)[0] ?? "");
}

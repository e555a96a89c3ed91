/**
 * Builds one file from which each process loads only the parts that it uses. agent/src/start.ts
 * reads it, and docs/decisions/0068-one-file-in-parts.md gives the reasons.
 */
import { createHash } from "node:crypto";
import { isBuiltin } from "node:module";
import { join, relative } from "node:path";
import { build, type BuildOptions, type Plugin } from "esbuild";
import type { Part } from "../agent/src/start";
import { repository } from "./paths";

const prefix = "part:";

export interface ProgramInParts {
  readonly whole: string;
  /** A small file that starts the whole one, which must lie beside it as `covey.js`. */
  readonly command: string;
}

/**
 * Returns the texts of the files. Each part has its own copy of all that it imports, except other
 * parts, so it must share no class and no state with its importer. Parts must not import each other
 * in a circle.
 * @param isPart whether the file at this path in the repository begins a part
 */
export async function programInParts(
  entry: string,
  isPart: RegExp,
  options: BuildOptions,
): Promise<ProgramInParts> {
  const entries = new Set([relative(repository, entry)]);
  const plugins = [leaveOutParts(isPart, entries), ...(options.plugins ?? [])];
  const codes = new Map<string, string>();
  // The set grows while it is read.
  for (const path of entries) codes.set(path, await codeOf(path, { ...options, plugins }));
  const [main = "", ...others] = entries;
  const texts = [main, ...others.sort()].map((path) => {
    const code = codes.get(path) ?? "";
    const heading = `// ${path} ${createHash("sha256").update(code).digest("hex").slice(0, 16)}`;
    return { path, heading, text: `${heading}${`\n${code}`.replaceAll("\n", "\n//")}\n` };
  });
  const head = async (starter: string): Promise<string> =>
    headOf(await codeOf(join(repository, "agent/src", starter), options), tableOf(texts));
  return {
    whole: `${await head("start.ts")}${texts.map(({ text }) => text).join("")}`,
    command: await head("start-command.ts"),
  };
}

const headLines = 2;

/**
 * The starter runs as a script of its own. V8 keeps the whole text of a script for as long as one
 * of its functions lives, and the text of this one is the whole file.
 */
function headOf(starterCode: string, table: Record<string, Part>): string {
  const compiled = `require("node:vm").runInThisContext(${JSON.stringify(starterCode)},__filename)`;
  const run = `${compiled}(exports,require,module,__filename,__dirname)`;
  return `#!/usr/bin/env node\n${run};module.exports.start(${JSON.stringify(table)});\n`;
}

function tableOf(
  texts: readonly { path: string; heading: string; text: string }[],
): Record<string, Part> {
  const table: Record<string, Part> = {};
  let fromEnd = texts.reduce((sum, { text }) => sum + text.length, 0);
  let linesBefore = headLines;
  for (const { path, heading, text } of texts) {
    table[prefix + path] = { fromEnd, bytes: text.length, heading, linesBefore };
    fromEnd -= text.length;
    linesBefore += text.split("\n").length - 1;
  }
  return table;
}

/** The module and its imports as a function that takes the variables of CommonJS. */
async function codeOf(path: string, options: BuildOptions): Promise<string> {
  const { outputFiles } = await build({
    ...options,
    absWorkingDir: repository,
    entryPoints: [path.startsWith("/") ? path : `./${path}`],
    // `import()` becomes `require`, which finds the parts.
    supported: { "dynamic-import": false },
    write: false,
  });
  const code = inAscii(outputFiles[0]?.text ?? "");
  return `(function(exports,require,module,__filename,__dirname){${code}})`;
}

/**
 * With one character beyond Latin-1, V8 keeps two bytes for each character of a text. esbuild
 * escapes them, except in regular expressions.
 */
function inAscii(code: string): string {
  return code.replace(
    /[\u0080-\uffff]/g,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** Makes each import of a part a `require` of its name, and adds the part's path to `found`. */
function leaveOutParts(isPart: RegExp, found: Set<string>): Plugin {
  const name = "leave-out-parts";
  return {
    name,
    setup(esbuild) {
      esbuild.onResolve({ filter: /./ }, async ({ path, kind, resolveDir, pluginData }) => {
        const mayBePart = kind === "dynamic-import" || /^[^./]/.test(path);
        if (pluginData === name || kind === "entry-point" || !mayBePart || isBuiltin(path))
          return undefined;
        const resolved = await esbuild.resolve(path, { kind, resolveDir, pluginData: name });
        const file = relative(repository, resolved.path);
        if (!isPart.test(file)) return undefined;
        found.add(file);
        return { path: prefix + file, external: true };
      });
    },
  };
}

/** Builds the files of the web console, and puts them into the agent's bundle. */
import { readFileSync } from "node:fs";
import { extname, join, relative } from "node:path";
import { promisify } from "node:util";
import { brotliCompress } from "node:zlib";
import { build, type Metafile, type Plugin } from "esbuild";
import {
  type ConsoleFile,
  type ConsoleFiles,
  consolePaths,
} from "../../agent/src/contract/console";
import { repository } from "../paths";

const source = join(repository, "console");
/** Nothing is written there. esbuild only needs a folder to name its outputs by. */
const outputFolder = join(source, "dist");
const entry = "src/main.tsx";

const types: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
};

export async function buildConsole(): Promise<ConsoleFiles> {
  const { outputFiles, metafile } = await build({
    absWorkingDir: source,
    entryPoints: [entry],
    outdir: outputFolder,
    entryNames: "assets/[name]-[hash]",
    chunkNames: "assets/[name]-[hash]",
    bundle: true,
    splitting: true,
    format: "esm",
    target: "es2022",
    minify: true,
    legalComments: "eof",
    plugins: [xtermWithoutInlineStyles],
    write: false,
    metafile: true,
    logLevel: "silent",
  });
  const contents = new Map<string, Uint8Array>([
    ["index.html", Buffer.from(pageOf(metafile))],
    ["favicon.svg", readFileSync(join(source, "favicon.svg"))],
    ...outputFiles.map(({ path, contents }) => [relative(outputFolder, path), contents] as const),
  ]);
  return new Map(await Promise.all([...contents].map(compressed)));
}

async function compressed([path, content]: [string, Uint8Array]): Promise<[string, ConsoleFile]> {
  const type = types[extname(path)];
  if (type === undefined)
    throw new Error(`the console's file ${path} has no known type: add its ending to 'types'`);
  return [path, { type, brotli: await promisify(brotliCompress)(content) }];
}

/** The page, with the names that this build gave its script and its styles. */
function pageOf({ outputs }: Metafile): string {
  const [script, output] =
    Object.entries(outputs).find(([, one]) => one.entryPoint === entry) ?? [];
  if (script === undefined || output?.cssBundle === undefined)
    throw new Error(`esbuild made no script or no styles of console/${entry}`);
  const urlOf = (path: string): string => `${consolePaths.page}/${relative("dist", path)}`;
  return readFileSync(join(source, "index.html"), "utf8")
    .replace("%SCRIPT%", urlOf(script))
    .replace("%STYLES%", urlOf(output.cssBundle));
}

/**
 * xterm writes `<style>` elements and `style` attributes, which the content security policy
 * forbids. These forms do the same through the CSS object model, which it allows
 * (console/src/views/terminal/adopted-style.ts).
 */
const inlineStyles = [
  ['createElement("style")', 'createElement("adopted-style")'],
  ['t.setAttribute("style",`${t.getAttribute("style")||""}${e};`)', "t.style.cssText+=`${e};`"],
] as const;

const xtermWithoutInlineStyles: Plugin = {
  name: "xterm-without-inline-styles",
  setup(esbuild) {
    esbuild.onLoad({ filter: /@xterm[\\/]xterm[\\/]lib[\\/]xterm\.mjs$/ }, ({ path }) => {
      let contents = readFileSync(path, "utf8");
      for (const [forbidden, allowed] of inlineStyles) {
        if (!contents.includes(forbidden))
          throw new Error(`this version of xterm lacks ${forbidden}: adapt 'inlineStyles' to it`);
        contents = contents.replaceAll(forbidden, allowed);
      }
      return { contents, loader: "js" };
    });
  },
};

/**
 * Gives the agent's module `built-files` the console. The files stay compressed text inside a
 * function, so an agent decodes them only when a browser asks.
 */
export const withConsole: Plugin = {
  name: "with-console",
  setup(esbuild) {
    esbuild.onLoad({ filter: /api[\\/]console[\\/]built-files\.ts$/ }, async () => {
      const entries = [...(await buildConsole())].map(([path, { type, brotli }]) => {
        const bytes = `Buffer.from("${Buffer.from(brotli).toString("base64")}", "base64")`;
        return `[${JSON.stringify(path)}, { type: ${JSON.stringify(type)}, brotli: ${bytes} }]`;
      });
      const contents = `export function builtFiles() { return new Map([${entries.join(",")}]); }`;
      return { contents, loader: "js" };
    });
  },
};

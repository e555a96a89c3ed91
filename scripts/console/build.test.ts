import { brotliDecompressSync } from "node:zlib";
import type { ConsoleFiles } from "../../agent/src/contract/console";
import { buildConsole } from "./build";

describe("the console's files", () => {
  let files: ConsoleFiles;

  const textOf = (path: string): string => brotliDecompressSync(files.get(path)!.brotli).toString();
  const isTerminal = (path: string): boolean => path.startsWith("assets/exec-");

  beforeAll(async () => {
    files = await buildConsole();
  }, 120_000);

  it("have at most 150 kB before a terminal is opened", () => {
    const sizes = [...files].map(([path, { brotli }]) => (isTerminal(path) ? 0 : brotli.length));
    expect(sizes.reduce((sum, size) => sum + size)).toBeLessThanOrEqual(150_000);
  });

  it("have the terminal in one file, which the others load only on demand", () => {
    const scripts = [...files.keys()].filter((path) => path.endsWith(".js"));
    expect(scripts.filter((path) => textOf(path).includes("xterm-rows"))).toEqual([
      scripts.find(isTerminal),
    ]);
    const mentions = scripts.flatMap((path) => textOf(path).match(/.{7}"\.\/exec-/g) ?? []);
    expect(mentions).toEqual(['import("./exec-']);
  });

  it("have a page that names only files which exist, and has no inline script or style", () => {
    const page = textOf("index.html");
    const named = [...page.matchAll(/(?:src|href)="\/console\/(.*?)"/g)].map(([, path]) => path);
    expect(named).toHaveLength(3);
    expect([...files.keys()]).toEqual(expect.arrayContaining(named));
    expect(page).not.toMatch(/<style|style=|<script[^>]*>[^<]/);
  });
});

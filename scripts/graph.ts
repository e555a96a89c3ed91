/**
 * Draws into docs/internals/architecture.md, between its two markers, which folder imports which. With
 * --check it only reports whether that picture is current. `model`, `ports` and `contract` are left
 * out, because every folder may use them, and so is `wiring`, which may use every folder.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";

interface Cruise {
  readonly modules: readonly {
    readonly source: string;
    readonly dependencies: readonly { readonly resolved: string }[];
  }[];
}

const page = "docs/internals/architecture.md";
const begin = "<!-- graph: drawn by `tsx scripts/graph.ts` -->";
const end = "<!-- /graph -->";
const everywhere = ["model", "ports", "contract"];
/** Folders whose sub-folders are drawn separately. */
const deep = ["adapters", "api", "cluster", "compat", "frameworks", "master", "node"];

function roomOf(file: string): string | undefined {
  const path = /^agent\/src\/(.+)$/.exec(file)?.[1];
  if (path === undefined || path.endsWith(".test.ts")) return undefined;
  const folders = path.split("/").slice(0, -1);
  if (folders.length === 0 || folders[0] === "wiring") return undefined;
  return folders.slice(0, deep.includes(folders[0] ?? "") ? 2 : 1).join("/");
}

function edges(): string[] {
  const cruise = JSON.parse(
    execFileSync("npx", ["--no-install", "depcruise", "--output-type", "json", "agent/src"], {
      encoding: "utf8",
      maxBuffer: 256 * 1024 * 1024,
    }),
  ) as Cruise;
  const found = new Set<string>();
  for (const module of cruise.modules)
    for (const dependency of module.dependencies) {
      const from = roomOf(module.source);
      const to = roomOf(dependency.resolved.replace(/^agent\/dist\//, "agent/src/"));
      if (from === undefined || to === undefined || from === to) continue;
      if (everywhere.includes(to)) continue;
      found.add(`${from} --> ${to}`);
    }
  return [...found].sort();
}

function draw(): string {
  const id = (room: string): string => `${room.replace(/[^a-z]/g, "_")}["${room}"]`;
  const lines = edges().map((edge) => {
    const [from = "", to = ""] = edge.split(" --> ");
    return `  ${id(from)} --> ${id(to)}`;
  });
  return ["```mermaid", "flowchart LR", ...lines, "```"].join("\n");
}

function main(): void {
  const text = readFileSync(page, "utf8");
  const [start, stop] = [text.indexOf(begin), text.indexOf(end)];
  if (start < 0 || stop < start)
    throw new Error(`${page} lacks the markers '${begin}' and '${end}'`);
  const drawn = `${text.slice(0, start)}${begin}\n\n${draw()}\n\n${text.slice(stop)}`;
  if (drawn === text) return;
  if (process.argv.includes("--check")) {
    console.error(`the folder graph in ${page} is not current: run 'npx tsx scripts/graph.ts'`);
    process.exitCode = 1;
    return;
  }
  writeFileSync(page, drawn);
}

main();

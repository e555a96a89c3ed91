import { join, relative } from "node:path";
import { upwards } from "../look";
import type { Step, Surroundings } from "./surroundings";
import type { Engine } from "./toolchain";

const file = "pnpm-workspace.yaml";

/** The tools' dependencies that have a build script. They bring their binaries, and work without it. */
const withScripts: Readonly<Record<Engine, readonly string[]>> = {
  cdktf: ["esbuild", "@cdktf/node-pty-prebuilt-multiarch"],
  cdktn: ["esbuild"],
};

/** From version 11 on, pnpm fails an installation until each build script is allowed or denied. */
export function planPnpmBuilds(around: Surroundings, engine: Engine): Step {
  // pnpm 9 and older run every script, and refuse the file unless it makes the project a workspace.
  const version = `${around.userAgent ?? ""} ${around.read("node_modules/.modules.yaml") ?? ""}`;
  if (/\bpnpm[/@]\d\./.test(version)) return { files: {}, lines: [] };
  // A second file would take this folder out of the workspace above it.
  const existing = upwards(around.folder)
    .map((folder) => relative(around.folder, join(folder, file)))
    .find(around.has);
  const text = existing === undefined ? "" : (around.read(existing) ?? "");
  const open = withScripts[engine].filter((name) => !text.includes(name));
  const entries = open.map((name) => `  "${name}": false`).join("\n");
  if (existing === undefined)
    return {
      files: { [file]: `allowBuilds:\n${entries}\n` },
      lines: [`wrote ${file}: the tools need no build scripts`],
    };
  const note = `${existing} is unchanged; pnpm 11 and newer fail until its allowBuilds has these lines:\n${entries}`;
  return { files: {}, lines: open.length === 0 ? [] : [note] };
}

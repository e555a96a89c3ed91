import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { basename, join } from "node:path";
import { errorMessage } from "../agent/src/model/error-message";
import { isPartOfProgram } from "../constructs/src/program-text";
import { bundleAgent, bundleProvider } from "./bundle";
import { run } from "./command";
import { llmsTxt } from "./docs/llms-txt";
import { hashOf } from "./hash";
import { agentBundle, coveyDir, providerBundle, providerLibraries, repository, tsc } from "./paths";

export interface BuildOptions {
  /** Builds even when nothing has changed. */
  readonly force?: boolean;
  /** Called once, with one line, when there is something to build. */
  readonly onBuild?: (line: string) => void;
}

const stampFile = join(coveyDir, "build-stamp");
const inputs = [
  "agent/src",
  "console",
  "provider/src",
  "constructs/src",
  "agent/tsconfig.build.json",
  "provider/tsconfig.build.json",
  "constructs/tsconfig.build.json",
  "tsconfig.base.json",
  "tsconfig.build.json",
  "package-lock.json",
  "scripts/build.ts",
  "scripts/bundle.ts",
  "scripts/console/build.ts",
  "scripts/libraries-beside.ts",
  "scripts/program-parts.ts",
  "agent/package.json",
];
const outputs = [
  agentBundle,
  providerBundle,
  providerLibraries,
  join(repository, "agent/dist/contract/index.js"),
  join(repository, "constructs/dist/index.js"),
];

/**
 * Builds the packages (with tsc, including types) and the two bundles (with esbuild), unless they
 * are up to date.
 */
export async function build(options: BuildOptions = {}): Promise<void> {
  writeLlmsTxt();
  const stamp = hashOf(
    inputs.map((path) => join(repository, path)),
    (path) => path.endsWith(".test.ts"),
  );
  if (options.force !== true && isBuilt(stamp)) return;
  options.onBuild?.("building agent, provider and constructs");
  await Promise.all([compile(), bundleAgent(agentBundle), bundleProvider(providerBundle)]);
  mkdirSync(coveyDir, { recursive: true });
  writeFileSync(`${stampFile}.new`, stamp);
  renameSync(`${stampFile}.new`, stampFile);
}

/** It is no input of the stamp, so that an edit of the manual builds nothing else. */
function writeLlmsTxt(): void {
  const read = (path: string): string => readFileSync(join(repository, path), "utf8");
  const { description } = JSON.parse(read("package.json")) as { readonly description: string };
  writeFileSync(join(repository, "llms.txt"), llmsTxt(read("docs/README.md"), description));
}

function isBuilt(stamp: string): boolean {
  if (!outputs.every((path) => existsSync(path))) return false;
  return existsSync(stampFile) && readFileSync(stampFile, "utf8") === stamp;
}

async function compile(): Promise<void> {
  // `npm run check` checks the types, which takes as long as the rest of the build.
  await run(process.execPath, [tsc, "--build", "--noCheck", "tsconfig.build.json"], {
    cwd: repository,
    // `npm install` from a git URL builds on the user's machine, which may be slow or busy.
    deadlineMs: Infinity,
  });
  copyPrograms(join(repository, "constructs/src"), join(repository, "constructs/dist"));
}

/** The constructs read the programs of their containers from the folders `program` beside them. */
function copyPrograms(source: string, target: string): void {
  const folders = readdirSync(source, { recursive: true, encoding: "utf8" });
  for (const folder of folders.filter((path) => basename(path) === "program")) {
    rmSync(join(target, folder), { recursive: true, force: true });
    cpSync(join(source, folder), join(target, folder), {
      recursive: true,
      filter: (path) => isPartOfProgram(basename(path)),
    });
  }
}

if (require.main === module)
  build({ force: true }).catch((error: unknown) => {
    process.stderr.write(`build: ${errorMessage(error)}\n`);
    process.exitCode = 1;
  });

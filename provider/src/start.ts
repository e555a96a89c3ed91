/**
 * The program that Terraform starts. It runs the provider, `lib/provider.js`, and its libraries from
 * V8's compiled code of earlier runs, because a deploy starts the provider four times.
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { constants } from "node:vm";
import { runCompiled } from "@covey/agent/files";

type Program = (...world: readonly unknown[]) => void;

const libraries = join(__dirname, "lib");
const requireCompiled = Object.assign((id: string): unknown => {
  if (dirname(id) !== libraries) return module.require(id);
  const library = { exports: {} };
  run(id, library);
  return library.exports;
}, require);

// Passes this file's module, because the program checks whether it is the main module.
run(join(libraries, "provider.js"), require.main);

function run(file: string, own: { readonly exports: unknown } | undefined): void {
  const program = runCompiled(
    `(function (exports, require, module, __filename, __dirname) {${readFileSync(file, "utf8")}\n})`,
    { filename: file, importModuleDynamically: constants.USE_MAIN_CONTEXT_DEFAULT_LOADER },
  ) as Program;
  program(own?.exports, requireCompiled, own, __filename, __dirname);
}

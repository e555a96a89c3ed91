/**
 * Writes the provider's pages in the Terraform registry's layout to `docs/`, from its schemas and
 * `examples/`, and the references of constructs, images and problems to `docs/reference`. With
 * `--check` it writes nothing, and fails if a page is not current.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { defaultImageTable } from "../constructs/src/systems/default-images";
import { provider } from "../provider/src/main";
import { constructsPages } from "./docs/constructs-pages";
import { defaultImagesPage } from "./docs/default-images-page";
import { registryPages } from "./docs/pages";
import { problemsPage } from "./docs/problems-page";
import { repository } from "./paths";
import { runScript } from "./script";

const docs = join(repository, "docs");
/** Folders that contain only generated pages. */
const generatedFolders = ["resources", "reference/constructs"];

/**
 * Absolute paths of pages that are missing, outdated, or describe something that no longer exists.
 */
async function staleFiles(): Promise<ReadonlyMap<string, string | undefined>> {
  const { format, resolveConfig } = await import("prettier");
  const pages = new Map([
    ...registryPages(provider.definition, join(repository, "examples")),
    ...constructsPages(join(repository, "constructs/src")),
    ["reference/default-images.md", defaultImagesPage(Object.values(defaultImageTable))],
    ["reference/problems.md", problemsPage()],
  ]);
  const stale = new Map<string, string | undefined>();
  for (const [path, markdown] of pages) {
    const file = join(docs, path);
    const text = await format(markdown, { ...(await resolveConfig(file)), parser: "markdown" });
    if (!existsSync(file) || readFileSync(file, "utf8") !== text) stale.set(file, text);
  }
  for (const folder of generatedFolders)
    for (const name of existsSync(join(docs, folder)) ? readdirSync(join(docs, folder)) : [])
      if (!pages.has(`${folder}/${name}`)) stale.set(join(docs, folder, name), undefined);
  return stale;
}

async function main(): Promise<void> {
  const stale = await staleFiles();
  if (process.argv.includes("--check")) {
    for (const file of stale.keys())
      console.error(`${relative(repository, file)} is not current: run 'npm run generate'`);
    process.exitCode = stale.size === 0 ? 0 : 1;
    return;
  }
  for (const [file, text] of stale)
    if (text === undefined) rmSync(file);
    else {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
}

runScript("docs", main);

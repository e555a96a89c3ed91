import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { errorMessage } from "../agent/src/model/error-message";
import { providerSource, providerVersion, repository } from "./paths";
import { projectEnvironment } from "./project-environment";

/** The folder of the generated constructs. */
const generatedDir = join(repository, "constructs/src/generated");

// The generator's code needs laxer compiler options than ours. Code that uses the files is still
// checked.
const head = `// @ts-nocheck
// Generated from the provider's schema by scripts/generate-constructs.ts; \`npm run generate\` makes it anew.\n`;

/**
 * Gets the schema of the built provider (in the mirror, see scripts/setup) through Terraform, and
 * writes one folder for each of its resources and data sources to `target`, whose earlier folders
 * are removed.
 */
async function generateConstructs(target: string): Promise<void> {
  Object.assign(process.env, projectEnvironment());
  // Imported late, because these packages ask for Terraform's version, with this configuration, as
  // soon as they are loaded. The generator also looks for `jsii-pacmak`, on which it does not depend.
  const { Language, TerraformProviderConstraint } = await import("@cdktf/commons");
  const { ConstructsMaker } = await import("@cdktf/provider-generator");
  const work = mkdtempSync(join(tmpdir(), "covey-generate-"));
  try {
    const maker = new ConstructsMaker({
      codeMakerOutput: work,
      targetLanguage: Language.TYPESCRIPT,
    });
    // The source includes its host, because Terraform and OpenTofu would each add their own.
    await maker.generate([new TerraformProviderConstraint(`${providerSource}@${providerVersion}`)]);
    const made = join(work, "providers/covey");
    rmSync(target, { recursive: true, force: true });
    for (const folder of foldersOf(made)) {
      cpSync(join(made, folder, "index.ts"), join(target, folder, "index.ts"));
      adapt(join(target, folder, "index.ts"));
    }
    copyFromAgent("agent/src/lib/files/terraform-state.ts", target);
    copyFromAgent("agent/src/model/amounts.ts", target);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/** The package of the constructs has no module of the agent, so it cannot import one. */
function copyFromAgent(source: string, target: string): void {
  const origin = `// Copied from ${source} by scripts/generate-constructs.ts; \`npm run generate\` makes it anew.\n`;
  const text = readFileSync(join(repository, source), "utf8");
  writeFileSync(join(target, basename(source)), origin + text);
}

function foldersOf(made: string): string[] {
  return readdirSync(made).filter((name) => existsSync(join(made, name, "index.ts")));
}

/**
 * A name that the engine file lacks would otherwise be noticed only when a stack is synthesized.
 */
function checkEngineNames(file: string, text: string): void {
  const engine = readFileSync(join(generatedDir, "../engine.ts"), "utf8");
  const named = new Set(engine.match(/\w+/g));
  const used = new Set([...text.matchAll(/\bcdktf\.(\w+)/g)].map(([, name]) => name ?? ""));
  const missing = [...used].filter((name) => !named.has(name));
  if (missing.length > 0)
    throw new Error(
      `${file} needs ${missing.join(", ")} of the engine: add to constructs/src/engine.ts`,
    );
}

/** Only `engine.ts` imports the engine; generated files use it like all others. */
function adapt(file: string): void {
  const adapted = readFileSync(file, "utf8")
    .replace("import * as cdktf from 'cdktf';", "import * as cdktf from '../../engine';")
    .replace(
      "import { Construct } from 'constructs';",
      "import type { Construct } from '../../engine';",
    )
    // Written explicitly, because the declarations would otherwise name the one engine with which
    // they were made.
    .replace(
      "provider?: cdktf.TerraformProvider) {",
      "provider?: cdktf.TerraformProvider): cdktf.ImportableResource {",
    )
    .replaceAll(/^\/\/ https:.*\n/gm, "")
    .replaceAll(/^ *\*\n *\* Docs at Terraform Registry: .*\n/gm, "")
    .replaceAll(/^ *\/\*\*\n *\* Docs at Terraform Registry: .*\n *\*\/\n/gm, "")
    .replaceAll(/\{@link https:\S+ ([^}]+)\}/g, "$1")
    .replaceAll(/[ \t]+$/gm, "");
  if (/from '(cdktf|constructs)'/.test(adapted))
    throw new Error(`${file} imports the engine in a way this script does not know; see \`adapt\``);
  checkEngineNames(file, adapted.replaceAll(/\/\/.*|"[^"]*"/g, ""));
  writeFileSync(file, head + adapted);
}

if (require.main === module)
  generateConstructs(process.argv[2] ?? generatedDir).catch((error: unknown) => {
    process.stderr.write(`generate: ${errorMessage(error)}\n`);
    process.exitCode = 1;
  });

/**
 * Records the programs in the manual of the last release, and the resources that its constructs make
 * of them, for constructs/test/released.test.ts: `tsx scripts/record-manual.ts`.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { format, resolveConfig } from "prettier";
import ts from "typescript";
import type * as Sources from "../constructs/src/index";
import {
  type ManualProgram,
  resourcesOf,
  Surroundings,
} from "../constructs/test/released/surroundings";
import { repository } from "./paths";
import { lastRelease, releasedConstructs, unpackRelease } from "./released";

const folder = join(repository, "constructs/test/released");
const programsFile = join(folder, "manual.ts");

/** They need another package, or are parts of the class in `examples/own-system`. */
const leftOut =
  /^docs\/(guides\/ci.md 2|guides\/testing.md 2|start\/constructs.md 3|systems\/own-system.md)/;

/** Makes statements of a block that shows a single prop, or that means a URL by `repository`. */
function completed(code: string): string {
  if (code.includes("{ repository, password"))
    return `const repository = "s3:s3.example.org/backups";\n${code}`;
  if (!/^\w+: /.test(code)) return code;
  const prop = code.replace(/;\n$/, "");
  if (!code.startsWith("listeners:")) return `cluster.addService("shop", { image, ${prop} });\n`;
  const services = [...new Set(code.match(/(?<=service: )\w+/g))].map(
    (name) => `const ${name} = cluster.addService("${name}", { image, port: 80 });\n`,
  );
  const https = 'https: { domains: ["shop.example.org"] }';
  return `${services.join("")}cluster.addLoadBalancer("front", { ${https}, ${prop} });\n`;
}

/** The code blocks by `PAGE NUMBER`. */
async function blocks(): Promise<[title: string, code: string][]> {
  const tree = mkdtempSync(join(tmpdir(), "covey-manual-"));
  try {
    await unpackRelease(lastRelease, tree, ["README.md", "docs"]);
    const others = ["docs/decisions", "docs/internals", "docs/reference/constructs"];
    return ts.sys
      .readDirectory(tree, [".md"], others)
      .flatMap((file) =>
        [...readFileSync(file, "utf8").matchAll(/^ *```ts\n(.*?)^ *```/gms)].map(
          ([, code = ""], index): [string, string] => [
            `${relative(tree, file)} ${index + 1}`,
            completed(code),
          ],
        ),
      )
      .filter(([title]) => !leftOut.test(title));
  } finally {
    rmSync(tree, { recursive: true, force: true });
  }
}

/** The block as a `ManualProgram`. The test supplies the app, and synthesizes it. */
function programOf(code: string, covey: typeof Sources): string {
  const body = code.replace(/^(import .*|const app = new App\(\);|app\.synth\(\);)\n/gm, "");
  const [used, declared] = [new Set<string>(), new Set<string>()];
  const source = ts.createSourceFile("block.ts", body, ts.ScriptTarget.Latest, true);
  const visit = (node: ts.Node): void => {
    const isName = (node.parent as { readonly name?: ts.Node } | undefined)?.name === node;
    if (ts.isIdentifier(node) && (!isName || ts.isShorthandPropertyAssignment(node.parent)))
      used.add(node.text);
    ts.forEachChild(node, visit);
  };
  visit(source);
  for (const statement of source.statements.filter(ts.isVariableStatement))
    for (const { name } of statement.declarationList.declarations) declared.add(name.getText());
  const from = (holder: object): string =>
    [...used]
      .filter((name) => name in holder && !declared.has(name) && !isLocal(name, body))
      .join();
  const [given, constructs] = [from(new Surroundings(covey)), from(covey)];
  const first = given === "" ? "_" : `{ ${given} }`;
  const parameters = constructs === "" ? first : `${first}, { ${constructs} }`;
  const unused = [...declared].filter((name) => !used.has(name));
  return `(${parameters}) => {\n${body}${unused.length > 0 ? `return [${unused.join()}];` : ""}}`;
}

/** Whether a loop or a function of the block declares the name. */
function isLocal(name: string, body: string): boolean {
  return new RegExp(`const ${name} =|\\(${name}[,)].*=>`).test(body);
}

async function write(file: string, text: string): Promise<void> {
  writeFileSync(file, await format(text, { ...(await resolveConfig(file)), filepath: file }));
  process.stdout.write(`${file}\n`);
}

async function main(): Promise<void> {
  // TypeScript tells the classes of the built package from the same classes in the sources.
  const covey = (await releasedConstructs(lastRelease)) as unknown as typeof Sources;
  const entries = (await blocks()).map(([title, code]) => `"${title}": ${programOf(code, covey)},`);
  await write(
    programsFile,
    `/** The programs in the manual of ${lastRelease}, as scripts/record-manual.ts has recorded them. */
    import { readFileSync } from "node:fs";
    import { S3Backend, TerraformOutput, TerraformStack } from "cdktf";
    import type { ManualProgram } from "./surroundings";

    export const manual: Readonly<Record<string, ManualProgram>> = {${entries.join("\n")}};`,
  );
  const { manual } = (await import(programsFile)) as { manual: Record<string, ManualProgram> };
  const made = Object.entries(manual).map(([title, program]) => {
    const resources = [...resourcesOf(program, covey)];
    const images = resources.map(([address, one]) => [
      address,
      (one["volumes"] && one["image"]) ?? "",
    ]);
    return [title, Object.fromEntries(images) as unknown] as const;
  });
  await write(join(folder, "resources.json"), JSON.stringify(Object.fromEntries(made)));
}

void main();

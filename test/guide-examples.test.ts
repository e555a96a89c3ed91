/** Each guide opens with an example that readers paste into the program of `covey init`. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as covey from "@covey/constructs";
import { terraformAvailable } from "@covey/provider/plugin/testing";
import { additionOf } from "../agent/src/cli/init/program";
import { repository } from "../scripts/paths";
import { type CheckedProgram, checkPrograms } from "./e2e/imported-programs";

const withTerraform = terraformAvailable() ? describe : describe.skip;

const guides = join(repository, "docs/guides");
const pages = readdirSync(guides).filter((name) => name.endsWith(".md"));

/** Its plan needs a cloud. The long test `aws-servers` has one. */
const ofClouds = "clouds.md";

/** The block that follows the title and one paragraph. */
function exampleOf(page: string): string {
  const text = readFileSync(join(guides, page), "utf8");
  const [, code] = /^# .+\n\n(?:.+\n)+\n```ts\n([^]+?)```/.exec(text) ?? [];
  if (code === undefined) throw new Error(`${page} does not open with a \`\`\`ts block`);
  return code;
}

/** Beside the variables and the service of `covey init`, so that a name used twice is an error. */
function programWith(example: string): string {
  const initial = additionOf({ name: "guide", engine: "cdktf", machines: [], taken: [] });
  const code = `export function add(cluster: Cluster): unknown {
const [app, stack = cluster] = cluster.node.scopes;
${initial.slice(initial.indexOf("cluster.addService"))}
${example}
return [app, stack];
}`;
  const words = new Set(code.replaceAll(/".*?"|\/\/.*/g, "").match(/\w+/g));
  const imports = Object.keys(covey).filter((name) => words.has(name));
  return `import { ${imports.join(", ")} } from "covey";\n${code}`;
}

withTerraform("the first example", () => {
  let folder: string;
  let checked: CheckedProgram[];

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "covey-guides-"));
    mkdirSync(join(folder, "app"));
    writeFileSync(join(folder, "app/Dockerfile"), "FROM scratch\n");
    const programs = pages.map((name) => ({
      name,
      folder,
      program: programWith(exampleOf(name)),
      isForeign: name === ofClouds,
    }));
    checked = await checkPrograms(programs, { plan: true });
  }, 300_000);

  afterAll(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  it.each(pages)("of %s type-checks, synthesizes and plans", (page) => {
    const result = checked.find(({ name }) => name === page);
    // The frame around the example is not formatted. `npm run check` covers the page's format.
    expect(result?.errors.filter((error) => !error.startsWith("Prettier"))).toEqual([]);
    expect(page === ofClouds ? result?.resources : result?.planned).toHaveProperty(
      "covey_service.web",
    );
  });
});

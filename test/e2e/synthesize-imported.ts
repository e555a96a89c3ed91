/** Synthesizes compiled imports, each in a stack of its own. `imported-programs.ts` runs it. */
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { App, TerraformStack } from "cdktf";
import { Cluster, CoveyProvider, Host } from "@covey/constructs";
import { errorMessage } from "../../agent/src/model/error-message";

const [work = ""] = process.argv.slice(2);
const load = createRequire(join(work, "main.js"));
const folders = JSON.parse(readFileSync(join(work, "folders.json"), "utf8")) as string[];

function synthesized(folder: string, index: number): unknown {
  process.chdir(folder);
  const stack = new TerraformStack(new App({ outdir: join(work, "out") }), "imported");
  new CoveyProvider(stack, "covey");
  const cluster = new Cluster(stack, "imported", { voters: 3, trustedNetwork: true });
  for (const node of [1, 2, 3])
    cluster.addNode(`n${node}`, Host.local({ address: `127.78.237.${node}` }));
  const exported = load(`./p${index}.js`) as Record<string, (cluster: Cluster) => void>;
  for (const add of Object.values(exported)) add(cluster);
  const invalid = stack.node.findAll().flatMap(({ node }) => node.validate());
  if (invalid.length > 0) throw new Error(invalid.join("; "));
  return stack.toTerraform();
}

const results = folders.map((folder, index) => {
  try {
    return { config: synthesized(folder, index) };
  } catch (error) {
    return { error: errorMessage(error) };
  }
});
writeFileSync(join(work, "synthesized.json"), JSON.stringify(results));

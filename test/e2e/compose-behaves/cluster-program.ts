/**
 * The user's main.ts: one cluster with all imported projects. It leaves out a project that cannot be
 * synthesized beside the earlier ones, and prints the reasons as JSON.
 */
import { createRequire } from "node:module";
import { join } from "node:path";
import { App, TerraformStack } from "cdktf";
import { Cluster, CoveyProvider, Host, Size } from "@covey/constructs";
import { errorMessage } from "../../../agent/src/model/error-message";
import type { LabState } from "../../../scripts/lab/lab-state";

const [folder = "", lab = "", ...projects] = process.argv.slice(2);
const {
  hosts,
  keyFile: privateKeyFile,
  hasNetwork,
} = JSON.parse(lab) as LabState & { hasNetwork: boolean };
const load = createRequire(join(folder, "main.js"));
const resources = { cpus: 16, memory: Size.gibibytes(32), disk: Size.gibibytes(1024) };

function synthesize(names: readonly string[]): void {
  const app = new App();
  const stack = new TerraformStack(app, "lab");
  new CoveyProvider(stack, "covey");
  const cluster = new Cluster(stack, "lab", {
    voters: 1,
    backup: false,
    // Isolation shows that the imported links are all that a project needs.
    ...(hasNetwork ? { network: { isolation: "enforce" as const } } : { encryption: false }),
  });
  for (const { name, address, hostKey } of hosts)
    cluster.addNode(name, Host.ssh(`root@${address}`, { privateKeyFile, hostKey }), { resources });
  for (const name of names)
    (load(`./${name}.ts`) as { addServices(to: Cluster): void }).addServices(cluster);
  app.synth();
}

process.chdir(folder);
const accepted: string[] = [];
const refused: Record<string, string> = {};
for (const name of projects)
  try {
    synthesize([...accepted, name]);
    accepted.push(name);
  } catch (error) {
    refused[name] = errorMessage(error);
  }
synthesize(accepted);
process.stdout.write(JSON.stringify(refused));

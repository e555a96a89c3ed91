import { writeFileSync } from "node:fs";
import { errorMessage } from "../../agent/src/model/error-message";
import { build } from "../build";
import { ensureNodeRuntime } from "../release/node-package";
import { ensureCdktf } from "./cdktf";
import { ensureConsul } from "./consul";
import { ensureDocker } from "./docker";
import { writeEnvironment } from "./environment";
import { ensureDemoImage } from "./image";
import { ensureFaketime } from "./faketime";
import { ensureMirror } from "./mirror";
import { missingFile } from "./missing";
import { ensureRegistry } from "./registry";
import { say } from "./say";
import { ensureTerraform } from "./terraform";

/** The steps of setup that need npm packages. Independent steps run at the same time. */
async function main(): Promise<void> {
  const docker = ensureDocker().then(ensureDemoImage);
  // One after the other, because apt-get locks.
  const consulThenRegistry = ensureConsul().then(async (path) => {
    await ensureRegistry();
    await ensureFaketime();
    return path;
  });
  const programs = [consulThenRegistry, ensureTerraform(), ensureCdktf()] as const;
  const built = build({ onBuild: say });
  // Waits for all steps, even if one has failed.
  const steps = await Promise.allSettled([...programs, built, docker, ensureNodeRuntime(say)]);
  // A failed build is a fault of the sources, so it is never optional.
  await built;
  const faults = steps.flatMap((one) =>
    one.status === "rejected" ? errorMessage(one.reason) : [],
  );
  if (faults.length > 0) {
    if (!process.argv.includes("--optional")) throw new Error(faults.join("\n"));
    writeFileSync(missingFile, faults.map((one) => `  - a step of setup: ${one}\n`).join(""));
    return;
  }
  ensureMirror();
  const [consul, terraform, cdktf] = await Promise.all(programs);
  writeEnvironment({ consul, terraform, cdktf });
}

process.on("SIGINT", () => process.exit(130));
process.on("SIGTERM", () => process.exit(143));
main().catch((error: unknown) => {
  process.stderr.write(`setup: ${errorMessage(error)}\n`);
  process.exit(1);
});

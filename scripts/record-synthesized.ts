/**
 * Records what the constructs of the last release synthesize, for constructs/test/released.test.ts:
 * `tsx scripts/record-synthesized.ts`.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { TerraformStack, Testing } from "cdktf";
import type * as Sources from "../constructs/src/index";
import { digested } from "../constructs/test/released/digested";
import { declareSince040 } from "../constructs/test/released/program-0.4.0";
import { repository } from "./paths";
import { lastRelease, releasedConstructs } from "./released";

async function main(): Promise<void> {
  const stack = new TerraformStack(Testing.app(), "released");
  // TypeScript tells the classes of the built package from the same classes in the sources.
  const covey: unknown = await releasedConstructs(lastRelease);
  declareSince040(stack, covey as typeof Sources);
  const file = join(repository, `constructs/test/released/${lastRelease}.json`);
  writeFileSync(file, `${JSON.stringify(JSON.parse(Testing.synth(stack)), digested, 2)}\n`);
  process.stdout.write(`${file}\n`);
}

void main();

import { existsSync, mkdirSync, renameSync } from "node:fs";
import { dirname, join } from "node:path";
import { run } from "../command";
import { installFromCondaForge } from "../conda-forge";
import { cacheDir } from "../paths";
import { inScratch } from "./debian-package";
import { say } from "./say";

const cachedTofu = join(cacheDir, "bin/tofu");
const fetchWithinMs = 300_000;

/** The Terraform that scripts/setup has found, else OpenTofu. */
export async function ensureTerraform(): Promise<string> {
  return process.env["TERRAFORM_BINARY_NAME"] || (await ensureTofu());
}

/** OpenTofu from the cache, which gets conda-forge's build first if it is missing. */
export async function ensureTofu(): Promise<string> {
  if (!existsSync(cachedTofu)) {
    say(`fetching OpenTofu (conda-forge's build) into ${dirname(cachedTofu)}`);
    await inScratch("opentofu", fetchTofu);
  }
  return cachedTofu;
}

/** `folder` also has micromamba's cache, so nothing of it remains. */
async function fetchTofu(folder: string): Promise<void> {
  const prefix = join(folder, "opentofu");
  const fetched = installFromCondaForge({
    packages: ["opentofu>=1.8"],
    prefix,
    scratch: folder,
    deadlineMs: fetchWithinMs,
  });
  await fetched.catch((error: unknown) => {
    throw new Error(
      `OpenTofu cannot be fetched; install it, or Terraform, and try again. ${error instanceof Error ? error.message : String(error)}`,
      { cause: error },
    );
  });
  const program = join(prefix, "bin/tofu");
  await run(program, ["version"]);
  mkdirSync(dirname(cachedTofu), { recursive: true });
  renameSync(program, cachedTofu);
}

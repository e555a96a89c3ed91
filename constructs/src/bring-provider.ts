import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { Annotations, type IStackSynthesizer, type TerraformStack } from "./engine";
import { warnOfCutOffState } from "./local-state";
import { lockProvider, packageHash, type RequiredProviders } from "./lock-file";
import {
  filesBesideProvider,
  installFiles,
  providerProgram,
  providerSource,
} from "./provider-files";
import { installationBlock } from "./terraform-settings";

type Session = Parameters<IStackSynthesizer["synthesize"]>[0];

/**
 * Root of the package `covey`, which contains the provider, or of its repository.
 * `@covey/constructs` alone has no provider.
 */
const root = join(__dirname, "../..");
const platform = `${process.platform}_${process.arch === "x64" ? "amd64" : process.arch}`;

/**
 * Copies the provider next to the stack whenever the stack is synthesised. Terraform searches
 * `terraform.d/plugins` in its working directory before it asks a registry, so users do not have to
 * configure anything.
 */
export function bringProvider(stack: TerraformStack): void {
  // A warning, because a program can still be synthesized and tested there.
  if (process.platform === "win32") {
    Annotations.of(stack).addWarning(
      "Covey's provider does not run on Windows, so Terraform will not find covey/covey. Use WSL: run 'wsl --install', install Node.js and Terraform or OpenTofu there, and deploy from its shell.",
    );
    return;
  }
  if (!existsSync(join(root, "provider/dist/lib"))) return;
  const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
    readonly version: string;
  };
  const own = stack.synthesizer;
  const folderIn = (session: Session): string =>
    resolve(session.outdir, session.manifest.forStack(stack).workingDirectory);
  stack.synthesizer = {
    synthesize(session: Session): void {
      const block = installationBlock();
      if (block?.hasProvider === false)
        Annotations.of(stack).addWarning(explain(block.file, pluginsIn(folderIn(session))));
      warnOfCutOffState(stack);
      own.synthesize(session);
      const folder = folderIn(session);
      install(join(pluginsIn(folder), providerSource), version);
      // With another source, the same version may have other files, such as those of a release.
      // Only `terraform init` knows their hash.
      const source = block ? block.mirror : pluginsIn(folder);
      const used = source && join(source, providerSource, version, platform);
      if (used && existsSync(used)) lock(folder, { version, hash: packageHash(used) });
    },
  };
}

function pluginsIn(folder: string): string {
  return join(folder, "terraform.d/plugins");
}

function explain(file: string, plugins: string): string {
  return `${file} has a provider_installation block, so Terraform ignores the copy of Covey's provider next to the stack. Add exclude = ["${providerSource}"] to the block's other methods, and add this method:
filesystem_mirror {
  path    = ${JSON.stringify(plugins)}
  include = ["${providerSource}"]
}`;
}

/** Installs the provider and removes earlier versions. */
function install(folder: string, version: string): void {
  for (const name of existsSync(folder) ? readdirSync(folder) : [])
    if (name !== version) rmSync(join(folder, name), { recursive: true, force: true });
  const files = [providerProgram(root, version), ...filesBesideProvider(root)];
  installFiles(files, join(folder, version, platform));
}

/**
 * Updates the provider's hash in the lock file: Terraform would refuse a provider that was rebuilt
 * under the same version.
 */
function lock(folder: string, provider: { readonly version: string; readonly hash: string }): void {
  const file = join(folder, ".terraform.lock.hcl");
  const before = existsSync(file) ? readFileSync(file, "utf8") : "";
  const after = lockProvider(before, provider, requiredIn(folder));
  if (after !== before) writeFileSync(file, after);
}

/** The stack's required providers; none if the stack was written in HCL. */
function requiredIn(folder: string): RequiredProviders {
  const file = join(folder, "cdk.tf.json");
  if (!existsSync(file)) return {};
  const { terraform } = JSON.parse(readFileSync(file, "utf8")) as {
    readonly terraform?: { readonly required_providers?: RequiredProviders };
  };
  return terraform?.required_providers ?? {};
}

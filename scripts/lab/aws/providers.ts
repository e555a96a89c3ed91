import { existsSync, mkdirSync, readdirSync, renameSync, statSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { installFromCondaForge } from "../../conda-forge";
import { cacheDir } from "../../paths";
import { inScratch } from "../../setup-steps/debian-package";

const versions = { aws: "6.46.0", tls: "4.3.0" };
const mirror = join(cacheDir, "terraform-providers");
const platform = `linux_${process.arch === "x64" ? "amd64" : process.arch}`;

/** Puts conda-forge's builds of the providers into a filesystem mirror, and returns its path. */
export async function ensureAwsProviders(): Promise<string> {
  for (const [name, version] of Object.entries(versions)) {
    const program = `terraform-provider-${name}`;
    const folder = join(mirror, "registry.terraform.io/hashicorp", name, version, platform);
    const target = join(folder, `${program}_v${version}`);
    if (existsSync(target)) continue;
    await inScratch(program, async (scratch) => {
      const prefix = join(scratch, "prefix");
      const packages = [`${program}==${version}`];
      await installFromCondaForge({ packages, prefix, scratch, options: ["--no-deps"] });
      const found = readdirSync(prefix, { recursive: true, withFileTypes: true })
        .filter((one) => one.isFile() && one.name.startsWith(program))
        .map((one) => join(one.parentPath, one.name))
        .find((path) => (statSync(path).mode & 0o100) !== 0);
      if (found === undefined) throw new Error(`${packages.join()} has no program ${program}`);
      mkdirSync(folder, { recursive: true });
      renameSync(found, target);
    });
  }
  const ofTofu = join(mirror, "registry.opentofu.org/hashicorp");
  if (!existsSync(ofTofu)) {
    mkdirSync(dirname(ofTofu), { recursive: true });
    symlinkSync("../registry.terraform.io/hashicorp", ofTofu);
  }
  return mirror;
}

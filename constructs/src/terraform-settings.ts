import { existsSync, readdirSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { providerSource } from "./provider-files";

export interface InstallationBlock {
  readonly file: string;
  /** Whether the block names Covey's provider, or a mirror that contains it. */
  readonly hasProvider: boolean;
  /** Folder of that mirror. */
  readonly mirror: string | undefined;
}

/**
 * The `provider_installation` block in the user's settings. If there is one, Terraform and OpenTofu
 * install providers only as it says.
 */
export function installationBlock(environment = process.env): InstallationBlock | undefined {
  for (const file of settingsFiles(environment)) {
    const text = readText(file).replaceAll(/^\s*(#|\/\/).*$/gm, "");
    const [, block] = /^\s*provider_installation\s*\{([^]*)/m.exec(text) ?? [];
    if (block === undefined) continue;
    const mirror = mirrorIn(block);
    return { file, hasProvider: mirror !== undefined || namesProvider(block), mirror };
  }
  return undefined;
}

function namesProvider(block: string): boolean {
  const included = block.replaceAll(/\bexclude\s*=\s*\[[^\]]*\]/g, "");
  return /"(registry\.terraform\.io\/)?covey\/(covey|\*)"/.test(included);
}

function mirrorIn(block: string): string | undefined {
  return [...block.matchAll(/\bpath\s*=\s*"([^"]+)"/g)]
    .map(([, path = ""]) => path)
    .find((path) => existsSync(join(path, providerSource)));
}

/**
 * The files that Terraform and OpenTofu read:
 * https://developer.hashicorp.com/terraform/cli/config/config-file and
 * https://opentofu.org/docs/cli/config/config-file
 */
function settingsFiles(environment: NodeJS.ProcessEnv): readonly string[] {
  const named = environment["TF_CLI_CONFIG_FILE"] ?? environment["TERRAFORM_CONFIG"];
  if (named) return [named];
  const home = environment["HOME"] ?? homedir();
  const further = join(home, ".terraform.d");
  const xdg = environment["XDG_CONFIG_HOME"] ?? join(home, ".config");
  return [
    join(home, ".terraformrc"),
    join(home, ".tofurc"),
    join(xdg, "opentofu/tofurc"),
    ...namesIn(further)
      .filter((name) => name.endsWith(".tfrc"))
      .map((name) => join(further, name)),
  ];
}

function readText(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

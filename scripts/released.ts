import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import type * as Constructs from "@covey/constructs";
import { run } from "./command";
import { coveyDir, providerSource, repository } from "./paths";

/** The commit of each release. Tests of upgrades begin with these versions. */
const commits = {
  "0.1.0": "ca81a86",
  "0.2.0": "b845ba5",
  "0.3.0": "c290d52c",
  "0.4.0": "758c0b95",
  "0.5.0": "2f0dbe9b",
} as const;
export type ReleasedVersion = keyof typeof commits;
export const releasedVersions = Object.keys(commits) as readonly ReleasedVersion[];
export const lastRelease: ReleasedVersion = "0.5.0";

const releases = join(coveyDir, "releases");
const platform = `linux_${process.arch === "x64" ? "amd64" : process.arch}`;
const buildDeadlineMs = 600_000;

export interface Release {
  readonly version: ReleasedVersion;
  /** For `TF_CLI_CONFIG_FILE`: with it, Terraform finds only this release's provider. */
  readonly terraformConfig: string;
  /** The agent's bundle, beside the provider. */
  readonly agent: string;
}

/**
 * Uses the folder of released builds beside the repository, if there is one; otherwise builds the
 * release once from the repository's history.
 */
export async function releasedVersion(version: ReleasedVersion): Promise<Release> {
  const beside = providerIn(join(repository, "../shared/releases", version), version);
  const provider = existsSync(beside) ? beside : providerIn(await built(version), version);
  return {
    version,
    terraformConfig: configFor(provider, version),
    agent: join(provider, "covey.js"),
  };
}

/** The release's constructs. They have today's types, so a program may use only what they had. */
export async function releasedConstructs(version: ReleasedVersion): Promise<typeof Constructs> {
  return (await import(
    join(await built(version), "constructs/dist/index.js")
  )) as typeof Constructs;
}

/** Writes these paths of the release's tree, or all of it, into the folder. */
export async function unpackRelease(
  version: ReleasedVersion,
  folder: string,
  paths: readonly string[] = [],
): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const archive = join(folder, "source.tar");
  await run("git", ["-C", repository, "archive", "--output", archive, commits[version], ...paths]);
  await run("tar", ["-xf", archive], { cwd: folder });
}

function providerIn(mirror: string, version: string): string {
  return join(mirror, providerSource, version, platform);
}

/**
 * OpenTofu looks for `covey/covey` under a host name of its own. In a mirror only the innermost
 * folder may be a link.
 */
function configFor(provider: string, version: string): string {
  const mirror = join(releases, `${version}-mirror`);
  for (const host of ["registry.terraform.io", "registry.opentofu.org"]) {
    const link = join(mirror, host, "covey/covey", version, platform);
    mkdirSync(dirname(link), { recursive: true });
    if (!existsSync(link)) symlinkSync(provider, link);
  }
  const file = `${mirror}.rc`;
  const path = JSON.stringify(mirror);
  writeFileSync(
    file,
    `provider_installation {\n  filesystem_mirror {\n    path = ${path}\n  }\n}\n`,
  );
  return file;
}

/** The folder with the release's provider and constructs. Tests may ask for it side by side. */
async function built(version: ReleasedVersion): Promise<string> {
  const folder = join(releases, `${version}-build`);
  if (existsSync(folder)) return folder;
  mkdirSync(releases, { recursive: true });
  const tree = mkdtempSync(join(releases, `${version}-source-`));
  try {
    await unpackRelease(version, tree);
    linkPackages(tree);
    skipTypeChecks(tree);
    const building = { cwd: tree, deadlineMs: buildDeadlineMs };
    await run(process.execPath, ["--import", "tsx", "scripts/build.ts"], building);
    const finished = collect(tree, version);
    if (!existsSync(folder)) renameSync(finished, folder);
  } finally {
    rmSync(tree, { recursive: true, force: true });
  }
  return folder;
}

/** A release was checked against the typings of its day, and today's may differ. */
function skipTypeChecks(tree: string): void {
  const file = join(tree, "tsconfig.base.json");
  const text = readFileSync(file, "utf8");
  writeFileSync(file, text.replace('"compilerOptions": {', '$& "noCheck": true,'));
}

function collect(tree: string, version: string): string {
  const folder = join(tree, "finished");
  const provider = providerIn(folder, version);
  const copies = {
    "provider/dist/terraform-provider-covey": join(
      provider,
      `terraform-provider-covey_v${version}`,
    ),
    "provider/dist/lib": join(provider, "lib"),
    "agent/dist/covey.js": join(provider, "covey.js"),
    "constructs/dist": join(folder, "constructs/dist"),
  };
  for (const [from, to] of Object.entries(copies))
    cpSync(join(tree, from), to, { recursive: true });
  return folder;
}

/**
 * Links today's packages, except the repository's own, which come from the tree. Only these builds
 * need `fzstd`.
 */
function linkPackages(tree: string): void {
  const modules = join(repository, "node_modules");
  mkdirSync(join(tree, "node_modules/@covey"), { recursive: true });
  for (const name of readdirSync(modules))
    if (name !== "@covey") symlinkSync(join(modules, name), join(tree, "node_modules", name));
  for (const part of ["agent", "provider", "constructs"]) {
    symlinkSync(join(tree, part), join(tree, "node_modules/@covey", part));
    const own = join(repository, part, "node_modules");
    if (existsSync(own)) symlinkSync(own, join(tree, part, "node_modules"));
  }
}

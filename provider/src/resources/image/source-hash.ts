import { createHash, type Hash } from "node:crypto";
import * as fs from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { setImmediate } from "node:timers/promises";
import dockerignore from "@balena/dockerignore";
import { PluginError } from "../../plugin";
import type { ImageModel } from "./schema";

export type Source = Pick<
  ImageModel,
  "name" | "folder" | "dockerfile" | "target" | "args" | "platforms" | "revision"
>;

/** These hold the cluster's keys, and change with every deploy. */
const ofTerraform = /\.tfstate(\..*)?$|^\.terraform$|^cdktf\.out$/;
/** Files are read synchronously, which is several times faster. Other calls get a turn this often. */
const filesInTurn = 200;

export function dockerfileOf({ folder, dockerfile }: Source): string {
  return resolve(folder, dockerfile ?? "Dockerfile");
}

/**
 * Hashes all that Docker would get: paths, contents, links and executable bits, but no times or owners.
 * @throws PluginError if there is no Dockerfile, a file is unreadable, or Terraform's state is among them
 */
export async function sourceHash(source: Source): Promise<string> {
  const { name, target, args, platforms, revision } = source;
  const dockerfile = dockerfileOf(source);
  if (!fs.statSync(dockerfile, { throwIfNoEntry: false })?.isFile())
    throw new PluginError(
      `Image '${name}' has no Dockerfile`,
      `${dockerfile} does not exist. Correct the folder, or name the file by 'dockerfile', from that folder.`,
      ["folder"],
    );
  const sortedArgs = Object.entries(args ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
  const options = [target, sortedArgs, (platforms ?? []).toSorted(), revision];
  const hash = createHash("sha256").update(JSON.stringify(options));
  try {
    await addFiles(hash, source);
  } catch (cause) {
    if (cause instanceof PluginError) throw cause;
    const why = `${(cause as Error).message}. Make the file readable, or add it to .dockerignore.`;
    throw new PluginError(`The folder of image '${name}' cannot be read`, why, ["folder"], {
      cause,
    });
  }
  return hash.digest("hex").slice(0, 32);
}

async function addFiles(hash: Hash, source: Source): Promise<void> {
  const folder = resolve(source.folder);
  const dockerfile = dockerfileOf(source);
  const own = `${dockerfile}.dockerignore`;
  const ignoreFile = fs.existsSync(own) ? own : join(folder, ".dockerignore");
  const rules = fs.existsSync(ignoreFile) ? fs.readFileSync(ignoreFile, "utf8") : "";
  const buffer = Buffer.allocUnsafe(1024 * 1024);
  hash.update(contentOf(dockerfile, buffer));
  let count = 0;
  for (const { path, entry } of contextOf(folder, rules)) {
    const file = join(folder, path);
    if (path.split("/").some((part) => ofTerraform.test(part)))
      throw exposedState(source, file, ignoreFile);
    hash.update(JSON.stringify([path, describe(file, entry, buffer)]));
    if (++count % filesInTurn === 0) await setImmediate();
  }
}

interface Entry {
  /** From the folder, with `/`. */
  readonly path: string;
  readonly entry: fs.Dirent;
}

/** The entries that the rules of a `.dockerignore` leave, sorted. */
export function* contextOf(folder: string, text: string): Generator<Entry> {
  const rules = text.replace(/^\uFEFF/, "").split(/\r?\n/);
  const ignore = dockerignore({ ignorecase: false }).add(rules);
  const exceptions = rules.flatMap((rule) => /^\s*!\s*(?:\.?\/)?(.+)/.exec(rule)?.[1] ?? []);
  // A rule with `!` can bring back a file in an ignored folder.
  const mayHoldException = (path: string): boolean =>
    exceptions.some((rule) => {
      const [fixed = ""] = rule.split(/[*?[\\]/);
      const isDeep = rule.includes("/") || rule.includes("**");
      return fixed.startsWith(`${path}/`) || (isDeep && fixed !== rule && path.startsWith(fixed));
    });
  function* below(directory: string): Generator<Entry> {
    const entries = fs.readdirSync(directory, { withFileTypes: true });
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const file = join(directory, entry.name);
      const path = relative(folder, file).replaceAll(sep, "/");
      const isIgnored = ignore.ignores(path);
      if (!isIgnored) yield { path, entry };
      if (entry.isDirectory() && (!isIgnored || mayHoldException(path))) yield* below(file);
    }
  }
  yield* below(folder);
}

function describe(file: string, entry: fs.Dirent, buffer: Buffer): unknown {
  if (entry.isSymbolicLink()) return ["link", fs.readlinkSync(file)];
  if (!entry.isFile()) return entry.isDirectory() ? "folder" : "other";
  const isExecutable = (fs.statSync(file).mode & 0o100) !== 0;
  return [isExecutable, contentOf(file, buffer)];
}

function contentOf(file: string, buffer: Buffer): string {
  const hash = createHash("sha256");
  const handle = fs.openSync(file, "r");
  try {
    for (let bytes; (bytes = fs.readSync(handle, buffer)) > 0;)
      hash.update(buffer.subarray(0, bytes));
  } finally {
    fs.closeSync(handle);
  }
  return hash.digest("hex");
}

function exposedState({ name }: Source, file: string, ignoreFile: string): PluginError {
  return new PluginError(
    `Image '${name}' could get Terraform's state`,
    `The build's folder holds ${file}, and Terraform's files hold the keys of the cluster. Move the app into a folder of its own, or add these lines to ${ignoreFile}:\n\n  **/*.tfstate*\n  **/.terraform\n  **/cdktf.out`,
    ["folder"],
  );
}

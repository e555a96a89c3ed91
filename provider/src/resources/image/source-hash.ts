import { createHash } from "node:crypto";
import * as fs from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { PluginError } from "../../plugin";
import { type Entry, filesOf, type Source, type SourceFiles } from "./source-files";

/** Gets exactly what is hashed, from the same read. */
export interface Copy {
  folder(path: string): void;
  link(path: string, target: string): void;
  /** A file comes in one or more parts. The buffer is reused after the call. */
  file(path: string, stats: fs.Stats, part: Buffer, isLast: boolean): void;
  /** Comes last. */
  finish(files: SourceFiles, dockerfile: Buffer): void;
}

/** Files are read synchronously, which is several times faster. Other calls get a turn this often. */
const filesInTurn = 200;
const partBytes = 1024 * 1024;

function isExecutable(mode: number): boolean {
  return (mode & 0o100) !== 0;
}

/**
 * The mode, unless a usual umask or the one that the Dockerfile shows has given it. Those differ
 * between two checkouts of the same files. A shared folder passes its setgid bit on, so that is left out.
 */
function chosenMode(stats: fs.Stats, ofDockerfile: number): number | undefined {
  const mode = stats.mode & (stats.isDirectory() ? 0o1777 : 0o7777);
  const usual = [0o644, 0o664, ofDockerfile & 0o666].flatMap((one) => [
    one,
    one | ((one & 0o444) >> 2),
  ]);
  return usual.includes(mode) ? undefined : mode;
}

/**
 * Hashes all that Docker gets: paths, contents, links and chosen modes, but no times or owners.
 * Clusters store this hash, so a change of its form would build every image again.
 * @throws PluginError if there is no Dockerfile, a file is unreadable, or Terraform's state is among them
 */
export async function sourceHash(source: Source, copy?: Copy): Promise<string> {
  try {
    return await hashOf(source, copy);
  } catch (cause) {
    if (cause instanceof PluginError) throw cause;
    const why = `${(cause as Error).message}. Make the file readable, or add it to .dockerignore.`;
    throw new PluginError(`The folder of image '${source.name}' cannot be read`, why, ["folder"], {
      cause,
    });
  }
}

async function hashOf(source: Source, copy: Copy | undefined): Promise<string> {
  const { target, args, platforms, revision } = source;
  const files = filesOf(source);
  const sortedArgs = Object.entries(args ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
  const options = [target, sortedArgs, (platforms ?? []).toSorted(), revision];
  const dockerfile = fs.readFileSync(files.dockerfile);
  const hash = createHash("sha256").update(JSON.stringify(options));
  hash.update(createHash("sha256").update(dockerfile).digest("hex"));
  // With 0.3.0 the legacy builder did not obey that file, so those images must be built again.
  if (files.hasOwnRules) hash.update("own rules");
  const buffer = Buffer.allocUnsafe(partBytes);
  const { mode: ofDockerfile } = fs.statSync(files.dockerfile);
  for (const [index, entry] of files.entries.entries()) {
    const file = join(files.folder, entry.path);
    const description = await describe(file, entry, buffer, copy);
    if (!entry.isImplied) hash.update(JSON.stringify([entry.path, description]));
    const mode = entry.kind === "link" ? undefined : chosenMode(fs.statSync(file), ofDockerfile);
    if (mode !== undefined) hash.update(JSON.stringify([entry.path, mode]));
    if (index % filesInTurn === 0) await setImmediate();
  }
  copy?.finish(files, dockerfile);
  return hash.digest("hex").slice(0, 32);
}

async function describe(
  file: string,
  { path, kind }: Entry,
  buffer: Buffer,
  copy: Copy | undefined,
): Promise<unknown> {
  if (kind === "folder") {
    copy?.folder(path);
    return "folder";
  }
  if (kind === "link") {
    const target = fs.readlinkSync(file);
    copy?.link(path, target);
    return ["link", target];
  }
  const hash = createHash("sha256");
  const handle = fs.openSync(file, "r");
  try {
    const stats = fs.fstatSync(handle);
    for (let bytes = -1; bytes !== 0;) {
      bytes = fs.readSync(handle, buffer);
      hash.update(buffer.subarray(0, bytes));
      copy?.file(path, stats, buffer.subarray(0, bytes), bytes === 0);
      if (bytes === partBytes) await setImmediate();
    }
    return [isExecutable(stats.mode), hash.digest("hex")];
  } finally {
    fs.closeSync(handle);
  }
}

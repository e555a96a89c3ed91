/** Docker builds from a private copy of exactly the hashed files (docs/decisions/0074). */
import * as fs from "node:fs";
import { join, relative } from "node:path";
import { PluginError } from "../../plugin";
import type { Deadline } from "../waiting";
import type { ImageModel } from "./schema";
import type { SourceFiles } from "./source-files";
import { type Copy, sourceHash } from "./source-hash";

export interface Snapshot {
  readonly folder: string;
  readonly dockerfile: string;
  readonly hash: string;
}

interface Terms {
  readonly image: ImageModel;
  readonly deadline: Deadline;
}

const hiddenDockerfile = ".covey.Dockerfile";

/**
 * Copies the image's files into a new folder below `scratch`, which only the user may enter.
 * @throws PluginError unless they have the planned hash
 */
export async function takeSnapshot(terms: Terms, scratch: string): Promise<Snapshot> {
  const { image } = terms;
  // BuildKit knows a folder by its name, and keeps its own copy of a file whose size and date are the same.
  const copy = new FolderCopy(fs.mkdtempSync(join(scratch, "files-")), terms);
  const hash = await sourceHash(image, copy);
  if (hash !== image.source_hash)
    throw new PluginError(
      `The files of image '${image.name}' have changed since the plan`,
      "Nothing was built. Deploy again. If a program writes into the folder, add its files to .dockerignore.",
    );
  return { folder: copy.root, dockerfile: join(copy.root, copy.dockerfile), hash };
}

/** Keeps modes and times, as Docker does: web servers and `make` go by the times. */
class FolderCopy implements Copy {
  dockerfile = hiddenDockerfile;
  /** The file that has begun. */
  private open: string | undefined;

  constructor(
    readonly root: string,
    private readonly terms: Terms,
  ) {}

  folder(path: string): void {
    this.write(path, (folder) => fs.mkdirSync(folder));
  }

  link(path: string, target: string): void {
    this.write(path, (link) => fs.symlinkSync(target, link));
  }

  file(path: string, stats: fs.Stats, part: Buffer, isLast: boolean): void {
    this.write(path, (file) => {
      // Where the temporary folder ignores case, `a` must not replace `A`.
      if (this.open !== path) fs.writeFileSync(file, part, { flag: "wx" });
      else if (part.length > 0) fs.appendFileSync(file, part);
      this.open = path;
      if (isLast) this.seal(path, stats);
    });
  }

  finish(files: SourceFiles, dockerfile: Buffer): void {
    const path = relative(files.folder, files.dockerfile);
    if (isReadAlike(files, path)) this.dockerfile = path;
    else this.write(".dockerignore", switchOffRules);
    this.write(this.dockerfile, (file) => {
      if (this.dockerfile === hiddenDockerfile || !fs.existsSync(file))
        fs.writeFileSync(file, dockerfile, { flag: "wx" });
    });
    const folders = files.entries.filter(({ kind }) => kind === "folder");
    for (const one of folders)
      this.write(one.path, () => this.seal(one.path, fs.statSync(join(files.folder, one.path))));
    fs.chmodSync(this.root, 0o755);
  }

  private seal(path: string, stats: fs.Stats): void {
    // Without these bits, only root could remove the copy.
    const least = stats.isDirectory() ? 0o700 : 0;
    fs.chmodSync(join(this.root, path), (stats.mode & 0o7777) | least);
    fs.utimesSync(join(this.root, path), stats.atime, stats.mtime);
  }

  private write(path: string, step: (target: string) => void): void {
    const { image, deadline } = this.terms;
    deadline.throwIfInterrupted();
    try {
      step(join(this.root, path));
    } catch (cause) {
      throw new PluginError(
        `The files of image '${image.name}' could not be copied for the build`,
        `${(cause as Error).message}. Set TMPDIR to a folder with room for them, or add ${path} to .dockerignore.`,
        [],
        { cause },
      );
    }
  }
}

/**
 * Docker applies the snapshot's `.dockerignore` again. It can stay as it is, with the Dockerfile in
 * its place, if every builder then drops nothing but an ignored Dockerfile.
 */
function isReadAlike({ entries, rules, hasOwnRules }: SourceFiles, dockerfile: string): boolean {
  const kindOf = (wanted: string): string | undefined =>
    entries.find(({ path }) => path === wanted)?.kind;
  if (hasOwnRules || rules.hasDeepException || kindOf(".dockerignore") !== "file") return false;
  return dockerfile.includes("/") ? kindOf(dockerfile) === "file" : kindOf(dockerfile) !== "link";
}

/** Leaves an ignore file that hides the Dockerfile, and itself unless it is among the files. */
function switchOffRules(file: string): void {
  const stats = fs.lstatSync(file, { throwIfNoEntry: false });
  const text = stats?.isFile() ? fs.readFileSync(file, "utf8") : "";
  const lines = stats ? text.split("\n").map((line) => `# ${line}`) : [".dockerignore"];
  fs.rmSync(file, { force: true });
  fs.writeFileSync(file, [...lines, hiddenDockerfile, ""].join("\n"));
  fs.chmodSync(file, stats?.isFile() ? stats.mode : 0o644);
}

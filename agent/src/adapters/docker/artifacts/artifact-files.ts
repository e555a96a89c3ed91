import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { chmod, lstat, mkdir, readdir, rm } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import { Transform } from "node:stream";
import { pipeline } from "node:stream/promises";
import { moveIntoPlace } from "../../../lib/files/index";
import { Semaphore } from "../../../model/semaphore";
import { type Artifact, artifactId, artifactName } from "../../../model/task/provision";
import type { TaskSpec } from "../../../model/task/task";
import { ContainerError } from "../../../ports/containers";
import type { Mount } from "../../../ports/containers";
import { run, unpack, type UnpackLimits } from "./unpack";

export interface ArtifactOptions {
  readonly node: string;
  /** The directory that keeps the files; absolute. */
  readonly directory: string;
  /** The most bytes of one file as it is downloaded; default 4 GiB. */
  readonly maxBytes?: number | undefined;
  /** The most bytes of all files in one archive; default 16 GiB. */
  readonly maxUnpackedBytes?: number | undefined;
  /** The most files, directories and links in one archive; default 200000. */
  readonly maxEntries?: number | undefined;
  /** The deadline for one file, unpacking included; default 10 min. */
  readonly deadlineMs?: number | undefined;
  /** How often waiting tasks are told the progress; default 5 s. */
  readonly toldEveryMs?: number | undefined;
}

type Told = (progress: string) => void;

const idPrefix = "artifact:";
const mebibyte = 1024 * 1024;
/** The most files fetched at once, however many tasks wait for each. */
const fetchesAtOnce = 16;
/**
 * The most entries at the top of an archive that is unpacked beside other files: each is a mount.
 */
const mostBeside = 64;

export function isArtifact(id: string): boolean {
  return id.startsWith(idPrefix);
}

/**
 * The files that tasks asked for, named by their content. Each is fetched once, and a file gets its
 * name only once its digest is right.
 */
export class ArtifactFiles {
  private readonly fetches = new Map<string, { done: Promise<void>; listeners: Set<Told> }>();
  private readonly fetching = new Semaphore(fetchesAtOnce);

  constructor(private readonly options: ArtifactOptions) {}

  get directory(): string {
    return this.options.directory;
  }

  pathOf(id: string): string {
    return join(this.options.directory, id.slice(idPrefix.length));
  }

  /**
   * The mounts of a task's files in its container. If two have the same path, the later one counts.
   * Throws ContainerError `artifact-failed`.
   */
  async mountsOf({ provision }: TaskSpec): Promise<Mount[]> {
    const found = new Map<string, Mount>();
    for (const artifact of provision?.artifacts ?? []) {
      const source = this.pathOf(artifactId(artifact));
      const names = artifact.beside ? await this.namesIn(artifact, source) : [""];
      for (const name of names) {
        const target = join(artifact.path, name);
        found.set(target, { source: join(source, name), target, readOnly: true });
      }
    }
    return [...found.values()];
  }

  /** The artifact that is, or contains, the file at this path. undefined: the node has none. */
  idAt(path: string): string | undefined {
    const [id = ""] = relative(this.options.directory, path).split(sep);
    return id === "" || id === ".." ? undefined : idPrefix + id;
  }

  private async namesIn(artifact: Artifact, directory: string): Promise<readonly string[]> {
    const names = await readdir(directory);
    if (names.length <= mostBeside) return names;
    throw this.failure(
      artifact,
      new Error(`its archive has ${names.length} entries at its top, more than ${mostBeside}`),
    );
  }

  /**
   * Fetches the file if it is missing, and returns whether it did. Throws ContainerError
   * `artifact-failed`.
   */
  async ensure(artifact: Artifact, told: Told): Promise<boolean> {
    const id = artifactId(artifact);
    if ((await this.bytesOf(id)) !== undefined) return false;
    let fetching = this.fetches.get(id);
    if (!fetching) {
      const listeners = new Set<Told>();
      const heard: Told = (said) => {
        for (const listener of listeners) listener(said);
      };
      const done = this.fetching
        .run(() => this.fetch(artifact, heard))
        .finally(() => this.fetches.delete(id));
      fetching = { done, listeners };
      this.fetches.set(id, fetching);
    }
    fetching.listeners.add(told);
    told(`fetching ${artifactName(artifact)}`);
    await fetching.done;
    return true;
  }

  /** Size of a fetched file; undefined: it is not there. Unpacked directories are not added up. */
  async bytesOf(id: string): Promise<number | undefined> {
    return (await lstat(this.pathOf(id)).catch(() => undefined))?.size;
  }

  async remove(id: string): Promise<void> {
    await rm(this.pathOf(id), { recursive: true, force: true });
  }

  private async fetch(artifact: Artifact, told: Told): Promise<void> {
    const path = this.pathOf(artifactId(artifact));
    const draft = `${path}.part`;
    const unpacked = `${path}.unpacked`;
    const signal = AbortSignal.timeout(this.options.deadlineMs ?? 600_000);
    const clear = async (): Promise<void> => {
      for (const left of [draft, unpacked]) await rm(left, { recursive: true, force: true });
    };
    try {
      // An agent that was killed may have left drafts.
      await clear();
      await mkdir(this.options.directory, { recursive: true, mode: 0o700 });
      await this.download(artifact, draft, { signal, told });
      if (artifact.extract) await unpack(draft, unpacked, { ...this.limits(), signal });
      else await chmod(draft, Number.parseInt(artifact.mode, 8));
      // The file is synced before it gets its name: after a power cut it is whole or absent.
      await run(["sync", "--file-system", draft], { signal });
      await moveIntoPlace(artifact.extract ? unpacked : draft, path);
    } catch (cause) {
      throw this.failure(artifact, signal.aborted ? signal.reason : cause);
    } finally {
      await clear();
    }
  }

  private limits(): UnpackLimits {
    const { maxUnpackedBytes = 16_384 * mebibyte, maxEntries = 200_000 } = this.options;
    return { maxBytes: maxUnpackedBytes, maxEntries };
  }

  private async download(
    artifact: Artifact,
    draft: string,
    { signal, told }: { readonly signal: AbortSignal; readonly told: Told },
  ): Promise<void> {
    const answer = await fetch(artifact.url, { signal });
    if (!answer.ok || !answer.body)
      throw new Error(`it was answered ${answer.status} ${answer.statusText}`.trim());
    const hash = createHash("sha256");
    const meter = this.meter(artifact, Number(answer.headers.get("content-length") ?? 0), told);
    const hashed = new Transform({
      transform: (chunk: Buffer, _encoding, done) => {
        hash.update(chunk);
        done(meter(chunk.length), chunk);
      },
    });
    await pipeline(answer.body, hashed, createWriteStream(draft, { mode: 0o600 }), { signal });
    const found = hash.digest("hex");
    if (artifact.sha256 !== "" && found !== artifact.sha256)
      throw new Error(`its SHA-256 is ${found}, expected was ${artifact.sha256}`);
  }

  /**
   * Counts the bytes that arrive, and returns the error that stops a download that is too large.
   */
  private meter(artifact: Artifact, all: number, told: Told): (bytes: number) => Error | null {
    const { maxBytes = 4096 * mebibyte, toldEveryMs = 5000 } = this.options;
    const sum = all > 0 ? ` of ${(all / mebibyte).toFixed(1)}` : "";
    let got = 0;
    let nextMs = performance.now() + toldEveryMs;
    return (bytes) => {
      got += bytes;
      if (Math.max(got, all) > maxBytes)
        return new Error(`it is larger than ${maxBytes / mebibyte} MiB`);
      if (performance.now() >= nextMs) {
        nextMs = performance.now() + toldEveryMs;
        told(`fetching ${artifactName(artifact)}: ${(got / mebibyte).toFixed(1)}${sum} MiB`);
      }
      return null;
    };
  }

  private failure(artifact: Artifact, cause: unknown): ContainerError {
    const { node } = this.options;
    const { said, wayOut } = wayOutOf(cause);
    const message = `artifact ${artifactName(artifact)} could not be fetched to node ${node}: ${said}; ${wayOut}`;
    return new ContainerError("artifact-failed", message, { cause });
  }
}

const rules: readonly { readonly when: RegExp; readonly wayOut: string }[] = [
  { when: /SHA-256/, wayOut: "correct sha256, or publish the file that was meant" },
  { when: /at its top/, wayOut: "put them into one directory of the archive" },
  { when: /larger than|more than \d+ files/, wayOut: "put it into the image or a volume" },
  {
    when: /answered 40[13]/,
    wayOut: "its server asks for a login, and artifacts are fetched without one",
  },
  { when: /answered 4/, wayOut: "correct its url" },
  { when: /spawn (unzip|tar) ENOENT/, wayOut: "install that program on the node" },
  {
    when: /Command failed: (unzip|tar)/,
    wayOut: "the file is not an archive: leave extract out, or correct its url",
  },
  { when: /ENOSPC/, wayOut: "make room on the node's disk" },
];

/** The reason why a fetch failed, and what to do about it. */
function wayOutOf(cause: unknown): { readonly said: string; readonly wayOut: string } {
  const said = wordsOf(cause);
  const rule = rules.find(({ when }) => when.test(said));
  return { said, wayOut: rule?.wayOut ?? "see whether the node reaches its server" };
}

/** The message `fetch failed` gives no reason; its cause does. */
function wordsOf(error: unknown): string {
  const { name, message, cause } = Object(error) as Partial<Error>;
  if (name === "TimeoutError") return "it took too long";
  const said = (Object(cause) as Partial<Error>).message ?? message ?? String(error);
  return said.trim().replace(/\s*\n\s*/g, "; ");
}

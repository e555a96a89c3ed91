import { existsSync } from "node:fs";
import { chmod, mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import { moveIntoPlace } from "@covey/agent/files";
import type { Operation, Platform } from "../connection";
import { reasonOf } from "../install-error";
import { debianArchive, debianPackage } from "./debian-package";
import { hashicorpRelease } from "./hashicorp-release";
import { inScratch } from "./scratch";
import type { Fetched, Source } from "./source";

export interface Wanted {
  /** A source's program is kept at this path, followed by `-VERSION`. */
  readonly prefix: string;
  /** The version that the cluster runs. undefined: the cluster is new, or does not say. */
  readonly like?: string | undefined;
}

/** HashiCorp supports upgrades, and so mixed clusters, across at most two release series. */
export function worksWith(one: string, other: string): boolean {
  return seriesBetween(one, other) <= 2;
}

function seriesBetween(one: string, other: string): number {
  return Math.abs(seriesOf(one) - seriesOf(other));
}

/** 2.0 is the series after 1.22. */
function seriesOf(version: string): number {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  return major === 1 ? minor : 23 + minor;
}

/** A Consul that was downloaded into the cache. */
export interface Supplied {
  readonly path: string;
  /** Tells the user what was downloaded or what failed; undefined: nothing, or another node reports it. */
  readonly news: string | undefined;
}

/** No source has a Consul for the platform. The message lists each source with its reason. */
export class NotFetched extends Error {
  override readonly name = "NotFetched";
}

/**
 * How long a failure is remembered, so that nodes made shortly afterwards do not wait for the same
 * result.
 */
const failureStandsMs = 60_000;

/** Downloads Consul for machines that have none, once per platform for all nodes that ask. */
export class ConsulSupply {
  readonly #asked = new Map<string, Promise<Supplied>>();

  /** @param sources a new cluster takes only the first; the others are for clusters that run their version */
  constructor(private readonly sources: readonly Source[]) {}

  /** Rejects with NotFetched if no source has a fitting Consul for the platform. */
  async fetch(platform: Platform, wanted: Wanted, operation: Operation): Promise<Supplied> {
    const key = `${wanted.prefix} ${wanted.like ?? ""}`;
    const before = this.#asked.get(key);
    if (before !== undefined) {
      const { path } = await before;
      if (existsSync(path)) return { path, news: undefined };
      // Somebody emptied the cache.
      if (this.#asked.get(key) === before) this.#asked.delete(key);
      return this.fetch(platform, wanted, operation);
    }
    const fetched = this.#fetch(platform, wanted, operation);
    this.#asked.set(key, fetched);
    fetched.catch(() => {
      const forget = (): boolean => this.#asked.delete(key);
      if (operation.signal?.aborted === true) forget();
      else setTimeout(forget, failureStandsMs).unref();
    });
    return fetched;
  }

  async #fetch(platform: Platform, wanted: Wanted, { signal, info }: Operation): Promise<Supplied> {
    const { prefix } = wanted;
    const failures: string[] = [];
    const ask = { platform, signal: signal ?? new AbortController().signal };
    for (const source of this.#sourcesFor(wanted))
      try {
        const path = `${prefix}-${source.version}`;
        if (existsSync(path))
          return {
            path,
            news: failures[0] && newsOf(`${source.name} is taken from ${path}.`, failures),
          };
        info(`fetching ${source.name} for ${platform.os}/${platform.arch}`);
        const { from } = await inScratch(dirname(dirname(prefix)), async (scratch) => {
          const fetched = await source.fetch({ ...ask, folder: scratch });
          await keep(fetched, path);
          return fetched;
        });
        const done = `${source.name} was downloaded from ${from} and verified. It is kept in ${path}, where the next deploy finds it.`;
        return { path, news: newsOf(done, failures) };
      } catch (error) {
        signal?.throwIfAborted();
        failures.push(`${source.name}: ${reasonOf(error)}`);
        info(`download failed: ${failures.at(-1) ?? ""}`);
      }
    throw new NotFetched(failures.join("; ") || "no source has that version");
  }

  #sourcesFor({ like }: Wanted): readonly Source[] {
    if (like === undefined) return this.sources.slice(0, 1);
    return this.sources
      .filter(({ version }) => worksWith(version, like))
      .sort((a, b) => seriesBetween(a.version, like) - seriesBetween(b.version, like));
  }
}

/** Renames the finished file, so that nobody finds an incomplete one. */
async function keep({ program }: Fetched, target: string): Promise<void> {
  await mkdir(dirname(target), { recursive: true, mode: 0o700 });
  await chmod(program, 0o755);
  await moveIntoPlace(program, target);
}

function newsOf(done: string, failures: readonly string[]): string {
  if (failures.length === 0) return done;
  return `${done} The cluster keeps this version. Other sources failed before: ${failures.join("; ")}.`;
}

/**
 * The sources of the provider and of setup.
 * @param setting reads a variable of the environment
 */
export function consulSupply(setting: (name: string) => string | undefined): ConsulSupply {
  return new ConsulSupply([
    hashicorpRelease(setting("COVEY_CONSUL_MIRROR")),
    debianPackage(debianArchive(setting("COVEY_DEBIAN_MIRROR"))),
  ]);
}

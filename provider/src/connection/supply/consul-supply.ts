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

/** A Consul that was downloaded into the cache. */
export interface Supplied {
  readonly path: string;
  /** Tells the user what was downloaded; undefined: another node has reported it. */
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

  /** @param sources asked in order until one has it */
  constructor(private readonly sources: readonly Source[]) {}

  /** Downloads to `target`. Rejects with NotFetched if no source has a Consul for the platform. */
  async fetch(platform: Platform, target: string, operation: Operation): Promise<Supplied> {
    const before = this.#asked.get(target);
    if (before !== undefined) {
      const { path } = await before;
      if (existsSync(path)) return { path, news: undefined };
      // Somebody emptied the cache.
      if (this.#asked.get(target) === before) this.#asked.delete(target);
      return this.fetch(platform, target, operation);
    }
    const fetched = this.#fetch(platform, target, operation);
    this.#asked.set(target, fetched);
    fetched.catch(() => {
      const forget = (): boolean => this.#asked.delete(target);
      if (operation.signal?.aborted === true) forget();
      else setTimeout(forget, failureStandsMs).unref();
    });
    return fetched;
  }

  async #fetch(platform: Platform, target: string, { signal, info }: Operation): Promise<Supplied> {
    const folder = dirname(target);
    const failures: string[] = [];
    const ask = { platform, signal: signal ?? new AbortController().signal };
    for (const source of this.sources)
      try {
        info(`fetching ${source.name} for ${platform.os}/${platform.arch}`);
        const { from } = await inScratch(dirname(folder), async (scratch) => {
          const fetched = await source.fetch({ ...ask, folder: scratch });
          await keep(fetched, target);
          return fetched;
        });
        return { path: target, news: newsOf(source, from, target, failures) };
      } catch (error) {
        signal?.throwIfAborted();
        failures.push(`${source.name}: ${reasonOf(error)}`);
        info(`download failed: ${failures.at(-1) ?? ""}`);
      }
    throw new NotFetched(failures.join("; "));
  }
}

/** Renames the finished file, so that nobody finds an incomplete one. */
async function keep({ program }: Fetched, target: string): Promise<void> {
  await mkdir(dirname(target), { recursive: true, mode: 0o700 });
  await chmod(program, 0o755);
  await moveIntoPlace(program, target);
}

function newsOf(
  { name }: Source,
  from: string,
  target: string,
  failures: readonly string[],
): string {
  const instead =
    failures.length === 0 ? "" : ` Other sources failed before: ${failures.join("; ")}.`;
  return `${name} was downloaded from ${from} and verified. It is kept in ${target}, where the next deploy finds it.${instead}`;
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

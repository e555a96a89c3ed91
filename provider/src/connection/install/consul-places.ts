import type { Connection, Platform } from "../connection";
import { consulProgram, runsThere } from "./program";

/** Where to look for a machine's Consul: the configured path, or else PATH and Covey's cache. */
export async function placesOf(
  machine: Connection,
  configured: string | undefined,
): Promise<readonly string[]> {
  if (configured !== undefined) return [configured];
  const [found, cache] = await Promise.all([
    machine.findProgram("consul"),
    machine.cacheDirectory(),
  ]);
  return found === undefined ? [inCache(cache)] : [found, inCache(cache)];
}

/**
 * The Consul on the provider's machine for machines of this platform. For another platform only
 * Covey's cache can have one; whether it runs turns out on the target.
 */
export async function consulHere(
  here: Connection,
  platform: Platform,
): Promise<string | undefined> {
  if (!isSameKind(platform, await here.platform())) {
    const path = await cachedConsul(here, platform);
    return (await here.isExecutable(path)) ? path : undefined;
  }
  for (const path of await placesOf(here, undefined))
    if (await runsThere(here, path, consulProgram)) return path;
  return undefined;
}

/**
 * Path in this machine's cache of the user's own Consul for the platform. The one for this machine
 * itself has the plain name. Downloads have their version after it.
 */
export async function cachedConsul(here: Connection, platform: Platform): Promise<string> {
  const path = inCache(await here.cacheDirectory());
  return isSameKind(platform, await here.platform())
    ? path
    : `${path}-${platform.os}-${platform.arch}`;
}

/** Path of the cached Consul for the machine that has the cache. */
export function inCache(cacheHome: string): string {
  return `${cacheHome}/covey/bin/consul`;
}

function isSameKind(one: Platform, other: Platform): boolean {
  return one.os === other.os && one.arch === other.arch;
}

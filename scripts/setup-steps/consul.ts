import { moveIntoPlace } from "../../agent/src/lib/files/index";
import { cachedConsul, consulHere } from "../../provider/src/connection/install/consul-places";
import { reasonOf } from "../../provider/src/connection/install-error";
import { LocalConnection } from "../../provider/src/connection/local";
import { consulSupply } from "../../provider/src/connection/supply/consul-supply";
import { say } from "./say";

/**
 * Finds Consul as a deploy does: on PATH, else in the cache, else it downloads one into the cache.
 */
export async function ensureConsul(): Promise<string> {
  const here = new LocalConnection();
  const platform = await here.platform();
  const found = await consulHere(here, platform);
  if (found !== undefined) return found;
  const supply = consulSupply((name) => process.env[name]);
  try {
    const target = await cachedConsul(here, platform);
    const fetch = (like?: string) =>
      supply.fetch(platform, { prefix: target, like }, { info: say });
    // A deploy would fail here, but Debian's old Consul is good enough for tests.
    const { path } = await fetch().catch(() => fetch("1.8"));
    // Under the plain name every test finds it, also with the provider of an earlier release.
    await moveIntoPlace(path, target);
    return target;
  } catch (cause) {
    throw new Error(
      `no Consul on PATH, and none could be fetched (${reasonOf(cause)}): put a consul program (1.8 or newer) on PATH`,
      { cause },
    );
  }
}

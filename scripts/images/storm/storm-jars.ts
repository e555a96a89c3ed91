import { existsSync, renameSync } from "node:fs";
import { join } from "node:path";
import { hashOf } from "../../hash";
import { fetchFromMaven } from "../../maven";
import { cacheDir } from "../../paths";
import { inScratch } from "../../setup-steps/debian-package";

const version = "2.8.3";

const without = [
  // It needs a repository other than Maven Central.
  "org.apache.storm:storm-clojure",
  // They would take the logs away from Log4j 2.
  "ch.qos.reload4j:reload4j",
  "org.slf4j:slf4j-reload4j",
  // It is 70 MB, and `addStorm` switches Nimbus' store of metrics off.
  "org.rocksdb:rocksdbjni",
];

/** A folder of the user's cache that holds `lib` and `lib-worker` of Apache's release. */
export async function ensureStormJars(say: (line: string) => void): Promise<string> {
  const home = join(cacheDir, `storm-${hashOf([__filename]).slice(0, 12)}`);
  if (existsSync(home)) return home;
  say(`fetching Storm ${version} from Maven Central (100 MB)`);
  await inScratch("storm", async (work) => {
    const made = join(work, "home");
    for (const [folder, part] of Object.entries({ lib: "core", "lib-worker": "client" })) {
      const artifacts = [`org.apache.storm:storm-${part}:${version}`];
      await fetchFromMaven({ artifacts, without, into: join(made, folder) });
    }
    // Another run may have finished first.
    if (!existsSync(home)) renameSync(made, home);
  });
  return home;
}

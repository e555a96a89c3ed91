import { existsSync, mkdirSync, readdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../command";
import { hashOf } from "../../hash";
import { fetchFromMaven } from "../../maven";
import { cacheDir } from "../../paths";
import { fromDebian } from "../../program-checks/tools";
import { inScratch } from "../../setup-steps/debian-package";

const version = "3.4.2";

const parts = [
  "common",
  "auth",
  "hdfs-client",
  "hdfs",
  "yarn-client",
  "yarn-server-resourcemanager",
  "yarn-server-nodemanager",
  "yarn-server-timelineservice",
  "mapreduce-client-app",
  "mapreduce-client-core",
  "mapreduce-client-common",
  "mapreduce-client-jobclient",
  "mapreduce-client-shuffle",
  "mapreduce-client-hs",
  "mapreduce-examples",
  "streaming",
];

/** The folder below share/hadoop that the release has for a jar, by the beginning of its name. */
const folders = Object.entries({
  "hadoop-common": "common",
  "hadoop-hdfs": "hdfs",
  "hadoop-yarn": "yarn",
  "hadoop-mapreduce": "mapreduce",
  "hadoop-streaming": "tools/lib",
});

/** A folder of the user's cache that holds share/hadoop of Apache's release. */
export async function ensureHadoopJars(say: (line: string) => void): Promise<string> {
  const share = join(cacheDir, `hadoop-${hashOf([__filename]).slice(0, 12)}`);
  if (existsSync(share)) return share;
  say(`fetching Hadoop ${version} from Maven Central (100 MB)`);
  await inScratch("hadoop", async (work) => {
    const jars = join(work, "jars");
    const made = join(work, "share");
    const artifacts = parts.map((part) => `org.apache.hadoop:hadoop-${part}:${version}`);
    await fetchFromMaven({ artifacts, into: jars });
    for (const jar of readdirSync(jars)) {
      const folder = folders.find(([beginning]) => jar.startsWith(beginning))?.[1] ?? "common/lib";
      mkdirSync(join(made, folder), { recursive: true });
      renameSync(join(jars, jar), join(made, folder, jar));
    }
    await addWebPages(jars, join(made, "hdfs"));
    // Another run may have finished first.
    if (!existsSync(share)) renameSync(made, share);
  });
  return share;
}

/** The daemons of HDFS do not start without their pages, and only the jar of the tests has them. */
async function addWebPages(scratch: string, folder: string): Promise<void> {
  const artifacts = [`org.apache.hadoop:hadoop-hdfs:${version}:tests`];
  await fetchFromMaven({ artifacts, without: ["*:*"], into: scratch });
  const jar = join(scratch, `hadoop-hdfs-${version}-tests.jar`);
  await run(await fromDebian("unzip", "unzip"), ["-q", jar, "webapps/*", "-d", folder]);
}

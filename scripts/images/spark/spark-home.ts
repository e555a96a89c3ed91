import { cpSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { installFromCondaForge } from "../../conda-forge";
import { hashOf } from "../../hash";
import { cacheDir } from "../../paths";

const pyspark = "pyspark=4.1.2";

/** The folders that the package has in common with /opt/spark of the official image. */
const folders = ["bin", "sbin", "jars", "examples", "data", "python/lib"];

/** Half of Spark's jars, by the beginning of their names. RDDs and Spark SQL need none of them. */
const unusedJars = {
  streamingState: ["rocksdbjni"],
  hive: ["hive-", "spark-hive", "derby", "datanucleus"],
  otherClusterManagers: ["spark-kubernetes", "kubernetes-", "vertx-", "spark-yarn"],
  machineLearning: ["spark-mllib", "spark-graphx", "breeze", "spire", "cats-", "algebra"],
  shells: ["spark-connect", "spark-pipelines", "spark-repl", "scala-compiler", "connect-repl"],
  nativeTls: ["netty-codec-native-quic", "netty-tcnative-boringssl"],
};

/**
 * A folder of the user's cache that holds /opt/spark. It is made from conda-forge's package alone,
 * because the official image has none of the package's dependencies, such as pandas.
 */
export async function ensureSparkHome(say: (line: string) => void): Promise<string> {
  const home = join(cacheDir, `spark-${hashOf([__filename]).slice(0, 12)}`);
  if (existsSync(home)) return home;
  say(`fetching ${pyspark} from conda-forge (450 MB)`);
  mkdirSync(cacheDir, { recursive: true });
  const work = mkdtempSync(`${home}-`);
  try {
    const unpacked = await fetchPackage(work);
    for (const folder of folders)
      cpSync(join(unpacked, folder), join(work, "home", folder), {
        recursive: true,
        filter: (path) => folder !== "jars" || !isUnused(basename(path)),
      });
    // Another run may have finished first.
    if (!existsSync(home)) renameSync(join(work, "home"), home);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
  return home;
}

async function fetchPackage(work: string): Promise<string> {
  const prefix = join(work, "prefix");
  const scratch = join(work, "mamba");
  await installFromCondaForge({ packages: [pyspark], prefix, scratch, options: ["--no-deps"] });
  return join(prefix, "pyspark");
}

function isUnused(jar: string): boolean {
  return Object.values(unusedJars)
    .flat()
    .some((beginning) => jar.startsWith(beginning));
}

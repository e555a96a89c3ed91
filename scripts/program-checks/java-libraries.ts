/** Finds the libraries that the repository's Java files are checked against. */
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fetchFromMaven } from "../maven";
import { cacheDir } from "../paths";
import { fromDebian } from "./tools";

const servletApi = "/usr/share/java/jakarta-servlet-api.jar";

/** Files that import a package need these artifacts of Maven Central, without their dependencies. */
const artifactsByPackage: Readonly<Record<string, readonly string[]>> = {
  "org.apache.hadoop": ["org.apache.hadoop:hadoop-client-api:3.4.2"],
  "org.apache.spark": [
    ...["core", "common-utils", "common-utils-java"].map(
      (part) => `org.apache.spark:spark-${part}_2.13:4.1.2`,
    ),
    ...["client", "framework", "recipes"].map((part) => `org.apache.curator:curator-${part}:5.9.0`),
    "org.apache.zookeeper:zookeeper:3.9.4",
    "org.apache.yetus:audience-annotations:0.12.0",
    "com.google.code.findbugs:jsr305:3.0.0",
    "org.scala-lang:scala-library:2.13.17",
    "io.dropwizard.metrics:metrics-core:4.2.37",
    "org.slf4j:slf4j-api:2.0.17",
  ],
  "org.apache.storm": ["client", "shaded-deps"].map(
    (part) => `org.apache.storm:storm-${part}:2.8.3`,
  ),
};

/** The class path for these files. It installs and fetches what the machine lacks. */
export async function classPathFor(files: readonly string[]): Promise<string> {
  const sources = files.map((file) => readFileSync(file, "utf8")).join("\n");
  const jars = [await fromDebian(servletApi, "libjakarta-servlet-api-java")];
  for (const [name, artifacts] of Object.entries(artifactsByPackage))
    if (sources.includes(`import ${name}.`)) jars.push(...(await cachedJars(artifacts)));
  return jars.join(":");
}

async function cachedJars(artifacts: readonly string[]): Promise<string[]> {
  const hash = createHash("sha256").update(artifacts.join()).digest("hex");
  const folder = join(cacheDir, `jars-${hash.slice(0, 12)}`);
  if (!existsSync(folder)) {
    const into = `${folder}-${process.pid}`;
    await fetchFromMaven({ artifacts, without: ["*:*"], into });
    // Another check may have finished first.
    if (existsSync(folder)) rmSync(into, { recursive: true });
    else renameSync(into, folder);
  }
  return readdirSync(folder).map((jar) => join(folder, jar));
}

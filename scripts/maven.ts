import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "./command";
import { cacheDir } from "./paths";
import { fromDebian } from "./program-checks/tools";
import { inScratch } from "./setup-steps/debian-package";

const copyDependencies = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies";
const fetchWithinMs = 900_000;

/** Artifacts of Maven Central, and where they go. */
interface Jars {
  /** Each is `group:artifact:version`, or `group:artifact:version:classifier`. */
  readonly artifacts: readonly string[];
  /** Dependencies to leave out with their own dependencies, as `group:artifact`; `*` matches all. */
  readonly without?: readonly string[];
  /** The folder that gets the jars. */
  readonly into: string;
}

/**
 * Copies artifacts and all that they need at run time into one folder. Maven takes mirrors and
 * proxies from the user's settings. It is installed where it is missing and that is permitted.
 * @throws Error if Maven is missing or fails
 */
export async function fetchFromMaven(jars: Jars): Promise<void> {
  const mvn = await fromDebian("mvn", "maven");
  mkdirSync(jars.into, { recursive: true });
  await inScratch("maven", async (cwd) => {
    writeFileSync(join(cwd, "pom.xml"), pom(jars));
    const options = [
      `-Dmaven.repo.local=${join(cacheDir, "maven-repository")}`,
      `-DoutputDirectory=${jars.into}`,
      "-DincludeScope=runtime",
    ];
    await run(mvn, ["--batch-mode", "--quiet", ...options, copyDependencies], {
      cwd,
      deadlineMs: fetchWithinMs,
    });
  });
}

function pom({ artifacts, without = [] }: Jars): string {
  const exclusions = without.map((one) => element("exclusion", coordinates(one)));
  const dependencies = artifacts.map((one) =>
    element("dependency", coordinates(one), element("exclusions", ...exclusions)),
  );
  return element(
    "project",
    element("modelVersion", "4.0.0"),
    coordinates("covey:jars:1"),
    element("dependencies", ...dependencies),
  );
}

function coordinates(artifact: string): string {
  const parts = artifact.split(":");
  return ["groupId", "artifactId", "version", "classifier"]
    .slice(0, parts.length)
    .map((name, index) => element(name, parts[index] ?? ""))
    .join("");
}

function element(name: string, ...content: string[]): string {
  return `<${name}>${content.join("")}</${name}>`;
}

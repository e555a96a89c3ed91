import { join } from "node:path";
import { ensureStormJars } from "./storm/storm-jars";
import { ensureSystemImage } from "./system-image";

const home = "/apache-storm";
const javaHome = "/opt/java/openjdk";
const here = (name: string): string => join(__dirname, "storm", name);

/**
 * Replaces Docker Hub's `storm`, with its layout, user and variables. It lacks the UI, which Maven
 * Central does not serve, and the entrypoint, which `addStorm` replaces.
 */
export async function ensureStormImage(say: (line: string) => void): Promise<string> {
  const jars = await ensureStormJars(say);
  return ensureSystemImage(
    {
      name: "covey-storm:1",
      describedIn: [__filename],
      hasJava: true,
      users: [{ name: "storm", id: 1000, home: "/home/storm" }],
      debianPackages: ["python3"],
      files: {
        [jars]: home,
        [here("storm.sh")]: `${home}/bin/storm`,
        [here("java.sh")]: `${javaHome}/bin/java`,
      },
      instructions: [
        "RUN install --directory --owner storm --group storm /conf /data /logs",
        `ENV STORM_CONF_DIR=/conf STORM_DATA_DIR=/data STORM_LOG_DIR=/logs JAVA_HOME=${javaHome} LANG=C.UTF-8`,
        `ENV PATH=${javaHome}/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:${home}/bin`,
        `WORKDIR ${home}`,
      ],
    },
    say,
  );
}

import { join } from "node:path";
import { ensureSparkHome } from "./spark/spark-home";
import { ensureSystemImage } from "./system-image";

/** Replaces Docker Hub's `spark`, with its layout and user, and the programs that `addSpark` uses. */
export async function ensureSparkImage(say: (line: string) => void): Promise<string> {
  const sparkHome = await ensureSparkHome(say);
  return ensureSystemImage(
    {
      name: "covey-spark:1",
      describedIn: [__filename],
      hasJava: true,
      users: [{ name: "spark", id: 185, home: "/nonexistent" }],
      debianPackages: ["python3", "wget"],
      files: {
        [sparkHome]: "/opt/spark",
        [join(__dirname, "spark/entrypoint.sh")]: "/opt/entrypoint.sh",
      },
      instructions: [
        "RUN mkdir /opt/spark/work-dir && chown spark:spark /opt/spark /opt/spark/work-dir",
        "RUN mkdir /opt/java && ln -s /usr/lib/jvm/java-17-openjdk-* /opt/java/openjdk",
        "ENV SPARK_HOME=/opt/spark JAVA_HOME=/opt/java/openjdk LANG=C.UTF-8",
        "WORKDIR /opt/spark/work-dir",
        "USER spark",
        'ENTRYPOINT ["/opt/entrypoint.sh"]',
      ],
    },
    say,
  );
}

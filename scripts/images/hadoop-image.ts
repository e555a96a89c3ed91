import { join } from "node:path";
import { ensureHadoopJars } from "./hadoop/hadoop-jars";
import { ensureSystemImage } from "./system-image";

const home = "/opt/hadoop";
const here = (name: string): string => join(__dirname, "hadoop", name);

/**
 * Replaces Docker Hub's `apache/hadoop:3.4.2`, with its layout, user, variables and entrypoint.
 * The official image is CentOS 7 with Java 8, Bash 4.2, curl 7.29 and jq. It has neither Perl nor Python 3.
 */
export async function ensureHadoopImage(say: (line: string) => void): Promise<string> {
  const jars = await ensureHadoopJars(say);
  return ensureSystemImage(
    {
      name: "covey-hadoop:1",
      describedIn: [__filename],
      hasJava: true,
      users: [{ name: "hadoop", id: 1000, home }],
      debianPackages: ["curl", "jq", "dumb-init"],
      files: {
        [jars]: `${home}/share/hadoop`,
        [here("etc")]: `${home}/etc/hadoop`,
        [here("run-class.sh")]: `${home}/libexec/run-class.sh`,
        [here("java.sh")]: "/usr/lib/jvm/jre/bin/java",
        [here("starter.sh")]: "/opt/starter.sh",
        [here("lay-out.sh")]: "/usr/local/bin/lay-out.sh",
        [here("share-classes.sh")]: "/usr/local/bin/share-classes.sh",
      },
      instructions: [
        "RUN lay-out.sh && rm /usr/local/bin/lay-out.sh",
        `ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:${home}/bin`,
        `ENV JAVA_HOME=/usr/lib/jvm/jre/ HADOOP_LOG_DIR=/var/log/hadoop HADOOP_CONF_DIR=${home}/etc/hadoop`,
        "RUN share-classes.sh && rm /usr/local/bin/share-classes.sh",
        `WORKDIR ${home}`,
        "USER hadoop",
        'ENTRYPOINT ["/usr/local/bin/dumb-init", "--", "/opt/starter.sh"]',
      ],
    },
    say,
  );
}

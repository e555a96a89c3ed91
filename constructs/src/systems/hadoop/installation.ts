/** The image, and the files and variables that all of Hadoop's daemons and clients share. */
import { join } from "node:path";
import { checked, File, Size } from "../../kit";
import type { ZooKeeper } from "../zookeeper/zookeeper";
import { confDir, type Settings, siteFiles } from "./site-files";

/** The default image runs as this user. HDFS takes the user of its NameNode for the super user. */
export const superUser = "hadoop";

/** Java, Jetty and Hadoop's scripts keep small files there. */
export const scratch = { "/tmp": Size.mebibytes(64) };

/** A name leads to another node once its member is replaced, so Java must not remember it for long. */
export const javaOptions = "-Djava.net.preferIPv4Stack=true -Dsun.net.inetaddr.ttl=2";

/** Java's options for a daemon that logs in to ZooKeeper. */
export function zooKeeperOptions(zookeeper: ZooKeeper): string {
  // The client would refuse a server whose name is missing from DNS while it looks for the canonical one.
  return `${zookeeper.javaOptions} -Dzookeeper.sasl.client.canonicalize.hostname=false`;
}

const program = join(__dirname, "program");

/** The content of `HADOOP_CONF_DIR`. Clients log warnings, and daemons more, all to the console. */
export function confFiles(settings: Settings): Record<string, string | File> {
  return {
    ...siteFiles(settings),
    [`${confDir}/log4j.properties`]: File.from(join(program, "log4j.properties")),
    [`${confDir}/hadoop-env.sh`]: File.program(join(program, "hadoop-env.sh")),
  };
}

/** `confFiles`, and the shell functions in /program/hadoop.sh. */
export function daemonFiles(settings: Settings): Record<string, string | File> {
  return { ...confFiles(settings), "/program/hadoop.sh": File.program(join(program, "hadoop.sh")) };
}

/**
 * The variables of a daemon's container. Only `daemon` of hadoop.sh gets the heap of `heapMib`. Tools
 * in the same container, such as `hdfs dfs`, get a small one.
 */
export function daemonEnv(heapMib: number): Record<string, string> {
  return {
    HADOOP_CONF_DIR: confDir,
    HADOOP_LOG_DIR: "/tmp/logs",
    HADOOP_PID_DIR: "/tmp",
    HADOOP_OPTS: javaOptions,
    HADOOP_HEAPSIZE_MAX: "96m",
    HADOOP_LOGLEVEL: "WARN",
    HEAP_MIB: `${heapMib}`,
  };
}

/**
 * @param prop names the memory in the message
 * @throws RangeError if the memory is below `leastMib`
 */
export function checkedMemory(title: string, prop: string, memory: Size, leastMib: number): number {
  const mebibytes = memory.toMebibytes();
  return checked(
    mebibytes,
    () => mebibytes >= leastMib,
    () =>
      new RangeError(
        `${title}: ${prop} is ${mebibytes} MiB, must be ${leastMib} MiB or more, to hold the daemon and one of Hadoop's tools`,
      ),
  );
}

import { join } from "node:path";
import { ensureSystemImage, type SystemImage } from "./system-image";

const home = "/apache-zookeeper-bin";
const here = (name: string): string => join(__dirname, "zookeeper", name);

/** The package `zookeeper` depends on a desktop's Java, so only its scripts are taken from it. */
const takeScripts = [
  "cd /tmp",
  "apt-get update",
  "apt-get download zookeeper",
  "dpkg --extract zookeeper_*.deb package",
  `cp package/usr/share/zookeeper/bin/zkServer.sh package/usr/share/zookeeper/bin/zkCli.sh ${home}/bin`,
  "rm -rf package zookeeper_*.deb /var/lib/apt/lists/* /var/cache/apt/*.bin",
];

/** Replaces Docker Hub's `zookeeper`, with its folders, user, ports and entrypoint. */
const image: SystemImage = {
  name: "covey-zookeeper:1",
  describedIn: [__filename],
  hasJava: true,
  users: [{ name: "zookeeper", id: 1000, home: "/home/zookeeper" }],
  debianPackages: ["libzookeeper-java", "gosu"],
  files: {
    [here("docker-entrypoint.sh")]: "/docker-entrypoint.sh",
    [here("zkEnv.sh")]: `${home}/bin/zkEnv.sh`,
  },
  instructions: [
    `RUN ${takeScripts.join(" && ")}`,
    "RUN install --directory --owner zookeeper --group zookeeper /conf /data /datalog /logs",
    "ENV ZOO_CONF_DIR=/conf ZOOCFGDIR=/conf ZOO_DATA_DIR=/data ZOO_DATA_LOG_DIR=/datalog ZOO_LOG_DIR=/logs",
    `ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:${home}/bin`,
    `WORKDIR ${home}`,
    'VOLUME ["/data", "/datalog", "/logs"]',
    "EXPOSE 2181 2888 3888 8080",
    'ENTRYPOINT ["/docker-entrypoint.sh"]',
    'CMD ["zkServer.sh", "start-foreground"]',
  ],
};

/** Debian's ZooKeeper, for `addZooKeeper`. */
export function ensureZooKeeperImage(say: (line: string) => void): Promise<string> {
  return ensureSystemImage(image, say);
}

import { execFileSync } from "node:child_process";
import { synthesized } from "../../../test/synthesized";

const find = synthesized(
  (cluster) => {
    const zookeeper = cluster.addZooKeeper("zk");
    const storage = cluster.addHdfs("data", { zookeeper });
    const yarn = cluster.addYarn("yarn", { storage });
    cluster.addJob("count", yarn.submit({ jar: "/count.jar" }));
    cluster.addJob("hdfs-client", { image: "app", files: storage.clientFiles() });
    cluster.addJob("yarn-client", { image: "app", files: yarn.clientFiles() });
  },
  { trustedNetwork: true },
);

function envFileOf(type: "service" | "job", name: string): string {
  const files = find(type, name)["files"] as { path: string; text: string }[];
  return files.find(({ path }) => path === "/etc/hadoop/hadoop-env.sh")?.text ?? "";
}

/** Only root with all capabilities can raise a hard limit, so a function stands in for `ulimit`. */
function limitSetUnder(hard: string, file: string): string {
  const ulimit = 'ulimit() { if [[ $1 == -H ]]; then echo "$HARD"; else echo "$*"; fi; }';
  const env = { ...process.env, HARD: hard };
  return execFileSync("bash", ["-euc", `${ulimit}\n${file}`], { env, encoding: "utf8" }).trim();
}

it.each([
  ["service", "data-namenode"],
  ["service", "data-journalnode"],
  ["service", "data-datanode"],
  ["service", "yarn"],
  ["service", "yarn-nodemanager"],
  ["job", "count"],
  ["job", "hdfs-client"],
  ["job", "yarn-client"],
] as const)("%s %s lowers only a limit of open files that Java 8 cannot take", (type, name) => {
  const file = envFileOf(type, name);
  const limits = ["1024", "1048576", "1073741816", "unlimited"];
  expect(limits.map((hard) => limitSetUnder(hard, file))).toEqual([
    "",
    "",
    "-n 1048576",
    "-n 1048576",
  ]);
});

import { type Cluster, Size } from "@covey/constructs";
import { declared, type Driver, expectLines, printLines } from "../driver";
import type { Site } from "../site";
import { activeNameNode, curl, type HdfsDriver } from "./hdfs";

const [input, output] = ["/tmp/yarn-input", "/tmp/yarn-output"];
const copyOf = (batch: number): string => `/tmp/yarn-${batch}`;

/** A job copies each batch. WebHDFS brings and fetches the files, because it needs no JVM. */
export class YarnDriver implements Driver {
  readonly name = "YARN";

  constructor(
    private readonly site: Site,
    private readonly hdfs: HdfsDriver,
  ) {}

  /** YARN takes the image of its HDFS. */
  prepare(): Promise<void> {
    return Promise.resolve();
  }

  declare(cluster: Cluster): void {
    const yarn = cluster.addYarn("yarn", {
      storage: declared(this.hdfs.system),
      nodeManagers: 2,
      cpus: 1,
      memory: Size.gibibytes(2),
      taskMemory: Size.mebibytes(512),
      applicationMasterMemory: Size.mebibytes(768),
      masterMemory: Size.gibibytes(1),
    });
    const settings = { "mapreduce.job.maps": "1" };
    cluster.addJob("copy", yarn.submit({ mapper: "cat", input, output, settings }));
  }

  async write(batch: number): Promise<void> {
    await this.hdfs.shell(`${webHdfs("DELETE", output, "DELETE&recursive=true")}
      ${printLines(batch)} | ${webHdfs("PUT", input, "CREATE&overwrite=true")} --data-binary @-`);
    await this.site.runJob("copy");
    await this.hdfs.shell(webHdfs("PUT", output, `RENAME&destination=${copyOf(batch)}`));
  }

  async check(batches: readonly number[]): Promise<void> {
    const reads = batches.map((batch) => webHdfs("GET", `${copyOf(batch)}/part-00000`, "OPEN"));
    expectLines(await this.hdfs.shell(reads.join("\n")), batches);
  }

  async expectWhole(batches: readonly number[]): Promise<void> {
    const role = `curl --silent --max-time 10 --output /dev/null --write-out '%{http_code}' "http://$HOST:8088/isActive"`;
    expect((await this.site.shellInEach("yarn", role)).sort()).toEqual(["200", "405"]);
    const count = (list: string, filter: string): Promise<string> =>
      this.hdfs.shell(
        `${curl} 'http://yarn--active.service.consul:8088/ws/v1/cluster/${list}s?${filter}' | jq '.${list}s.${list} | length'`,
      );
    expect(Number(await count("node", "states=RUNNING"))).toBe(2);
    // The ResourceManagers keep their applications in ZooKeeper.
    const succeeded = Number(await count("app", "finalStatus=SUCCEEDED"));
    expect(succeeded).toBeGreaterThanOrEqual(batches.length);
  }
}

function webHdfs(method: string, path: string, operation: string): string {
  const url = `${activeNameNode}/webhdfs/v1${path}?user.name=app&op=${operation}`;
  return `${curl} --header 'Content-Type: application/octet-stream' --request ${method} '${url}'`;
}

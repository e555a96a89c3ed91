import { type Cluster, type Hdfs, Size } from "@covey/constructs";
import { ensureHadoopImage } from "../../../../scripts/images/hadoop-image";
import { declared, type Driver, expectLines, printLines } from "../driver";
import { members, type Site } from "../site";
import type { ZooKeeperDriver } from "./zookeeper";

export const curl = "curl --silent --show-error --fail --location --max-time 30";
export const activeNameNode = "http://data-namenode--active.service.consul:9870";

export class HdfsDriver implements Driver {
  readonly name = "HDFS";
  system: Hdfs | undefined;
  #image = "";

  constructor(
    private readonly site: Site,
    private readonly zookeeper: ZooKeeperDriver,
  ) {}

  async prepare(): Promise<void> {
    this.#image = await this.site.bring(ensureHadoopImage);
  }

  declare(cluster: Cluster): void {
    const sizes = { cpus: 1, memory: Size.mebibytes(768), size: Size.gibibytes(1) };
    this.system = cluster.addHdfs("data", {
      ...members,
      image: this.#image,
      zookeeper: declared(this.zookeeper.system),
      nameNodes: sizes,
      journalNodes: sizes,
      dataNodes: sizes,
      settings: { "dfs.blocksize": "16m" },
    });
  }

  /** Hadoop's client is a JVM, so it starts only if HDFS can take the write. */
  async write(batch: number): Promise<void> {
    expect(await this.#bean("FSNamesystemState")).toMatchObject({ FSState: "Operational" });
    await this.shell(`${printLines(batch)} | hdfs dfs -put -f - /batch-${batch}`);
  }

  async check(batches: readonly number[]): Promise<void> {
    const files = batches.map((batch) => `/batch-${batch}`).join(" ");
    expectLines(await this.shell(`hdfs dfs -cat ${files}`), batches);
  }

  async expectWhole(batches: readonly number[]): Promise<void> {
    expect(await this.#bean("FSNamesystemState")).toMatchObject({ NumLiveDataNodes: 3 });
    const report = await this.shell(`${curl} '${activeNameNode}/fsck?ugi=hadoop&files=1&blocks=1'`);
    const copies = [...report.matchAll(/^\/batch-\d+ .*\n.* Live_repl=(\d+)/gm)];
    expect(copies.map(([, count]) => count)).toEqual(batches.map(() => "3"));

    const { NameJournalStatus } = await this.#bean<{ NameJournalStatus: string }>("NameNodeInfo");
    expect(NameJournalStatus.match(/Written txid/g)).toHaveLength(3);
    expect(NameJournalStatus).not.toMatch(/re-sync|never/);

    const state = `${curl} "http://$HOST:9870/jmx?qry=Hadoop:service=NameNode,name=FSNamesystem*" |
      jq -j '.beans | add | ."tag.HAState", " ", .FSState, " ", .NumLiveDataNodes'`;
    expect((await this.site.shellInEach("data-namenode", state)).sort()).toEqual([
      "active Operational 3",
      "standby Operational 3",
    ]);
  }

  /** Runs a script as the super user. */
  shell(script: string): Promise<string> {
    return this.site.shell("data-datanode", script);
  }

  async #bean<T>(name: string): Promise<T> {
    const url = `${activeNameNode}/jmx?qry=Hadoop:service=NameNode,name=${name}`;
    return (JSON.parse(await this.shell(`${curl} '${url}'`)) as { beans: [T] }).beans[0];
  }
}

import { type Cluster, Size, type ZooKeeper } from "@covey/constructs";
import { ensureZooKeeperImage } from "../../../../scripts/images/zookeeper-image";
import { type Driver, expectLines, linesOf } from "../driver";
import { members, type Site } from "../site";

/** A member that does not serve answers without figures. */
const figures = `bash -c 'exec 3<>"/dev/tcp/$HOST/2181" && echo mntr >&3 && cat <&3'`;

export class ZooKeeperDriver implements Driver {
  readonly name = "ZooKeeper";
  system: ZooKeeper | undefined;
  #image = "";

  constructor(private readonly site: Site) {}

  async prepare(): Promise<void> {
    this.#image = await this.site.bring(ensureZooKeeperImage);
  }

  declare(cluster: Cluster): void {
    const sizes = { size: Size.mebibytes(500), memory: Size.mebibytes(512) };
    this.system = cluster.addZooKeeper("zk", { ...members, ...sizes, image: this.#image });
  }

  async write(batch: number): Promise<void> {
    const path = `/batch-${batch}`;
    const output = await this.#ask(`create ${path}`, `set -s ${path} ${linesOf(batch).join()}`);
    if (!output.includes("mZxid")) throw new Error(`the write has failed: ${output.slice(-1000)}`);
  }

  async check(batches: readonly number[]): Promise<void> {
    const output = await this.#ask(...batches.map((batch) => `get /batch-${batch}`));
    const answers = output.match(/\d+-0-[\w,-]+$|Node does not exist/gm) ?? [];
    if (answers.length < batches.length) throw new Error(`a read failed: ${output.slice(-1000)}`);
    expectLines(answers.join().replaceAll(",", " "), batches);
  }

  /** A follower counts as synced only with all of the leader's data. */
  async expectWhole(): Promise<void> {
    const all = (await this.site.shellInEach("zk", figures)).join("");
    expect(all.match(/^zk_synced_followers\s.*/gm)).toEqual(["zk_synced_followers\t2"]);
  }

  /** ZooKeeper's shell is a JVM, so it starts only if the member serves. */
  #ask(...commands: string[]): Promise<string> {
    const java = "ZK_CLIENT_HEAP=32 JVMFLAGS=-XX:TieredStopAtLevel=1";
    const shell = `${java} timeout 60 zkCli.sh -server zk.service.consul:2181 2>&1`;
    const input = `printf '%s\\n' '${commands.join("' '")}'`;
    return this.site.shell("zk", `${figures} | grep zk_server_state; ${input} | ${shell} || true`);
  }
}

import { type Cluster, Size } from "@covey/constructs";
import { ensureStormImage } from "../../../../scripts/images/storm-image";
import { TopologyJars } from "../../systems/storm-jars";
import { countingWord, Ledger } from "../../systems/storm-ledger";
import { declared, type Driver, linesPerBatch } from "../driver";
import { members, type Site } from "../site";
import type { ZooKeeperDriver } from "./zookeeper";

/** A topology counts each batch's messages. Storm's own data is that topology and its jar. */
export class StormDriver implements Driver {
  readonly name = "Storm";
  readonly #ledger = new Ledger();
  readonly #jars = new TopologyJars();
  #image = "";
  #topologyId: string | undefined;

  constructor(
    private readonly site: Site,
    private readonly zookeeper: ZooKeeperDriver,
  ) {}

  async prepare(): Promise<void> {
    this.#image = await this.site.bring(ensureStormImage);
    const { machine } = this.site.lab.plan;
    await Promise.all([this.#ledger.listen(machine), this.#jars.listen(machine)]);
  }

  declare(cluster: Cluster): void {
    const storm = cluster.addStorm("storm", {
      ...members,
      image: this.#image,
      zookeeper: declared(this.zookeeper.system),
      size: Size.mebibytes(300),
      nimbusMemory: Size.mebibytes(640),
      memory: Size.mebibytes(2 * 384),
      workerMemory: Size.mebibytes(384),
      // Idle executors would wake a thousand times a second.
      conf: {
        "topology.bolt.wait.progressive.level2.count": 0,
        "topology.bolt.wait.progressive.level3.sleep.millis": 50,
        "topology.spout.wait.progressive.level3.sleep.millis": 50,
      },
    });
    storm.addTopology(countingWord, {
      jar: this.#jars.jar("first"),
      mainClass: "CountingTopology",
      args: [...this.#ledger.address, countingWord],
    });
  }

  write(batch: number): Promise<void> {
    this.#ledger.release(batch * linesPerBatch);
    expect(this.#ledger.acknowledged.size).toBe(batch * linesPerBatch);
    return Promise.resolve();
  }

  /** A topology that Storm had lost would be submitted again, and get another id. */
  async check(batches: readonly number[]): Promise<void> {
    expect(this.#ledger.counted.size).toBe(Math.max(...batches) * linesPerBatch);
    expect(this.#ledger.acknowledgedEarly).toEqual([]);
    const id = / ago as (\S+)$/m.exec(await this.site.shell("storm", "topologies"))?.[1];
    this.#topologyId ??= id;
    expect(id).toBe(this.#topologyId ?? "an id");
  }

  async expectWhole(): Promise<void> {
    const overview = await this.site.shell("storm", "topologies");
    expect(overview).toContain("2 supervisors");
    expect(overview).toContain(`${countingWord}: ACTIVE, 1 of 1 workers`);
    const digest = `sha256sum </data/blobs/*/data_${this.#topologyId}-stormjar.jar/data`;
    const wanted = `${this.#jars.jar("first").sha256}  -\n`;
    expect(await this.site.shellInEach("storm", `bash -c '${digest}'`)).toEqual([wanted, wanted]);
  }

  stop(): void {
    this.#ledger.stop();
    this.#jars.stop();
  }
}

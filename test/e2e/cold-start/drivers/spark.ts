import { type Cluster, Size } from "@covey/constructs";
import type { CommandResult } from "../../../../scripts/command";
import { ensureSparkImage } from "../../../../scripts/images/spark-image";
import { expectSums, lightJava, squaresOn } from "../../systems/spark-lab";
import { declared, type Driver } from "../driver";
import { replaceAfter, type Site } from "../site";
import type { ZooKeeperDriver } from "./zookeeper";

interface MasterPage {
  readonly status: string;
  readonly aliveworkers: number;
}

/** Spark stores no data, so each batch is a run of an application whose result is known. */
export class SparkDriver implements Driver {
  readonly name = "Spark";
  readonly #runs = new Map<number, CommandResult>();
  #image = "";

  constructor(
    private readonly site: Site,
    private readonly zookeeper: ZooKeeperDriver,
  ) {}

  async prepare(): Promise<void> {
    this.#image = await this.site.bring(ensureSparkImage);
  }

  declare(cluster: Cluster): void {
    const spark = cluster.addSpark("spark", {
      image: this.#image,
      zookeeper: declared(this.zookeeper.system),
      replaceAfter,
      memory: Size.gibibytes(2),
      conf: lightJava,
    });
    cluster.addJob("squares", spark.submit({ ...squaresOn(""), constraints: [], cores: 1 }));
  }

  async write(batch: number): Promise<void> {
    this.#runs.set(batch, await this.site.runJob("squares"));
  }

  check(batches: readonly number[]): Promise<void> {
    for (const batch of batches)
      expectSums(this.#runs.get(batch) ?? { code: -1, stdout: "", stderr: "it has not run" });
    return Promise.resolve();
  }

  async expectWhole(): Promise<void> {
    const page = `bash -c '. /program/common.sh && page "$HOST:$SPARK_WEB_PORT/json/"'`;
    const texts = await this.site.shellInEach("spark", page);
    const masters = texts.map((text) => JSON.parse(text) as MasterPage);
    const states = masters.map(({ status, aliveworkers }) => `${status} ${aliveworkers}`);
    expect(states.sort()).toEqual(["ALIVE 2", "STANDBY 0", "STANDBY 0"]);
  }
}

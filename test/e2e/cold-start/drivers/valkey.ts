import { type Cluster, Size } from "@covey/constructs";
import { ensureValkeyImage } from "../../../../scripts/images/valkey-image";
import { membersOf, send, type Server } from "../../systems/valkey-client";
import { type Driver, expectLines, linesOf } from "../driver";
import { members, type Site } from "../site";

const password = "open sesame";

export class ValkeyDriver implements Driver {
  readonly name = "Valkey";
  #image = "";

  constructor(private readonly site: Site) {}

  async prepare(): Promise<void> {
    this.#image = await this.site.bring(ensureValkeyImage);
  }

  declare(cluster: Cluster): void {
    const own = { image: this.#image, password, size: Size.gibibytes(1) };
    cluster.addValkey("queue", { ...members, ...own });
  }

  async write(batch: number): Promise<void> {
    const add = ["sadd", `batch-${batch}`, ...linesOf(batch)];
    const [answer = ""] = await send(await this.#primary(), add, ["wait", "1", "1000"]);
    if (!answer.startsWith(":")) throw new Error(`Valkey has refused the write: ${answer}`);
  }

  async check(batches: readonly number[]): Promise<void> {
    const primary = await this.#primary();
    const found = await Promise.all(batches.map((batch) => membersOf(primary, `batch-${batch}`)));
    expectLines(found.flat().join("\n"), batches);
  }

  async expectWhole(batches: readonly number[]): Promise<void> {
    const script = batches.map((batch) => `valkey-cli smembers batch-${batch}`).join("; ");
    const copies = await this.site.shellInEach("queue", script);
    expect(copies).toHaveLength(3);
    for (const copy of copies) expectLines(copy, batches);
    expect(await send(await this.#primary(), ["info"])).toContain("connected_slaves:2");
  }

  async #primary(): Promise<Server> {
    const [host = ""] = await this.site.dns.resolve4("queue--primary.service.consul");
    return { host, port: 6379, password };
  }
}

import { type Cluster, Size } from "@covey/constructs";
import { ensureRabbitMQImage } from "../../../../scripts/images/rabbitmq-image";
import { waitFor } from "../../../../scripts/wait";
import { connectTo, type Dial, withChannel } from "../../systems/rabbitmq-clients";
import { type Driver, expectLines, linesOf } from "../driver";
import { members, type Site } from "../site";

const login = { username: "admin", password: "open sesame" };

/** Each check leaves the messages in their queue, which counts as a failed delivery. */
const queues = {
  orders: { "x-queue-type": "quorum", "x-delivery-limit": -1 },
  events: { "x-queue-type": "stream" },
};

export class RabbitMQDriver implements Driver {
  readonly name = "RabbitMQ";
  #image = "";

  constructor(private readonly site: Site) {}

  readonly #dial: Dial = async () => {
    const [address = ""] = await this.site.dns.resolve4("bus.service.consul");
    return connectTo(address, login);
  };

  async prepare(): Promise<void> {
    this.#image = await this.site.bring(ensureRabbitMQImage);
  }

  declare(cluster: Cluster): void {
    const own = { image: this.#image, password: login.password, size: Size.gibibytes(1) };
    cluster.addRabbitMQ("bus", { ...members, ...own });
  }

  write(batch: number): Promise<void> {
    const text = Buffer.from(linesOf(batch).join("\n"));
    return withChannel(this.#dial, async (channel) => {
      let isConfirmed: true | undefined;
      const publish = async (): Promise<void> => {
        for (const [queue, options] of Object.entries(queues)) {
          await channel.assertQueue(queue, { arguments: options });
          channel.sendToQueue(queue, text, { persistent: true });
        }
        await channel.waitForConfirms();
        isConfirmed = true;
      };
      // A queue without a leader neither confirms nor refuses.
      await Promise.all([publish(), waitFor("the confirmations", patience, () => isConfirmed)]);
    });
  }

  /** A write that was repeated may have left a message twice. */
  async check(batches: readonly number[]): Promise<void> {
    for (const queue of Object.keys(queues)) {
      const texts = new Set<string>();
      await withChannel(this.#dial, async (channel) => {
        await channel.prefetch(1000);
        const options = { arguments: queue === "events" ? { "x-stream-offset": "first" } : {} };
        await channel.consume(queue, (one) => texts.add(String(one?.content)), options);
        await waitFor(`the messages of ${queue}`, patience, () => texts.size >= batches.length);
      });
      expectLines([...texts].join("\n"), batches);
    }
  }

  async expectWhole(): Promise<void> {
    const brokers = await this.#api<{ name: string; running: boolean }[]>("nodes");
    expect(brokers.map(({ running }) => running)).toEqual([true, true, true]);
    const names = brokers.map(({ name }) => name).sort();
    for (const queue of Object.keys(queues)) {
      const found = await this.#api<Record<"members" | "online", string[]>>(`queues/%2F/${queue}`);
      expect([found.members.sort(), found.online.sort()]).toEqual([names, names]);
    }
  }

  async #api<T>(path: string): Promise<T> {
    const { dns } = this.site;
    const [page] = await dns.resolveSrv("bus--management.service.consul");
    const [address] = await dns.resolve4(page?.name ?? "");
    const answer = await fetch(`http://${address}:${page?.port}/api/${path}`, {
      headers: { authorization: `Basic ${btoa(`${login.username}:${login.password}`)}` },
      signal: AbortSignal.timeout(20_000),
    });
    return (await answer.json()) as T;
  }
}

const patience = { deadlineMs: 30_000, everyMs: 100 };

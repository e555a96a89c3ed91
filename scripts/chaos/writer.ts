import { setTimeout as sleep } from "node:timers/promises";
import type { SeededRandom } from "../../agent/test/fakes/seeded-random";
import type { ServiceInput } from "../../agent/src/contract/index";
import type { ChaosCluster } from "./chaos-cluster";
import { describeWish, type Ledger, type Wanted, type Wish } from "./ledger";
import { revisionVariable } from "./picture";
import type { Story } from "./story";
import { small, type Workloads } from "./workloads";

const pauseMs = { least: 1500, most: 6000 };
/** With this deadline a write retries while there is no master. */
const writeWithinMs = 20_000;

type Written = "shift" | "brief" | "journal";

export interface WriterOptions {
  readonly cluster: ChaosCluster;
  readonly ledger: Ledger;
  readonly story: Story;
  readonly workloads: Workloads;
  readonly random: SeededRandom;
}

/**
 * Changes the cluster until it is stopped: `shift` gets new versions and numbers of instances,
 * `brief` is created and deleted, `journal` gets new versions, its volume moves, and the load of
 * `elastic` changes. Writes one after the other, and records which of them were acknowledged.
 */
export class Writer {
  #going = false;
  #done: Promise<void> = Promise.resolve();
  #revision = 0;
  #shift: Wanted = { revision: 0, instances: 0 };
  #briefIsThere = false;

  constructor(readonly options: WriterOptions) {}

  start(): void {
    this.#going = true;
    this.#done = this.#goOn();
  }

  /** Resolves when the last write has ended, with or without an answer. */
  async stop(): Promise<void> {
    this.#going = false;
    await this.#done;
  }

  async #goOn(): Promise<void> {
    const { random, story, workloads } = this.options;
    while (this.#going) {
      if (random.chance(0.2)) story.note(`the load of elastic is ${workloads.changeLoad()}`);
      const draw = random.next();
      if (draw < 0.1) await this.#moveVolume();
      else if (draw < 0.25)
        await this.#write("journal", { revision: ++this.#revision, instances: 1 });
      else if (draw < 0.5) await this.#changeBrief();
      else await this.#changeShift();
      const untilMs = performance.now() + random.integer(pauseMs.least, pauseMs.most);
      while (this.#isGoing() && performance.now() < untilMs) await sleep(50);
    }
  }

  /** `stop` may have been called meanwhile. */
  #isGoing(): boolean {
    return this.#going;
  }

  async #changeShift(): Promise<void> {
    const { random } = this.options;
    const isNew = this.#shift.revision === 0 || random.chance(0.7);
    const revision = isNew ? ++this.#revision : this.#shift.revision;
    this.#shift = { revision, instances: random.integer(1, 5) };
    await this.#write("shift", this.#shift);
  }

  async #changeBrief(): Promise<void> {
    const { random } = this.options;
    this.#briefIsThere = !this.#briefIsThere;
    const wish = this.#briefIsThere
      ? { revision: ++this.#revision, instances: random.integer(1, 3) }
      : undefined;
    await this.#write("brief", wish);
  }

  /** The rules hold whether the move happens, is refused or goes back. */
  async #moveVolume(): Promise<void> {
    const { cluster, random, story } = this.options;
    const move = { action: "move", to: random.pick(cluster.members).node } as const;
    const answer = await cluster
      .withClient((client) => client.actOnVolume("journal", move))
      .then(() => "acknowledged", String);
    story.note(`move of the volume to ${move.to}: ${answer}`);
  }

  async #write(name: Written, wish: Wish): Promise<void> {
    const { cluster, ledger, story } = this.options;
    const call = { signal: AbortSignal.timeout(writeWithinMs) };
    const write = ledger.began(name, wish, performance.now());
    const what = `${name}: ${describeWish(wish)}`;
    try {
      await cluster.withClient<unknown>((client) =>
        wish ? client.putService(this.#input(name, wish), call) : client.deleteService(name, call),
      );
      ledger.acknowledged(name, write);
      story.note(`acknowledged ${what}`);
    } catch (error) {
      ledger.failed();
      story.note(`no answer to ${what}: ${String(error)}`);
    }
  }

  #input(name: Written, { revision, instances }: Wanted): ServiceInput {
    if (name === "journal") return this.options.workloads.journal(revision);
    const { image, network } = this.options.cluster;
    const env = { [revisionVariable]: String(revision) };
    const service = { name, image, network, instances, env, ...small };
    if (name === "brief") return { ...service, command: ["sleep", "100000"] };
    const health = { kind: "http", port: "http" } as const;
    return { ...service, ports: [{ name: "http", containerPort: 80 }], health };
  }
}

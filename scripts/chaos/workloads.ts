import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ApiClient, ServiceInput } from "../../agent/src/contract/index";
import type { SeededRandom } from "../../agent/test/fakes/seeded-random";
import { AddressPlan } from "../lab/address-plan";
import type { ChaosCluster } from "./chaos-cluster";
import { liveTasks } from "./judge";
import type { Ledger } from "./ledger";
import { revisionVariable, type Picture } from "./picture";
import { Witness } from "./witness";
import { breaches, elastic, instancesFor, tickEveryMs, workloadComplaints } from "./workload-judge";

export const small = { cpus: 0.1, memMiB: 16, killGraceMs: 1000 };
const http = { ports: [{ name: "http", containerPort: 80 }] };
const runsKept = 1000;
/** A job has forgotten none of the runs of this time. */
const judgedForMs = (runsKept / 2) * tickEveryMs;
const readWithinMs = 5000;

/**
 * The jobs `tick` and `tock`, the service `journal` with its volume, `caller` with its link to
 * `web`, and `elastic`, which follows the load that `gauge` reports.
 */
export class Workloads {
  readonly #witness = new Witness();
  readonly #wishes = new Set<number>();
  #url = "";
  #sinceMs = 0;
  #healed = { healedMs: 0, linesAtHealing: 0 };

  constructor(
    readonly cluster: ChaosCluster,
    readonly random: SeededRandom,
  ) {}

  async deploy(ledger: Ledger): Promise<void> {
    this.#url = await this.#witness.listen(new AddressPlan(this.cluster.lab.state.network).machine);
    const { min, max, each } = elastic;
    const on = { kind: "report", service: "gauge", path: "/load", each } as const;
    const services: ServiceInput[] = [
      this.journal(0),
      { name: "caller", ...this.#running("caller"), instances: 2, links: { web: "web" } },
      { name: "gauge", ...this.#running("gauge"), ...http },
      {
        name: "elastic",
        ...this.#running("gauge"),
        command: ["sleep", "100000"],
        scale: { min, max, on, downAfterMs: 5000 },
      },
    ];
    await this.cluster.withClient(async (client) => {
      await client.putVolume({ name: "journal", sizeMiB: 64 });
      for (const service of services) {
        const { instances } = (await client.putService(service)).spec;
        ledger.acknowledged(
          service.name,
          ledger.began(service.name, { revision: 0, instances }, 0),
        );
      }
      await this.#putJobs(client);
    });
  }

  /** Without `retries` and `mayRepeat`, no time may run twice. */
  async #putJobs(client: ApiClient): Promise<void> {
    const job = { ...this.#running("job"), keep: { runs: runsKept } };
    const schedule = `*/${tickEveryMs / 1000} * * * * *`;
    // `tock` comes first, because it does not follow successes from before its creation.
    await client.putJob({ name: "tock", ...job, after: ["tick"] });
    const { spec } = await client.putJob({ name: "tick", ...job, schedule });
    this.#sinceMs = spec.sinceMs ?? Date.now();
  }

  journal(revision: number): ServiceInput {
    const volumes = [{ volume: "journal", target: "/data" }];
    return { name: "journal", ...this.#running("journal", revision), ...http, volumes };
  }

  #running(program: string, revision = 0) {
    return {
      ...small,
      image: this.cluster.image,
      network: this.cluster.network,
      command: ["sh", "-c", readFileSync(join(__dirname, `programs/${program}.sh`), "utf8")],
      env: { WITNESS: this.#url, [revisionVariable]: String(revision) },
    };
  }

  /** Picks a load that needs another number of instances. It may lie beyond either bound. */
  changeLoad(): number {
    const before = instancesFor(this.#witness.load);
    while (instancesFor(this.#witness.load) === before)
      this.#witness.load = this.random.integer(0, (elastic.max + 2) * elastic.each);
    return this.#witness.load;
  }

  /** @throws Error if no master answers */
  async noteWish(): Promise<void> {
    const { scale } = await this.cluster.withClient((client) => client.service("elastic"));
    if (scale) this.#wishes.add(scale.wish);
  }

  /** The first broken one of the rules that hold at all times. */
  get breach(): string | undefined {
    return breaches(this.#witness, this.#wishes)[0];
  }

  /** Only work from here on proves that the workloads have recovered. */
  healed(): void {
    this.#healed = { healedMs: Date.now(), linesAtHealing: this.#witness.lines.length };
    this.#witness.calls.clear();
  }

  /** @throws Error if a part does not answer */
  async complaints(picture: Picture): Promise<readonly string[]> {
    const { lines, load } = this.#witness;
    const linesAtReading = lines.length;
    const [journal, ticks, tocks, volume] = await this.cluster.withClient((client) =>
      Promise.all([
        readJournal(picture),
        client.runs("tick"),
        client.runs("tock"),
        client.volume("journal"),
      ]),
    );
    const sinceMs = Math.max(this.#sinceMs, Date.now() - judgedForMs);
    const work = { ...this.#healed, sinceMs, ticks, tocks, volume, journal, linesAtReading, load };
    return workloadComplaints(picture, work, this.#witness);
  }

  /** How much the rules had to judge. */
  async summary(): Promise<string> {
    const { starts, lines } = this.#witness;
    const ticks = await this.cluster.withClient((client) => client.runs("tick"));
    const states = [...new Set(ticks.map(({ state }) => state))].sort();
    const runs = states.map((one) => `${ticks.filter(({ state }) => state === one).length} ${one}`);
    const writers = new Set(lines.map(({ writer }) => writer)).size;
    const wishes = [...this.#wishes].sort().join(", ");
    return `${starts.size} containers of jobs ran (tick: ${runs.join(", ")}); ${writers} writers in turn confirmed ${lines.length} lines; elastic wanted ${wishes} instances`;
  }

  close(): void {
    this.#witness.close();
  }
}

/** Reads the file through the task's own mount. */
async function readJournal(picture: Picture): Promise<string> {
  const task = liveTasks(picture).find(({ service }) => service === "journal");
  if (!task?.ports[0]) throw new Error("journal has no task with a port");
  const url = `http://${task.address}:${task.ports[0].hostPort}/lines`;
  const answer = await fetch(url, { signal: AbortSignal.timeout(readWithinMs) });
  if (!answer.ok) throw new Error(`${url} answers ${answer.status}`);
  return answer.text();
}

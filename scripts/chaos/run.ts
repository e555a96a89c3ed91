import { setTimeout as sleep } from "node:timers/promises";
import { SeededRandom } from "../../agent/test/fakes/seeded-random";
import type { ChaosCluster } from "./chaos-cluster";
import { Executor } from "./executor";
import { describeFault, stepsOf, type Fault, type Round } from "./fault";
import { complaints, withoutNewRuns } from "./judge";
import { Ledger } from "./ledger";
import { MasterWatch } from "./master-watch";
import { glimpse, takePicture } from "./observer";
import { planRound } from "./plan";
import type { ChaosFigures, FaultDone } from "./report";
import type { Story } from "./story";
import { Visitor } from "./visitor";
import { Workloads } from "./workloads";
import { Writer } from "./writer";

export interface ChaosRunOptions {
  readonly seed: number;
  readonly minutes: number;
  /** Number of the first round. */
  readonly firstRound: number;
  /** Instances of the service `web`, which exists before the run. */
  readonly webInstances: number;
  /** Time for the cluster to recover after all faults were healed, and again for its workloads. */
  readonly boundMs: number;
  readonly signal: AbortSignal;
}

const glimpseEveryMs = 200;
const pictureEveryMs = 500;
const wishEveryMs = 1000;

/** A broken rule, described by its message. */
export class Violation extends Error {}

/**
 * Rounds of faults on a cluster under load. After each round all is healed, and the cluster has to
 * recover.
 */
export class ChaosRun {
  readonly #ledger = new Ledger();
  readonly #masters = new MasterWatch();
  readonly #executor: Executor;
  readonly #workloads: Workloads;
  readonly #faults: FaultDone[] = [];
  readonly #convergedMs: number[] = [];
  readonly #watching = new AbortController();
  #broken: string | undefined;

  constructor(
    readonly cluster: ChaosCluster,
    readonly story: Story,
    readonly options: ChaosRunOptions,
  ) {
    this.#executor = new Executor(cluster.lab, options.signal);
    this.#workloads = new Workloads(cluster, new SeededRandom(`chaos/${options.seed}/load`));
  }

  /** @throws Violation */
  async run(): Promise<ChaosFigures> {
    try {
      await this.#workloads.deploy(this.#ledger);
      return await this.#rounds();
    } finally {
      this.#workloads.close();
    }
  }

  async #rounds(): Promise<ChaosFigures> {
    const { cluster, options, story } = this;
    const workloads = this.#workloads;
    const { seed, minutes, signal, webInstances } = options;
    const web = this.#ledger.began("web", { revision: 0, instances: webInstances }, 0);
    this.#ledger.acknowledged("web", web);
    const random = new SeededRandom(`chaos/${seed}/writes`);
    const writer = new Writer({ cluster, ledger: this.#ledger, story, workloads, random });
    await this.#recover("before the first round");
    const beganMs = performance.now();
    const visitor = new Visitor(
      "web",
      cluster.members.map(({ address }) => address),
    );
    const watches = [...cluster.members.map((member) => this.#watch(member)), this.#watchWishes()];
    const plan = { seed, hosts: cluster.lab.hosts.map(({ name }) => name), voters: cluster.voters };
    try {
      let number = options.firstRound;
      do {
        writer.start();
        await this.#faultsOf(planRound(plan, number));
        await writer.stop();
        await this.#executor.endAll();
        this.#convergedMs.push(await this.#recover(`round ${number++}`));
        signal.throwIfAborted();
      } while (performance.now() - beganMs < minutes * 60_000);
    } finally {
      this.#watching.abort();
      await Promise.all([writer.stop(), visitor.stop(), ...watches]);
    }
    const { acknowledgements, failures } = this.#ledger;
    this.story.tell(
      `${acknowledgements} writes acknowledged, ${failures} not; ${this.#masters.terms} masters acted`,
    );
    story.tell(await workloads.summary());
    return {
      faults: this.#faults,
      visits: visitor.visits,
      convergedMs: this.#convergedMs,
      ranMs: performance.now() - beganMs,
    };
  }

  /**
   * A late step delays all later ones equally, so that faults never come closer together than
   * planned. The plan knows what the cluster can bear, but not how fast this machine is.
   */
  async #faultsOf(round: Round): Promise<void> {
    const { signal } = this.options;
    const beganMs = new Map<Fault, number>();
    let zeroMs = performance.now();
    for (const { act, fault, atMs } of stepsOf(round)) {
      await sleep(Math.max(0, zeroMs + atMs - performance.now()), undefined, { signal });
      this.#throwIfBroken();
      if (act === "begin") {
        beganMs.set(fault, performance.now());
        this.story.tell(`round ${round.number}: ${describeFault(fault)}`);
        await this.#executor.begin(fault);
      } else {
        await this.#executor.end(fault);
        this.story.note(`${fault.kind} ${fault.hosts.join(" ")} is over`);
      }
      const isOver = act === "end" || fault.forMs === 0;
      if (isOver) this.#over(fault, beganMs.get(fault) ?? 0);
      zeroMs = Math.max(zeroMs, performance.now() - atMs);
    }
  }

  #over({ kind }: Fault, beganMs: number): void {
    this.#faults.push({ kind, beganMs, endedMs: performance.now() });
  }

  /**
   * First the cluster has to be in order. Then the load changes, and the workloads have to prove
   * that they work again, which takes a round of the jobs.
   * @returns how long the first part took
   */
  async #recover(when: string): Promise<number> {
    const healedMs = Date.now();
    const workloads = this.#workloads;
    const look = async (withWorkloads: boolean): Promise<readonly string[]> => {
      const picture = await takePicture(this.cluster, this.#ledger.services);
      const wrong = complaints(withoutNewRuns(picture, healedMs), this.#ledger);
      return withWorkloads && wrong.length === 0 ? workloads.complaints(picture) : wrong;
    };
    workloads.healed();
    const tookMs = await this.#settled(`${when}: not in order`, () => look(false));
    this.story.tell(`${when}: in order ${(tookMs / 1000).toFixed(1)} s after healing`);
    this.story.note(`the load of elastic is ${workloads.changeLoad()}`);
    const laterMs = await this.#settled(`${when}: the workloads are not in order`, () =>
      look(true),
    );
    this.story.tell(`${when}: in order with all workloads ${(laterMs / 1000).toFixed(1)} s later`);
    return tookMs;
  }

  /** @returns how long it took until `look` found nothing wrong */
  async #settled(failure: string, look: () => Promise<readonly string[]>): Promise<number> {
    const { boundMs, signal } = this.options;
    const beganMs = performance.now();
    let inOrderMs: number | undefined;
    let noted: string | undefined;
    for (;;) {
      signal.throwIfAborted();
      this.#throwIfBroken();
      const wrong = await look().catch((error: unknown) => [`it cannot be seen: ${String(error)}`]);
      const tookMs = performance.now() - beganMs;
      // A picture does not show one instant, so the cluster has to be in order twice in a row.
      if (wrong.length === 0 && inOrderMs !== undefined) return inOrderMs;
      inOrderMs = wrong.length === 0 ? tookMs : undefined;
      // Repetitions would push the faults out of the story's last lines.
      if (wrong[0] !== undefined && wrong[0] !== noted) this.story.note(`not yet: ${wrong[0]}`);
      noted = wrong[0];
      if (wrong.length > 0 && tookMs > boundMs)
        throw new Violation(`${failure} after ${boundMs / 1000} s:\n${wrong.join("\n")}`);
      await sleep(pictureEveryMs, undefined, { signal });
    }
  }

  async #watchWishes(): Promise<void> {
    while (!this.#watching.signal.aborted) {
      // No master may answer during a fault.
      await this.#workloads.noteWish().catch(() => undefined);
      await sleep(wishEveryMs);
    }
  }

  async #watch(member: Parameters<typeof glimpse>[1]): Promise<void> {
    const { signal } = this.#watching;
    while (!signal.aborted) {
      try {
        const seen = await glimpse(this.cluster, member);
        const before = this.#masters.terms;
        this.#broken ??= this.#masters.saw(seen);
        if (this.#masters.terms > before)
          this.story.tell(`${seen.node} is master in term ${seen.term}`);
      } catch {
        // The host is down or cut off.
      }
      await sleep(glimpseEveryMs);
    }
  }

  #throwIfBroken(): void {
    const broken = this.#broken ?? this.#workloads.breach;
    if (broken !== undefined) throw new Violation(broken);
  }
}

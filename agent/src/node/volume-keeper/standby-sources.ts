import { errorMessage } from "../../model/error-message";
import type { LocalCopy } from "../../model/volume/order";
import type { Changes, RoundAnswer, RoundRequest } from "../../model/volume/standby";
import type { LocalCopies, VolumeWorld } from "./local-copies";
import type { Snapshots } from "./snapshots";
import { Turns } from "./turns";

/** The source's end of the rounds of standby copies. */
export class StandbySources {
  private readonly turns = new Turns();

  constructor(
    private readonly world: VolumeWorld,
    private readonly copies: LocalCopies,
    private readonly snapshots: Snapshots,
  ) {}

  /** Rejects if a source is missing. */
  async answer({ step, round, sources }: RoundRequest): Promise<RoundAnswer> {
    const { standby } = this.world.driver;
    await this.copies.load();
    const all = sources.map(({ copy, mark }) => this.copies.marked(copy, mark));
    const partial = all.find(({ role }) => role === "partial");
    if (partial) throw new Error(`copy ${partial.id} is not the volume's data`);
    if (step === "has") {
      for (const copy of all) await this.world.driver.mount(copy);
      return { changes: [] };
    }
    return this.turns.run(
      all.map(({ id }) => id),
      async () => {
        if (step === "cut") return this.cut(all, round);
        const changes: Changes[] = [];
        for (const [index, copy] of all.entries())
          if (step === "end") await standby.endRound(copy, round);
          else changes.push(await standby.scan(copy, round, sources[index]?.base));
        return { changes };
      },
    );
  }

  /** A pause counts for the next interval even if the cut fails. */
  private async cut(all: readonly LocalCopy[], round: string): Promise<RoundAnswer> {
    const { driver } = this.world;
    let pauseMs: number | undefined;
    const still = (work: () => Promise<void>): Promise<void> =>
      this.snapshots.still(all, work, (tookMs) => (pauseMs = tookMs));
    try {
      return { changes: await driver.standby.cut(all, round, still), pauseMs };
    } catch (error) {
      return { changes: [], pauseMs, failure: errorMessage(error) };
    }
  }
}

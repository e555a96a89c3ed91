/** The order of a long test's steps, which a seed and two more variables choose. */
import { SeededRandom } from "../../agent/test/fakes/seeded-random";

export interface Repertoire {
  /** The name of the long test. */
  readonly test: string;
  /** The variable with the number of steps. */
  readonly countVariable: string;
  /** How often a whole run has each kind of step. */
  readonly kinds: Readonly<Record<string, { readonly times: number }>>;
}

/**
 * A whole run has all kinds, shuffled by `COVEY_SEED`. `COVEY_KINDS` names the kinds to take in turn
 * instead. A shorter run is the beginning of a longer one with the same seed.
 */
export class SeededRun {
  readonly seed: string;
  /** Each step's number, from 1 on, and its kind. */
  readonly steps: readonly [number, string][];
  readonly #random: SeededRandom;

  /** @throws Error for an unknown kind */
  constructor(
    private readonly repertoire: Repertoire,
    private readonly env = process.env,
  ) {
    const { test, countVariable, kinds } = repertoire;
    this.seed = env["COVEY_SEED"] ?? "1";
    this.#random = new SeededRandom(`${test} ${this.seed}`);
    const all = Object.entries(kinds).flatMap(([name, { times }]) =>
      Array<string>(times).fill(name),
    );
    const round = env["COVEY_KINDS"]?.split(",") ?? shuffled(all, this.#random.fork("order"));
    const unknown = round.find((name) => !(name in kinds));
    if (unknown !== undefined)
      throw new Error(`there is no kind '${unknown}'; there are: ${Object.keys(kinds).join(", ")}`);
    const length = Number(env[countVariable]) || round.length;
    this.steps = Array.from({ length }, (_, index) => [index + 1, round[index % round.length]!]);
  }

  /** The draws of one step do not affect another. */
  randomOf(step: number): SeededRandom {
    return this.#random.fork(`${step}`);
  }

  repetitionOf(step: number): string {
    const { test, countVariable } = this.repertoire;
    const chosen = this.env["COVEY_KINDS"];
    const ofKinds = chosen === undefined ? "" : ` COVEY_KINDS='${chosen}'`;
    return `repeat it with: COVEY_SEED=${this.seed} ${countVariable}=${step}${ofKinds} npm run test:long -- ${test}`;
  }
}

export function shuffled<T>(items: readonly T[], random: SeededRandom): T[] {
  return items
    .map((item) => ({ item, at: random.next() }))
    .sort((a, b) => a.at - b.at)
    .map(({ item }) => item);
}

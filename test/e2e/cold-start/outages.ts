import { SeededRandom } from "../../../agent/test/fakes/seeded-random";

/** All three hosts go off, two boot, and the third boots late. */
export interface Outage {
  readonly way: "shutdown" | "power cut";
  /** The hosts go off one after the other, and the systems take a write after the first. */
  readonly isInTurn: boolean;
  readonly offOrder: readonly string[];
  /** These include the host that went off first, whose data is the oldest. */
  readonly bootOrder: readonly string[];
  readonly late: string;
  readonly lateDisk: "intact" | "empty";
}

/** Two outages, which have both values of `way`, of `isInTurn` and of `lateDisk`. */
export function outagesOf(seed: string): Outage[] {
  const random = new SeededRandom(seed);
  const shuffled = <T>(...items: T[]): T[] =>
    items
      .map((item) => ({ item, place: random.next() }))
      .sort((a, b) => a.place - b.place)
      .map(({ item }) => item);
  const [shutdown, inTurn] = [random.integer(0, 1), random.integer(0, 1)];
  return (["intact", "empty"] as const).map((lateDisk, index) => {
    const offOrder = shuffled("h1", "h2", "h3");
    const late = random.pick(offOrder.slice(1));
    const bootOrder = shuffled(...offOrder.filter((name) => name !== late));
    const way = index === shutdown ? "shutdown" : "power cut";
    return { way, isInTurn: index === inTurn, offOrder, bootOrder, late, lateDisk };
  });
}

export function titleOf({ way, isInTurn, offOrder, bootOrder, late, lateDisk }: Outage): string {
  const off = isInTurn ? `${offOrder.join(", ")} in turn` : "all hosts at once";
  return `a ${way} of ${off}; ${bootOrder.join(" and ")} boot, and then ${late} with an ${lateDisk} disk`;
}

import * as fc from "fast-check";
import { encodeChange, layoutOf } from "../../adapters/consul/store/layout";
import { checkSize } from "../../adapters/consul/store/transaction";
import { applyChange, emptyDesiredState } from "../../model/desired-state";
import type { KeptKill } from "../../model/task/kept-kill";
import { KillPages } from "./kill-pages";

const killOf = (task: number, more: Partial<KeptKill> = {}): KeptKill => ({
  taskId: `f.t${task}`,
  framework: "f",
  node: "n1",
  reason: "done",
  ...more,
});

const byTask = (kills: readonly KeptKill[]): Map<string, KeptKill> =>
  new Map(kills.map((kill) => [kill.taskId, kill]));

const many = (count: number, more: Partial<KeptKill> = {}): Map<string, KeptKill> =>
  byTask(Array.from({ length: count }, (_, task) => killOf(task, more)));

/**
 * A store and its writer, which writes until nothing is left to change. Returns the number of
 * writes.
 */
class Written {
  state = emptyDesiredState;
  private readonly pages = new KillPages();

  want(all: ReadonlyMap<string, KeptKill>, unsettled = new Set(all.keys())): number {
    for (let writes = 0; ; writes++) {
      const changes = this.pages.next(this.state.kills ?? {}, { all, unsettled });
      if (changes.length === 0) return writes;
      checkSize(
        changes.map((change) => {
          const { key, value = "" } = encodeChange(layoutOf("prod"), change);
          return { verb: "set", key, value };
        }),
      );
      this.state = changes.reduce(applyChange, this.state);
    }
  }

  /** The kills that the next master reads. */
  found(): KeptKill[] {
    return Object.values(this.state.kills ?? {}).flat();
  }
}

describe("the pages of kills", () => {
  it("converge to the wanted kills, whatever they contained", async () => {
    const some = fc
      .uniqueArray(fc.nat(700), { maxLength: 600 })
      .chain((tasks) => fc.nat(2).map((graceMs) => tasks.map((task) => killOf(task, { graceMs }))));
    await fc.assert(
      fc.property(some, some, fc.boolean(), (before, after, isOther) => {
        const first = new Written();
        first.want(byTask(before));
        const next = isOther ? new Written() : first;
        next.state = first.state;
        next.want(byTask(after), new Set([...before, ...after].map(({ taskId }) => taskId)));
        expect(next.found()).toHaveLength(after.length);
        expect(byTask(next.found())).toEqual(byTask(after));
      }),
      { numRuns: 50 },
    );
  });

  it("hold ten thousand kills after twenty writes, and one more changes one page", () => {
    const store = new Written();
    expect(store.want(many(10_000))).toBe(20);
    const before = store.state.kills ?? {};
    expect(store.want(many(10_001), new Set(["f.t10000"]))).toBe(1);
    const changed = Object.entries(store.state.kills ?? {}).filter(
      ([page, kills]) => kills !== before[page],
    );
    expect(changed).toEqual([["101", [killOf(10_000)]]]);
  });

  it("fit into one transaction, however long the names", () => {
    const names = { framework: "f".repeat(128), node: "n".repeat(253), graceMs: 86_400_000 };
    const kills = [...many(1000, names).values()].map((kill) => ({
      ...kill,
      taskId: kill.taskId.padEnd(200, "x"),
      reason: "killed by its framework",
    }));
    expect(new Written().want(byTask(kills))).toBe(2);
  });
});

import { MasterLiveness, questionTerm } from "./master-liveness";

const patienceMs = 700;

function liveness(): MasterLiveness {
  return new MasterLiveness(patienceMs, () => 0.5);
}

/** A heartbeat every 100 ms; returns when the first one does not count. */
function boundUntil(
  master: MasterLiveness,
  fromMs: number,
  firstRound: number,
): number | undefined {
  for (let beat = 0; beat < 100; beat++) {
    const atMs = fromMs + beat * 100;
    if (!master.judge("m", { term: 3, round: firstRound + beat }, atMs).counts) return atMs;
  }
  return undefined;
}

describe("a master's heartbeats", () => {
  it("count only for a while if the master does not answer", () => {
    expect(boundUntil(liveness(), 1000, 1)).toBe(1000 + patienceMs);
  });

  it("count on if the master answers, until it is silent", () => {
    const master = liveness();
    master.judge("m", { term: 3, round: 1 }, 0);
    const { ask } = master.judge("m", { term: 3, round: 2 }, 100);
    expect(ask).toEqual({ kind: "heartbeat", term: questionTerm, round: 2 ** 47 });
    master.answered("m", { term: 3, round: 2 ** 47 });
    expect(boundUntil(master, 200, 3)).toBeUndefined();
    const laterMs = 200 + 99 * 100 + patienceMs;
    expect(boundUntil(master, laterMs, 1000)).toBe(laterMs + patienceMs);
  });

  it.each([
    ["of another", "x", 3, 2 ** 47],
    ["of another term", "m", 2, 2 ** 47],
    ["to another question", "m", 3, 7],
  ])("prove nothing by an answer %s", (_, name, term, round) => {
    const master = liveness();
    master.judge("m", { term: 3, round: 1 }, 0);
    master.answered(name, { term, round });
    expect(boundUntil(master, 100, 2)).toBe(patienceMs);
  });

  it("do not count if they are older than the last, or the same", () => {
    const master = liveness();
    expect(master.judge("m", { term: 3, round: 5 }, 0).counts).toBe(true);
    for (const round of [5, 4])
      expect(master.judge("m", { term: 3, round }, 10).counts).toBe(false);
  });
});

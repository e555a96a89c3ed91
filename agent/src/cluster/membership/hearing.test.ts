import { Hearing } from "./hearing";

const options = { probeIntervalMs: 500, suspicionMultiplier: 5, deafHoldMs: 45_000 };

function hearing(more: Partial<typeof options> = {}): Hearing {
  const made = new Hearing({ ...options, ...more });
  made.start(0);
  return made;
}

describe("a node that hears nobody", () => {
  it("declares nobody dead after three silent intervals, until deafHoldMs is over", () => {
    const node = hearing();
    expect(node.judgesAtMs(1500, 3)).toBe(-Infinity);
    expect(node.judgesAtMs(1501, 3)).toBe(1500 + 45_000);
    expect(node.judgesAtMs(40_000, 3)).toBe(1500 + 45_000);
  });

  it("declares deaths again once the others had time to refute", () => {
    const node = hearing();
    node.heard(30_000);
    expect(node.judgesAtMs(30_000, 3)).toBe(30_000 + 5 * 500);
    node.heard(30_400);
    expect(node.judgesAtMs(30_400, 3)).toBe(30_000 + 5 * 500);
  });

  it("declares deaths as usual if it knows at most two others", () => {
    expect(hearing().judgesAtMs(30_000, 2)).toBe(-Infinity);
  });

  it("declares deaths as usual if deafHoldMs is 0", () => {
    expect(hearing({ deafHoldMs: 0 }).judgesAtMs(30_000, 9)).toBe(-Infinity);
  });
});

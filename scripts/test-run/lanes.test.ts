import { laneCount } from "./lanes";

// Whoever runs the tests may have set the variable, and `undefined` would read it.
beforeAll(() => {
  delete process.env["COVEY_TEST_LANES"];
});

describe("the lanes of real tests", () => {
  it.each([
    ["2", 8, 2],
    [undefined, 2, 3],
    ["", 1, 2],
    [undefined, 64, 8],
  ])("with COVEY_TEST_LANES=%s on %i processors are %i", (asked, processors, lanes) => {
    expect(laneCount(asked, processors)).toBe(lanes);
  });

  it.each(["0", "1.5", "two"])("cannot be '%s', which is named", (asked) => {
    expect(() => laneCount(asked, 2)).toThrow(
      `COVEY_TEST_LANES is '${asked}': it must be a whole number, 1 or above`,
    );
  });
});

import { applyChange, emptyDesiredState, type DesiredState } from "../desired-state";
import { readCopy } from "../stored/state";
import { isRevoked, revoking } from "./revocation";

const revoke = (state: DesiredState, name: string, atMs: number) =>
  revoking(state, { name, atMs }).reduce(applyChange, state);

it("refuses the earlier certificates of one name, also from a voter's copy", () => {
  const state = readCopy(JSON.parse(JSON.stringify(revoke(emptyDesiredState, "a", 5000))));
  const shown = [
    ["a", 4000],
    ["a", 5000],
    ["b", 4000],
    ["constructor", 0],
  ] as const;
  expect(shown.map((one) => isRevoked(state ?? {}, one[0], one[1]))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

it("gives no certificate back for a deploy whose clock is behind", () => {
  expect(isRevoked(revoke(revoke(emptyDesiredState, "a", 5000), "a", 1000), "a", 4000)).toBe(true);
});

it("keeps the latest thousand", () => {
  let state = emptyDesiredState;
  for (let number = 1; number <= 1002; number++) state = revoke(state, `n${number}`, number);
  expect(Object.keys(state.revoked ?? {})).toHaveLength(1000);
  expect(["n2", "n3"].map((name) => isRevoked(state, name, 0))).toEqual([false, true]);
});

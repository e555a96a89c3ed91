import { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import { SeededRun } from "../seeded-run";
import { badDays, mishapOf } from "./kinds";
import { firstShop } from "./shop";

const kindsOf = (env: NodeJS.ProcessEnv) => new SeededRun(badDays, env).steps.map(([, one]) => one);
const all = Object.keys(badDays.kinds);

it("has 40 mishaps in a whole run, among them every kind", () => {
  expect(kindsOf({})).toHaveLength(40);
  expect(new Set(kindsOf({ COVEY_SEED: "7" }))).toEqual(new Set(all));
});

it("takes the named kinds in turn, and tells how to repeat them", () => {
  const env = { COVEY_SEED: "3", COVEY_KINDS: "kill,full disk", COVEY_MISHAPS: "3" };
  expect(kindsOf(env)).toEqual(["kill", "full disk", "kill"]);
  expect(new SeededRun(badDays, env).repetitionOf(2)).toBe(
    "repeat it with: COVEY_SEED=3 COVEY_MISHAPS=2 COVEY_KINDS='kill,full disk' npm run test:long -- bad-days",
  );
  expect(() => kindsOf({ COVEY_KINDS: "flood" })).toThrow("there is no kind 'flood'; there are: ");
});

it.each(all)("combines '%s' with an edit, and keeps three servers", (kind) => {
  for (let seed = 0; seed < 20; seed++) {
    const { wishes } = mishapOf(kind, firstShop, new SeededRandom(seed));
    const after = wishes.reduce((shop, { change }) => change(shop), firstShop);
    const { servers } = firstShop;
    expect({ ...after, servers, staging: undefined }).not.toEqual(firstShop);
    expect(new Set(Object.values(after.servers)).size).toBe(3);
  }
});

import { silentLog } from "../../../../test/fakes/silent-log";
import type { ConsulCall } from "../http";
import { restAfter, watchPrefix } from "./watch";

test("an idle watch asks anew before any Consul cuts it: some end every answer after 30 s", async () => {
  const over = new AbortController();
  const waits: (string | undefined)[] = [];
  const call: ConsulCall = ({ query }) => {
    waits.push(query?.["wait"]);
    if (waits.length === 3) over.abort();
    return Promise.resolve({ status: 200, index: 7, text: "[]" });
  };
  const answers: number[] = [];
  await watchPrefix(
    { call, address: "http://127.0.0.1:1", path: "/v1/kv/covey/", query: () => ({}) },
    { onAnswer: ({ index }) => answers.push(index), log: silentLog, signal: over.signal },
  );
  expect(answers).toEqual([7]);
  const [first, ...others] = waits;
  expect(first).toBeUndefined();
  expect(others).toHaveLength(2);
  for (const wait of others) {
    const seconds = Number(/^(\d+)s$/.exec(wait ?? "")?.[1]);
    // Consul adds up to a sixteenth.
    expect(seconds * (17 / 16)).toBeLessThan(30);
    expect(seconds).toBeGreaterThan(10);
  }
});

test("a reader of a large store rests between answers, two seconds at most; of a small one it does not", () => {
  expect([1, 19, 100, 5000].map(restAfter)).toEqual([0, 0, 900, 2000]);
});

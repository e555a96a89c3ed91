import { AnswerQueue } from "./answer-queue";

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

const after = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms, "answer"));

async function outcomes(calls: readonly Promise<unknown>[]): Promise<unknown[]> {
  const queue = new AnswerQueue(1000);
  const all = Promise.all(calls.map((call) => queue.answerOf(call).catch(String)));
  await jest.runAllTimersAsync();
  return all;
}

it("waits for the last of 100 calls that Docker answers one after the other", async () => {
  const calls = Array.from({ length: 100 }, (_, at) => after((at + 1) * 900));
  expect(new Set(await outcomes(calls))).toEqual(new Set(["answer"]));
});

it("fails all waiting calls when the answers stop", async () => {
  const silent = "Error: no answer within 1 s";
  expect(await outcomes([after(900), after(2000), after(2500)])).toEqual([
    "answer",
    silent,
    silent,
  ]);
});

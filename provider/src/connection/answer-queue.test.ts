import { AnswerQueue } from "./answer-queue";

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

const after = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms, "answer"));

async function outcomes(calls: readonly Promise<unknown>[]): Promise<unknown[]> {
  const all = Promise.all(
    calls.map((call) => AnswerQueue.of("engine").answerOf(call, 1000).catch(String)),
  );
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

it("does not take another engine's answers for progress", async () => {
  const late = AnswerQueue.of("slow").answerOf(after(1500), 1000).catch(String);
  await outcomes([after(900)]);
  expect(await late).toBe("Error: no answer within 1 s");
});

it("ends a call at an interrupt", async () => {
  const interrupt = new AbortController();
  const answer = new AnswerQueue().answerOf(after(500), 1000, interrupt.signal);
  interrupt.abort();
  await expect(answer).rejects.toThrow("it was interrupted");
});

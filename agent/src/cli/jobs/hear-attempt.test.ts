import { sampleAttempt } from "../../../test/samples/jobs";
import { hearAttempt } from "./hear-attempt";

afterEach(() => jest.useRealTimers());

test("a silent stream of a tail is waited for, because it cannot be read again", async () => {
  jest.useFakeTimers();
  async function* stream() {
    yield Buffer.from("one\n");
    await new Promise((resolve) => setTimeout(resolve, 10_000));
    yield Buffer.from("two\n");
  }
  const [logs, shown] = [jest.fn(() => Promise.resolve(stream())), [] as string[]];
  const heard = hearAttempt(
    { logs },
    {
      attempt: sampleAttempt("t.1"),
      query: { tail: 5 },
      hasEnded: () => shown.length > 0,
      left: new AbortController().signal,
      againMs: 1,
      stalledMs: 1000,
      show: (data) => Promise.resolve(void shown.push(String(data))),
    },
  );
  await Promise.all([heard, jest.advanceTimersByTimeAsync(10_000)]);
  expect(shown).toEqual(["one\n", "two\n"]);
  expect(logs).toHaveBeenCalledTimes(1);
});

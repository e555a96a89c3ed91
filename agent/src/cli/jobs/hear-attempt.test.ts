import { sampleAttempt } from "../../../test/samples/jobs";
import { hearAttempt } from "./hear-attempt";

afterEach(() => jest.useRealTimers());

const waits = { againMs: 1, stalledMs: 1000, left: new AbortController().signal };
const noProgress = (): number => 0;

test.each([
  ["it has a tail, which cannot be read again", { tail: 5 }, 0, noProgress],
  ["the attempt has only just ended", {}, 9400, noProgress],
  ["another stream of the run goes on", {}, 0, () => Date.now()],
])("a silent stream is waited for if %s", async (_why, query, endMs, progress) => {
  jest.useFakeTimers({ now: 0 });
  async function* stream() {
    yield Buffer.from("one\n");
    await new Promise((resolve) => setTimeout(resolve, 10_500));
    yield Buffer.from("two\n");
  }
  const [logs, shown] = [jest.fn(() => Promise.resolve(stream())), [] as string[]];
  const heard = hearAttempt(
    { logs },
    {
      ...{ ...waits, attempt: sampleAttempt("t.1"), query, progress },
      tell: (sentence) => void shown.push(sentence),
      hasEnded: () => Date.now() > endMs,
      show: (data) => Promise.resolve(void shown.push(String(data))),
    },
  );
  await Promise.all([heard, jest.advanceTimersByTimeAsync(30_000)]);
  expect(shown).toEqual(["one\n", "two\n"]);
  expect(logs).toHaveBeenCalledTimes(1);
});

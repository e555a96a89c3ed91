import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { sampleAttempt, sampleRun } from "../../../test/samples/jobs";
import { UnreachableError, type LogsQuery, type RunView } from "../../contract/index";
import { RunFollower } from "./follow-run";

const looks = { firstLookMs: 1, longestLookMs: 5 };
const waits = {
  ...looks,
  quietMs: 50,
  giveUpMs: 60_000,
  againMs: 1,
  stalledMs: 20,
  lateOutputMs: 100,
};
const attempt = sampleAttempt("t.1");
const running = sampleRun("ingest", "r1", { attempts: [attempt] });
const ended = sampleRun("ingest", "r1", {
  state: "succeeded",
  attempts: [{ ...attempt, state: "TASK_FINISHED" }],
});

interface Cluster {
  /** Each look takes the next; the last one stays. */
  readonly looks: (RunView | Error)[];
  /** A node's streams of output, in order. The last one stays. An Error breaks a stream. */
  readonly streams: (string | Error | Promise<never>)[][];
}

/** Follows the run, and returns what was shown and told. */
async function follow(
  { looks, streams }: Cluster,
  lateOutputMs = waits.lateOutputMs,
  read = () => Promise.resolve(),
) {
  const seen = { shown: "", told: [] as string[], queries: [] as LogsQuery[] };
  const next = <T>(all: T[]): T => (all.length > 1 ? all.shift()! : all[0]!);
  const client = {
    findRun: async (_job: string, _run: string, { signal }: { signal?: AbortSignal } = {}) => {
      const look = next(looks);
      if (!(look instanceof Error)) return look;
      // The real client goes on asking until its deadline.
      if (signal?.aborted === false) await once(signal, "abort");
      throw look;
    },
    whyJob: (job: string) =>
      Promise.resolve({ job, run: "r0", summary: "run r0 runs on n1", refusals: [] }),
    logs: (_: string, query: LogsQuery) => {
      seen.queries.push(query);
      return Promise.resolve(say(next(streams)));
    },
  };
  const follower = new RunFollower(
    client,
    running,
    {
      streams: ["both"],
      show: (_, data) => {
        seen.shown += Buffer.from(data).toString();
        return read();
      },
      tell: (sentence) => seen.told.push(sentence),
    },
    { ...waits, lateOutputMs },
  );
  const run = await follower.untilEnd();
  return { ...seen, run };
}

async function* say(words: readonly (string | Error | Promise<never>)[]) {
  for (const word of words) {
    if (word instanceof Error) throw word;
    yield Buffer.from(await word);
  }
}

test("output is complete, and nothing comes twice, across a broken connection", async () => {
  const broken = new Error("aborted");
  const seen = await follow({
    looks: [running, running, ended],
    streams: [
      ["one\ntw", broken],
      ["o", broken],
      ["one\n", "two\nthree", "\n"],
    ],
  });
  expect(seen).toMatchObject({ shown: "one\ntwo\nthree\n", told: [], run: ended });
  expect(seen.queries).toHaveLength(3);
});

test.each([
  ["breaks", new Error("aborted")],
  ["stalls", new Promise<never>(() => undefined)],
])("a long output is complete if its stream %s", async (_how, end) => {
  const start = "x".repeat(2_000_000);
  const seen = await follow({ looks: [ended], streams: [[start, end], [`${start}end`]] }, 60_000);
  expect([seen.shown.length, seen.shown.slice(-4), seen.told]).toEqual([2_000_003, "xend", []]);
});

const broken = new Error("aborted");
const gap: unknown = expect.stringContaining("attempt 1 may have a gap here");

test.each([
  ["a longer rest", [["one\n", broken], ["two\nthree\n"]], "one\nlast\n"],
  ["a shorter rest", [["one\n", broken], ["3\n"]], "one\nlast\n"],
  ["a stall", [["one\n", new Promise<never>(() => undefined)], ["3\n"]], "one\nlast\n"],
  ["a break amid a line", [["one\ntw", broken], ["3\n"]], "one\ntw\nlast\n"],
])(
  "output whose start the node has dropped names the gap and reaches its last line: %s",
  async (_case, before, shown) => {
    const seen = await follow({ looks: [ended], streams: [...before, ["last\n"]] }, 60_000);
    expect(seen).toMatchObject({ shown, told: [gap] });
    expect(seen.queries.map(({ tail }) => tail)).toEqual([undefined, undefined, 1000]);
  },
);

test("output that its node has lost is named", async () => {
  const seen = await follow({ looks: [ended], streams: [["one\n", new Error("it has gone")]] });
  expect(seen).toMatchObject({
    shown: "one\n",
    told: ["the output of attempt 1 cannot be shown: it has gone"],
    run: ended,
  });
});

test("a node that died with the connection open holds up no end", async () => {
  const never = new Promise<never>(() => undefined);
  expect(await follow({ looks: [ended], streams: [["one\n", never]] })).toMatchObject({
    shown: "one\n",
    told: [expect.stringContaining("may be incomplete")],
    run: ended,
  });
});

test("a reader that takes its time, such as a pager, gets all output without a warning", async () => {
  const slowly = () => sleep(3 * waits.lateOutputMs);
  const seen = await follow({ looks: [ended], streams: [["one\n", "two\n"]] }, undefined, slowly);
  expect(seen).toMatchObject({ shown: "one\ntwo\n", told: [] });
});

test("a cluster that does not answer for long is mentioned, and waited for", async () => {
  const silent = new UnreachableError([]);
  const seen = await follow({ looks: [silent, ended], streams: [["one\n"]] });
  expect(seen.told).toEqual([expect.stringMatching(/^no agent .*The run goes on without/)]);
  expect(seen.run).toEqual(ended);
});

test("a run stands still for a reason, which is told once", async () => {
  const waiting = sampleRun("ingest", "r1", { state: "waiting" });
  const seen = await follow({
    looks: [...Array.from({ length: 9 }, () => waiting), running, ended],
    streams: [[]],
  });
  expect(seen.told).toEqual(["run r1 waits: run r0 runs on n1"]);
});

test("a run that the cluster has forgotten ends with the reason", async () => {
  const gone = undefined as unknown as RunView;
  await expect(follow({ looks: [gone], streams: [[]] })).rejects.toThrow(
    "the cluster does not know run r1",
  );
});

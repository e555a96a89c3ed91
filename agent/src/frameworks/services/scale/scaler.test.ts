import { SeededRandom } from "../../../../test/fakes/seeded-random";
import { taskSpec } from "../../../../test/samples/specs";
import { launched } from "../state/instance";
import { readRows } from "../traffic/counters";
import { Rates, readReport, withStreams } from "./figures";
import { Scaler, streamsEndWithinMs } from "./scaler";
import { StandIns } from "./stand-ins";

const byRequests = {
  min: 2,
  max: 20,
  on: { kind: "requests", each: 50 },
  downAfterMs: 30_000,
} as const;
const byReport = { ...byRequests, min: 0, on: { kind: "report", each: 1 } } as const;

/** The wish after each of these loads, one a second. */
function wishes(scaler: Scaler, loads: readonly number[]): number[] {
  return loads.map((load, second) => (scaler.take({ load }, second * 1000), scaler.wish));
}
const times = (count: number, load: number): number[] => Array.from({ length: count }, () => load);

describe("the wish", () => {
  it("grows in the first second of a fivefold load, and follows its mean", () => {
    expect(wishes(new Scaler(byRequests), [...times(6, 100), ...times(6, 500)]).slice(5)).toEqual([
      2, 4, 5, 6, 8, 8, 10,
    ]);
  });

  it("bears a tenth more requests, but takes a report exactly", () => {
    expect(wishes(new Scaler(byRequests), [...times(6, 500), ...times(60, 550)]).at(-1)).toBe(10);
    expect(wishes(new Scaler(byReport), [10, 11])).toEqual([10, 11]);
  });

  it("shrinks to the highest need of `downAfterMs`", () => {
    const all = wishes(new Scaler(byReport), [9, ...times(9, 4), ...times(40, 0)]);
    expect([all[30], all[31], all[39], all[40]]).toEqual([9, 4, 4, 0]);
  });

  it("keeps instances for their streams, but adds none, and not for ever", () => {
    const scaler = new Scaler(byReport);
    const after = (nowMs: number, load: number, streaming: number): number => (
      scaler.take({ load, streaming }, nowMs),
      scaler.wish
    );
    const endMs = 30_000 + streamsEndWithinMs;
    expect([
      after(0, 5, 9),
      after(31_000, 0, 3),
      after(32_000, 0, 4),
      after(endMs, 0, 3),
      after(endMs + 1, 0, 3),
    ]).toEqual([5, 3, 3, 3, 0]);
  });

  it("keeps its bounds, and does not shrink within `downAfterMs` of a gap", () => {
    for (let seed = 0; seed < 200; seed++) {
      const [random, scaler] = [new SeededRandom(seed), new Scaler(byRequests)];
      let held = { wish: 0, untilMs: 0 };
      for (let nowMs = 0; nowMs < 200_000; nowMs += 1000) {
        const [before, load] = [scaler.wish, random.pick([0, 0, 0, 300, 1e9])];
        const reading = random.chance(0.05)
          ? { load: random.chance(0.5) ? load : undefined, gap: "silent" }
          : { load };
        scaler.take(reading, nowMs);
        if ("gap" in reading) held = { wish: before, untilMs: nowMs + 30_000 };
        const least = nowMs <= held.untilMs ? held.wish : 2;
        expect([seed, scaler.wish >= least && scaler.wish <= 20]).toEqual([seed, true]);
      }
    }
  });
});

it("an instance that its health check has killed counts until its replacement does", () => {
  const at = (nowMs: number) => launched(taskSpec(`web.${nowMs}`), "n1", nowMs);
  const [killed, stopped, older, replacement] = [at(0), at(1), at(2), at(3000)];
  const standIns = new StandIns();
  const beside = (nowMs: number, ...all: (typeof killed)[]): number[] =>
    standIns.beside(new Map(all.map((one) => [one, 0.9])), nowMs);
  expect(beside(2000, killed, stopped)).toEqual([]);
  killed.failedCheck = true;
  expect(beside(4000, older)).toEqual([0.9]);
  expect(beside(6000, older, replacement)).toEqual([]);
  older.failedCheck = true;
  expect([beside(8000, replacement), beside(200_000, replacement)]).toEqual([[0.9], []]);
});

describe("figures", () => {
  it.each([
    ["nothing open", ["0,0,0"], false],
    ["a silent stream", ["1,0,0"], true],
    ["a stream beside short requests", ["1,50,40"], true],
    ["slow requests", ["30,10,8000"], true],
    ["fewer than its usual short requests", ["70,1000,100"], false],
    ["as many, and a stream at another load balancer", ["80,1000,100", "1,0,0"], true],
  ])("tells whether a server with %s may have streams", (_what, rows, has) => {
    const lines = [
      "# pxname,svname,addr,scur,rate,rtime,stot",
      ...rows.map((row) => `shop.http.roundrobin,shop-1,10.0.0.3:31004,${row},0`),
      "shop.http.roundrobin,BACKEND,,99,0,0,0",
    ];
    const open = readRows(lines.join("\n"));
    expect(withStreams(open)).toEqual(has ? ["10.0.0.3:31004"] : []);
  });

  it.each([
    ["7\n", { load: 7, idle: [] }],
    ['{"load":0.5,"idle":["10.0.0.3"],"other":1}', { load: 0.5, idle: ["10.0.0.3"] }],
  ])("reads the report %j", (text, report) => {
    expect(readReport(text)).toEqual(report);
  });

  it.each([
    "",
    "-1",
    "NaN",
    "1e999",
    "null",
    "true",
    "[3]",
    '"3"',
    "7 messages",
    '{"load":1,"idle":[1]}',
  ])("refuses the report %j", (text) => {
    expect(() => readReport(text)).toThrow("must give a number");
  });

  it("takes no rate from a counter that is new, or has restarted", () => {
    const rates = new Rates();
    expect([100, 300, 50, 150].map((total, index) => rates.of("a", total, index * 2000))).toEqual([
      undefined,
      100,
      undefined,
      50,
    ]);
  });
});

import type { RunView } from "../../agent/src/contract/index";
import type { Picture } from "./picture";
import type { Line, Start, Testimony } from "./witness";
import { breaches, workloadComplaints, type WorkloadPicture } from "./workload-judge";

interface Case extends WorkloadPicture {
  readonly tasks: readonly string[];
  readonly starts: readonly Start[];
  readonly lines: readonly Line[];
  readonly answers: readonly string[];
  readonly wishes: readonly number[];
}

function start(job: string, second: number, attempt = 1): Start {
  return { job, timeMs: second * 1000, task: `${job}.${second}.${attempt}` };
}

function run(job: string, second: number, changes: Partial<RunView> = {}): RunView {
  const attempts = [{ task: start(job, second).task }];
  const times = { nominalMs: second * 1000, endedMs: second * 1000 + 3000 };
  const done = { job, id: `r${second}`, state: "succeeded", message: "", attempts, ...times };
  return { ...done, ...changes } as RunView;
}

const skipped = (from: number, until: number): RunView =>
  run("tick", from, { state: "skipped", untilMs: until * 1000, attempts: [] });
const volume = (member: object): Case["volume"] =>
  ({ members: [member] }) as unknown as Case["volume"];
const calls = (count: number, ...targets: string[]): string[] =>
  Array.from({ length: count }, (_, index) => targets[index % targets.length] ?? "");

/** `tick` succeeded at 10 s, failed at 20 s, skipped 30 s and 40 s, and succeeded after the healing. */
const good: Case = {
  sinceMs: 1000,
  healedMs: 45_000,
  ticks: [
    run("tick", 60, { state: "running", endedMs: undefined }),
    run("tick", 50),
    skipped(30, 40),
    run("tick", 20, { state: "failed" }),
    run("tick", 10),
  ],
  tocks: [run("tock", 50), run("tock", 10)],
  starts: [10, 50].flatMap((second) => [start("tick", second), start("tock", second)]),
  volume: volume({ state: "claimed" }),
  // Line 2 was never confirmed, and line 4 only after the file was read.
  journal: "000001 a\n000002 a\n000003 b\n",
  lines: [1, 3, 4].map((number) => ({ number, writer: number === 1 ? "a" : "b" })),
  linesAtHealing: 1,
  linesAtReading: 2,
  tasks: ["web.1", "web.2", "caller.1", "elastic.1", "elastic.2", "elastic.3"],
  answers: ["failed", "web.0", ...calls(40, "web.1", "web.2")],
  load: 21,
  wishes: [2, 5, 3],
};

function judged(changes: Partial<Case>): readonly string[] {
  const all = { ...good, ...changes };
  const tasks = all.tasks.map((id) => ({ id, service: id.split(".")[0], state: "TASK_RUNNING" }));
  const heard: Testimony = {
    starts: new Map(all.starts.map((one, index) => [String(index), one])),
    lines: all.lines,
    calls: new Map([["caller.1", all.answers]]),
  };
  const picture = { hosts: [], services: [], tasks } as unknown as Picture;
  return [...breaches(heard, all.wishes), ...workloadComplaints(picture, all, heard)];
}

const alsoStarted = (one: Start): Partial<Case> => ({ starts: [...good.starts, one] });
const alsoTock = (one: RunView): Partial<Case> => ({ tocks: [...good.tocks, one] });
const tickAt20 = (...runs: RunView[]): Partial<Case> => ({
  ticks: [...good.ticks.filter(({ id }) => id !== "r20"), ...runs],
});

describe("the judge of the workloads", () => {
  it.each<[string, Partial<Case>]>([
    ["failed and skipped runs, unconfirmed lines, and calls that failed earlier", {}],
    ["a failed run that has started", alsoStarted(start("tick", 20))],
    ["times that the jobs may have forgotten", { sinceMs: 20_000, ...tickAt20() }],
    ["a line that is being written", { journal: `${good.journal}0000` }],
  ])("accepts %s", (_, changes) => {
    expect(judged(changes)).toEqual([]);
  });

  it.each<[string, Partial<Case>, RegExp]>([
    ["a second attempt for a time", alsoStarted(start("tick", 10, 2)), /tick ran twice .*:10/],
    ["a container that started twice", alsoStarted(start("tock", 10)), /tock ran twice/],
    ["a time without a record", tickAt20(), /tick for .*:20.* has 0 records, not 1/],
    ["a time with two records", tickAt20(skipped(20, 30)), /tick for .*:30.* has 2 records/],
    ["a skipped time that ran", alsoStarted(start("tick", 40)), /tick.40.1, which no record has/],
    ["a success that never ran", { starts: good.starts.slice(1) }, /tick .* never ran/],
    [
      "a run that never ends",
      tickAt20(run("tick", 20, { state: "unknown", endedMs: undefined })),
      /has not ended: r20 unknown/,
    ],
    ["a lost round", { tocks: [run("tock", 50)] }, /tock for .*:10.* has 0 records, not 1/],
    ["a repeated round", alsoTock(run("tock", 10)), /tock for .*:10.* has 2 records/],
    ["a step after a failure", alsoTock(run("tock", 20)), /tock .* has 1 records, not 0/],
    ["a step without a record", alsoStarted(start("tock", 20)), /tock.20.1, which no record has/],
    ["jobs that stand still", { healedMs: 55_000 }, /no round .* since the healing/],
    ["a lost line", { journal: "000001 a\n000002 a\n" }, /lacks 1 confirmed lines, first line 3/],
    ["an empty volume", { journal: "" }, /lacks 2 confirmed lines/],
    ["another copy", { journal: "000001 a\n000002 a\n000003 c\n" }, /lacks 1 confirmed/],
    ["two writers of one file", { journal: `${good.journal}000003 a\n` }, /line 4 .* number 3/],
    [
      "two writers of two copies",
      { lines: [...good.lines, { number: 3, writer: "a" }] },
      /line 3 was confirmed by b and by a/,
    ],
    ["a writer that stands still", { linesAtHealing: 2 }, /no line was written/],
    ["a volume that is stuck", { volume: volume({ state: "moving" }) }, /volume is moving/],
    ["a silent client", { answers: [] }, /last 0 of 0 calls of caller.1/],
    ["a link that fails", { answers: [...good.answers, "failed", "web.1"] }, /last 1 of 44/],
    ["a link to an old task", { answers: calls(99, "web.0", "web.1", "web.2") }, /last 2 of 99/],
    ["a link that misses a task", { answers: calls(40, "web.1") }, /never leads to web.2/],
    ["a wish above max", { wishes: [6] }, /wanted 6 instances, not 2 to 5/],
    ["a wish below min", { wishes: [1] }, /wanted 1 instances/],
    ["a service that does not grow", { load: 70 }, /3 tasks at a load of 70, not 5/],
    ["a service that does not shrink", { load: 0 }, /3 tasks at a load of 0, not 2/],
  ])("finds %s", (_, changes, said) => {
    expect(judged(changes)).toEqual([expect.stringMatching(said)]);
  });
});

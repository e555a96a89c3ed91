import { needingAttention, underWay } from "./concerns";

const nowMs = 1_000_000;
const node = { status: "alive", attached: true };
const service = { phase: "running", healthy: 2, updated: 2 };
const job = { open: 0, failures: 0, paused: false, results: [] };

/** The lists have only the fields that matter here. */
function concerns(cluster: Record<string, unknown>): string[] {
  const whole = {
    problems: [],
    nodes: [],
    services: [],
    jobs: [],
    volumes: [],
    ...cluster,
  } as never;
  return underWay(whole, nowMs).map(({ name, label }) => `${name}: ${label}`);
}

it("has none for what is well, at work, or at rest on purpose", () => {
  const cluster = {
    nodes: [
      { ...node, name: "n1" },
      { name: "n2", status: "left" },
    ],
    services: [{ ...service, spec: { name: "off", instances: 0 } }],
    jobs: [
      { ...job, spec: { name: "paused" }, paused: true },
      { ...job, spec: { name: "busy" }, open: 1, last: { state: "running", nominalMs: 0 } },
    ],
  };
  expect(concerns(cluster)).toEqual([]);
});

it("shows what waits before what goes on, and leaves what is broken to the master", () => {
  const spec = (name: string): object => ({ name, instances: 2, sizeMiB: 100 });
  const cluster = {
    nodes: [
      { name: "n1", status: "dead" },
      { ...node, name: "n2", draining: true },
    ],
    services: [
      { ...service, spec: spec("rolls"), phase: "deploying" },
      { ...service, spec: spec("asks"), canary: { state: "waits" } },
      { ...service, spec: spec("stuck"), phase: "unplaceable", problem: "no room" },
    ],
    volumes: [{ spec: spec("data"), members: [{ state: "claimed", usedMiB: 95 }] }],
  };
  expect(concerns(cluster)).toEqual(["n2: Drained", "asks: Canary", "rolls: Deploying"]);
});

it("calls a run late after a minute of waiting, unless it is a backfill", () => {
  const waiting = (name: string, cause: string, forMs: number): object => ({
    ...job,
    spec: { name },
    open: 1,
    last: { state: "waiting", cause, nominalMs: nowMs - forMs },
  });
  const jobs = [
    waiting("late", "schedule", 61_000),
    waiting("fresh", "schedule", 5000),
    waiting("past", "backfill", 900_000),
  ];
  expect(concerns({ jobs })).toEqual(["late: Late"]);
});

it("shows each problem of the master's list, a cause before its effect, and nothing twice", () => {
  const problems = [
    { kind: "service", name: "web", cause: "not-ready", severity: "warning", message: "" },
    { kind: "volume", name: "data", cause: "backup-fails", severity: "error", message: "" },
    { kind: "node", name: "n1", cause: "lost", severity: "error", message: "" },
  ] as const;
  expect(needingAttention(problems).map(({ name, label }) => `${name}: ${label}`)).toEqual([
    "n1: Lost",
    "data: Backup fails",
    "web: Not ready",
  ]);
  const services = [{ ...service, spec: { name: "web" }, phase: "deploying" }];
  expect(concerns({ problems, services })).toEqual([]);
});

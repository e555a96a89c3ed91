import { silentLog } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { taskStatus } from "../../../test/samples/specs";
import type { NodeCheckResult } from "../../model/node/self-test";
import type { TaskReason } from "../../model/task/task";
import { SelfTest } from "./self-test";

const minuteMs = 60_000;
let clock: VirtualClock;
let selfTest: SelfTest;
let machine: { rules: string | undefined; runs: number; status: () => NodeCheckResult["status"] };
let networks: string;
let nodesHere: number;
let looks: number;
let reports: number[];
let others: NodeCheckResult[];

beforeEach(async () => {
  clock = new VirtualClock();
  machine = { rules: "", runs: 0, status: () => "ok" };
  networks = "";
  [nodesHere, looks] = [1, 0];
  reports = [];
  others = [];
  const run = (): NodeCheckResult[] => {
    machine.runs += 1;
    return [{ check: "inbound", status: machine.status(), message: "" }];
  };
  selfTest = new SelfTest({
    clock,
    log: silentLog,
    fingerprint: () => Promise.resolve(machine.rules).finally(() => (looks += 1)),
    nodesHere: () => nodesHere,
    otherNetworks: () => networks,
    container: { run: () => Promise.resolve().then(run), canTestMore: () => false },
    peers: { results: [], check: () => Promise.resolve() },
    others: () => others,
    changed: () => reports.push(selfTest.failures.length),
  });
  selfTest.start();
  await clock.advanceSettled(minuteMs);
});

function failTask(reason: TaskReason): void {
  selfTest.heard({ ...taskStatus("web.1", "n1", "TASK_FAILED"), reason });
}

test("an idle node tests once after its start, and then once an hour", async () => {
  expect(machine.runs).toBe(1);
  await clock.advanceSettled(150 * minuteMs);
  expect([machine.runs, reports]).toEqual([3, []]);
});

test.each([5, 50, 500])(
  "%i nodes on one machine list its rules as often as five",
  async (count) => {
    [nodesHere, looks] = [count, 0];
    await clock.advanceSettled(50 * minuteMs);
    expect(looks * count).toBe(5 * 4 * 50);
  },
);

test("rules that cannot be listed in time are no change", async () => {
  for (const rules of [undefined, "", undefined, ""]) {
    machine.rules = rules;
    await clock.advanceSettled(minuteMs);
  }
  expect(machine.runs).toBe(1);
});

test.each([5, 50, 500])(
  "%i nodes on an overloaded machine retry no more than five",
  async (count) => {
    nodesHere = count;
    machine.status = () => {
      throw new Error("Docker did not answer");
    };
    await clock.advanceSettled(2000 * minuteMs);
    expect(machine.runs).toBeGreaterThan(4);
    expect(machine.runs * count).toBeLessThan(5 * 1000 * 1.5);
  },
);

test("a failed task brings a test soon, however many nodes share the machine", async () => {
  nodesHere = 500;
  failTask("container-start-failed");
  await clock.advanceSettled(30_000);
  expect(machine.runs).toBe(2);
});

test("changed rules bring a test, and a repair that changes nothing is noticed too", async () => {
  Object.assign(machine, { rules: "drop", status: () => "error" });
  await clock.advanceSettled(15_000);
  expect(reports).toEqual([1]);
  await clock.advanceSettled(30 * minuteMs);
  machine.status = () => "ok";
  await clock.advanceSettled(135_000);
  expect(reports).toEqual([1, 0]);
});

test("an unknown file of Consul is a problem without waiting for the next test", async () => {
  others = [{ check: "consul", status: "warning", message: "unknown form" }];
  await clock.advanceSettled(minuteMs);
  expect([machine.runs, selfTest.failures]).toEqual([1, others]);
});

test("a broken tunnel is one problem, and its repair leaves none", async () => {
  others = [{ check: "encryption", status: "error", message: "closed" }];
  Object.assign(machine, { rules: "drop", status: () => "error" });
  await clock.advanceSettled(10 * minuteMs);
  expect(selfTest.failures).toEqual(others);
  others = [];
  machine.status = () => "ok";
  await clock.advanceSettled(3 * minuteMs);
  expect(reports).toEqual([1, 0]);
});

test("a check that fails once is no problem", async () => {
  Object.assign(machine, { rules: "reload", status: () => (machine.runs === 2 ? "error" : "ok") });
  await clock.advanceSettled(minuteMs);
  expect([machine.runs, reports]).toEqual([3, []]);
});

test("a test without a verdict neither raises a problem nor ends one", async () => {
  const slow = (): never => {
    throw new Error("Docker did not answer");
  };
  for (const [status, expected] of [
    [slow, []],
    [() => "error", [1]],
    [slow, [1]],
  ] as const) {
    Object.assign(machine, { rules: "other", status });
    await clock.advanceSettled(5 * minuteMs);
    expect(reports).toEqual(expected);
  }
});

test("tests that never come to a verdict are a warning", async () => {
  machine.rules = "other";
  machine.status = () => {
    throw new Error("read-only file system");
  };
  await clock.advanceSettled(15 * minuteMs);
  expect(selfTest.failures).toMatchObject([{ check: "start", status: "warning" }]);
});

describe("while Docker creates networks", () => {
  async function createNetworks(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second += 5) {
      machine.rules = networks = `${networks}+`;
      await clock.advanceSettled(5000);
    }
  }

  test("a node tests once, after the last", async () => {
    await createNetworks(180);
    expect(machine.runs).toBe(1);
    await clock.advanceSettled(minuteMs);
    expect(machine.runs).toBe(2);
  });

  test("a node that is asked tests at once", async () => {
    await createNetworks(60);
    await selfTest.ask(false);
    expect(machine.runs).toBe(2);
  });

  test("a node finds a fault within 10 minutes, even if that never ends", async () => {
    machine.status = () => "error";
    await createNetworks(600);
    expect(reports).toEqual([1]);
  });
});

test("rules that keep changing bring two tests a minute", async () => {
  for (let second = 0; second < 600; second += 5) {
    machine.rules = String(second);
    await clock.advanceSettled(5000);
  }
  expect(machine.runs).toBe(1 + 20);
});

test("a crash loop brings few tests, and does not hide a start that fails", async () => {
  for (let second = 0; second < 3600; second += 5) {
    failTask("container-exited");
    await clock.advanceSettled(5000);
  }
  expect(machine.runs).toBe(8);
  machine.status = () => "error";
  failTask("container-start-failed");
  await clock.advanceSettled(15_000);
  expect(reports).toEqual([1]);
});

test("a question tests only a machine that has changed, unless it insists", async () => {
  await selfTest.ask(false);
  expect(machine.runs).toBe(1);
  await selfTest.ask(true);
  expect(machine.runs).toBe(2);
  Object.assign(machine, { rules: "drop", status: () => "error" });
  expect(await selfTest.ask(false)).toMatchObject({
    running: false,
    checks: [{ status: "error" }],
  });
});

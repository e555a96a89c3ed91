import { benchTask, WorkerBench } from "../../../test/benches/worker-bench";
import type { MemoryContainers } from "../../../test/fakes/memory-containers";
import { portReadinessOf } from "../../model/awaited-port";
import type { TaskSpec } from "../../model/task/task";
import type { FoundContainer } from "../../ports/containers";
import type { ContainerSockets, Listener } from "../../ports/prober";

const readiness = portReadinessOf(benchTask("t1"));
const at = (address: string, port = 80): Listener => ({ address, port });

let connections: number;
let readings: number;
let arrivals: () => number;

beforeEach(() => {
  connections = readings = 0;
  arrivals = () => readings;
});

/** Every connection to the task's port succeeds, as behind Docker's proxy. */
async function launched(
  listening: () => Listener[] | undefined,
  more: Partial<TaskSpec> = {},
  { program, ...seen }: Partial<FoundContainer & Pick<MemoryContainers, "program">> = {},
) {
  const bench = new WorkerBench();
  if (program) bench.containers.program = program;
  const sockets: ContainerSockets = {
    count: () => listening() && connections + (listening()?.length ?? 0),
    arrivals: () => arrivals(),
    listeners: () => {
      readings++;
      return Promise.resolve(listening());
    },
  };
  Object.assign(bench.prober, { sockets });
  const look = bench.containers.look.bind(bench.containers);
  bench.containers.look = (id) => look(id).then((found) => found && { ...found, ...seen, pid: 7 });
  await bench.start();
  bench.launch(benchTask("t1", { readiness, ...more }));
  await bench.clock.advanceSettled(15_000);
  return bench;
}

const onlyAt = (address: string): string =>
  `the program listens on port 80 only at ${address}, which clients do not reach: let it listen at 0.0.0.0`;

it.each<[Listener[], TaskSpec["network"], string | undefined]>([
  [[at("0.0.0.0")], "bridge", undefined],
  [[at("127.0.0.1"), at("172.17.0.2")], "bridge", undefined],
  [[at("10.0.0.1")], "host", undefined],
  [[at("127.0.0.11", 40_000)], "bridge", "nothing listens on port 80"],
  [[at("0.0.0.0", 3000), at("::1", 22)], "bridge", "nothing listens on port 80, only on 22, 3000"],
  [[at("0.0.0.0", 22)], "host", "nothing listens on port 80"],
  [[at("127.0.0.1")], "bridge", onlyAt("127.0.0.1")],
  [[at("::1")], "bridge", onlyAt("::1")],
  [[at("172.17.0.1")], "host", onlyAt("172.17.0.1")],
])("the sockets %j on the network %s have the fault: %s", async (sockets, network, fault) => {
  const bench = await launched(() => sockets, { network });
  expect(bench.last("t1")).toMatchObject(
    fault ? { healthy: false, message: `not ready: TCP port 'http': ${fault}` } : { healthy: true },
  );
  expect(bench.catalog.passing("web")).toHaveLength(fault ? 0 : 1);
  expect(bench.prober.journal).toEqual(fault ? [] : ["tcp 10.0.0.1:31000"]);
});

describe("a new instance", () => {
  const busy: Listener = { ...at("0.0.0.0"), waiting: 1 };

  it("is ready when it has accepted its one connection, and a queue is no fault after that", async () => {
    let sockets = [busy];
    const bench = await launched(() => sockets);
    for (sockets of [[busy], [at("0.0.0.0")], [busy]]) await bench.clock.advanceSettled(600_000);
    expect(bench.statuses("t1").map(({ message }) => message.replace(/.*: /, ""))).toEqual([
      "running",
      "the program listens, but accepts no connection",
      "healthy",
    ]);
    expect(bench.prober.journal).toHaveLength(1);
  });

  describe("whose image has a HEALTHCHECK", () => {
    const imageCheck = { command: ["check"], timeoutMs: 1000 };
    const untried = { folderCheck: { scratch: [] } };
    let [exitCode, runs] = [1, 0];

    function withCheck(more: Partial<TaskSpec>): Promise<WorkerBench> {
      [exitCode, runs] = [1, 0];
      const program = () => {
        runs++;
        return Promise.resolve({ exitCode, output: "503" });
      };
      return launched(() => [at("0.0.0.0")], more, { imageCheck, program });
    }

    it("is ready when that has passed once", async () => {
      const bench = await withCheck(untried);
      await bench.clock.advanceSettled(600_000);
      expect(bench.last("t1").message).toContain(
        "the image's HEALTHCHECK ended with exit code 1: 503; if that check is wrong, set readiness: Health.tcp()",
      );
      [exitCode, runs] = [0, 0];
      await bench.clock.advanceSettled(600_000);
      expect([bench.last("t1").healthy, runs]).toEqual([true, 1]);
    });

    it("waits only a minute for it if its version has run before", async () => {
      const bench = await withCheck({});
      expect(bench.last("t1").healthy).toBe(false);
      await bench.clock.advanceSettled(50_000);
      expect(bench.last("t1").healthy).toBe(true);
    });

    it("is ready by the check that the message names", async () => {
      const bench = await withCheck({
        ...untried,
        readiness: { ...readiness!, passive: undefined },
      });
      expect([bench.last("t1").healthy, runs]).toEqual([true, 0]);
    });
  });

  it("is not tried again by the next agent, because it may be busy by then", async () => {
    const bench = await launched(() => [busy], {}, { startedAtMs: 1 });
    expect([bench.last("t1").healthy, bench.prober.journal]).toEqual([true, []]);
  });
});

it("a task is in DNS while it listens, says each new reason once, and is never ended", async () => {
  let sockets: Listener[] = [];
  const bench = await launched(() => sockets);
  for (sockets of [[at("0.0.0.0", 3000)], [at("0.0.0.0")], []])
    await bench.clock.advanceSettled(600_000);
  expect(bench.statuses("t1").map(({ message }) => message.replace(/.*: /, ""))).toEqual([
    "running",
    "nothing listens on port 80",
    "nothing listens on port 80, only on 3000",
    "healthy",
    "nothing listens on port 80",
  ]);
});

describe("an instance with a queue", () => {
  it.each<[string, (seconds: number) => [waiting: number, accepted: number], boolean]>([
    ["that grows while it accepts nothing", (seconds) => [seconds, 0], false],
    ["that is full while it accepts nothing", () => [511, 0], false],
    ["that grows while it works", (seconds) => [seconds, seconds], true],
    ["that stays as long while it works", (seconds) => [9, seconds], true],
    ["that moves once in 50 s", (seconds) => [seconds, Math.floor(seconds / 50)], true],
  ])("%s", async (_, queueAfter, staysReady) => {
    let [waiting, accepted] = [0, 0];
    arrivals = () => waiting + accepted;
    const bench = await launched(() => [{ ...at("0.0.0.0"), ...(waiting > 0 && { waiting }) }]);
    const inDns: number[] = [];
    for (let seconds = 5; seconds <= 300; seconds += 5) {
      [waiting, accepted] = queueAfter(seconds);
      await bench.clock.advanceSettled(5000);
      inDns.push(bench.catalog.passing("web").length);
    }
    expect(new Set(inDns.slice(0, 12))).toEqual(new Set([1]));
    expect(new Set(inDns.slice(25))).toEqual(new Set([staysReady ? 1 : 0]));
    expect(bench.last("t1").message).toMatch(staysReady ? "healthy" : "the program hangs");

    accepted += 1;
    await bench.clock.advanceSettled(4000);
    expect(bench.catalog.passing("web")).toHaveLength(1);
  });
});

it("the costly table is read rarely, and still a port that closes is noticed", async () => {
  let sockets: Listener[] = [];
  const bench = await launched(() => sockets);
  const isReadyAfter = (ms: number) =>
    bench.clock.advanceSettled(ms).then(() => bench.last("t1").healthy);
  expect(readings).toBe(1);
  sockets = [at("0.0.0.0")];
  for (let minute = 0; minute < 10; minute++) {
    connections = minute % 3;
    expect(await isReadyAfter(60_000)).toBe(true);
  }
  // The start has one more, for the queue.
  expect(readings).toBeLessThanOrEqual(13);
  [sockets, connections] = [[], 0];
  expect(await isReadyAfter(4000)).toBe(false);

  // The number of sockets hides both changes.
  connections = 1;
  await bench.clock.advanceSettled(4000);
  [sockets, connections] = [[at("0.0.0.0")], 0];
  expect(await isReadyAfter(2000)).toBe(true);
  [sockets, connections] = [[], 1];
  expect(await isReadyAfter(64_000)).toBe(false);
});

it("an agent that cannot see the sockets connects to the port", async () => {
  const bench = await launched(() => undefined);
  expect(bench.last("t1").healthy).toBe(true);
  expect(bench.prober.journal).toContain("tcp 10.0.0.1:31000");
});

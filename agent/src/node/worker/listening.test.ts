import { benchTask, WorkerBench } from "../../../test/benches/worker-bench";
import { portReadinessOf } from "../../model/awaited-port";
import type { TaskSpec } from "../../model/task/task";
import type { ContainerSockets, Listener } from "../../ports/prober";

const readiness = portReadinessOf(benchTask("t1"));
const at = (address: string, port = 80): Listener => ({ address, port });

let connections: number;
let readings: number;

beforeEach(() => {
  connections = readings = 0;
});

/** Every connection to the task's port succeeds, as behind Docker's proxy. */
async function launched(listening: () => Listener[] | undefined, more: Partial<TaskSpec> = {}) {
  const bench = new WorkerBench();
  const sockets: ContainerSockets = {
    count: () => listening() && connections + (listening()?.length ?? 0),
    listeners: () => {
      readings++;
      return Promise.resolve(listening());
    },
  };
  Object.assign(bench.prober, { sockets });
  const look = bench.containers.look.bind(bench.containers);
  bench.containers.look = (id) => look(id).then((found) => found && { ...found, pid: 7 });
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
  expect(bench.prober.journal).toEqual([]);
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
  expect(readings).toBeLessThanOrEqual(12);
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

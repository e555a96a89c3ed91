import { SeededRandom } from "../../../test/fakes/seeded-random";
import { silentLog } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { taskSpec, taskStatus } from "../../../test/samples/specs";
import { someOf } from "../../../test/share";
import type { Room } from "../../ports/gauges";
import { ShortageWatch } from "./shortage-watch";

type Amounts = Record<"memory" | "mebibytes" | "inodes", number>;

interface Tenant extends Amounts {
  readonly shareMiB: number;
  /** Default: the container's id. */
  readonly taskId?: string;
  isRunning: boolean;
}

const nothing: Amounts = { memory: 0, mebibytes: 0, inodes: 0 };

/** A node whose tasks are numbers. Each task's container has the task's id. */
class Machine {
  readonly clock = new VirtualClock();
  readonly total: Amounts = { memory: 4096, mebibytes: 40_000, inodes: 2_000_000 };
  /** What the system, images and volumes take. */
  readonly others: Amounts = { memory: 500, mebibytes: 8000, inodes: 200_000 };
  readonly tenants = new Map<string, Tenant>();
  readonly messages = new Map<string, string>();
  readonly calls = { looks: 0, counts: 0 };
  largest: string | undefined;
  isAdopted = true;
  failingStops = 0;

  readonly watch = new ShortageWatch({
    node: "n1",
    clock: this.clock,
    log: silentLog,
    gauges: {
      memory: () => this.looked(this.room("memory")),
      heldMemory: (ids) => new Map(ids.map((id) => [id, this.tenants.get(id)?.memory ?? 0])),
      disk: () => this.looked({ mebibytes: this.room("mebibytes"), inodes: this.room("inodes") }),
      ownFiles: () => {
        this.calls.counts++;
        const all = [...this.tenants].map(([id, one]) => ({ taskId: id, ...one, containerId: id }));
        return Promise.resolve(all);
      },
    },
    containers: {
      stop: (id) => {
        if (this.failingStops-- > 0) return Promise.reject(new Error("Docker does not answer"));
        Object.assign(this.tenants.get(id) ?? {}, { isRunning: false, memory: 0 });
        return Promise.resolve();
      },
      remove: (id) => Promise.resolve(void this.tenants.delete(id)),
    },
    tasks: () => (this.isAdopted ? this.records() : undefined),
    fail: (id, message) => this.messages.set(id, message),
    tellLargest: (largest) => (this.largest = largest),
  });

  add(id: string, more: Partial<Tenant>): Tenant {
    const tenant = { ...nothing, shareMiB: 64, isRunning: true, ...more };
    this.tenants.set(id, tenant);
    return tenant;
  }

  room(kind: keyof Amounts): Room {
    const used = [...this.tenants.values()].reduce((sum, one) => sum + one[kind], 0);
    return { total: this.total[kind], free: this.total[kind] - this.others[kind] - used };
  }

  async run(ms: number): Promise<void> {
    this.watch.start();
    await this.clock.advanceSettled(ms);
  }

  private looked<T>(found: T): Promise<T> {
    this.calls.looks++;
    return Promise.resolve(found);
  }

  private records() {
    return [...this.tenants].map(([id, { shareMiB, isRunning }]) => ({
      spec: taskSpec(id, { memMiB: shareMiB, labels: { "covey.service": id } }),
      status: {
        ...taskStatus(id, "n1", isRunning ? "TASK_RUNNING" : "TASK_FAILED"),
        containerId: id,
      },
    }));
  }
}

let machine: Machine;
beforeEach(() => (machine = new Machine()));

it("costs a node with room a few looks a minute, and counts no files", async () => {
  machine.add("web", { memory: 300, mebibytes: 5000 });
  await machine.run(60_000);
  expect(machine.calls.looks).toBeLessThanOrEqual(17);
  expect([machine.calls.counts, machine.messages.size]).toEqual([0, 0]);
});

describe("a node that is short of memory", () => {
  it("ends only the task that is farthest beyond its share, and says what to raise", async () => {
    machine.add("db", { shareMiB: 2048, memory: 2000 });
    machine.add("web", { memory: 900 });
    machine.add("worker", { memory: 600 });
    await machine.run(60_000);
    expect(Object.fromEntries(machine.messages)).toEqual({
      web: "node n1 ran short of memory, and task web was farthest beyond its share: it used 900 MiB, and 64 MiB are reserved. Raise 'memory' of service 'web'",
    });
  });

  it("ends no task whose memory was raised to its use, and none for a small excess", async () => {
    machine.others.memory = 3000;
    machine.add("web", { shareMiB: 900, memory: 900 });
    machine.add("small", { memory: 70 });
    await machine.run(60_000);
    expect(machine.messages.size).toBe(0);
  });

  it("tries the same task again after Docker has failed", async () => {
    machine.failingStops = 2;
    const web = machine.add("web", { memory: 3000 });
    machine.add("worker", { memory: 550 });
    await machine.run(60_000);
    expect([web.isRunning, [...machine.messages.keys()]]).toEqual([false, ["web"]]);
  });
});

describe("a node that is short of disk", () => {
  it.each([
    [{ mebibytes: 31_000 }, "31000 MiB"],
    [{ mebibytes: 2, inodes: 1_790_000 }, "2 MiB in 1790000 files"],
  ])("ends and removes the task that has written %j", async (written, amount) => {
    machine.add("web", written);
    machine.add("worker", { mebibytes: 500 });
    await machine.run(60_000);
    expect([...machine.tenants.keys()]).toEqual(["worker"]);
    expect(machine.messages.get("web")).toBe(
      `node n1 ran short of disk, and task web had written the most into its container: ${amount}, and nothing is reserved. Write less, or into one of the 'volumes' of service 'web'`,
    );
  });

  it.each(["old", "web"])(
    "removes the ended container of %s before a larger task",
    async (taskId) => {
      machine.add("web", { mebibytes: 20_000 });
      machine.add("old", { mebibytes: 12_000, isRunning: false, taskId });
      await machine.run(60_000);
      expect([[...machine.tenants.keys()], machine.messages.size]).toEqual([["web"], 0]);
    },
  );

  it("ends nothing if something else has filled it, and names the largest until it has room", async () => {
    machine.others.mebibytes = 39_900;
    machine.add("worker", { mebibytes: 20 });
    machine.add("web", { mebibytes: 80 });
    machine.add("idle", {});
    await machine.run(60_000);
    expect([machine.tenants.size, machine.largest]).toEqual([3, "web (80 MiB), worker (20 MiB)"]);
    machine.others.mebibytes = 8000;
    await machine.clock.advanceSettled(1000);
    expect(machine.largest).toBeUndefined();
  });

  it("removes nothing before the agent has found its tasks", async () => {
    machine.isAdopted = false;
    machine.add("web", { mebibytes: 32_000 });
    await machine.run(60_000);
    expect(machine.tenants.size).toBe(1);
  });
});

it.each(Array.from({ length: someOf(100) }, (_none, seed) => seed))(
  "ends a growing task before the node is full, and no other: seed %i",
  async (seed) => {
    const random = new SeededRandom(seed);
    const between = (low: number, high: number): number => low + random.next() * (high - low);
    const kind = seed % 2 === 0 ? "memory" : "mebibytes";
    for (let count = 0; count < 4; count++) {
      const shareMiB = Math.round(between(16, 600));
      machine.add(`modest-${count}`, { shareMiB, memory: between(0, shareMiB), mebibytes: 50 });
    }
    const greedy = machine.add("greedy", {});
    await machine.run(between(0, 20_000));
    const perStep = between(10, 40);
    while (greedy.isRunning) {
      greedy[kind] += perStep;
      expect(machine.room(kind).free).toBeGreaterThan(0);
      await machine.clock.advanceSettled(100);
    }
    await machine.clock.advanceSettled(30_000);
    expect([...machine.messages.keys()]).toEqual(["greedy"]);
  },
);

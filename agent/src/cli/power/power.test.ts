import { serviceSpec } from "../../../test/samples/specs";
import { sampleNode, sampleService, sampleTask } from "../../../test/samples/views";
import { ApiError, type NodeView, type ProblemCode } from "../../contract/index";
import { shutdownLeaseMs } from "../../contract/maintenance";
import { drainWaits, machineFaults } from "./decide";
import { reboot, type RebootWish } from "./reboot";
import { shutdown } from "./shutdown";
import type { Machine, PackageStep, Site, StepState } from "./site";

const names = ["n1", "n2", "n3"];
const db = sampleService(serviceSpec("db", { mayStop: { command: ["may"], timeoutMs: 1000 } }));
const soon = <T>(answer: () => T): Promise<T> => Promise.resolve().then(answer);

const refusal = (code: ProblemCode) => (): Promise<never> =>
  Promise.reject(new ApiError({ type: "", title: "", status: 400, detail: code, code }, "n1"));

interface Host {
  view: NodeView;
  mark?: "due" | "rebooted";
  bootsAtMs?: number;
  hasMember: boolean;
  /** When its member has caught up. */
  currentAtMs: number;
}

/** Three machines with one member each. A boot takes 20 s, and a member 30 s more to catch up. */
class Room {
  readonly hosts = new Map<string, Host>(
    names.map((name) => [name, { view: sampleNode(name), hasMember: true, currentAtMs: 0 }]),
  );
  readonly deeds: string[] = [];
  /** Machines that went down while another member was missing or lagged. */
  readonly harmed: string[] = [];
  bootMs = 20_000;
  refuses = false;
  /** After this many calls, nothing of the command reaches the cluster or a machine. */
  callsLeft = Infinity;
  nowMs = 0;
  stopped: readonly string[] = [];
  leasedAtMs = 0;
  /** Steps that fail, such as `install n2` or `test n2`. */
  broken: string[] = [];
  /** A step with packages takes longer than a lease. */
  readonly stepsEndAtMs = new Map<string, number>();

  host(name: string): Host {
    return this.hosts.get(name)!;
  }

  change(name: string, change: Partial<NodeView>): void {
    this.host(name).view = { ...this.host(name).view, ...change };
  }

  pass(ms: number): void {
    this.nowMs += ms;
    for (const [name, host] of this.hosts) {
      if (host.view.draining && !this.refuses) host.hasMember = false;
      if ((host.bootsAtMs ?? Infinity) > this.nowMs) continue;
      Object.assign(host, { bootsAtMs: undefined, mark: host.mark && "rebooted" });
      this.change(name, { attached: true });
      if (host.view.untilRestart) this.undrain(name);
    }
  }

  undrain(name: string): void {
    const host = this.host(name);
    const { untilRestart: _untilRestart, ...view } = host.view;
    host.view = { ...view, draining: false };
    if (!host.hasMember) Object.assign(host, { hasMember: true, currentAtMs: this.nowMs + 30_000 });
  }

  site(more: Partial<Site> = {}): Site {
    return {
      cluster: this.cluster(),
      consulFaultOf: () => this.call(() => undefined),
      selfTestOf: (name) =>
        this.call(() => {
          const status = this.broken.includes(`test ${name}`) ? "error" : "ok";
          if (status === "ok") this.deeds.push(`test ${name}`);
          return [{ check: "start", status, message: "no runtime" }];
        }),
      machineOf: (name) => this.machine(name),
      confirm: () => Promise.resolve(),
      tell: () => undefined,
      nowMs: () => this.nowMs,
      pause: (ms) => this.call(() => this.pass(ms)),
      patiently: () => ({}),
      maxWaitMs: 120_000,
      ...more,
    };
  }

  private cluster(): Site["cluster"] {
    const having = (is: (host: Host) => boolean) => names.filter((name) => is(this.host(name)));
    const members = () => having(({ hasMember }) => hasMember);
    const lagging = () => having(({ currentAtMs }) => currentAtMs > this.nowMs);
    return {
      nodes: () => this.call(() => names.map((name) => this.host(name).view)),
      services: () =>
        this.call(() => [members().length < 3 ? { ...db, phase: "unplaceable" } : db]),
      tasks: () => this.call(() => members().map((node) => ({ ...sampleTask(node, "db"), node }))),
      volumes: () => this.call(() => []),
      problems: () => this.call(() => []),
      objections: () =>
        this.call(() =>
          lagging().map((node) => ({ service: "db", node, check: "c", message: "lags" })),
        ),
      shutdown: () => this.call(() => ({ nodes: this.stopped, stopping: [] })),
      putShutdown: ({ nodes }) =>
        this.call(() => void Object.assign(this, { stopped: nodes, leasedAtMs: this.nowMs })),
      cancelShutdown: () => this.call(() => void (this.stopped = [])),
      drain: (name) => this.call(() => this.change(name, { draining: true, untilRestart: true })),
      undrain: (name) => this.call(() => this.undrain(name)),
      transfer: () =>
        this.call(() => {
          this.deeds.push("transfer");
          for (const name of names) this.change(name, { master: name === "n2" });
          return { name: "n2", term: 2 };
        }),
    };
  }

  private machine(name: string): Machine {
    const host = this.host(name);
    const reached = <T>(work: () => T): Promise<T> =>
      this.call(() => {
        if (host.bootsAtMs !== undefined) throw new Error("no route to host");
        return work();
      });
    const isWeak = (one: Host) => one !== host && (!one.hasMember || one.currentAtMs > this.nowMs);
    return {
      isBehindJump: name === "n3",
      isRebooted: () => reached(() => host.mark === "rebooted"),
      forgetReboot: () =>
        reached(() => {
          delete host.mark;
        }),
      packages: (step) => reached(() => this.packages(step, name)),
      goDown: (how) =>
        reached(() => {
          this.deeds.push(`${how} ${name}`);
          const isUnprepared = host.hasMember || !this.stopped.includes(name);
          if (isUnprepared || [...this.hosts.values()].some(isWeak)) this.harmed.push(name);
          Object.assign(host, { mark: "due", bootsAtMs: this.nowMs + this.bootMs });
          this.change(name, { attached: false });
        }),
    };
  }

  private packages(step: PackageStep, name: string): StepState {
    const deed = `${step} ${name}`;
    const isLeased = this.stopped.includes(name) && this.nowMs < this.leasedAtMs + shutdownLeaseMs;
    if (step === "install" && (this.host(name).hasMember || !isLeased)) this.harmed.push(deed);
    if (this.broken.includes(deed)) return { failure: "E: broken" };
    const endMs = this.stepsEndAtMs.get(deed) ?? this.nowMs + 2 * shutdownLeaseMs;
    this.stepsEndAtMs.set(deed, endMs);
    if (this.nowMs < endMs) return "running";
    this.deeds.push(deed);
    return "done";
  }

  private call<T>(answer: () => T): Promise<T> {
    return soon(() => {
      if (this.callsLeft-- <= 0) throw new Error("the laptop is dead");
      return answer();
    });
  }
}

const all: RebootWish = { nodes: [], ignored: [], again: false, update: false, deadlineMs: 60_000 };
const inTurn = ["reboot n2", "reboot n3", "transfer", "reboot n1"];
let room: Room;

beforeEach(() => void (room = new Room()));

describe("reboot", () => {
  it("takes the master last, and each machine only when all members have caught up", async () => {
    await reboot(room.site(), all);
    expect([room.deeds, room.harmed]).toEqual([inTurn, []]);
    expect(room.nowMs).toBeGreaterThanOrEqual(room.host("n1").currentAtMs);
    await reboot(room.site(), { ...all, nodes: ["n3"] });
    expect(room.deeds.slice(4)).toEqual(["reboot n3"]);
  });

  it("reboots each machine once, whenever the laptop dies", async () => {
    room.callsLeft = 1e6;
    await reboot(room.site(), all);
    // The last three calls end the run.
    const calls = 1e6 - room.callsLeft - names.length;
    for (let callsLeft = 0; callsLeft <= calls; callsLeft++) {
      room = Object.assign(new Room(), { callsLeft });
      await expect(reboot(room.site(), all)).rejects.toThrow();
      room.callsLeft = Infinity;
      room.pass(room.bootMs);
      await reboot(room.site(), all);
      const reboots = room.deeds.filter((one) => one !== "transfer").sort();
      expect([reboots, room.harmed]).toEqual([names.map((name) => `reboot ${name}`), []]);
    }
  });

  it("stops at a machine that does not return, and begins anew only with --again", async () => {
    room.bootMs = 500_000;
    await expect(reboot(room.site(), all)).rejects.toThrow(/for n2 to boot.*covey forget n2/s);
    await expect(reboot(room.site(), all)).rejects.toThrow(/nothing was changed.*'n2': no route/s);
    room.pass(500_000);
    room.pass(30_000);
    room.bootMs = 20_000;
    await reboot(room.site(), { ...all, again: true });
    expect(room.deeds).toEqual(["reboot n2", ...inTurn]);
  });

  it("names at its end only what it has rebooted itself", async () => {
    const lastLine = async (nodes: string[]): Promise<string | undefined> => {
      const told: string[] = [];
      await reboot(room.site({ tell: (one) => told.push(one) }), { ...all, nodes });
      return told.at(-1);
    };
    room.host("n2").mark = "rebooted";
    expect(await lastLine(["n2"])).toMatch(/rebooted no machine.*'covey reboot n2'$/);
    expect([await lastLine(["n2"]), room.deeds]).toEqual(["rebooted n2", ["reboot n2"]]);
    room.host("n2").mark = "rebooted";
    expect(await lastLine(["n2", "n3"])).toBe("rebooted n3");
  });

  it("gives the node back if its member refuses to stop", async () => {
    room.refuses = true;
    await expect(reboot(room.site(), all)).rejects.toThrow("n2 was not rebooted, and takes tasks");
    expect([room.deeds, room.host("n2").view.draining]).toEqual([[], false]);
  });

  it("does not start while a member lags, unless its service is ignored", async () => {
    room.host("n1").currentAtMs = Infinity;
    await expect(reboot(room.site(), all)).rejects.toThrow(/not whole.*'db' on n1, c: lags/s);
    expect(room.deeds).toEqual([]);
    await reboot(room.site(), { ...all, ignored: ["db"] });
    expect(room.deeds).toEqual(inTurn);
  });

  it("leaves a node drained that a person has drained, and takes no other meanwhile", async () => {
    room.change("n3", { draining: true });
    room.pass(1);
    await expect(reboot(room.site(), all)).rejects.toThrow("service 'db' is unplaceable");
    await reboot(room.site(), { ...all, nodes: ["n3"] });
    expect([room.deeds, room.host("n3").view.draining]).toEqual([["reboot n3"], true]);
  });

  it("never ignores a voter that is unavailable", () => {
    const away = { ...sampleNode("n2"), attached: false };
    const faults = (voter: boolean) =>
      machineFaults({ nodes: [{ ...away, voter }], problems: [] }, "n1", ["n2"]);
    expect([faults(true).length, faults(false).length]).toEqual([1, 0]);
  });

  it.each([
    ["an instance whose successor starts", { phase: "deploying" }, 1],
    ["an instance whose successors crash", { phase: "failing" }, 1],
    ["an instance without room elsewhere", { phase: "unplaceable" }, 0],
    [
      "an instance with a volume",
      { spec: { ...db.spec, mayStop: undefined, volumes: [{ volume: "v", target: "/v" }] } },
      0,
    ],
  ] as const)("waits only for what can leave: %s", (_, change, waits) => {
    const services = [{ ...sampleService(serviceSpec("db")), ...change }];
    const drain = { node: "n1", leaving: "instances", ignored: [], isOverdue: true } as const;
    expect(drainWaits({ tasks: [sampleTask("a", "db")], services }, drain)).toHaveLength(waits);
  });
});

describe("reboot --update", () => {
  const update = () => reboot(room.site({ maxWaitMs: 900_000 }), { ...all, update: true });
  const steps = ["download", "install", "reboot", "test"];
  const stepsOf = (name: string) => steps.map((step) => `${step} ${name}`);
  const deeds = () => room.deeds.filter((one) => one !== "transfer");

  it("installs only while the tasks are stopped, and tests each machine before the next", async () => {
    await update();
    expect([deeds(), room.harmed]).toEqual([["n2", "n3", "n1"].flatMap(stepsOf), []]);
  });

  it.each([
    ["download", /could not download its packages: E: broken\nn2 was not drained/],
    ["install", /could not install its packages: E: broken\nn2 was not rebooted, and takes tasks/],
    ["test", /start: no runtime\nNo further machine was touched.*covey doctor n2/],
  ])(
    "stops at a failed %s as often as it is run, and goes on after a repair",
    async (step, said) => {
      room.broken = [`${step} n2`];
      await expect(update()).rejects.toThrow(said);
      expect(deeds()).toEqual(stepsOf("n2").slice(0, steps.indexOf(step)));
      expect(room.host("n2").view.draining).toBe(false);
      room.pass(30_000);
      await expect(update()).rejects.toThrow(said);
      expect(deeds().filter((one) => !one.endsWith("n2"))).toEqual([]);
      room.broken = [];
      room.pass(30_000);
      await update();
      expect([deeds().slice(-9), room.harmed]).toEqual([
        ["test n2", ...stepsOf("n3"), ...stepsOf("n1")],
        [],
      ]);
    },
  );

  it("takes a self-test without a container for no proof", async () => {
    const selfTestOf = () =>
      Promise.resolve([{ check: "agent", status: "ok", message: "" } as const]);
    const site = room.site({ maxWaitMs: 900_000, selfTestOf });
    await expect(reboot(site, { ...all, update: true })).rejects.toThrow("not started a container");
  });
});

describe("shutdown", () => {
  it("switches the machines behind a jump host off first", async () => {
    await shutdown(room.site());
    expect([room.stopped, room.deeds]).toEqual([
      names,
      ["poweroff n3", "poweroff n1", "poweroff n2"],
    ]);
  });

  it("lets the tasks start again after Ctrl-C", async () => {
    const pause = () => Promise.reject(new Error("interrupted"));
    await expect(shutdown(room.site({ pause }))).rejects.toThrow("No machine was switched off");
    expect([room.stopped, room.deeds]).toEqual([[], []]);
  });
});

describe("with a machine that is down", () => {
  beforeEach(() => {
    room.host("n3").bootsAtMs = Infinity;
    room.change("n3", { attached: false, status: "dead", voter: true });
  });

  it("shutdown leaves it out if it is ignored, but no machine that runs", async () => {
    await expect(shutdown(room.site())).rejects.toThrow("--ignore NODE");
    await shutdown(room.site(), ["n2", "n3"]);
    expect(room.deeds).toEqual(["poweroff n1", "poweroff n2"]);
  });

  it("reboot leaves it out if it is ignored and no voter", async () => {
    const wish = { ...all, ignored: ["n3"] };
    await expect(reboot(room.site(), wish)).rejects.toThrow("node 'n3' is not attached");
    room.change("n3", { voter: false });
    await reboot(room.site(), wish);
    expect(room.deeds).toEqual(["reboot n2", "transfer", "reboot n1"]);
  });
});

it.each([
  ["a node without SSH", { machineOf: () => "it is local" }, "node 'n3': it is local"],
  ["a no", { confirm: () => Promise.reject(new Error("no")) }, "no"],
])("both commands touch nothing after %s", async (_, more, message) => {
  await expect(reboot(room.site(more), all)).rejects.toThrow(message);
  await expect(shutdown(room.site(more))).rejects.toThrow(message);
  expect([room.stopped, room.deeds, room.host("n2").view.draining]).toEqual([[], [], false]);
});

it("both commands tell a caller without the right that nothing was changed", async () => {
  const no = refusal("forbidden");
  const orders = { drain: no, undrain: no, transfer: no, putShutdown: no, cancelShutdown: no };
  const site = room.site({ cluster: { ...room.site().cluster, ...orders } });
  await expect(reboot(site, all)).rejects.toThrow(/\nNothing was changed on n2$/);
  await expect(shutdown(site)).rejects.toThrow(/\nNothing was changed$/);
});

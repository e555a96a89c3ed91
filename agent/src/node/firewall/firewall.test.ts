import { MemoryDisk } from "../../../test/fakes/memory-disk";
import { silentLog } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { member, taskSpec, taskStatus } from "../../../test/samples/specs";
import type { Member, MemberStatus } from "../../model/mesh/member";
import type { Openings } from "../../model/node/host-firewall";
import type { TaskRecord, TaskSpec } from "../../model/task/task";
import type { Bridge, HostFirewall, PacketTable } from "../../ports/firewall";
import { Firewall, type FirewallOptions, type GuardedNode } from "./firewall";
import { HostOpenings } from "./host-openings";
import { removeFormerRules } from "./kept-facts";

class MemoryTable implements PacketTable {
  rules: string | undefined;
  fault: string | undefined;
  changes = 0;

  replace(rules: string | undefined): Promise<void> {
    if (this.fault !== undefined) return Promise.reject(new Error(this.fault));
    this.rules = rules;
    this.changes++;
    return Promise.resolve();
  }

  list(): Promise<string> {
    return this.rules === undefined
      ? Promise.reject(new Error("no table"))
      : Promise.resolve(this.rules);
  }

  remove(): Promise<void> {
    return this.replace(undefined);
  }

  elements(set: string): string[] {
    const listed = new RegExp(`^set ${set} .*elements = \\{ (.*?) \\}`, "m").exec(this.rules ?? "");
    return listed?.[1]?.split(", ") ?? [];
  }
}

class MemoryHostFirewall implements HostFirewall {
  readonly calls: Openings[] = [];
  edits = 0;
  answer = (): Promise<void> => Promise.resolve();

  revision(): string {
    return String(this.edits);
  }

  open(openings: Openings): Promise<void> {
    this.calls.push(openings);
    return this.answer();
  }
}

/** A machine whose disk and kernel outlive its agents. */
class Machine {
  readonly clock = new VirtualClock();
  readonly table = new MemoryTable();
  readonly world = { disk: new MemoryDisk(this.clock), log: silentLog };
  readonly knocked: string[] = [];
  members: Member[] = [];
  tasks: TaskRecord[] | undefined = [];
  bridges: Bridge[] | undefined = [{ network: "bridge", id: "b1", device: "docker0" }];
  lacking: string | undefined;
  host: HostFirewall | undefined;
  #agent: Firewall | undefined;

  async start(changes: Partial<FirewallOptions> = {}): Promise<Firewall> {
    this.#agent?.stop();
    const { clock, table } = this;
    const knock = (host: string): Promise<string> => {
      this.knocked.push(host);
      return host === "v2.example"
        ? Promise.resolve("10.0.0.2")
        : Promise.reject(new Error("down"));
    };
    const bridges = () =>
      this.bridges ? Promise.resolve(this.bridges) : Promise.reject(new Error("Docker is down"));
    const openings = this.host && new HostOpenings(clock, this.host, { ...options, apiPort: 7440 });
    const agent = new Firewall(
      { ...this.world, clock, table, openings, knock, bridges },
      { ...options, ...changes },
    );
    this.#agent = agent;
    await agent.close();
    const node: GuardedNode = {
      members: () => this.members,
      tasks: () => this.tasks,
      seedHosts: () => ["10.0.0.1", "v2.example"],
      lacks: (_what, reason) => (this.lacking = reason),
    };
    void agent.follow(node);
    await this.pass(0);
    return agent;
  }

  pass(ms: number): Promise<void> {
    return this.clock.advanceSettled(ms);
  }

  sees(address: string, status: MemberStatus = "alive", host?: string): void {
    const { record, ...rest } = member(address, status);
    const at = { ...record, mesh: { address, port: 7442 }, host };
    const others = this.members.filter((one) => one.record.name !== address);
    this.members = [...others, { ...rest, record: at, changedAtMs: this.clock.nowMs() }];
    this.#agent?.seen(address);
  }

  launch(changes: Partial<TaskSpec>, hostPort: number): TaskSpec {
    const ports = [{ name: "main", containerPort: 80, hostPort, protocol: "tcp" } as const];
    const spec = taskSpec(`t${hostPort}`, { ...changes, ports });
    this.tasks?.push({ spec, status: taskStatus(spec.id, "n1", "TASK_STAGING") });
    return spec;
  }

  trusts(address: string): boolean {
    return this.table.elements("nodes").includes(address);
  }
}

const options: FirewallOptions = {
  address: "10.0.0.9",
  allow: ["10.1.0.0/16", "fd00::/8"],
  doors: [22, 7440],
  ownPorts: [7441],
  ranges: [{ begin: 31_000, end: 32_000 }],
  ephemeralPorts: { range: "40000-50000", reserved: ["45000"] },
  voters: ["10.0.0.1"],
  network: "bridge",
  learnMs: 0,
};

let machine: Machine;
beforeEach(() => {
  machine = new Machine();
});

describe("who is a node", () => {
  it("begins with the declared voters and those that answer a knock", async () => {
    await machine.start();
    const sets = ["nodes", "allow4", "allow6"].map((set) => machine.table.elements(set));
    expect(sets).toEqual([["10.0.0.1", "10.0.0.2"], ["10.1.0.0/16"], ["fd00::/8"]]);
  });

  it("knocks only at voters that the mesh does not see alive", async () => {
    machine.sees("10.0.0.1", "dead");
    machine.sees("10.0.0.2", "alive", "v2.example");
    await machine.start();
    await machine.pass(5000);
    expect(machine.knocked).toEqual(["10.0.0.1", "10.0.0.1"]);
  });

  it("lets a node in at its knock, and out again unless it joins", async () => {
    const firewall = await machine.start();
    const both = ["10.0.0.4", "10.0.0.5"];
    for (const address of both) firewall.admit(address);
    await machine.pass(0);
    expect(both.map((one) => machine.trusts(one))).toEqual([true, true]);
    machine.sees("10.0.0.4");
    await machine.pass(20_000);
    expect(both.map((one) => machine.trusts(one))).toEqual([true, false]);
  });

  it("keeps a dead member, and one that has left until its Consul has left too", async () => {
    await machine.start();
    const both = ["10.0.0.4", "10.0.0.5"];
    machine.sees("10.0.0.4", "dead");
    machine.sees("10.0.0.5", "left");
    await machine.pass(10_000);
    expect(both.map((one) => machine.trusts(one))).toEqual([true, true]);
    await machine.pass(10_000);
    expect(both.map((one) => machine.trusts(one))).toEqual([true, false]);
  });

  it("drops a node that the last agent knew, once the mesh says that it has left", async () => {
    machine.sees("10.0.0.4");
    await machine.start();
    machine.members = [];
    await machine.start();
    machine.sees("10.0.0.4", "left");
    await machine.pass(20_000);
    expect(machine.trusts("10.0.0.4")).toBe(false);
  });

  it("writes no malformed address or interface into the rules", async () => {
    machine.bridges = [{ network: "bridge", id: "b1", device: 'x" }; flush ruleset' }];
    for (const address of ["1.2.3.4 }; flush ruleset", "1.2.3.400"]) machine.sees(address);
    await machine.start();
    expect(machine.table.rules).not.toMatch(/flush|400/);
  });
});

describe("a task", () => {
  it("on the host's network starts only after its port is closed", async () => {
    const firewall = await machine.start();
    await firewall.beforeStart(machine.launch({ network: "host" }, 9870));
    expect(machine.table.elements("host_ports")).toEqual(["9870"]);
  });

  it("with a port from the range starts without a change of the rules", async () => {
    const firewall = await machine.start();
    const { changes } = machine.table;
    await firewall.beforeStart(machine.launch({}, 31_007));
    await machine.pass(60_000);
    expect(machine.table.changes).toBe(changes);
  });

  it("with a public front opens it on the way to the task, but not at the name server", async () => {
    const firewall = await machine.start({ ownPorts: [53] });
    const spec = machine.launch({}, 31_007);
    Object.assign(spec.ports[0] ?? {}, { front: 53, public: true });
    await firewall.beforeStart(spec);
    expect(machine.table.rules).toMatch(
      /tcp dport 53 accept\n.*@own_ports[^]*hook input.*\n.*tcp dport 53 goto members_only/,
    );
  });

  it("on a new Docker network starts only after that bridge is covered", async () => {
    const firewall = await machine.start();
    machine.bridges?.push(
      { network: "backend", id: "b2", device: "br-b2" },
      { network: "foreign", id: "b3", device: "br-b3" },
    );
    await firewall.beforeStart(machine.launch({ container: { network: "backend" } }, 31_007));
    expect(machine.table.elements("task_bridges")).toEqual(['"br-b2"', '"docker0"']);
    expect(machine.table.elements("bridges")).toHaveLength(3);
  });

  it("is refused while the rules cannot be set, and the node says why", async () => {
    machine.table.fault = "no nft";
    const firewall = await machine.start();
    const message = "the firewall's rules cannot be set: no nft";
    expect(machine.lacking).toBe(message);
    const started = firewall.beforeStart(machine.launch({}, 31_007));
    await expect(started).rejects.toMatchObject({ fault: "refused", message });
    machine.table.fault = undefined;
    await machine.pass(5000);
    expect(machine.lacking).toBeUndefined();
  });
});

describe("the rules", () => {
  it.each([undefined, "chain ports {}"])("come back after a change to %s", async (changed) => {
    await machine.start();
    const { rules } = machine.table;
    machine.table.rules = changed;
    await machine.pass(5000);
    expect(machine.table.rules).toBe(rules);
  });

  it("are the same for a new agent that has no members and no Docker yet", async () => {
    const firewall = await machine.start();
    machine.sees("10.0.0.4");
    await firewall.beforeStart(machine.launch({ network: "host" }, 9870));
    const { rules } = machine.table;
    Object.assign(machine, { members: [], tasks: undefined, bridges: undefined });
    machine.table.rules = undefined;
    await machine.start({ learnMs: 10_000 });
    expect(machine.table.rules).toBe(rules);
    await machine.pass(65_000);
    expect(machine.trusts("10.0.0.4")).toBe(false);
    expect(machine.table.elements("host_ports")).toEqual(["9870"]);
  });

  it("of a living node's first firewall wait for the members, and tasks wait too", async () => {
    const firewall = await machine.start({ learnMs: 10_000 });
    const started = jest.fn();
    void firewall.beforeStart(machine.launch({}, 31_007)).then(started);
    machine.sees("10.0.0.4");
    await machine.pass(9999);
    expect([machine.table.rules, started.mock.calls.length]).toEqual([undefined, 0]);
    await machine.pass(1);
    expect([machine.trusts("10.0.0.4"), started.mock.calls.length]).toEqual([true, 1]);
  });

  it("are removed once when the firewall is off, and never touched on other nodes", async () => {
    await removeFormerRules(machine.world, machine.table);
    expect(machine.table.changes).toBe(0);
    (await machine.start()).stop();
    const { changes } = machine.table;
    await removeFormerRules(machine.world, machine.table);
    await removeFormerRules(machine.world, machine.table);
    expect([machine.table.rules, machine.table.changes]).toEqual([undefined, changes + 1]);
  });

  it("are set although the firewall's file is unreadable", async () => {
    machine.world.disk.write("firewall", { nodes: 5 });
    await machine.start({ learnMs: 10_000 });
    expect(machine.trusts("10.0.0.1")).toBe(true);
  });
});

describe("the machine's own firewall", () => {
  let host: MemoryHostFirewall;
  beforeEach(() => {
    machine.host = host = new MemoryHostFirewall();
  });

  it("is open for voters and containers before a new node begins", async () => {
    await machine.start();
    expect(host.calls[0]).toMatchObject({ nodes: ["10.0.0.1"], bridges: ["docker0"], ports: [] });
  });

  it("keeps its openings while the next agent does not know members and tasks", async () => {
    const agent = await machine.start();
    machine.sees("10.0.0.5");
    const labels = { "covey.shared-ports": "80,7441", "covey.public-shared-ports": "80,7441" };
    await agent.beforeStart(machine.launch({ network: "host", labels }, 31_000));
    const last = host.calls.splice(0).at(-1);
    expect(last).toMatchObject({ nodes: ["10.0.0.1", "10.0.0.2", "10.0.0.5"], ports: [80] });
    Object.assign(machine, { members: [], tasks: undefined, bridges: undefined });
    await machine.start();
    expect(host.calls).toEqual([last]);
  });

  it("is not asked while nothing changes, but soon after an edit", async () => {
    await machine.start();
    host.calls.length = 0;
    await machine.pass(120_000);
    expect(host.calls).toHaveLength(0);
    host.edits++;
    await machine.pass(5000);
    expect(host.calls).toHaveLength(1);
  });

  it("delays no rule of Covey's own when it hangs", async () => {
    await machine.start();
    host.answer = () => new Promise(() => undefined);
    for (const address of ["10.0.0.5", "10.0.0.6"]) {
      machine.sees(address);
      await machine.pass(0);
      expect(machine.trusts(address)).toBe(true);
    }
  });

  it("is a problem of the node until it can be opened", async () => {
    host.answer = () => Promise.reject(new Error("ufw is broken"));
    await machine.start();
    expect(machine.lacking).toMatch(/cannot be opened: ufw is broken/);
    host.answer = () => Promise.resolve();
    await machine.pass(10_000);
    expect(machine.lacking).toBeUndefined();
  });
});

it("closes the ports that a task chooses from before its start until it is gone, also after a boot", async () => {
  const closed = () =>
    ["chosen", "ephemeral", "reserved"].map((one) => machine.table.elements(`${one}_ports`));
  const expected = [["6000-6500", "7000"], ["40000-50000"], ["45000"]];
  const env = { COVEY_CHOSEN_PORTS: "6000-6500,7000-7000,ephemeral" };
  const agent = await machine.start();
  await agent.beforeStart(machine.launch({ network: "host", env }, 31_001));
  expect(closed()).toEqual(expected);

  machine.tasks = undefined;
  await machine.table.remove();
  await machine.start();
  expect(closed()).toEqual(expected);

  machine.tasks = [];
  await machine.pass(5000);
  expect(machine.table.rules).not.toContain("chosen");
});

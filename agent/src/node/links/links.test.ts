import { MemoryDisk } from "../../../test/fakes/memory-disk";
import { silentLog } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { taskSpec, taskStatus } from "../../../test/samples/specs";
import { linkAddress } from "../../model/link-address";
import type { ScopeTable } from "../../model/node/scope-table";
import type { TaskRecord, TaskSpec } from "../../model/task/task";
import type { Bridge, PacketTable } from "../../ports/firewall";
import type { LinkInstance } from "../../ports/links";
import type { NetworkPlace } from "../../ports/network";
import { Links } from "./links";

const place = { cluster: "prod", node: "n1", address: "10.0.0.1", metadata: ["192.0.2.254"] };

/** A machine whose disk and kernel outlive its agents. */
class Machine implements PacketTable {
  readonly clock = new VirtualClock();
  readonly disk = new MemoryDisk(this.clock);
  readonly watches = new Map<string, (instances: readonly LinkInstance[]) => void>();
  readonly bridges: Bridge[] = [{ network: "bridge", id: "b1", device: "docker0" }];
  readonly refused: object[] = [];
  tasks: TaskRecord[] | undefined = [];
  rules: string | undefined;
  fault: string | undefined;
  network: NetworkPlace | undefined;
  tellScopes: ((table: ScopeTable) => void) | undefined;
  /** Each ends a listing. undefined: listings end at once. */
  slowListings: (() => void)[] | undefined;
  calls = 0;
  looks = 0;
  agent = this.boot();

  boot(): Links {
    const { clock, disk, watches } = this;
    const watch = (name: string, listener: (instances: readonly LinkInstance[]) => void) => {
      watches.set(name, listener);
      return () => void watches.delete(name);
    };
    const tasks = () => {
      this.looks++;
      return this.tasks;
    };
    const bridges = () => Promise.resolve(this.bridges);
    const refused = (attempts: readonly object[]) => void this.refused.push(...attempts);
    const agent = new Links(
      {
        clock,
        disk,
        log: silentLog,
        table: this,
        watch,
        watchScopes: (listener) => {
          this.tellScopes = listener;
          return () => (this.tellScopes = undefined);
        },
        tasks,
        bridges,
        refused,
        network: () => this.network,
      },
      place,
    );
    agent.start();
    return agent;
  }

  async restart(): Promise<void> {
    await this.agent.stop({ leave: false });
    this.agent = this.boot();
    await this.pass(0);
  }

  replace(rules: string | undefined): Promise<void> {
    this.calls++;
    if (this.fault !== undefined) return Promise.reject(new Error(this.fault));
    this.rules = rules;
    return Promise.resolve();
  }

  list(): Promise<string> {
    this.calls++;
    const listed = this.rules ?? "";
    if (!this.slowListings) return Promise.resolve(listed);
    return new Promise((resolve) => this.slowListings?.push(() => resolve(listed)));
  }

  remove(): Promise<void> {
    return this.replace(undefined);
  }

  pass(ms: number): Promise<void> {
    return this.clock.advanceSettled(ms);
  }

  /** Returns the outcome so far: `waits`, `starts` or the refusal. */
  async launch(changes: Partial<TaskSpec>): Promise<() => string> {
    const spec = taskSpec(`t${this.tasks?.length}`, changes);
    this.tasks?.push({ spec, status: taskStatus(spec.id, "n1", "TASK_STAGING") });
    let outcome = "waits";
    this.agent.beforeStart(spec).then(
      () => (outcome = "starts"),
      (error: unknown) => (outcome = String(error)),
    );
    await this.pass(0);
    return () => outcome;
  }

  async lists(name: string, ...instances: LinkInstance[]): Promise<void> {
    this.watches.get(name)?.(instances);
    await this.pass(0);
  }

  backends(): string[] {
    return this.rules?.match(/(?<=dnat ip to ).*:.*/g) ?? [];
  }
}

function at(address: string, changes: Partial<LinkInstance> = {}): LinkInstance {
  const ports = [{ containerPort: 6379, protocol: "tcp", hostPort: 31_005 }] as const;
  return { address, ports, isNodeSeen: true, ...changes };
}

let machine: Machine;
beforeEach(() => {
  machine = new Machine();
});

async function linked(...instances: LinkInstance[]): Promise<void> {
  await machine.launch({ links: { db: "cache" } });
  await machine.lists("cache", ...instances);
}

describe("a task", () => {
  it("without links costs no call of the packet filter, no watch and no timer", async () => {
    const outcome = await machine.launch({});
    await machine.pass(60_000);
    await machine.agent.stop({ leave: true });
    const { calls, looks, watches } = machine;
    expect([outcome(), calls, looks, watches.size]).toEqual(["starts", 0, 0, 0]);
  });

  it("starts when its link leads to the target", async () => {
    const outcome = await machine.launch({ links: { db: "cache" } });
    expect(outcome()).toBe("waits");
    await machine.lists("cache", at("10.0.0.2"));
    expect([outcome(), machine.backends()]).toEqual(["starts", ["10.0.0.2:31005"]]);
    expect(machine.rules).toContain(`${linkAddress("prod", "n1", "cache")} tcp dport 6379 goto`);
  });

  it("does not wait for the listing of rules that are set", async () => {
    await linked(at("10.0.0.2"));
    const outcome = await machine.launch({ links: { queue: "queue" } });
    machine.slowListings = [];
    await machine.lists("queue", at("10.0.0.3"));
    expect(outcome()).toBe("waits");
    machine.slowListings.shift()?.();
    await machine.pass(0);
    expect([outcome(), machine.slowListings.length]).toEqual(["starts", 1]);
  });

  it("gets an answer to a ping only while the target has an instance", async () => {
    await linked(at("10.0.0.2"));
    expect(machine.rules).toContain(
      `${linkAddress("prod", "n1", "cache")} icmp type echo-request dnat ip to ${place.address}\n`,
    );
    await machine.lists("cache");
    await machine.pass(60_000);
    expect(machine.rules).not.toContain("icmp");
  });

  it("that was refused and has ended is noticed before the table goes", async () => {
    await linked(at("10.0.0.2"));
    machine.rules = machine.rules?.replace("20s;", "20s; elements = { 10.1.0.2 . 241.0.0.1 . 81 }");
    machine.tasks = [];
    await machine.pass(5000);
    expect([machine.rules, machine.refused]).toMatchObject([undefined, [{ port: 81 }]]);
  });

  it("starts without backends if the catalog is silent", async () => {
    const outcome = await machine.launch({ links: { db: "cache" } });
    await machine.pass(5000);
    expect([outcome(), machine.backends()]).toEqual(["starts", []]);
    expect(machine.rules).toContain(linkAddress("prod", "n1", "cache"));
  });

  it("is refused while the rules cannot be set, unless it has no links", async () => {
    machine.fault = "no nft";
    const [linking, plain] = [
      await machine.launch({ links: { a: "a" } }),
      await machine.launch({}),
    ];
    expect(linking()).toMatch(/cannot be set on node 'n1': no nft$/);
    expect(plain()).toBe("starts");
  });

  it("is refused if its target has the address of another, which keeps it", async () => {
    const [first, second] = namesWithOneAddress();
    await machine.launch({ links: { a: first } });
    await machine.lists(first, at("10.0.0.2"));
    const outcome = await machine.launch({ links: { b: second } });
    expect(outcome()).toContain(`'${second}' and to '${first}' have the same address`);
    expect([...machine.watches.keys(), ...machine.backends()]).toEqual([first, "10.0.0.2:31005"]);
  });
});

function namesWithOneAddress(): [string, string] {
  const names = new Map<string, string>();
  for (let number = 0; ; number++) {
    const name = `s${Math.imul(number, 0x9e3779b1) >>> 0}`;
    const address = linkAddress(place.cluster, place.node, name);
    const other = names.get(address);
    if (other !== undefined) return [other, name];
    names.set(address, name);
  }
}

describe("the backends", () => {
  it("get equal shares, whatever their order in the catalog", async () => {
    await linked(at("10.0.0.4"), at("10.0.0.2"), at("10.0.0.3"));
    expect(machine.rules?.match(/(numgen .*)?dnat ip to .*:.*/g)).toEqual([
      "numgen random mod 3 == 0 dnat ip to 10.0.0.2:31005",
      "numgen random mod 2 == 0 dnat ip to 10.0.0.3:31005",
      "dnat ip to 10.0.0.4:31005",
    ]);
  });

  it("are on nodes that Consul misses only if there are no others", async () => {
    const missed = at("10.0.0.3", { isNodeSeen: false });
    await linked(at("10.0.0.2"), missed);
    expect(machine.backends()).toEqual(["10.0.0.2:31005"]);
    await machine.lists("cache", missed);
    expect(machine.backends()).toEqual(["10.0.0.3:31005"]);
  });

  it("leave out malformed addresses and ports", async () => {
    const ports = [{ containerPort: 1, protocol: "tcp", hostPort: 70_000 }] as const;
    await linked(at("1.2.3.4; flush ruleset"), at("10.0.0.3", { ports }), at("10.0.0.2"));
    expect(machine.backends()).toEqual(["10.0.0.2:31005"]);
  });

  it("of UDP change the zone of its flows only when they change", async () => {
    const ports = [{ containerPort: 53, protocol: "udp", hostPort: 31_006 }] as const;
    const zone = () => /zone set (\d+)/.exec(machine.rules ?? "")?.[1];
    await linked(at("10.0.0.2", { ports }));
    const first = zone();
    await machine.lists("cache", at("10.0.0.2", { ports }), at("10.0.0.4"));
    expect(zone()).toBe(first);
    await machine.lists("cache", at("10.0.0.3", { ports }));
    expect([first, undefined]).not.toContain(zone());
  });
});

describe("the rules", () => {
  it("come back after a flush", async () => {
    await linked(at("10.0.0.2"));
    machine.rules = undefined;
    await machine.pass(5000);
    expect(machine.backends()).toEqual(["10.0.0.2:31005"]);
  });

  it("are listed once between two changes that follow each other", async () => {
    await linked(at("10.0.0.2"));
    machine.slowListings = [];
    for (const address of ["10.0.0.3", "10.0.0.4", "10.0.0.5"]) {
      await machine.lists("cache", at(address));
      expect(machine.slowListings).toHaveLength(1);
      machine.slowListings.shift()?.();
      await machine.pass(0);
      expect(machine.backends()).toEqual([`${address}:31005`]);
    }
    machine.slowListings.shift()?.();
    Object.assign(machine, { slowListings: undefined, calls: 0 });
    await machine.pass(5000);
    // The check finds them unchanged.
    expect(machine.calls).toBe(1);
  });

  it("are the same for a new agent without Docker and Consul, and then follow again", async () => {
    await linked(at("10.0.0.2"));
    const { rules } = machine;
    Object.assign(machine, { rules: undefined, tasks: undefined });
    await machine.restart();
    expect(machine.rules).toBe(rules);
    await machine.lists("cache", at("10.0.0.3"));
    expect(machine.backends()).toEqual(["10.0.0.3:31005"]);
  });

  it("are set although the file is unreadable", async () => {
    await linked(at("10.0.0.2"));
    machine.disk.write("links", { targets: 5 });
    await machine.restart();
    await machine.lists("cache", at("10.0.0.3"));
    expect(machine.backends()).toEqual(["10.0.0.3:31005"]);
  });

  it("stay for a new agent whose file is unreadable, until it has found its tasks", async () => {
    await linked(at("10.0.0.2"));
    const { tasks } = machine;
    machine.disk.write("links", { targets: 5 });
    machine.tasks = undefined;
    await machine.restart();
    expect(machine.backends()).toEqual(["10.0.0.2:31005"]);
    machine.tasks = tasks;
    await machine.pass(5000);
    await machine.lists("cache", at("10.0.0.3"));
    expect(machine.backends()).toEqual(["10.0.0.3:31005"]);
  });

  it("go with the last task, and so do the watch and the timer", async () => {
    await linked(at("10.0.0.2"));
    machine.tasks = [];
    await machine.pass(5000);
    const { looks } = machine;
    await machine.pass(60_000);
    expect([machine.rules, machine.watches.size, machine.looks]).toEqual([undefined, 0, looks]);
  });

  it("go when the node leaves", async () => {
    await linked(at("10.0.0.2"));
    await machine.agent.stop({ leave: true });
    expect([machine.rules, machine.watches.size]).toEqual([undefined, 0]);
  });

  it("lead a front to its port, except from the bridges, also from a later task's", async () => {
    const port = { name: "dns", containerPort: 53, protocol: "udp", hostPort: 31_009 } as const;
    await machine.launch({ ports: [{ ...port, front: 53 }] });
    expect(machine.rules).toContain("ip daddr 10.0.0.1 udp dport 53 iifname != @bridges goto");
    expect(machine.backends()).toEqual(["10.0.0.1:31009"]);
    machine.bridges.push({ network: "backend", id: "b2", device: "br-b2" });
    await machine.launch({});
    expect(machine.rules).toContain('{ "lo", "br-b2", "docker0" }');
  });
});

describe("on the cluster network", () => {
  const link = linkAddress("prod", "n1", "cache");
  const placed = (taskAddress: string) => at("10.0.0.2", { taskAddress });
  const client = { network: "cluster", address: "10.216.0.3", links: { db: "cache" } } as const;
  const linesOf = (chain: string): string[] =>
    new RegExp(`chain ${chain} \\{\n(.*?)\n\\}`, "s").exec(machine.rules ?? "")?.[1]?.split("\n") ??
    [];
  const firstRoute = (): string | undefined => linesOf("routes").find((one) => one.includes(link));

  beforeEach(async () => {
    const ranges = ["10.216.0.0/14"];
    machine.network = {
      subnet: "10.216.0.0/22",
      ranges,
      nodes: ["10.0.0.1"],
      isolation: "enforce",
    };
    await machine.launch(client);
  });

  it("tries the declared ports first only while some instances have no address", async () => {
    await machine.lists("cache", placed("10.216.4.3"), at("10.0.0.3"));
    expect(firstRoute()).toContain("tcp dport 6379");
    await machine.lists("cache", placed("10.216.4.3"));
    expect(firstRoute()).toContain("{ tcp, udp } ip saddr 10.216.0.0/22");
  });

  it("leads to no address of its own node whose task has ended, nor to a malformed one", async () => {
    await machine.lists("cache", placed("10.216.0.9"), placed("10.216.4.3"), placed("x; flush"));
    expect(machine.rules?.match(/(?<=dnat ip to )10\.216\.\S+/g)).toEqual([
      "10.216.4.3",
      "10.216.0.2",
    ]);
    expect(machine.rules).not.toContain("flush");
  });

  it("starts a task without links only when the rules know its address", async () => {
    machine.fault = "nft is missing";
    const outcome = await machine.launch({ network: "cluster", address: "10.216.0.4" });
    expect(outcome()).toContain("nft is missing");
  });

  it.each([
    ["has not found its tasks", () => (machine.tasks = undefined)],
    ["has lost the file of its subnet", () => (machine.network = undefined)],
  ])("keeps its tasks isolated and linked while a new agent %s", async (_, happen) => {
    await machine.lists("cache", placed("10.216.4.3"));
    const before = machine.rules;
    expect(linesOf("isolated").join()).toContain(
      `ip saddr { 10.216.0.3 } ip daddr { ${link}, 10.216.4.3 } accept`,
    );
    happen();
    machine.rules = undefined;
    await machine.restart();
    expect(machine.rules).toBe(before);
  });

  it("removes its table when the network and the last task are gone", async () => {
    [machine.network, machine.tasks] = [undefined, []];
    await machine.pass(5000);
    expect(machine.rules).toBeUndefined();
  });
});

describe("with the isolation of scopes", () => {
  const address = "10.216.0.3";
  const web = { network: "cluster", address, labels: { "covey.service": "web" } } as const;
  const isInScope = () => /set in_scope .*/.exec(machine.rules ?? "")?.[0].includes(address);
  const tell = async (...owners: string[]) => {
    machine.tellScopes?.({ kind: "one", owners });
    await machine.pass(0);
  };

  beforeEach(() => {
    const ranges = ["10.216.0.0/14"];
    machine.network = { subnet: "10.216.0.0/22", ranges, nodes: [], isolation: "scopes" };
  });

  it("starts a task when the rules know its scope", async () => {
    const outcome = await machine.launch(web);
    await tell("services/other");
    expect([outcome(), isInScope()]).toEqual(["waits", false]);
    await tell("services/web");
    expect([outcome(), isInScope()]).toEqual(["starts", true]);
  });

  it("starts a task that the table lacks with its links alone, and none without a table", async () => {
    const first = await machine.launch(web);
    await machine.pass(5000);
    expect(first()).toContain("the master has not told the node");
    await tell();
    const second = await machine.launch(web);
    await machine.pass(5000);
    expect([second(), isInScope()]).toEqual(["starts", false]);
  });

  it("leaves running tasks as they were until a master tells the first table", async () => {
    machine.network = { ...machine.network!, isolation: "off" };
    const outcome = await machine.launch(web);
    expect([outcome(), machine.tellScopes]).toEqual(["starts", undefined]);
    machine.network = { ...machine.network, isolation: "scopes" };
    await machine.restart();
    expect(isInScope()).toBe(true);
  });

  it("keeps the last table for a new agent without a master", async () => {
    await machine.launch(web);
    await tell("services/other");
    const { rules } = machine;
    machine.rules = undefined;
    await machine.restart();
    expect([machine.rules, isInScope()]).toEqual([rules, false]);
    await machine.agent.stop({ leave: false });
    expect(machine.tellScopes).toBeUndefined();
  });
});

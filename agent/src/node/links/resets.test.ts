import { silentLog } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { taskSpec, taskStatus } from "../../../test/samples/specs";
import { linkAddress } from "../../model/link-address";
import type { MemberStatus } from "../../model/mesh/member";
import { balancerEnv } from "../../model/balancer/balancer";
import { contains } from "../../model/node/ipv4-block";
import type { TaskRecord, TaskSpec } from "../../model/task/task";
import type { Connection, Connections, End, LedConnection, Peers } from "../../ports/connections";
import { Resets } from "./resets";

const place = { cluster: "prod", node: "n1", address: "10.0.0.1", apiPort: 7440 };
const [n2, n3] = ["10.0.0.2", "10.0.0.3"];
const subnets = () =>
  new Map([
    [n2, "10.216.4.0/22"],
    [n3, "10.216.8.0/22"],
  ]);
const statusPort = 31_999;

interface Socket extends LedConnection {
  readonly task: string;
  readonly namespace: string | undefined;
}

/** A machine with a task of each kind. Its sockets outlive its agents. */
class Machine implements Connections {
  readonly clock = new VirtualClock();
  readonly warnings: unknown[] = [];
  /** Addresses, or single ports as ADDRESS:PORT. */
  readonly answering = new Set<string>();
  readonly asked: number[] = [];
  sockets: Socket[] = [];
  searches = 0;
  brokenNamespace = "";
  tasks: TaskRecord[] | undefined = [
    running("bridged", { links: { db: "db" } }),
    running("hosted", { links: { db: "db" }, network: "host" }),
    running("balancer", {
      env: balancerEnv(),
      network: "host",
      ports: [{ name: "status", containerPort: 0, protocol: "tcp", hostPort: statusPort }],
    }),
    running("replica", { network: "host" }),
  ];
  agent = this.boot();

  boot(): Resets {
    const log = { ...silentLog, warn: (_: string, why?: unknown) => void this.warnings.push(why) };
    const containerOf = (id: string) =>
      Promise.resolve({ id, namespace: `/netns/${id}`, addresses: ["172.17.0.2"] });
    const world = { clock: this.clock, log, connections: this, containerOf, subnets };
    const agent = new Resets({ ...world, tasks: () => this.tasks }, place);
    agent.start();
    return agent;
  }

  hear(address: string, status: MemberStatus): void {
    this.agent.seen({ mesh: { address, port: 7442 }, apiPort: 7440 }, status);
  }

  open(task: string, address: string, port = 40_000 + this.sockets.length): void {
    const peer = { address, port: 31_005 };
    const link = { address: linkAddress("prod", "n1", "db"), port: 5432 };
    const isBridged = task === "bridged";
    this.sockets.push({
      task,
      namespace: isBridged ? `/netns/${task}` : undefined,
      from: { address: isBridged ? "172.17.0.2" : place.address, port },
      to: isBridged || task === "hosted" ? link : peer,
      peer,
    });
  }

  /** The sockets that are still open after this time. */
  async after(ms: number): Promise<string[]> {
    await this.clock.advanceSettled(ms);
    return this.sockets.map(({ task, peer }) => `${task} ${peer.address}`);
  }

  forwarded(peers: Peers): Promise<Socket[]> {
    return Promise.resolve(this.search(peers).filter(({ to, peer }) => to !== peer));
  }

  ofContainers(ids: readonly string[], peers: Peers): Promise<Socket[]> {
    return Promise.resolve(this.search(peers).filter(({ task }) => ids.includes(task)));
  }

  reset(namespace: string | undefined, connections: readonly Connection[]): Promise<number> {
    if (namespace === this.brokenNamespace) return Promise.reject(new Error("no nsenter"));
    const { length } = this.sockets;
    this.sockets = this.sockets.filter(
      (one) =>
        one.namespace !== namespace || !connections.some(({ from }) => from.port === one.from.port),
    );
    return Promise.resolve(length - this.sockets.length);
  }

  isSilent({ address, port }: End, forMs: number): Promise<boolean> {
    this.asked.push(port);
    if (this.answering.has(address) || this.answering.has(`${address}:${port}`))
      return Promise.resolve(false);
    return new Promise((resolve) => this.clock.after(forMs, () => resolve(true)));
  }

  private search(peers: Peers): Socket[] {
    this.searches++;
    return this.sockets.filter(
      ({ peer }) => peers?.some((one) => contains(one, peer.address)) ?? true,
    );
  }
}

function running(id: string, changes: Partial<TaskSpec>): TaskRecord {
  return { spec: taskSpec(id, changes), status: taskStatus(id, "n1", "TASK_RUNNING") };
}

let machine: Machine;
beforeEach(async () => {
  machine = new Machine();
  for (const address of [n2, n3]) machine.hear(address, "alive");
  await machine.after(60_000);
});

describe.each(["bridged", "hosted", "balancer"])("a connection of the task '%s'", (task) => {
  const open = [`${task} ${n2}`];
  beforeEach(() => machine.open(task, n2));

  it.each(["dead", "left"] as const)("is reset within 5 s of the verdict '%s'", async (status) => {
    machine.open(task, n3);
    machine.hear(n2, status);
    expect(await machine.after(5000)).toEqual([`${task} ${n3}`]);
  });

  it("stays while its node is only suspect", async () => {
    machine.hear(n2, "suspect");
    expect(await machine.after(60_000)).toEqual(open);
  });

  it("stays while the machine answers, and is reset when it dies an hour later", async () => {
    machine.answering.add(n2);
    machine.hear(n2, "dead");
    expect(await machine.after(3_600_000)).toEqual(open);
    expect(new Set(machine.asked)).toEqual(new Set([7440]));
    machine.answering.clear();
    expect(await machine.after(10_000)).toEqual([]);
  });

  it("stays if only the port of its server answers", async () => {
    machine.answering.add(`${n2}:31005`);
    machine.hear(n2, "dead");
    expect(await machine.after(60_000)).toEqual(open);
  });

  it("stays if the node refutes its death while it is asked", async () => {
    machine.hear(n2, "dead");
    await machine.after(4000);
    machine.hear(n2, "alive");
    expect(await machine.after(60_000)).toEqual(open);
  });

  it("is reset if it begins after the verdict, but not after the node's return", async () => {
    machine.hear(n2, "dead");
    await machine.after(100_000);
    machine.open(task, n2);
    expect(await machine.after(10_000)).toEqual([]);
    machine.hear(n2, "alive");
    machine.open(task, n2);
    expect(await machine.after(60_000)).toEqual(open);
  });

  it("stays if its port leads to a living node by the time of the reset", async () => {
    machine.hear(n2, "dead");
    await machine.after(2000);
    machine.sockets = [];
    machine.open(task, n3);
    expect(await machine.after(60_000)).toEqual([`${task} ${n3}`]);
  });

  it("is reset by a new agent that has missed the verdict, once it has found its tasks", async () => {
    const { tasks } = machine;
    machine.open(task, n3);
    machine.agent.stop();
    machine.tasks = undefined;
    machine.agent = machine.boot();
    machine.hear(n3, "alive");
    await machine.after(60_000);
    machine.tasks = tasks;
    expect(await machine.after(10_000)).toEqual([`${task} ${n3}`]);
  });
});

it("leaves other connections alone, also those of a load balancer's clients", async () => {
  machine.open("replica", n2);
  machine.open("balancer", n2, statusPort);
  machine.hear(n2, "dead");
  expect(await machine.after(60_000)).toHaveLength(2);
  expect(machine.asked).toEqual([]);
});

it("does not let one dead node delay the next", async () => {
  for (const address of [n2, n3]) machine.open("bridged", address);
  machine.hear(n2, "dead");
  await machine.after(500);
  machine.hear(n3, "dead");
  expect(await machine.after(5000)).toEqual([]);
});

it("warns once of what it cannot reset, and resets the rest", async () => {
  machine.brokenNamespace = "/netns/bridged";
  for (const task of ["bridged", "hosted", "balancer"]) machine.open(task, n2);
  machine.hear(n2, "dead");
  expect(await machine.after(60_000)).toEqual([`bridged ${n2}`]);
  expect(machine.warnings).toEqual([{ why: "no nsenter" }]);
});

it("stops searching some minutes after a verdict", async () => {
  machine.open("bridged", n2);
  machine.hear(n2, "dead");
  await machine.after(200_000);
  machine.searches = 0;
  await machine.after(60_000);
  expect(machine.searches).toBe(0);
});

it("searches nothing on a node without links and load balancers", async () => {
  Object.assign(machine, { tasks: [running("replica", {})], searches: 0 });
  machine.hear(n2, "dead");
  await machine.after(60_000);
  expect(machine.searches).toBe(0);
});

describe("a link to a task's own address", () => {
  beforeEach(() => {
    for (const node of [n2, n3]) machine.hear(node, "alive");
    for (const address of ["10.216.4.3", "10.216.8.3"]) machine.open("bridged", address);
  });

  it("is reset when the node of its subnet dies", async () => {
    expect(await machine.after(20_000)).toHaveLength(2);
    machine.hear(n2, "dead");
    expect(await machine.after(10_000)).toEqual(["bridged 10.216.8.3"]);
  });

  it("stays if the task still answers", async () => {
    machine.answering.add("10.216.4.3");
    machine.hear(n2, "dead");
    expect(await machine.after(60_000)).toHaveLength(2);
  });
});

import { contains } from "../../src/model/node/ipv4-block";
import { inOwnTurn } from "../fakes/virtual-clock";
import type { Host } from "./encryption-host";
import { eachSeed, seeds } from "./seeds";
import { range, SubnetCluster } from "./subnet-cluster";

type Story = (cluster: SubnetCluster, host: Host) => void;

async function each(count: number, story: Story): Promise<void> {
  await inOwnTurn(() =>
    eachSeed(seeds(count), (seed) => {
      const cluster = new SubnetCluster(seed, 4);
      cluster.deploy(true);
      story(cluster, cluster.random.pick(cluster.hosts));
    }),
  );
}

function expectDistinct(values: readonly (string | undefined)[]): void {
  const all = values.filter((one) => one !== undefined);
  expect(all).toEqual([...new Set(all)]);
}

function subnetsOf(cluster: SubnetCluster): (string | undefined)[] {
  return cluster.hosts.map((host) => cluster.of(host).core?.subnet?.subnet);
}

/** Each node starts a task, and each other node routes that task's address to it. */
function expectConverged(cluster: SubnetCluster): void {
  cluster.heal();
  cluster.run(60_000);
  for (const host of cluster.hosts) cluster.launch(host);
  cluster.run(5000);
  expectDistinct(subnetsOf(cluster));
  for (const host of cluster.hosts) {
    const { tasks, bridge = "" } = cluster.of(host);
    expect(tasks.length).toBeGreaterThan(0);
    expect(tasks.filter(({ spec }) => !contains(bridge, spec.address ?? ""))).toEqual([]);
    expectDistinct(tasks.map(({ spec }) => spec.address));
    for (const { kernel } of cluster.hosts.filter((one) => one !== host)) {
      expect(kernel?.device.peers.find(({ address }) => address === host.address)?.subnet).toBe(
        bridge,
      );
      expect(kernel?.ranges).toEqual([range]);
    }
  }
}

const usualTroubles: Story[] = [
  (cluster, host) => cluster.launch(host),
  (cluster, host) => cluster.launch(host),
  (_, host) => host.restart(),
  (_, host) => host.kill(),
  (cluster, host) => {
    host.powerOff();
    cluster.of(host).tasks = [];
  },
  (_, host) => (host.kernel &&= { ...host.kernel, ranges: [] }),
  (cluster, host) => (cluster.of(host).bridge = undefined),
  (cluster) => cluster.elect(),
  (cluster) => (cluster.hasMaster = !cluster.hasMaster),
  (cluster) => (cluster.loss = 0.3),
  (cluster) => cluster.heal(),
  (cluster) => cluster.hosts.length < 7 && cluster.join(true),
  (cluster, host) => cluster.hosts.length > 2 && cluster.forget(host),
];

function trouble(cluster: SubnetCluster, troubles: readonly Story[], check: () => void): void {
  const { random } = cluster;
  for (let done = 0; done < 60; done++) {
    random.pick(troubles)(cluster, random.pick(cluster.hosts));
    cluster.run(random.between(0, random.pick([100, 1000, 10_000])));
    check();
  }
}

it("never gives two nodes one subnet, and never changes a node's, through elections and lost messages", () =>
  each(40, (cluster) => {
    const first = new Map<Host, string>();
    trouble(cluster, usualTroubles, () => {
      const subnets = subnetsOf(cluster);
      expectDistinct(subnets);
      for (const [index, host] of cluster.hosts.entries()) {
        const subnet = subnets[index];
        if (subnet !== undefined) first.set(host, first.get(host) ?? subnet);
        expect(subnet).toBe(first.get(host));
      }
    });
    expectConverged(cluster);
  }));

it("settles every clash after restores, and after removed nodes return", () =>
  each(40, (cluster) => {
    const backups = [cluster.items];
    const removed: Host[] = [];
    const restore: Story = () => {
      cluster.items = cluster.random.pick(backups);
      cluster.elect();
    };
    const remove: Story = (_, host) => {
      if (cluster.hosts.length <= 2) return;
      cluster.forget(host);
      removed.push(host);
    };
    const bringBack: Story = () => {
      const host = cluster.hosts.length < 7 ? removed.shift() : undefined;
      if (host) cluster.hosts.push(host);
      host?.restart();
    };
    const join: Story = () => cluster.hosts.length < 7 && cluster.join(true);
    const rare = [restore, remove, bringBack, join, () => backups.push(cluster.items)];
    trouble(cluster, [...usualTroubles, ...rare, ...rare], () => {
      for (const { kernel } of cluster.hosts)
        expectDistinct(kernel?.device.peers.map(({ subnet }) => subnet) ?? []);
    });
    expectConverged(cluster);
  }));

it("keeps all subnets and tasks through a restore that has none", () =>
  each(5, (cluster) => {
    expectConverged(cluster);
    const before = cluster.hosts.map((host) => [...cluster.of(host).tasks]);
    cluster.items = {};
    cluster.elect();
    cluster.run(310_000);
    expect(cluster.hosts.map((host) => cluster.of(host).tasks)).toEqual(before);
    cluster.join(true);
    expectConverged(cluster);
    expect(cluster.hosts.slice(0, 4).map((host) => cluster.of(host).tasks[0])).toEqual(
      before.flat(),
    );
  }));

it("starts tasks without a master, but lets a new node wait for one", () =>
  each(5, (cluster, host) => {
    expectConverged(cluster);
    cluster.hasMaster = false;
    host.restart();
    const fresh = cluster.join(true);
    cluster.run(10_000);
    for (const one of [host, fresh]) cluster.launch(one);
    cluster.run(10_000);
    expect(cluster.of(host).tasks.at(-1)?.spec.address).toBeDefined();
    expect(cluster.of(fresh).tasks.map(({ spec }) => spec.address)).toEqual([undefined]);
    expectConverged(cluster);
  }));

it("keeps routes and tunnel until the last task has ended, if network and encryption go together", () =>
  each(10, (cluster, host) => {
    expectConverged(cluster);
    const { bridge } = cluster.of(host);
    cluster.wantsNetwork = false;
    cluster.deploy(false);
    for (const other of cluster.hosts) if (other !== host) cluster.of(other).tasks = [];
    cluster.run(60_000);
    for (const { kernel } of cluster.hosts.filter((one) => one !== host)) {
      expect(kernel?.device.peers.flatMap(({ subnet }) => subnet ?? [])).toEqual([bridge]);
      expect(kernel?.routed).toContain(host.address);
    }
    cluster.of(host).tasks = [];
    cluster.run(60_000);
    for (const one of cluster.hosts)
      expect([one.kernel, cluster.of(one).bridge]).toEqual([undefined, undefined]);
  }));

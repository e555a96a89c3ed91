import { inOwnTurn } from "../fakes/virtual-clock";
import { someOf } from "../share";
import { EncryptedCluster } from "./encryption-cluster";
import { type Host, seals } from "./encryption-host";
import { eachSeed, seeds } from "./seeds";

type Story = (cluster: EncryptedCluster, host: Host) => void;
const settleMs = 60_000;
const manyNodes = someOf(50);

async function each(count: number, story: Story, size = 4): Promise<void> {
  await inOwnTurn(() =>
    eachSeed(seeds(count), (seed) => {
      const cluster = new EncryptedCluster(seed, size);
      story(cluster, cluster.random.pick(cluster.hosts));
    }),
  );
}

/** Restarts as few agents as possible, because a restart would hide a stuck one. */
function expectConverged(cluster: EncryptedCluster, isWanted: boolean): void {
  const late = cluster.hosts.filter((host) => host.isWanted !== isWanted);
  cluster.heal();
  cluster.run(6000);
  cluster.deploy(isWanted, late, 20);
  cluster.run(settleMs);
  for (const { core, kernel, file, hasTasks } of cluster.hosts) {
    expect(core?.view()).toEqual(isWanted ? { state: "encrypted", waitsFor: [] } : undefined);
    if (isWanted) expect(kernel?.routed).toHaveLength(cluster.hosts.length - 1);
    else expect([kernel, file]).toEqual([undefined, "null"]);
    expect(core?.checks().filter(({ status }) => status !== "ok") ?? []).toEqual([]);
    expect(hasTasks).toBe(true);
  }
  expect(cluster.badPairs()).toEqual([]);
}

/** The parser's error quotes the text around this damage. */
function damage(host: Host): void {
  host.file = host.file.replace('"privateKey":"', '"privateKey":');
}

const restartsAfter =
  (change: Story): Story =>
  (cluster, host) => {
    change(cluster, host);
    host.restart();
  };

const troubles: Story[] = [
  (_, host) => host.restart(),
  (_, host) => host.kill(),
  (_, host) => host.powerOff(),
  restartsAfter((_, host) => host.powerOff()),
  restartsAfter((_, host) => damage(host)),
  restartsAfter(({ random }, host) => (host.secrets = random.hex(4))),
  restartsAfter((cluster, host) => {
    host.powerOff();
    host.address = cluster.newAddress();
  }),
  (cluster, host) => cluster.join(host.isWanted),
  (cluster, host) => cluster.hosts.length > 2 && cluster.forget(host),
  (cluster, host) => {
    const { name, address } = host;
    cluster.forget(host);
    cluster.join(host.isWanted, cluster.random.pick([{ name }, { address }, { name, address }]));
  },
  (cluster) => (cluster.hasMaster = !cluster.hasMaster),
  (cluster) => (cluster.loss = 0.3),
  (cluster) => cluster.heal(),
  ...(["disk", "device", "udp", "mtu", "mesh"] as const).map((fault): Story => (cluster, host) => {
    if (!host.faults.delete(fault)) host.faults.add(fault);
    cluster.gossip();
  }),
];

function trouble(cluster: EncryptedCluster, count: number): void {
  const { random } = cluster;
  for (let done = 0; done < count; done++) {
    random.pick(troubles)(cluster, random.pick(cluster.hosts));
    cluster.run(random.between(0, random.pick([100, 1000, 20_000])));
  }
}

function deploySome(cluster: EncryptedCluster, isWanted: boolean): void {
  const some = cluster.hosts.filter(() => cluster.random.chance(0.8));
  cluster.deploy(isWanted, some);
  cluster.run(cluster.random.between(0, 7000));
}

describe("switching the encryption", () => {
  it("keeps its promises under all troubles", () =>
    each(100, (cluster) => {
      cluster.deploy(true);
      for (let round = 0; round < 2; round++) {
        trouble(cluster, 10);
        expectConverged(cluster, true);
      }
      cluster.deploy(false);
      trouble(cluster, 5);
      expectConverged(cluster, cluster.random.chance(0.3));
    }));

  it("leaves each pair a path when deploys are interrupted and reversed", () =>
    each(60, (cluster) => {
      for (let round = 0; round < 6; round++) {
        deploySome(cluster, cluster.random.chance(0.6));
        if (cluster.random.chance(0.5)) continue;
        cluster.run(20_000);
        expect(cluster.badPairs()).toEqual([]);
      }
      expectConverged(cluster, cluster.random.chance(0.5));
    }));

  it("converges although announcements overtake each other", () =>
    each(60, (cluster) => {
      cluster.loss = 0.3;
      cluster.deploy(true);
      cluster.run(settleMs);
      expectConverged(cluster, true);
    }));

  it.each(["prepared", "ready", "routing"])("leaves each pair a path if a disk fills at %s", (at) =>
    each(5, (cluster, host) => {
      cluster.deploy(true, cluster.hosts, 0);
      while (!host.file.startsWith(`{"stage":"${at}"`) && !seals(host.kernel)) cluster.run(10);
      host.faults.add("disk");
      cluster.run(settleMs);
      expect(cluster.badPairs()).toEqual([]);
      expect(host.core?.checks()[0]?.message).toContain("no space left");
      expectConverged(cluster, true);
    }),
  );

  it.each([
    ["udp", "open UDP port 7443"],
    ["mtu", "{ mtu: 1320 }"],
    ["device", "no such device"],
    ["disk", "no space left"],
  ] as const)("stays plain with a fault of the %s, says so, and can go back", (fault, words) =>
    each(3, (cluster, host) => {
      host.faults.add(fault);
      cluster.deploy(true);
      cluster.run(settleMs);
      expect(cluster.badPairs()).toEqual([]);
      expect(host.core?.checks()[0]?.message).toContain(words);
      cluster.deploy(false);
      cluster.run(settleMs);
      expect(cluster.hosts.flatMap(({ kernel }) => kernel ?? [])).toEqual([]);
    }),
  );

  it.each([false, true])(
    "encrypts among the living while a dead node misses the deploy (its port is closed: %s)",
    (isClosed) =>
      each(5, (cluster, dead) => {
        const living = cluster.hosts.filter((host) => host !== dead);
        dead.powerOff();
        cluster.run(settleMs);
        cluster.deploy(true, living);
        cluster.run(settleMs);
        for (const { core, kernel } of living) {
          expect(core?.view()).toEqual({ state: "incomplete", waitsFor: [dead.name] });
          expect(core?.tunnel().isReady).toBe(true);
          expect(kernel?.routed).toHaveLength(living.length - 1);
        }
        if (isClosed) dead.faults.add("udp");
        for (const step of [() => dead.restart(), () => cluster.deploy(true, [dead])]) {
          step();
          cluster.run(settleMs);
          expect(cluster.badPairs()).toEqual([]);
        }
        expectConverged(cluster, true);
      }),
  );

  it("refuses tasks while its steps throw, and goes on without a restart when they work", () =>
    each(3, (cluster, host) => {
      host.faults.add("bug");
      cluster.deploy(true);
      cluster.run(settleMs);
      let refusal: unknown;
      host.core?.beforeTaskStarts().catch((error: unknown) => (refusal = error));
      cluster.run(1000);
      expect(String(refusal)).toContain("links is not iterable");
      expect(cluster.badPairs()).toEqual([]);
      const { core } = host;
      expectConverged(cluster, true);
      expect(host.core).toBe(core);
    }));

  it("works with many nodes", () =>
    each(
      1,
      (cluster) => {
        expectConverged(cluster, true);
        expect(cluster.calls).toBeLessThan(7 * manyNodes ** 2);
      },
      manyNodes,
    ));
});

describe("an encrypted cluster", () => {
  const encrypted = (story: Story): Promise<void> =>
    each(5, (cluster, host) => {
      expectConverged(cluster, true);
      story(cluster, host);
      expectConverged(cluster, true);
    });

  it("makes no calls while idle, and sets a machine every five minutes", () =>
    encrypted((cluster, host) => {
      cluster.calls = host.sets = 0;
      cluster.run(600_000);
      expect([cluster.calls, host.sets]).toEqual([0, 2]);
    }));

  it.each([
    ["damaged", damage],
    ["missing", (host: Host): void => void (host.file = "null")],
  ])("keeps its paths while a node with a %s file waits for a master", (_, lose) =>
    encrypted((cluster, host) => {
      cluster.hasMaster = false;
      lose(host);
      host.restart();
      cluster.run(settleMs);
      expect(cluster.badPairs()).toEqual([]);
      host.kernel = undefined;
      host.hasTasks = false;
      cluster.run(6000);
      expect(seals(host.kernel)).toBe(true);
      host.hasTasks = true;
    }),
  );

  it("switches off a node whose file is missing", () =>
    encrypted((cluster, host) => {
      host.file = "null";
      cluster.deploy(false, [host]);
      expectConverged(cluster, false);
    }));

  it("gives a new node no task before its tunnel works", () =>
    encrypted((cluster) => {
      const host = cluster.join(true);
      host.faults.add("udp");
      cluster.run(2000);
      expect(host.refusal).toContain("UDP port 7443");
      cluster.run(settleMs);
      host.restart();
      cluster.run(settleMs);
      expect(host.hasTasks).toBe(false);
    }));

  it("protects the nodes that the mesh has forgotten", () =>
    encrypted((cluster, host) => {
      host.faults.add("mesh");
      host.restart();
      cluster.run(settleMs);
      expect(cluster.badPairs()).toEqual([]);
    }));

  it("repairs the machine of a node that has lost all peers", () =>
    encrypted((cluster, host) => {
      host.faults.add("mesh");
      host.restart();
      cluster.run(settleMs);
      host.sets = 0;
      cluster.run(11_000);
      expect(host.sets).toBeGreaterThan(1);
    }));

  it("notices a node that is reinstalled without encryption", () =>
    encrypted((cluster, host) => {
      const first = cluster.join(true);
      cluster.run(settleMs);
      cluster.forget(first);
      cluster.deploy(false, []);
      cluster.join(false, first);
      cluster.run(1000);
      expect(host.core?.view()).toEqual({ state: "incomplete", waitsFor: [first.name] });
    }));

  it("replaces a key with the secrets", () =>
    encrypted((cluster, host) => {
      const before = host.kernel?.device.publicKey;
      host.secrets = "second";
      host.restart();
      cluster.run(2000);
      expect(host.kernel?.device.publicKey).not.toBe(before);
      expect(cluster.badPairs()).toEqual([]);
    }));
});

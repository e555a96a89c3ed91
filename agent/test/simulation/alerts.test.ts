/** What a receiver hears of whole clusters, through deaths, flaps, changes of master and a lost store. */
import type { AlertNotice } from "../../src/contract/notify";
import { alertsFramework } from "../../src/frameworks/alerts/commands";
import { ThrottledError } from "../../src/ports/notifier";
import { alertsOf } from "../../src/wiring/alerts";
import { silentLog } from "../fakes/silent-log";
import { eachCluster } from "./cluster-seeds";
import { masterOf, served, webOf } from "./cluster-stories";
import type { ClusterWorld } from "./cluster-world";

jest.setTimeout(600_000);

const [first, second, monitor] = ["https://a.test/x", "https://b.test/x", "https://c.test/x"];
/** One instance finds no place while a node is lost. */
const constraints = [{ attribute: "node", operator: "UNIQUE", value: undefined }] as const;
const web = webOf({ instances: 4, health: undefined, constraints });

class Listener {
  readonly refusing = new Map<string, Error>();
  readonly requests: { url: string; events: string; isTaken: boolean }[] = [];

  constructor(private readonly world: ClusterWorld) {
    const notifier = {
      post: (url: string, body: unknown) =>
        this.take(url, (body as { alerts: AlertNotice[] }).alerts),
      read: (url: string) => this.take(url, []).then(() => ""),
    };
    world.equip = (name, life) => ({
      notifier: life.guard(notifier),
      alerts: alertsOf("test", () => world.control(name)!, silentLog),
    });
  }

  get commands() {
    return this.world.masterControl().commandsOf(alertsFramework);
  }

  async set(...urls: string[]): Promise<void> {
    const settings = {
      receivers: urls.map((url) => ({ url })),
      heartbeat: { url: monitor, everyMs: 10_000 },
    };
    await this.world.settled(this.commands.putNotify(settings, () => ""));
  }

  /** One text for each message. */
  heard(url = first): string[] {
    return this.requests.filter((one) => one.url === url && one.isTaken).map((one) => one.events);
  }

  private take(url: string, alerts: readonly AlertNotice[]): Promise<void> {
    const refusal = this.refusing.get(url);
    const events = alerts.map(({ event, name }) => `${event} ${name}`).join();
    this.requests.push({ url, events, isTaken: !refusal });
    return refusal ? Promise.reject(refusal) : Promise.resolve();
  }
}

function story(seeds: number, tell: (world: ClusterWorld, listener: Listener) => Promise<void>) {
  return () =>
    eachCluster(seeds, { nodes: 4, unchecked: true }, async (world) => {
      const listener = new Listener(world);
      await served(world, web);
      await listener.set(first);
      await world.advance(world.random.integer(1000, 10_000));
      await tell(world, listener);
    });
}

async function restartMaster(world: ClusterWorld): Promise<void> {
  const master = masterOf(world);
  world.killAgent(master);
  await world.advance(world.random.integer(500, 4000));
  world.startAgent(master);
  await world.waitFor("a master", () => masterOf(world));
  await world.advance(world.random.integer(1000, 25_000));
}

it.each(["the master", "another node"])(
  "tells once, within 30 s, of the death of %s, and once of its return",
  (who) =>
    story(10, async (world, listener) => {
      const victim = who === "the master" ? masterOf(world) : "n4";
      world.powerOff(victim);
      await world.advance(30_000);
      expect(listener.heard()).toEqual([`began ${victim}`]);
      await restartMaster(world);
      await world.advance(80_000);
      expect(listener.heard()).toHaveLength(1);
      world.powerOn(victim);
      await world.advance(world.random.integer(0, 20_000));
      await restartMaster(world);
      await world.advance(110_000);
      expect(listener.heard()).toEqual([`began ${victim}`, `ended ${victim}`]);
    })(),
);

it(
  "sends four messages for a node that flaps ten times while masters change",
  story(5, async (world, listener) => {
    for (let flap = 0; flap < 20; flap++) {
      if (flap % 2 === 0) world.powerOff("n4");
      else world.powerOn("n4");
      await world.advance(world.random.integer(flap < 3 ? 30_000 : 2000, 45_000));
      if (world.random.chance(0.3)) await restartMaster(world);
    }
    expect(listener.heard()).toEqual(["began n4", "ended n4", "began n4"]);
    await world.advance(960_000);
    expect(listener.heard().slice(3)).toEqual(["ended n4"]);
  }),
);

it(
  "alerts from a master that was elected while Consul is down, and stores that later",
  story(5, async (world, listener) => {
    await world.put({ ...web, name: "huge", cpus: 500 });
    await world.advance(80_000);
    world.store.away = "No cluster leader";
    const victim = masterOf(world);
    world.powerOff(victim);
    await world.advance(420_000);
    expect(listener.heard()).toEqual(["began huge", `began ${victim}`, "began Consul"]);
    world.store.away = undefined;
    world.powerOn(victim);
    await world.advance(40_000);
    await restartMaster(world);
    await world.advance(60_000);
    expect(listener.heard().slice(3).join().split(",").sort()).toEqual([
      "ended Consul",
      `ended ${victim}`,
    ]);
  }),
);

it(
  "waits as long as a receiver asks, reports it, and stops the heartbeat while nobody hears",
  story(1, async (world, listener) => {
    listener.refusing.set(first, new ThrottledError("a.test answered 429", 120_000));
    world.powerOff("n4");
    await world.advance(30_000);
    const requests = listener.requests.length;
    await world.advance(60_000);
    expect(listener.requests).toHaveLength(requests);
    expect(listener.commands.receiverProblems()).toMatchObject([
      { name: "a.test", cause: "refuses" },
    ]);

    const beats = listener.heard(monitor).length;
    await listener.set(first, second);
    await world.advance(10_000);
    listener.refusing.clear();
    await world.advance(90_000);
    expect(listener.heard()).toEqual(["began n4"]);
    expect(listener.heard(second)).toEqual(["began n4,began a.test", "ended a.test"]);
    expect(listener.heard(monitor).length - beats).toBeGreaterThanOrEqual(9);
  }),
);

it(
  "sends nothing once the settings are removed",
  story(1, async (world, listener) => {
    listener.refusing.set(first, new Error("refused"));
    world.powerOff("n4");
    await world.advance(30_000);
    await world.settled(listener.commands.deleteNotify());
    const requests = listener.requests.length;
    await world.advance(60_000);
    expect(listener.requests).toHaveLength(requests);
    await expect(listener.commands.testNotify()).rejects.toThrow("give it 'notify'");
  }),
);

it(
  "tells once of crashes between healthy minutes, also across masters, and tells of their end",
  story(1, async (world, listener) => {
    const { engine } = world.machine("n4");
    for (let crash = 1; crash <= 5; crash++) {
      const [one] = world.machine("n4").running();
      engine.exit(one?.spec.id ?? "", { exitCode: 1 });
      await world.advance(80_000);
      expect(listener.heard()).toEqual(crash < 3 ? [] : ["began web"]);
      if (crash === 3) await restartMaster(world);
      // Too slow for a new master to count three crashes before it would end the alert.
      if (crash >= 3) await world.advance(200_000);
    }
    await world.advance(500_000);
    expect(listener.heard()).toEqual(["began web", "ended web"]);
  }),
);

it(
  "tells of a disk that fills, keeps that across masters, and tells of its end",
  story(1, async (world, listener) => {
    for (const usedPercent of [89, 91, 93, 99, 50]) {
      world.machine("n4").engine.kept.disk = {
        usedBytes: usedPercent,
        totalBytes: 100,
        usedPercent,
      };
      await restartMaster(world);
      await world.advance(160_000);
      const messages = { 89: 0, 91: 1, 93: 1, 99: 2, 50: 3 }[usedPercent];
      expect(listener.heard()).toEqual(["began n4", "began n4", "ended n4"].slice(0, messages));
    }
  }),
);

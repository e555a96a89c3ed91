import { SeededRandom } from "../../../test/fakes/seeded-random";
import { silentLog as log } from "../../../test/fakes/silent-log";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { someOf } from "../../../test/share";
import { dayMs } from "../../model/node/tls";
import type { OwnCertificate } from "../../ports/renewal";
import { Renewal } from "./renewal";

const hourMs = 3_600_000;

/** A node whose certificate ends on day 730. */
class Scene implements OwnCertificate {
  readonly clock = new VirtualClock();
  readonly asked: string[] = [];
  readonly toldDays: number[] = [];
  /** The days by which each signer's clock is ahead. undefined: it refuses. */
  signers: Record<string, number | undefined> = { a: 0 };
  consulFails = false;
  endsAtMs = 730 * dayMs;

  constructor(random = new SeededRandom(1)) {
    this.clock.setWallMs(0);
    const signers = () => Object.keys(this.signers);
    const changed = (): void => void this.toldDays.push(Math.floor(renewal.ends.nodeMs / dayMs));
    const renewal = new Renewal({
      clock: this.clock,
      random,
      log,
      certificate: this,
      signers,
      changed,
    });
    renewal.start();
  }

  ends = () => ({ nodeMs: this.endsAtMs, authorityMs: 3650 * dayMs });
  spread = () => (this.consulFails ? Promise.reject(new Error("no reload")) : Promise.resolve());

  renewAt(host: string): ReturnType<OwnCertificate["renewAt"]> {
    this.asked.push(host);
    const aheadDays = this.signers[host];
    if (aheadDays === undefined) return Promise.reject(new Error("refused"));
    const endsAtMs = this.clock.wallMs() + (aheadDays + 730) * dayMs;
    const use = () => {
      this.endsAtMs = endsAtMs;
      return this.spread();
    };
    return Promise.resolve({ endsAtMs, use });
  }

  live(day: number, forMs = 61_000): Promise<void> {
    this.clock.setWallMs(day * dayMs);
    return this.clock.advanceSettled(forMs);
  }
}

test("asks nobody in the first year, and renews within a minute of a jump beyond it", async () => {
  const scene = new Scene();
  await scene.live(364);
  expect(scene.asked).toEqual([]);
  await scene.live(373);
  expect(scene.toldDays).toEqual([1103]);
});

test("passes over a signer that refuses, and one whose clock is far behind", async () => {
  const scene = new Scene();
  scene.signers = { old: undefined, slow: -400, right: 0, spare: 0 };
  await scene.live(400);
  expect([scene.asked, scene.toldDays]).toEqual([["old", "slow", "right"], [1130]]);
});

test("tries each hour while there is time, and twice a minute after the end", async () => {
  const scene = new Scene();
  scene.signers = { a: undefined };
  const triesOn = async (day: number): Promise<number> => {
    await scene.live(day, 2 * hourMs);
    scene.asked.length = 0;
    await scene.live(day, hourMs);
    return scene.asked.length;
  };
  expect([await triesOn(400), await triesOn(800)]).toEqual([1, 120]);
});

test("tells the master of a certificate only when Consul has it too, and asks for no second one", async () => {
  const scene = new Scene();
  scene.consulFails = true;
  await scene.live(400, hourMs);
  expect(scene.toldDays).toEqual([]);
  scene.consulFails = false;
  await scene.live(400, hourMs);
  expect([scene.asked, scene.toldDays]).toEqual([["a"], [1130]]);
});

test.each(Array.from({ length: someOf(50) }, (_, seed) => seed))(
  "no wrong clock shortens a certificate, and one good signer is enough (seed %i)",
  async (seed) => {
    const random = new SeededRandom(seed);
    const scene = new Scene(random);
    for (let day = 0; day < 3650; day += random.integer(-300, 600)) {
      const before = scene.endsAtMs;
      const hasGood = random.chance(0.5);
      scene.signers = {
        wrong: random.integer(-2000, 200),
        [`new-${day}`]: hasGood ? 0 : undefined,
      };
      scene.consulFails = random.chance(0.2);
      await scene.live(day, hourMs + 1);
      expect(scene.endsAtMs).toBeGreaterThanOrEqual(
        Math.max(before, hasGood ? (day + 358) * dayMs : 0),
      );
    }
  },
);

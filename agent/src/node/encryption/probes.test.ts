import { VirtualClock } from "../../../test/fakes/virtual-clock";
import type { Peer } from "./known-peers";
import { Probes } from "./probes";

function peer(address: string, publicKey = "key"): Peer {
  const said = { address, publicKey, stage: "sealed" } as const;
  return { name: address, said, isUp: true, isHeard: true, isTold: true, hasMissed: false };
}
const [a, b] = [peer("a"), peer("b")];

class Network {
  readonly clock = new VirtualClock();
  readonly sent: string[] = [];
  largest = 1420;
  readonly probes = new Probes({
    clock: this.clock,
    address: "0",
    changed: () => undefined,
    echo: (address, bytes) => {
      this.sent.push(address);
      return Promise.resolve(bytes <= this.largest);
    },
  });
}

describe("probes", () => {
  it.each([
    [0, undefined],
    [1399, 1370],
  ])(
    "judge a path of %d bytes after a session's renewal, and see it heal",
    async (largest, fitting) => {
      const network = Object.assign(new Network(), { largest });
      const { clock, probes } = network;
      probes.follow([a], 1420);
      await clock.advanceSettled(19_000);
      expect(probes.faultOf(a)).toBeUndefined();
      await clock.advanceSettled(1000);
      expect(probes.faultOf(a)).toEqual({ fitting });
      network.largest = 1420;
      await probes.testAll();
      expect([probes.isReached(a), probes.faultOf(a)]).toEqual([true, undefined]);
    },
  );

  it("of two nodes that begin together never cross again", async () => {
    const clock = new VirtualClock();
    const sentAt: number[] = [];
    const echo = (_address: string, bytes: number): Promise<boolean> => {
      if (bytes === 1420) sentAt.push(clock.nowMs());
      return Promise.resolve(false);
    };
    for (const [own, other] of [
      [a, b],
      [b, a],
    ] as const)
      new Probes({ clock, echo, address: own.name, changed: () => undefined }).follow(
        [other],
        1420,
      );
    await clock.advanceSettled(30_000);
    const [, ...gaps] = sentAt.slice(1).map((atMs, index) => atMs - (sentAt[index] ?? 0));
    expect(gaps).toHaveLength(8);
    // WireGuard adds up to a third of a second to its own timer.
    expect(Math.min(...gaps)).toBeGreaterThan(334);
  });

  it("test one sound path at a time, and no agent that is down", async () => {
    const { clock, probes, sent } = new Network();
    probes.follow([a, b, { ...peer("c"), isUp: false }], 1420);
    for (const expected of [["a", "b"], ["a"], [], ["b"]]) {
      await clock.advanceSettled(0);
      expect(sent.splice(0)).toEqual(expected);
      probes.testSome();
    }
  });

  it("forget a result when the key or the MTU changes", async () => {
    const { probes } = new Network();
    probes.follow([a, b], 1420);
    await probes.testAll();
    probes.follow([a, peer("b", "other")], 1420);
    expect([probes.isReached(a), probes.isReached(b)]).toEqual([true, false]);
    probes.follow([a], 1400);
    expect(probes.isReached(a)).toBe(false);
  });
});

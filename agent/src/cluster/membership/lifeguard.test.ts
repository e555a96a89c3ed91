import type { MemberRecord } from "../../model/mesh/member";
import type { MemberUpdate, MeshPacket } from "../../model/mesh/mesh-message";
import type { MembershipEffect } from "./membership";
import { Membership } from "./membership";
import type { MembershipOptions } from "./options";
import { lanMembership, membershipPresets } from "./options";

const records = new Map(
  ["a", "b", "c", "d", "e"].map((name, index): [string, MemberRecord] => {
    const mesh = { address: `10.0.0.${index + 1}`, port: 7442 };
    return [name, { name, mesh, apiPort: 1, grpcPort: 2, voter: false, version: "1" }];
  }),
);

function record(name: string): MemberRecord {
  return records.get(name) as MemberRecord;
}

function update(status: MemberUpdate["status"], name: string, from = name): MemberUpdate {
  return { status, record: record(name), incarnation: 1, from };
}

const alone = { secondChances: false, streamPing: false };

/** A node `a` that knows `others`, none of which ever answers. */
class Lone {
  readonly mesh: Membership;
  private readonly options: MembershipOptions;
  nowMs = 0;

  constructor(others: readonly string[], options: Partial<MembershipOptions> = {}) {
    this.options = { ...lanMembership, stateIntervalMs: 1e9, deafHoldMs: 0, ...options };
    this.mesh = new Membership(this.options, record("a"), 1, () => 0.5);
    this.mesh.start([], 0);
    for (const name of others) this.hear(name, { gossip: [update("alive", name)] });
  }

  hear(from: string, packet: Omit<MeshPacket, "from">): MembershipEffect[] {
    return this.mesh.receive({ from, ...packet }, record(from).mesh, this.nowMs);
  }

  /** All effects until `endMs`, each with its time. */
  until(endMs: number): { readonly atMs: number; readonly effect: MembershipEffect }[] {
    const done: { atMs: number; effect: MembershipEffect }[] = [];
    while (this.mesh.deadlineMs() <= endMs) {
      this.nowMs = Math.max(this.nowMs, this.mesh.deadlineMs());
      for (const effect of this.mesh.tick(this.nowMs)) done.push({ atMs: this.nowMs, effect });
    }
    this.nowMs = endMs;
    return done;
  }

  /** The messages of this kind that are sent until `endMs`, each with its first rumour. */
  sent(kind: string, endMs: number): { atMs: number; to: string; rumour: string | undefined }[] {
    return this.until(endMs).flatMap(({ atMs, effect }) => {
      if (effect.kind !== "send" || effect.packet.membership?.kind !== kind) return [];
      const first = effect.packet.gossip?.[0];
      const rumour = first && `${first.record.name} ${first.status}`;
      return [{ atMs: Math.round(atMs), to: effect.to.address, rumour }];
    });
  }
}

describe("local health", () => {
  it("stretches interval and timeout while probes fail without a nack", () => {
    const lone = new Lone(["b"], { ...alone, suspicionMultiplier: 1000 });
    // Each probe sends two pings: at once, and when the first has not been answered in time.
    const at = lone.sent("ping", 6000).map(({ atMs }) => atMs);
    expect(at).toEqual([250, 450, 750, 1150, 1750, 2350, 3250, 4050, 5250]);
  });

  it("falls with each silent relay, and not with a nack", () => {
    const lone = new Lone(["b", "c", "d", "e"], { indirectProbes: 2, failOnNacks: false });
    const [seq = 0] = lone.until(250).flatMap(({ effect }) => {
      const message = effect.kind === "send" ? effect.packet.membership : undefined;
      return message?.kind === "ping" ? [message.seq] : [];
    });
    const relays = lone.sent("ping-req", 500).map(({ to }) => to);
    expect(relays).toHaveLength(2);
    for (const [name, { mesh }] of records)
      if (relays.includes(mesh.address)) lone.hear(name, { membership: { kind: "nack", seq } });
    // The next probe, at 750, is as fast as if the first had been answered.
    const asked = lone.sent("ping-req", 1000);
    expect(asked.map(({ atMs }) => atMs)).toEqual([950, 950]);
  });
});

describe("the last nack", () => {
  it.each([
    ["ends the probe at once", { failOnNacks: true }, ["suspect"]],
    ["changes nothing if failOnNacks is off", { failOnNacks: false }, []],
  ])("%s", (_, options, statuses) => {
    const lone = new Lone(["b", "c", "d"], { indirectProbes: 2, ...options });
    const asked = lone.until(500).flatMap(({ effect }) => {
      const message = effect.kind === "send" ? effect.packet.membership : undefined;
      return message?.kind === "ping-req" ? [message] : [];
    });
    const [{ seq, target } = { seq: 0, target: "" }] = asked;
    const effects = ["b", "c", "d"]
      .filter((relay) => relay !== target)
      .map((relay) => lone.hear(relay, { membership: { kind: "nack", seq } }));
    expect(effects[0]).toEqual([]);
    expect(effects[1]).toMatchObject(
      statuses.map((status) => ({ kind: "member", member: { status }, by: "a" })),
    );
  });

  it.each(Object.entries(membershipPresets))(
    "leaves time in an interval of %s",
    (_, { probeTimeoutMs, probeIntervalMs }) => {
      expect(1.8 * probeTimeoutMs).toBeLessThan(probeIntervalMs);
    },
  );
});

describe("relay", () => {
  it("sends a nack after most of the timeout, and still passes a late answer on", () => {
    const lone = new Lone(["b", "c"]);
    lone.until(10);
    const [asked] = lone.hear("b", { membership: { kind: "ping-req", seq: 77, target: "c" } });
    const ping = asked?.kind === "send" ? asked.packet.membership : undefined;
    expect(ping).toMatchObject({ kind: "ping", target: "c" });
    expect(lone.sent("nack", 200)).toMatchObject([{ atMs: 170, to: "10.0.0.2" }]);
    const seq = (ping as { seq: number }).seq;
    expect(lone.hear("c", { membership: { kind: "ack", seq } })).toMatchObject([
      { kind: "send", to: record("b").mesh, packet: { membership: { kind: "ack", seq: 77 } } },
    ]);
  });
});

describe("suspicion", () => {
  const deathOf = (lone: Lone): number | undefined =>
    lone
      .until(60_000)
      .find(({ effect }) => effect.kind === "member" && effect.member.status === "dead")?.atMs;
  /** With these times a node learns nothing from its own probes. */
  const unprobing = { probeTimeoutMs: 1e6, probeIntervalMs: 1e9 };

  it.each([
    ["by one member lasts longest", ["c"], 60],
    ["by one member that repeats it lasts as long", ["c", "c"], 60],
    ["by two members lasts shorter", ["c", "d"], 28],
    ["by three members lasts shortest", ["c", "d", "e"], 10],
    ["by more members lasts no shorter", ["c", "d", "e", "a"], 10],
  ])("%s", (_, accusers, intervals) => {
    const lone = new Lone(["b", "c", "d", "e"], {
      ...unprobing,
      probeIntervalMs: 100,
      suspicionMultiplier: 10,
      stallToleranceMs: Infinity,
      awarenessLevels: 1,
    });
    lone.mesh.start([], 1e9);
    for (const by of accusers) lone.hear("c", { gossip: [update("suspect", "b", by)] });
    expect(Math.round((deathOf(lone) ?? 0) / 100)).toBe(intervals);
  });

  it("is gossiped again with each accuser that counts", () => {
    const lone = new Lone(["b", "c", "d", "e"], { ...unprobing, retransmitMultiplier: 1 });
    lone.until(3000);
    const spread = (by: string): boolean => {
      lone.hear("c", { gossip: [update("suspect", "b", by)] });
      const sent = lone.until(lone.nowMs + 3000);
      return sent.some(
        ({ effect }) =>
          effect.kind === "send" && effect.packet.gossip?.some(({ from }) => from === by),
      );
    };
    expect(["c", "c", "d", "e", "a"].map(spread)).toEqual([true, false, true, true, false]);
  });
});

describe("buddy system", () => {
  it.each([
    ["never", undefined],
    ["in-pings", "b suspect"],
  ] as const)("%s: the suspect hears in a ping: %s", (tellSuspects, rumour) => {
    const lone = new Lone(["b"], { tellSuspects, retransmitMultiplier: 1, awarenessLevels: 1 });
    lone.until(200);
    lone.hear("b", { gossip: [update("suspect", "b", "c")] });
    // By now the rumour has been sent to all members as often as allowed.
    lone.until(1000);
    expect(lone.sent("ping", 1300)[0]).toMatchObject({ rumour });
  });

  it.each([
    ["in-pings", undefined],
    ["in-all-packets", "b suspect"],
  ] as const)("%s: the suspect hears in an answer to it: %s", (tellSuspects, rumour) => {
    const lone = new Lone(["b"], { tellSuspects, retransmitMultiplier: 1 });
    lone.until(200);
    lone.hear("b", { gossip: [update("suspect", "b", "c")] });
    // By now the rumour has been sent to all members as often as allowed.
    lone.until(1000);
    const [answer] = lone.hear("b", { membership: { kind: "ping", seq: 1, target: "a" } });
    const first = answer?.kind === "send" ? answer.packet.gossip?.[0] : undefined;
    expect(first && `${first.record.name} ${first.status}`).toBe(rumour);
  });
});

describe("a node that hears nobody at all", () => {
  const { deafHoldMs } = lanMembership;
  const lasting = { deafHoldMs, suspicionMaxMultiplier: 1, secondChances: false };

  function deaths(done: ReturnType<Lone["until"]>): string[] {
    return done.flatMap(({ atMs, effect }) =>
      effect.kind === "member" && effect.member.status === "dead"
        ? [`${effect.member.record.name} ${Math.floor(atMs / 1000)} s`]
        : [],
    );
  }

  it("declares nobody dead until deafHoldMs is over", () => {
    const lone = new Lone(["b", "c", "d"], lasting);
    expect(deaths(lone.until(46_000))).toEqual([]);
    expect(deaths(lone.until(60_000))).toHaveLength(3);
  });

  it("declares deaths as usual while another member is heard", () => {
    const lone = new Lone(["b", "c", "d", "e"], lasting);
    const found: string[] = [];
    for (let atMs = 400; atMs < 20_000; atMs += 400) {
      found.push(...deaths(lone.until(atMs)));
      lone.hear("e", { gossip: [update("alive", "e")] });
    }
    expect(found.map((death) => death.split(" ")[0]).sort()).toEqual(
      expect.arrayContaining(["b", "c", "d"]),
    );
  });

  it("reads the suspects' refutations first when it hears again", () => {
    const lone = new Lone(["b", "c", "d"], lasting);
    lone.until(30_000);
    for (const name of ["b", "c", "d"])
      lone.hear(name, { gossip: [{ ...update("alive", name), incarnation: 2 }] });
    expect(deaths(lone.until(31_000))).toEqual([]);
    expect(lone.mesh.members().map(({ status }) => status)).toContain("alive");
  });
});

import {
  abc,
  fresh,
  others,
  Room,
  roomWithMaster,
  timing,
} from "../../../test/benches/voters-room";
import type { ElectionMessage } from "../../model/mesh/mesh-message";
import type { PersistedVote, ElectionEffect } from "./election";
import { Election } from "./election";

function node(self: string, voters = abc, vote = fresh): Election {
  return new Election({ ...timing, voters, self }, vote, () => 0, 0);
}

/** Messages by receiver. */
function sent(effects: readonly ElectionEffect[]): Record<string, ElectionMessage> {
  return Object.fromEntries(
    effects.flatMap((one) => (one.kind === "send" ? [[one.to, one.message] as const] : [])),
  );
}

describe("voters that change one at a time (Raft 4.1)", () => {
  it("are first committed as they are, in the master's own term", () => {
    const { room, master } = roomWithMaster(["a", "b", "c", "d"]);
    expect(room.node(master).electorate).toMatchObject({ term: 0, version: 0 });
    expect(room.propose(master, [...abc, "d"])).toMatch(/electorate 1\.1 on disk for a second/);
    expect(room.node(master).electorate).toEqual({ term: 1, version: 1, voters: abc });
    room.change(master, [...abc, "d"]);
    expect(room.node("d").electorate).toEqual({ term: 1, version: 2, voters: [...abc, "d"] });
    expect(room.node("d").role).toBe("follower");
  });

  it("are on a voter's disk before it acknowledges them", () => {
    const { room, master } = roomWithMaster(["a", "b", "c", "d"]);
    room.change(master, [...abc, "d"]);
    for (const name of [...abc, "d"])
      expect(room.disks.get(name)?.electorate).toMatchObject({ term: 1, version: 2 });
    const follower = node("b");
    const electorate = { term: 3, version: 7, voters: abc };
    const effects = follower.receive(
      "a",
      { kind: "heartbeat", term: 3, round: 1, electorate },
      100,
    );
    expect(effects.map(({ kind }) => kind)).toEqual(["persist", "electorate", "follow", "send"]);
    expect(effects[0]).toMatchObject({ vote: { term: 3, electorate } });
    expect(sent(effects)["a"]).toMatchObject({ electorate: { term: 3, version: 7 } });
  });

  it("are in heartbeats only for voters that do not have them", () => {
    const { room, master } = roomWithMaster(["a", "b", "c"]);
    room.change(master, abc);
    const [known] = others(abc, master);
    const one = room.node(master);
    const beat = sent(one.tick(room.nowMs + 100))[known ?? ""];
    expect(beat).toMatchObject({ kind: "heartbeat", electorate: { term: 1, version: 1 } });
    expect(beat).not.toHaveProperty("electorate.voters");
  });

  it("do not change before a majority of them has kept them for a second", () => {
    const { room, master } = roomWithMaster(["a", "b", "c", "d"]);
    room.propose(master, abc);
    room.advance(900);
    expect(room.propose(master, [...abc, "d"])).toMatch(/for a second/);
    room.advance(400);
    expect(room.propose(master, [...abc, "d"])).toMatch(/1\.2 is proposed/);
    room.advance(100);
    expect(room.propose(master, abc)).toMatch(/1\.2 on disk for a second/);
  });

  it("are not replaced by voters without a majority that answers", () => {
    const { room, master } = roomWithMaster(["a", "b", "c"]);
    const [here = "", gone = ""] = others(abc, master);
    room.change(master, abc);
    room.cutOff(gone);
    room.advance(1000);
    expect(room.propose(master, [master, gone])).toMatch(/no majority of .* answers/);
    expect(room.propose(master, [...abc, "d"])).toMatch(/no majority of .* answers/);
    room.change(master, [master, here]);
    expect(room.acting()).toEqual([master]);
  });

  it("cannot be changed by two at once, to eight, or without the master", () => {
    const { room, master } = roomWithMaster(["a", "b", "c"]);
    room.change(master, abc);
    const one = room.node(master);
    const now = room.nowMs;
    expect(() => one.propose([master], now)).toThrow(/one at a time/);
    expect(() => one.propose(others(abc, master), now)).toThrow(/must transfer leadership first/);
    const seven = "a,b,c,d,e,f,g".split(",");
    const large = roomWithMaster(seven, seven);
    large.room.change(large.master, seven);
    expect(() => large.room.propose(large.master, [...seven, "h"])).toThrow(/7 at most/);
  });

  it("are changed by the acting master only", () => {
    const { room, master } = roomWithMaster(["a", "b", "c"]);
    const [other = ""] = others(abc, master);
    expect(room.propose(other, abc)).toMatch(/not the acting master/);
    room.cutOff(master);
    room.advance(610);
    expect(room.propose(master, abc)).toMatch(/not the acting master/);
  });
});

describe("a node that is not a voter", () => {
  it("never becomes a candidate, and answers a master that prepares it", () => {
    const { room, master } = roomWithMaster(["a", "b", "c", "d"]);
    expect([room.node("d").role, room.node("d").deadlineMs()]).toEqual(["observer", Infinity]);
    room.node(master).prepare("d");
    room.advance(300);
    expect(room.node("d").master).toBe(master);
    expect(room.node("d").role).toBe("observer");
  });

  it("votes for a candidate whose newer electorate may include it (4.1)", () => {
    const vote: ElectionMessage = { kind: "vote", term: 5, electorate: { term: 4, version: 2 } };
    const answer = sent(node("x").receive("d", vote, 800))["d"];
    expect(answer).toEqual({ kind: "vote-reply", term: 5, granted: true });
  });

  it("learns from the master that it was removed while away, and becomes silent", () => {
    const { room, master } = roomWithMaster(["a", "b", "c"]);
    const [gone = "", stays = ""] = others(abc, master);
    room.change(master, abc);
    room.cutOff(gone);
    room.advance(300);
    room.change(master, [master, stays]);
    room.advance(3000);
    expect(room.node(gone).role).toBe("pre-candidate");
    room.cutOff();
    room.advance(2000);
    expect([room.node(gone).role, room.node(gone).deadlineMs()]).toEqual(["observer", Infinity]);
    expect([room.acting(), room.node(master).term]).toEqual([[master], 1]);
  });

  it("learns it from the gossiped master, even if it knows none of the voters and is in a higher term", () => {
    const electorate = { term: 2, version: 6, voters: ["e"] };
    const former = node("a");
    former.observeTerm(2, 0, "e");
    // The other former voter, which must abstain from many terms.
    const asked = sent(former.tick(2000));
    expect(Object.keys(asked)).toEqual(["b", "c", "e"]);
    former.receive("b", { kind: "pre-vote-reply", term: 64, granted: false }, 2001);
    expect(former.term).toBe(64);
    former.receive("e", { kind: "heartbeat", term: 2, round: 9, electorate }, 2002);
    expect([former.role, former.deadlineMs()]).toEqual(["observer", Infinity]);
  });
});

describe("an older electorate", () => {
  const newer: PersistedVote = {
    term: 4,
    votedFor: undefined,
    electorate: { term: 4, version: 2, voters: [...abc, "d"] },
  };

  it.each(["pre-vote", "vote"] as const)("gets no %s from a voter with a newer one", (kind) => {
    const voter = node("b", abc, newer);
    const asked = (electorate: ElectionMessage & { kind: "vote" }): unknown =>
      sent(voter.receive("a", { ...electorate, kind }, 800))["a"];
    const older = { kind: "vote", term: 9, electorate: { term: 4, version: 1 } } as const;
    expect(asked(older)).toMatchObject({ granted: false });
    expect(asked({ kind: "vote", term: 9 })).toMatchObject({ granted: false });
    const same = { kind: "vote", term: 9, electorate: { term: 4, version: 2 } } as const;
    expect(asked(same)).toMatchObject({ granted: true });
  });

  it("is not adopted from a heartbeat; the master proposes its own again in its term", () => {
    const voter = node("c", abc, newer);
    const beat: ElectionMessage = { kind: "heartbeat", term: 6, round: 1 };
    const answer = sent(voter.receive("b", beat, 100))["b"];
    expect(answer).toMatchObject({ electorate: { term: 4, version: 2 } });
    expect(voter.electorate.voters).toHaveLength(4);

    const room = new Room(["a", "b"]);
    room.advance(3000);
    const [master = ""] = room.acting();
    room.disks.set("c", {
      ...newer,
      term: 1,
      electorate: { term: 1, version: 9, voters: ["c", "a"] },
    });
    // Only the master of term 1 has this electorate, and the next master has term 2.
    room.node(master).stepDown(room.nowMs, "for the test");
    room.advance(4000);
    room.start("c");
    room.cutOff();
    room.advance(500);
    expect(room.node("c").electorate).toEqual({ term: 2, version: 1, voters: abc });
  });
});

describe("a disk that fails", () => {
  it("deposes a master that cannot write its electorate, and no message has it", () => {
    const { room, master } = roomWithMaster(["a", "b", "c"]);
    const one = room.node(master);
    const { effects } = one.propose(abc, room.nowMs);
    expect(effects[0]).toMatchObject({ kind: "persist", vote: { electorate: { version: 1 } } });
    const told = one.persistFailed(room.nowMs);
    expect(told).toEqual([{ kind: "deposed", term: 1, reason: "its disk cannot be written" }]);
    expect([one.electorate.version, one.role]).toEqual([0, "follower"]);
  });
});

import type { ElectionMessage } from "../../model/mesh/mesh-message";
import type { PersistedVote, ElectionEffect } from "./election";
import { Election, parsePersistedVote } from "./election";

const voters = ["a", "b", "c"];
const fresh: PersistedVote = { term: 0, votedFor: undefined };

/** Simple numbers, independent of the defaults, so that tuning those changes no test. */
const timing = { heartbeatMs: 150, timeoutMinMs: 900, timeoutMaxMs: 1800, leaseMs: 700 };

function voter(vote = fresh, self = "a", of = voters): Election {
  return new Election({ ...timing, voters: of, self }, vote, () => 0, 0);
}

function kinds(effects: readonly ElectionEffect[]): string[] {
  return effects.map((effect) =>
    effect.kind === "send" ? `${effect.message.kind} to ${effect.to}` : effect.kind,
  );
}

function grant(kind: "vote-reply" | "pre-vote-reply", term: number): ElectionMessage {
  return { kind, term, granted: true };
}

/** A voter that was elected in term 1 at 900 ms, and has its first lease from then. */
function master(): Election {
  const election = voter();
  election.tick(900);
  election.receive("b", grant("pre-vote-reply", 1), 900);
  election.receive("b", grant("vote-reply", 1), 900);
  election.receive("b", { kind: "heartbeat-reply", term: 1, round: 1 }, 901);
  return election;
}

describe("election (Raft 3.4)", () => {
  it("asks for pre-votes, then for votes, and acts once a majority has answered a heartbeat", () => {
    const election = voter();
    expect(election.deadlineMs()).toBe(900);
    expect(kinds(election.tick(900))).toEqual(["pre-vote to b", "pre-vote to c"]);
    expect(election.term).toBe(0);
    expect(kinds(election.receive("b", grant("pre-vote-reply", 1), 901))).toEqual([
      "persist",
      "vote to b",
      "vote to c",
    ]);
    expect(kinds(election.receive("c", grant("vote-reply", 1), 902))).toEqual([
      "heartbeat to b",
      "heartbeat to c",
    ]);
    expect(election.mayAct(902)).toBe(false);
    const answer: ElectionMessage = { kind: "heartbeat-reply", term: 1, round: 1 };
    expect(kinds(election.receive("c", answer, 903))).toEqual(["master"]);
    expect(election.mayAct(903)).toBe(true);
  });

  it("makes a single voter master at once", () => {
    const election = voter(fresh, "a", ["a"]);
    expect(election.deadlineMs()).toBe(0);
    expect(kinds(election.tick(0))).toEqual(["persist", "master"]);
  });

  it("lets a single voter send no heartbeats until it has a learner", () => {
    const election = voter(fresh, "a", ["a"]);
    election.tick(0);
    expect([election.mayAct(1e9), election.deadlineMs()]).toEqual([true, Infinity]);
    election.prepare("b");
    expect(kinds(election.tick(election.deadlineMs()))).toEqual(["heartbeat to b"]);
  });

  it("persists its vote before it answers, and votes once in a term, also after a restart", () => {
    const effects = voter().receive("b", { kind: "vote", term: 1 }, 900);
    expect(kinds(effects)).toEqual(["persist", "vote-reply to b"]);
    const reborn = voter({ term: 1, votedFor: "b" });
    expect(reborn.receive("c", { kind: "vote", term: 1 }, 900)).toEqual([
      { kind: "send", to: "c", message: { kind: "vote-reply", term: 1, granted: false } },
    ]);
    expect(reborn.receive("b", { kind: "vote", term: 1 }, 901)).toEqual([
      { kind: "send", to: "b", message: { kind: "vote-reply", term: 1, granted: true } },
    ]);
  });

  it("ignores candidates that are not voters, and never becomes a candidate as an observer", () => {
    expect(voter().receive("stranger", { kind: "vote", term: 9 }, 900)).toEqual([]);
    const observer = voter(fresh, "x");
    expect([observer.role, observer.deadlineMs(), observer.tick(9999)]).toEqual([
      "observer",
      Infinity,
      [],
    ]);
  });

  it("refuses a timing with which two masters could act at once", () => {
    const wrong = { ...timing, leaseMs: 900 };
    expect(() => new Election({ ...wrong, voters, self: "a" }, fresh, () => 0, 0)).toThrow(
      /leaseMs 900 < timeoutMinMs 900/,
    );
  });
});

describe("lease (Raft 6.4.1, 4.2.3)", () => {
  it.each(["vote", "pre-vote"] as const)("refuses a %s while a master is heard", (kind) => {
    const election = voter();
    election.receive("b", { kind: "heartbeat", term: 1, round: 1 }, 100);
    const asked = { kind, term: 5 };
    expect(election.receive("c", asked, 999)).toEqual([
      {
        kind: "send",
        to: "c",
        message: { kind: `${kind}-reply`, term: 1, granted: false },
      },
    ]);
    expect(election.term).toBe(1);
    const [last] = election.receive("c", asked, 1000).slice(-1);
    expect(last).toEqual({
      kind: "send",
      to: "c",
      message: { kind: `${kind}-reply`, term: 5, granted: true },
    });
  });

  it("votes for nobody just after its start: it may have answered a heartbeat before", () => {
    expect(kinds(voter().receive("b", { kind: "vote", term: 1 }, 899))).toEqual([
      "vote-reply to b",
    ]);
    expect(voter().receive("b", { kind: "vote", term: 1 }, 899)[0]).toMatchObject({
      message: { granted: false },
    });
  });

  it("ends leaseMs after the last answered round was sent, however late the answers arrive", () => {
    const election = master();
    election.tick(1050);
    election.receive("c", { kind: "heartbeat-reply", term: 1, round: 2 }, 1500);
    expect(election.mayAct(1749)).toBe(true);
    expect(election.mayAct(1750)).toBe(false);
    expect(kinds(election.tick(1750))).toEqual(["lapsed", "heartbeat to b", "heartbeat to c"]);
    expect(election.role).toBe("elected");
  });

  it("ends before messages are handled that waited while the process slept", () => {
    const election = master();
    const effects = election.receive("b", { kind: "heartbeat-reply", term: 1, round: 1 }, 5000);
    expect(kinds(effects)).toEqual(["lapsed"]);
    expect([election.mayAct(5000), election.deadlineMs()]).toEqual([false, 5000]);
  });

  it("is renewed in the same term when a majority answers a heartbeat sent after the sleep", () => {
    const election = master();
    expect(kinds(election.tick(5000))).toEqual(["lapsed", "heartbeat to b", "heartbeat to c"]);
    const effects = election.receive("c", { kind: "heartbeat-reply", term: 1, round: 2 }, 5001);
    expect(kinds(effects)).toEqual(["resumed"]);
    expect([election.mayAct(5699), election.mayAct(5700)]).toEqual([true, false]);
  });

  it("that is not renewed within two heartbeats ends the leadership", () => {
    const election = master();
    election.tick(5000);
    election.tick(5150);
    expect(election.deadlineMs()).toBe(5300);
    expect(kinds(election.tick(5300))).toEqual(["deposed"]);
    expect(election.role).toBe("follower");
  });

  it("is not renewed after another voter was elected", () => {
    const election = master();
    election.tick(5000);
    const effects = election.receive("b", { kind: "heartbeat-reply", term: 2, round: 2 }, 5001);
    expect(kinds(effects)).toEqual(["persist", "deposed"]);
  });

  it("belongs to a term that is won once, however many votes arrive", () => {
    const election = voter(fresh, "a", ["a", "b", "c", "d"]);
    election.tick(900);
    for (const from of ["b", "c", "d"]) election.receive(from, grant("pre-vote-reply", 1), 900);
    election.receive("b", grant("vote-reply", 1), 901);
    expect(kinds(election.receive("c", grant("vote-reply", 1), 901))).toHaveLength(3);
    expect(election.receive("d", grant("vote-reply", 1), 902)).toEqual([]);
  });
});

describe("transfer of leadership (Raft 3.10)", () => {
  it("gives up the lease at once, and repeats stand-now until the other is a candidate", () => {
    const election = master();
    expect(kinds(election.transfer("b", 1000))).toEqual(["lapsed", "stand-now to b"]);
    expect(election.mayAct(1000)).toBe(false);
    expect(kinds(election.tick(1150))).toEqual(["stand-now to b"]);
    const effects = election.receive("b", { kind: "vote", term: 2, transferRound: 1 }, 1151);
    expect(kinds(effects)).toEqual(["persist", "deposed", "vote-reply to b"]);
    expect(effects[2]).toMatchObject({ message: { term: 2, granted: true } });
  });

  it("ignores answers to earlier heartbeats", () => {
    const election = master();
    election.transfer("b", 1000);
    election.receive("c", { kind: "heartbeat-reply", term: 1, round: 1 }, 1001);
    expect(election.mayAct(1001)).toBe(false);
  });

  it("is given up if the other is no candidate in time, and the master stays", () => {
    const election = master();
    election.transfer("b", 1000);
    expect(election.deadlineMs()).toBe(1150);
    // Early enough that no other voter becomes a candidate: 900 ms less two heartbeats.
    expect(kinds(election.tick(1600))).toEqual(["lapsed", "heartbeat to b", "heartbeat to c"]);
    const effects = election.receive("c", { kind: "heartbeat-reply", term: 1, round: 2 }, 1601);
    expect(kinds(effects)).toEqual(["resumed"]);
  });

  it("makes the other a candidate without a pre-vote", () => {
    const successor = voter(fresh, "b");
    successor.receive("a", { kind: "heartbeat", term: 1, round: 7 }, 100);
    expect(successor.receive("c", { kind: "stand-now", term: 1, round: 7 }, 101)).toEqual([]);
    const effects = successor.receive("a", { kind: "stand-now", term: 1, round: 7 }, 101);
    expect(kinds(effects)).toEqual(["persist", "vote to a", "vote to c"]);
    expect(effects[1]).toMatchObject({ message: { term: 2, transferRound: 7 } });
  });

  it("is ignored after a later heartbeat, as the master has given it up", () => {
    const successor = voter(fresh, "b");
    successor.receive("a", { kind: "heartbeat", term: 1, round: 8 }, 100);
    expect(successor.receive("a", { kind: "stand-now", term: 1, round: 7 }, 101)).toEqual([]);
  });

  it("releases the other voters, except one that heard a later heartbeat or has just started", () => {
    const vote: ElectionMessage = { kind: "vote", term: 2, transferRound: 7 };
    const heard = (round: number): Election => {
      const election = voter(fresh, "c");
      election.receive("a", { kind: "heartbeat", term: 1, round }, 100);
      return election;
    };
    const answer = (election: Election): unknown => election.receive("b", vote, 101).at(-1);
    expect(answer(heard(7))).toMatchObject({ message: { term: 2, granted: true } });
    expect(answer(heard(8))).toMatchObject({ message: { term: 1, granted: false } });
    expect(answer(voter({ term: 1, votedFor: "a" }, "c"))).toMatchObject({
      message: { granted: false },
    });
  });

  it("does nothing without leadership, or to a node that is not a voter", () => {
    expect(voter().transfer("b", 100)).toEqual([]);
    expect(master().transfer("x", 1000)).toEqual([]);
  });
});

describe("higher terms", () => {
  it("depose a master", () => {
    const election = master();
    const effects = election.receive("c", { kind: "heartbeat-reply", term: 4, round: 1 }, 950);
    expect(kinds(effects)).toEqual(["persist", "deposed"]);
    expect([election.term, election.role]).toEqual([4, "follower"]);
  });

  it("are adopted from gossip, and never fall", () => {
    const election = voter({ term: 3, votedFor: "b" });
    expect(election.observeTerm(7, 10)).toEqual([
      { kind: "persist", vote: { term: 7, votedFor: undefined } },
    ]);
    expect(election.observeTerm(5, 11)).toEqual([]);
    expect(election.term).toBe(7);
  });

  it("are told to a master that was replaced", () => {
    const election = voter({ term: 3, votedFor: "b" });
    expect(election.receive("c", { kind: "heartbeat", term: 2, round: 9 }, 10)).toEqual([
      { kind: "send", to: "c", message: { kind: "heartbeat-reply", term: 3, round: 9 } },
    ]);
    expect(election.master).toBeUndefined();
  });
});

describe("a disk that fails", () => {
  it("returns the voter to the state on disk, so that it persists the vote again", () => {
    const election = voter();
    election.receive("b", { kind: "vote", term: 1 }, 900);
    election.persistFailed(900);
    expect(election.term).toBe(0);
    const again = election.receive("b", { kind: "vote", term: 1 }, 901);
    expect(kinds(again)).toEqual(["persist", "vote-reply to b"]);
  });

  it("deposes a master again if `deposed` was dropped", () => {
    const election = master();
    election.observeTerm(4, 950);
    expect(kinds(election.persistFailed(950))).toEqual(["deposed"]);
    expect([election.term, election.role]).toEqual([1, "follower"]);
  });
});

describe("parsePersistedVote", () => {
  it("reads what was stored; no file is a voter that never voted", () => {
    expect(parsePersistedVote(undefined)).toEqual(fresh);
    const vote = { term: 4, votedFor: "b" };
    expect(parsePersistedVote(JSON.parse(JSON.stringify(vote)))).toEqual(vote);
    expect(parsePersistedVote({ term: 4 })).toEqual({ term: 4, votedFor: undefined });
  });

  it.each([[null], ["x"], [{}], [{ term: -1 }], [{ term: 1.5 }], [{ term: 1, votedFor: 7 }]])(
    "refuses %j rather than guess",
    (stored) => {
      expect(() => parsePersistedVote(stored)).toThrow(/persisted vote .* is damaged/);
    },
  );
});

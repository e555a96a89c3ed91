import { VirtualClock } from "../../test/fakes/virtual-clock";
import type { Electorate } from "../model/mesh/electorate";
import type { Disk } from "../ports/disk";
import { VoteFile } from "./vote-file";

class OneFile implements Disk {
  writeBehind = (): never => {
    throw new Error("a vote must be on the disk before it is sent");
  };
  readonly clock = new VirtualClock();
  boot = "first";
  stored: unknown;

  read(): unknown {
    return this.stored;
  }

  write(_name: string, value: unknown): void {
    this.stored = value;
  }
}

/** A vote file on this disk, opened long after the disk's last write. */
function fileOn(disk: OneFile, known: { term: number; electorate?: Electorate }): VoteFile {
  return new VoteFile({ disk, clock: disk.clock }, known);
}

const none = { term: 0 };
const vote = { term: 3, votedFor: "n2" };

function written(): OneFile {
  const disk = new OneFile();
  const file = fileOn(disk, none);
  file.reserve();
  disk.clock.advance(700);
  file.write(vote);
  return disk;
}

describe("the file with the persisted vote", () => {
  it("is that of a voter that never voted, if there is none and the node knows no term", () => {
    const file = fileOn(new OneFile(), none);
    expect([file.vote.term, file.abstainsThrough]).toEqual([0, undefined]);
  });

  it("has lost nothing if only the process was restarted", () => {
    const again = fileOn(written(), { term: 3 });
    expect([again.vote, again.abstainsThrough]).toMatchObject([vote, undefined]);
  });

  it("forbids votes up to its reservation after a reboot", () => {
    const disk = written();
    disk.boot = "second";
    expect(fileOn(disk, none).abstainsThrough).toBe(64);
  });

  it("forbids votes up to its reservation if other files know a higher term", () => {
    expect(fileOn(written(), { term: 9 }).abstainsThrough).toBe(64);
    expect(fileOn(new OneFile(), { term: 9 }).abstainsThrough).toBe(73);
  });

  it("renews the reservation long before it is used up, and above the terms without votes", () => {
    const disk = written();
    const file = fileOn(disk, none);
    file.write({ term: 32, votedFor: undefined });
    expect(disk.stored).toMatchObject({ reserved: 64 });
    file.write({ term: 33, votedFor: undefined });
    expect(disk.stored).toMatchObject({ reserved: 97 });
    disk.boot = "second";
    fileOn(disk, none).reserve();
    expect(disk.stored).toMatchObject({ reserved: 161, boot: "second" });
  });

  it("refuses a vote above the durable reservation, raises that, and takes the vote a little later", () => {
    const disk = written();
    const file = fileOn(disk, none);
    disk.clock.advance(700);
    expect(file.write({ term: 65, votedFor: "n1" })).toBe(false);
    expect(disk.stored).toMatchObject({ ...vote, reserved: 129 });
    disk.clock.advance(599);
    expect(file.write({ term: 65, votedFor: "n1" })).toBe(false);
    disk.clock.advance(1);
    expect(file.write({ term: 65, votedFor: "n1" })).toBe(true);
    expect(disk.stored).toMatchObject({ term: 65, votedFor: "n1" });
  });

  it("takes the vote of a lone voter at once", () => {
    expect(fileOn(new OneFile(), none).write({ term: 1, votedFor: "n1" }, true)).toBe(true);
  });

  it("counts as if it had a reservation, if it has none", () => {
    const disk = new OneFile();
    disk.stored = { term: 5, votedFor: "n1" };
    expect(fileOn(disk, none).abstainsThrough).toBe(69);
  });

  it("holds the electorate too", () => {
    const disk = written();
    const electorate = { term: 3, version: 2, voters: ["n1", "n4"] };
    fileOn(disk, none).write({ ...vote, electorate });
    disk.stored = JSON.parse(JSON.stringify(disk.stored));
    expect(fileOn(disk, none).vote).toEqual({ ...vote, electorate });
  });

  it("takes a newer electorate from other files", () => {
    const electorate = { term: 3, version: 2, voters: ["n1", "n4"] };
    const same = fileOn(written(), { term: 3, electorate });
    expect(same.vote).toEqual({ ...vote, electorate });
    const newer = { ...electorate, term: 5 };
    const behind = fileOn(written(), { term: 5, electorate: newer });
    expect(behind.vote).toEqual({ term: 5, votedFor: undefined, electorate: newer });
    expect(behind.abstainsThrough).toBe(64);
  });

  it.each([
    ["of a term above the vote's", { term: 4, version: 1, voters: ["n1"] }],
    ["of nobody", { term: 1, version: 1, voters: [] }],
    ["with a name twice", { term: 1, version: 1, voters: ["n1", "n1"] }],
    ["of eight", { term: 1, version: 1, voters: "a,b,c,d,e,f,g,h".split(",") }],
    ["without a version", { term: 1, voters: ["n1"] }],
  ])("refuses an electorate %s", (_, electorate) => {
    const disk = new OneFile();
    disk.stored = { ...vote, electorate };
    expect(() => fileOn(disk, none)).toThrow(/persisted vote .* is damaged/);
  });
});

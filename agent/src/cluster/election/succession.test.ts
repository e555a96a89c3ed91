import { abc, others, Room, roomWithMaster } from "../../../test/benches/voters-room";

describe("never two masters", () => {
  it("if the deciding voter dies between writing its disk and answering", () => {
    const { room, master } = roomWithMaster(["a", "b", "c", "d"]);
    room.change(master, abc);
    room.node(master).prepare("d");
    room.advance(300);
    const [first = "", second = ""] = others(abc, master);
    room.diesWriting.add(first);
    room.diesWriting.add(second);
    room.propose(master, [...abc, "d"]);
    room.advance(3000);
    // Two of four voters elect nobody.
    expect(room.acting()).toEqual([]);
    room.start(first);
    expect(room.node(first).electorate.voters).toEqual([...abc, "d"]);
    room.advance(4000);
    expect(room.acting()).toHaveLength(1);
  });

  it("if former voters are cut off together while the electorate changes twice", () => {
    const five = "a,b,c,d,e".split(",");
    const { room, master } = roomWithMaster([...five, "f"], five);
    const rest = others(five, master);
    const [x = "", y = "", ...stay] = rest;
    room.change(master, five);
    room.cutOff(x, y);
    room.change(master, others(five, x));
    room.change(master, [master, ...stay]);
    // Two of the first five voters are cut off. The present three voters continue without them.
    room.advance(5000);
    expect(room.acting()).toEqual([master]);
    room.cutOff(master);
    room.cutOff(x, y, master);
    room.advance(5000);
    // The master is cut off together with the former voters. They are three of the first five, but
    // can no longer elect anybody.
    expect(room.acting()).toHaveLength(1);
    expect(stay).toContain(room.acting()[0]);
  });

  it("if a change that only its master knew is followed by another one of the next master", () => {
    const { room, master } = roomWithMaster(["a", "b", "c", "d", "e"]);
    room.change(master, abc);
    room.node(master).prepare("d");
    room.advance(300);
    room.cutOff(master, "d");
    // Only the master knows the change, as d is cut off as well.
    room.propose(master, [...abc, "d"]);
    room.advance(4000);
    const [next = ""] = room.acting();
    expect(others(abc, master)).toContain(next);
    room.change(next, [...abc, "e"]);
    room.advance(3000);
    expect(room.acting()).toEqual([next]);
    room.cutOff();
    room.advance(3000);
    expect(room.node(master).electorate).toEqual(room.node(next).electorate);
  });

  it("if a new master finishes a change that was half done", () => {
    const { room, master } = roomWithMaster(["a", "b", "c", "d"]);
    room.change(master, abc);
    room.node(master).prepare("d");
    room.advance(300);
    room.propose(master, [...abc, "d"]);
    room.advance(150);
    room.nodes.delete(master);
    room.advance(4000);
    const [next = ""] = room.acting();
    expect(room.node(next).electorate).toEqual({ term: 1, version: 2, voters: [...abc, "d"] });
    expect(room.node(next).isCommitted(room.nowMs)).toBe(false);
    room.change(next, [...abc, "d"]);
    room.change(next, [...others(abc, master), "d"]);
    expect(room.acting()).toEqual([next]);
  });

  it("with one voter left, who does not wait for former voters", () => {
    const { room, master } = roomWithMaster(["a", "b", "c"]);
    const [one = "", two = ""] = others(abc, master);
    room.change(master, [master, one]);
    room.change(master, [master]);
    room.nodes.delete(one);
    room.nodes.delete(two);
    room.advance(5000);
    expect(room.acting()).toEqual([master]);
    room.start(one);
    room.change(master, [master, one]);
    expect(room.node(one).electorate.voters).toEqual([master, one]);
  });
});

describe("a recovery, when most voters are lost for good", () => {
  const named = ["c", "d", "e"];

  /** a and b are dead. The operator starts the recovery at d. */
  function recovered(): Room {
    const room = new Room(["a", "b", "c", "d", "e"]);
    room.advance(2000);
    room.stop("a", "b");
    room.advance(2000);
    expect(room.acting()).toEqual([]);
    room.recover("d", named);
    room.advance(1000);
    return room;
  }

  test("needs one voter to be told: the others vote for it, and learn the electorate", () => {
    const room = recovered();
    expect(room.acting()).toEqual(["d"]);
    for (const name of named) expect(room.node(name).electorate.voters).toEqual(named);
  });

  test("keeps lost voters from electing a master, even if they return together", () => {
    const room = recovered();
    const { term } = room.node("d");
    room.stop(...named);
    for (const name of ["a", "b"]) room.start(name);
    room.advance(3000);
    expect(room.acting()).toHaveLength(1);
    expect(room.node("a").term).toBeLessThan(term);
    for (const name of named) room.start(name);
    room.advance(10_000);
    expect(named).toContain(room.acting()[0]);
    expect(["a", "b"].map((name) => room.node(name).role)).toEqual(["observer", "observer"]);
  });

  test("is refused by a node that would not be a voter", () => {
    const room = new Room(["a", "b", "c"]);
    expect(() => room.recover("c", ["a"])).toThrow("c would not be a voter");
  });
});

import { MemoryDisk } from "../../test/fakes/memory-disk";
import { silentLog } from "../../test/fakes/silent-log";
import { VirtualClock } from "../../test/fakes/virtual-clock";
import { nothingReserved } from "../model/sharing/reservations";
import { ReservedCopy } from "./reserved-copy";

const version = (number: number) => ({ ...nothingReserved("n1"), version: number });

describe("a node's copy of what is reserved there", () => {
  const disk = new MemoryDisk(new VirtualClock());
  const copy = (): ReservedCopy => new ReservedCopy({ disk, log: silentLog });

  it("is the newest that a master sent, also after a restart", () => {
    const first = copy();
    expect(first.last).toBeUndefined();
    for (const one of [2, 3, 1]) first.take(version(one));
    expect([first.last, copy().last]).toEqual([version(3), version(3)]);
  });

  it("works with a full disk, and is ignored if it is damaged", () => {
    const full = copy();
    disk.failing = true;
    full.take(version(4));
    disk.failing = false;
    expect([full.last, copy().last]).toEqual([version(4), version(3)]);
    disk.write("reserved", { version: "three" });
    expect(copy().last).toBeUndefined();
  });
});

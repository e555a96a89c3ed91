import { member } from "../../../../test/samples/specs";
import { MemoryShelf } from "../../../../test/fakes/memory-shelf";
import { silentLog } from "../../../../test/fakes/silent-log";
import { VirtualClock } from "../../../../test/fakes/virtual-clock";
import type { Member } from "../../../model/mesh/member";
import { type CopyKeeper, type CopyState, outputTimeOf } from "../../../ports/output-copies";
import { OutputKeeper } from "./output-keeper";
import { OutputNodes } from "./output-nodes";

const task = "nightly.20260101T020000Z.0.1";
const piece = { task, container: "a", keepBytes: 1, runs: 1, offset: 0, data: Buffer.from("x\n") };

function upTo(second: number, isComplete = false): CopyState {
  return { end: 1, last: [{ time: outputTimeOf(second * 1000), lines: 1 }], isComplete };
}

describe("the nodes that keep copies", () => {
  const clock = new VirtualClock();
  let members: Member[];
  /** By address. */
  let copies: Map<string, CopyState>;
  let asked: string[];

  function nodes(hanging?: string): OutputNodes {
    const shelf = new MemoryShelf(clock);
    const keeper = new OutputKeeper({ clock, log: silentLog, shelf });
    const dial = (node: string): CopyKeeper => ({
      keep: () => Promise.resolve(upTo(0)),
      find: (of) => {
        if (node === hanging) return new Promise(() => undefined);
        const address = addressOf(node);
        asked.push(address);
        const found = of === task ? copies.get(address) : undefined;
        return found ? Promise.resolve(found) : Promise.reject(new Error("no answer"));
      },
    });
    return new OutputNodes({ self: "n1", clock, keeper, members: () => members, dial });
  }

  const addressOf = (name: string) =>
    members.find(({ record }) => record.name === name)?.record.mesh.address ?? "";

  beforeEach(() => {
    members = ["n1", "n2", "n3", "n4"].map((name) => member(name));
    copies = new Map();
    asked = [];
  });

  it("leave out those that are gone or unknown", async () => {
    members = [member("n3", "dead"), member("n4")];
    const keep = (node: string) => nodes().keeperOn(node).keep(piece);
    await expect(keep("n3")).rejects.toThrow(/n3 is dead/);
    await expect(keep("n9")).rejects.toThrow(/n9 is unknown/);
    expect(await keep("n4")).toEqual(upTo(0));
  });

  it("are asked for a copy, of which a complete one is the best, then the latest", async () => {
    expect(await nodes().holderOf(task)).toBeUndefined();
    copies.set(addressOf("n2"), upTo(7));
    copies.set(addressOf("n3"), upTo(9));
    expect(await nodes().holderOf(task)).toBe("n3");
    copies.set(addressOf("n4"), upTo(5, true));
    expect(await nodes().holderOf(task)).toBe("n4");
  });

  it("are silent if they fail or hang, and one that hangs hides no copy", async () => {
    copies.set(addressOf("n3"), upTo(9));
    const all = nodes("n2");
    const silent = Promise.all(["n1", "n2", "n3", "n4"].map((node) => all.isSilent(node, task)));
    const holder = all.holderOf(task);
    await clock.advanceSettled(2000);
    expect([await silent, await holder]).toEqual([[false, true, false, true], "n3"]);
  });

  it("are not asked for the output of services", async () => {
    expect(await nodes().holderOf("web.1")).toBeUndefined();
    expect(asked).toEqual([]);
  });
});

import { copiedTask } from "../../../../test/benches/output-bench";
import { MemoryShelf } from "../../../../test/fakes/memory-shelf";
import { silentLog } from "../../../../test/fakes/silent-log";
import { VirtualClock } from "../../../../test/fakes/virtual-clock";
import { type CopyPiece, outputTimeOf } from "../../../ports/output-copies";
import type { OutputQuery } from "../../../ports/task-output";
import { type CopyLine, encodeLines, endAt } from "../copy-lines";
import { OutputKeeper } from "./output-keeper";

const { id } = copiedTask("nightly.20260101T020000Z.0.1");
const noon = Date.UTC(2026, 0, 1, 12);

function said(text: string, more: Partial<CopyLine> = {}): CopyLine {
  const line = { time: outputTimeOf(noon), kind: "stdout", isEnd: true } as const;
  return { ...line, text: Buffer.from(text), ...more };
}

describe("a node that keeps copies", () => {
  let clock: VirtualClock;
  let shelf: MemoryShelf;
  let keeper: OutputKeeper;

  beforeEach(() => {
    clock = new VirtualClock();
    shelf = new MemoryShelf(clock);
    keeper = new OutputKeeper({ clock, log: silentLog, shelf });
  });

  function piece(lines: readonly CopyLine[], more: Partial<CopyPiece> = {}): CopyPiece {
    const order = { task: id, container: "abc", keepBytes: 100_000, runs: 3 };
    return { ...order, offset: 0, data: encodeLines(lines), ...more };
  }

  async function read(query: Partial<OutputQuery> = {}, task = id): Promise<string | undefined> {
    const all = { follow: false, tail: undefined, sinceMs: undefined, stream: "both" } as const;
    const copy = await keeper.read(task, { ...all, ...query });
    const chunks: Uint8Array[] = [];
    for await (const chunk of copy ?? []) chunks.push(chunk);
    return copy && Buffer.concat(chunks).toString();
  }

  it("takes each piece once, and only where the copy ends", async () => {
    const first = piece([said("one")]);
    const { end } = await keeper.keep("n1", first);
    expect(end).toBe(first.data.length);
    expect((await keeper.keep("n1", first)).end).toBe(end);
    expect((await keeper.keep("n1", piece([said("far")], { offset: 999 }))).end).toBe(end);
    await keeper.keep("n1", piece([said("two"), endAt(outputTimeOf(noon), 0)], { offset: end }));
    expect(await read()).toBe("one\ntwo\n");
    expect(await keeper.find(id)).toMatchObject({ isComplete: true });
  });

  it("goes on behind the last whole line after a crash in the middle of a write", async () => {
    const { end } = await keeper.keep("n1", piece([said("one"), said("two")]));
    const [path = ""] = shelf.files.keys();
    await shelf.append(path, encodeLines([said("thr")]).subarray(0, -1));
    const state = await keeper.keep("n1", piece([said("three")], { offset: end + 7 }));
    expect(state).toEqual({
      end,
      last: [{ time: outputTimeOf(noon), lines: 2 }],
      isComplete: false,
    });
    await keeper.keep("n1", piece([said("three")], { offset: end }));
    expect(await read()).toMatch(/^one\ntwo\nthree\n\(the rest/);
  });

  it("begins anew for another container of the same task", async () => {
    await keeper.keep("n1", piece([said("old")]));
    const other = { container: "def" };
    expect((await keeper.keep("n2", piece([], { ...other, offset: undefined }))).end).toBe(0);
    await keeper.keep("n2", piece([said("new")], other));
    expect(await read()).toBe("new\n(the rest of the output was lost with node 'n2')\n");
  });

  it("answers as a container's log does: the last lines, since a time, of one stream", async () => {
    const later = { time: outputTimeOf(noon + 5000) };
    await keeper.keep(
      "n1",
      piece([
        said("one"),
        said("two", { kind: "stderr" }),
        said("a long ", { ...later, isEnd: false }),
        said("line", later),
        said("four", { ...later, kind: "stderr" }),
        endAt(later.time, 0),
      ]),
    );
    expect(await read({ tail: 2 })).toBe("a long line\nfour\n");
    expect(await read({ tail: 1, stream: "stdout" })).toBe("a long line\n");
    expect(await read({ tail: 0 })).toBe("");
    expect(await read({ sinceMs: noon + 1000 })).toBe("a long line\nfour\n");
    expect(await read({ stream: "stderr" })).toBe("two\nfour\n");
    expect(await read({}, "nightly.20260101T020000Z.0.2")).toBeUndefined();
  });

  it("has the newest runs of each job, and the newest of all on a disk with little room", async () => {
    const runs = async (job: string, count: number): Promise<void> => {
      for (let run = 1; run <= count; run++) {
        await keeper.keep("n1", piece([said("x".repeat(5000))], { task: `${job}.r${run}.0.1` }));
        await clock.advanceSettled(1000);
      }
    };
    const held = () => [...new Set([...shelf.files.keys()].map((path) => path.slice(0, 4)))];
    await runs("a", 5);
    await runs("b", 2);
    await clock.advanceSettled(20_000);
    expect(held()).toEqual(["a/r3", "a/r4", "a/r5", "b/r1", "b/r2"]);
    shelf.free = 1_500_000;
    await runs("c", 3);
    await clock.advanceSettled(20_000);
    expect(held()).toEqual(["b/r2", "c/r1", "c/r2", "c/r3"]);
  });

  it.each([
    ["../../etc.r.0.1", {}],
    ["web.1", {}],
    [id, { container: "../x" }],
  ])("refuses what is no task of a job: %s %j", async (task, more) => {
    await expect(keeper.keep("n1", piece([said("x")], { task, ...more }))).rejects.toThrow(
      /is not a job's task/,
    );
    expect(shelf.files.size).toBe(0);
  });

  it("tells the sender that its disk is full", async () => {
    shelf.fails = new Error("ENOSPC: no space left on device");
    await expect(keeper.keep("n1", piece([said("x")]))).rejects.toThrow(/no space left/);
  });
});

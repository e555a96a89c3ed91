import { randomBytes } from "node:crypto";
import { gzipSync } from "node:zlib";
import { digestOf, MemoryBlobs } from "../../../test/fakes/memory-blobs";
import { silentLog } from "../../../test/fakes/silent-log";
import { samplePiece } from "../../../test/samples/images";
import { systemCodec } from "../../adapters/system/codec";
import { imageLimits } from "../../model/image/blob";
import type { Clock } from "../../ports/clock";
import { OwnBlobs } from "./own-blobs";
import { Uploads } from "./uploads";

const first = samplePiece("base", 0);
const { layer } = first;

let disk: MemoryBlobs;
let uploads: Uploads;
let nowMs: number;
let refusesWrites: boolean;

const clock: Clock = {
  nowMs: () => nowMs,
  wallMs: () => nowMs,
  after: (_delayMs, run) => {
    queueMicrotask(run);
    return { cancel: () => undefined };
  },
};

beforeEach(() => {
  [nowMs, refusesWrites] = [0, false];
  disk = new MemoryBlobs(() => refusesWrites);
  const world = { clock, log: silentLog, codec: systemCodec, shelf: disk.open(clock) };
  uploads = new Uploads("n1", world, new OwnBlobs(world));
});

describe("the upload of a layer", () => {
  it("takes each piece once, however often and in whatever order it comes", async () => {
    const sent = [300, 0, 0, 600, 300, 600, 600].map((at) => uploads.take(samplePiece("base", at)));
    const answers = (await Promise.all(sent)).map(({ offset, isWhole }) => isWhole || offset);
    expect(answers).toEqual([0, 300, 300, 300, 600, true, true]);
    const data = Buffer.concat([0, 300, 600].map((at) => samplePiece("base", at).data));
    expect(await uploads.find(layer)).toEqual({ digest: digestOf(data), bytes: data.length });
  });

  it("takes a piece of the largest size, although gzip makes it larger", async () => {
    const data = gzipSync(randomBytes(imageLimits.pieceBytes), { level: 1 });
    const { offset } = await uploads.take({ layer, offset: 0, isLast: false, data });
    expect(offset).toBe(imageLimits.pieceBytes);
  });

  it("keeps nothing if the data has another digest", async () => {
    await uploads.take(first);
    const wrong = { ...samplePiece("other", 300), layer, isLast: true };
    await expect(uploads.take(wrong)).rejects.toThrow("so it is not kept: upload it again");
    expect([disk.files.size, disk.drafts.size, await uploads.find(layer)]).toEqual([0, 0, 0]);
  });

  const { data } = samplePiece("base", 300);
  it.each([
    ["is empty", Buffer.alloc(0)],
    ["is not compressed", Buffer.from("plain text")],
    ["is cut off", data.subarray(0, -4)],

    ["has other bytes behind it", Buffer.concat([data, Buffer.alloc(8)])],
    ["holds too much", gzipSync(Buffer.alloc(imageLimits.pieceBytes + 1))],
  ])("refuses a piece that %s, and can go on", async (_what, wrong) => {
    await uploads.take(first);
    const taken = uploads.take({ layer, offset: 300, isLast: false, data: wrong });
    await expect(taken).rejects.toThrow("must be gzip of at most 4194304 bytes");
    expect(await uploads.find(layer)).toBe(300);
  });

  it("waits while the disk lacks room, and begins again after a failed write", async () => {
    await uploads.take(first);
    disk.isFull = true;
    await expect(uploads.take(samplePiece("base", 300))).rejects.toThrow("256.0 MiB stay free");
    expect(await uploads.find(layer)).toBe(300);
    [disk.isFull, refusesWrites] = [false, true];
    await expect(uploads.take(samplePiece("base", 300))).rejects.toThrow("no space left");
    expect([await uploads.find(layer), disk.drafts.size]).toEqual([0, 0]);
  });

  it("is given up a day after its last piece", async () => {
    await uploads.take(first);
    nowMs = imageLimits.freshMs;
    await uploads.expire();
    expect(await uploads.find(layer)).toBe(300);
    nowMs++;
    await uploads.expire();
    expect([await uploads.find(layer), disk.drafts.size]).toEqual([0, 0]);
  });

  it("outlasts abandoned uploads when too many are open", async () => {
    await uploads.take(first);
    for (let count = 0; count < 40; count++) {
      await uploads.take(samplePiece(`abandoned ${count}`, 0));
      if (count === 20) await uploads.take(samplePiece("base", 300));
    }
    expect([await uploads.find(layer), disk.drafts.size]).toEqual([600, 32]);
  });
});

it("a text that is kept again replaces its damaged copy", async () => {
  const { digest } = await uploads.keepText("a manifest");
  disk.rot(digest);
  await uploads.keepText("a manifest");
  expect(disk.isWhole(digest)).toBe(true);
});

import { setImmediate as nextTurn } from "node:timers/promises";
import { SeededRandom } from "../../../../test/fakes/seeded-random";
import { someOf } from "../../../../test/share";
import { outputTimeOf } from "../../../ports/output-copies";
import type { LinePlace } from "../../../ports/log-search";
import type { OutputLine } from "../../../ports/task-output";
import { type EngineLog, EngineReadError, type LogPart, readLog, readNews } from "./read-log";

/** Behaves as Docker 20 does at a rotation: a followed stream drops lines, ends, stalls or fails. */
class RotatingLog implements EngineLog {
  readonly written: OutputLine[] = [];
  readonly fullBytes: number;
  private bursts = 12;
  private atMs = 1_000_000;
  private isStalled = false;

  constructor(
    private readonly random: SeededRandom,
    private readonly linesKept: number,
    private readonly stepMs = 1,
  ) {
    this.fullBytes = linesKept * 72;
    this.write(5);
  }

  open({ follow, tail = Infinity }: LogPart & { readonly follow: boolean }) {
    const kept = this.written.slice(-Math.min(tail, this.linesKept));
    return Promise.resolve(follow ? this.follow() : this.inChunks(kept));
  }

  isRunning(): Promise<boolean> {
    return Promise.resolve(this.bursts > 0);
  }

  rest(): Promise<void> {
    return nextTurn();
  }

  afterSilence(then: () => void): () => void {
    const check = (): void => {
      if (this.isStalled) then();
      else timer = setImmediate(check);
    };
    let timer = setImmediate(check);
    return () => clearImmediate(timer);
  }

  write(count: number): void {
    for (let left = count; left > 0; left--) {
      // The parts of a long line have one time.
      if (this.random.chance(0.7)) this.atMs += this.stepMs;
      const stream = this.random.pick(["stdout", "stderr"] as const);
      const text = Buffer.from(String(this.written.length));
      this.written.push({ time: outputTimeOf(this.atMs), stream, text, isEnd: true });
    }
  }

  private async *follow(): AsyncGenerator<readonly OutputLine[]> {
    this.isStalled = false;
    while (this.bursts > 0) {
      await nextTurn();
      this.bursts--;
      this.write(this.random.pick([1, 3, 200, 900]));
      if (this.random.chance(0.2)) return;
      if (this.random.chance(0.1)) throw new EngineReadError("no such file or directory");
      this.isStalled = this.random.chance(0.1);
      if (this.isStalled) await new Promise(() => undefined);
      if (this.random.chance(0.7)) yield this.written.slice(-1);
    }
  }

  private async *inChunks(lines: OutputLine[]): AsyncGenerator<readonly OutputLine[]> {
    while (lines.length > 0)
      yield await Promise.resolve(lines.splice(0, this.random.integer(1, 300)));
  }
}

const textOf = ({ text }: OutputLine): string => Buffer.from(text).toString();

async function read(
  log: EngineLog,
  query: Partial<Parameters<typeof readLog>[1]>,
): Promise<string[]> {
  const all = { follow: true, stream: "both", ...query } as const;
  const texts: string[] = [];
  for await (const lines of readLog(log, all, new AbortController().signal))
    texts.push(...lines.map(textOf));
  return texts;
}

const seeds = Array.from({ length: someOf(50) }, (_, seed) => `log ${seed}`);

it.each(seeds)(
  "a followed log has each line once, whatever the engine's stream drops (%s)",
  async (seed) => {
    const log = new RotatingLog(new SeededRandom(seed), Infinity);
    const texts = await read(log, { stream: "stdout" });
    expect(texts).toEqual(log.written.filter(({ stream }) => stream === "stdout").map(textOf));
  },
);

it.each(seeds)(
  "lines that the log has dropped meanwhile are said to be missing (%s)",
  async (seed) => {
    const log = new RotatingLog(new SeededRandom(seed), 500);
    const texts = await read(log, {});
    const unexplained = texts.filter((text, index) => {
      const before = texts[index - 1] ?? "-1";
      return !`${before}${text}`.includes("missing") && Number(text) !== Number(before) + 1;
    });
    expect(unexplained).toEqual([]);
    expect(texts).toContain(String(log.written.length - 1));
  },
);

it.each(seeds)("a clock that goes back repeats no line (%s)", async (seed) => {
  const log = new RotatingLog(new SeededRandom(seed), Infinity, -1);
  expect(await read(log, {})).toEqual(log.written.map(textOf));
});

it("with a tail of 0 shows only new lines", async () => {
  const log = new RotatingLog(new SeededRandom("tail"), Infinity);
  expect(await read(log, { tail: 0 })).toEqual(log.written.slice(5).map(textOf));
});

it("a full log says on stderr that its beginning may be missing", async () => {
  const log = new RotatingLog(new SeededRandom("full"), 4);
  const warning = expect.stringContaining("earlier output may be missing") as string;
  expect(await read(log, { follow: false })).toEqual(["1", "2", "3", "4", warning]);
  expect(await read(log, { follow: false, tail: 4 })).toEqual(["1", "2", "3", "4"]);
  expect(await read(log, { follow: false, stream: "stdout" })).not.toContainEqual(warning);
});

it.each(seeds)("a log that fills while it is followed raises no doubt (%s)", async (seed) => {
  const log = Object.assign(new RotatingLog(new SeededRandom(seed), Infinity), { fullBytes: 720 });
  expect(await read(log, {})).toEqual(log.written.map(textOf));
});

/** The texts of the news, with "dropped" where lines are missing, and the last line's place. */
async function news(log: EngineLog, last: LinePlace | undefined, most: number) {
  const found = { texts: [] as string[], last };
  for await (const some of readNews(
    log,
    { last, created: "", most },
    new AbortController().signal,
  )) {
    found.texts.push(...("lines" in some ? some.lines.map(textOf) : ["dropped"]));
    if ("lines" in some) found.last = some.lines.at(-1) ?? found.last;
  }
  return found;
}

it.each(seeds)("news within a limit is exact, or the last lines after a gap (%s)", async (seed) => {
  const random = new SeededRandom(seed);
  const log = new RotatingLog(random, Infinity);
  let { last } = await news(log, undefined, 2000);
  for (let round = 0; round < 6; round++) {
    const [before, count] = [log.written.length, random.pick([0, 1, 127, 128, 1500, 2500])];
    log.write(count);
    const found = await news(log, last, 2000);
    const texts = log.written.slice(before).map(textOf);
    expect(found.texts).toEqual(count < 2000 ? texts : ["dropped", ...texts.slice(-2000)]);
    ({ last } = found);
  }
});

it("asks once for the news of a short log, even after its first line", async () => {
  const log = new RotatingLog(new SeededRandom("short"), Infinity);
  log.written.length = 1;
  const { last } = await news(log, undefined, 2000);
  const open = jest.spyOn(log, "open");
  expect((await news(log, last, 2000)).texts).toEqual([]);
  expect(open).toHaveBeenCalledTimes(1);
});

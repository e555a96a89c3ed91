import { execFileSync } from "node:child_process";
import { closeSync, constants, mkdtempSync, openSync, readSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createLog } from "./log";

describe("a log on a pipe", () => {
  let folder: string;
  let reader: number;
  let writer: number;
  const open = (mode: number) => openSync(join(folder, "pipe"), mode | constants.O_NONBLOCK);

  beforeEach(() => {
    jest.useFakeTimers();
    folder = mkdtempSync(join(tmpdir(), "covey-log-"));
    execFileSync("mkfifo", [join(folder, "pipe")]);
    reader = open(constants.O_RDONLY);
    writer = open(constants.O_WRONLY);
  });
  afterEach(() => {
    jest.useRealTimers();
    closeSync(reader);
    closeSync(writer);
    rmSync(folder, { recursive: true });
  });

  /** Reads until nothing waits, and returns the lines. */
  function drain(): { msg: string; lines?: number }[] {
    const chunks: Buffer[] = [];
    for (;;) {
      const chunk = Buffer.alloc(1024 * 1024);
      chunks.push(chunk.subarray(0, readSync(reader, chunk)));
      if (jest.getTimerCount() === 0) break;
      jest.runOnlyPendingTimers();
    }
    const lines = Buffer.concat(chunks).toString().trimEnd().split("\n");
    return lines.map((line) => JSON.parse(line) as { msg: string });
  }

  /** Lines above 4 KiB are written in parts, which may end inside a character. */
  function logged(count: number) {
    const log = createLog({ level: "info", name: "n1", destination: writer });
    const messages = Array.from({ length: count }, (_, n) => `${n} ${"€".repeat((n * 97) % 4000)}`);
    for (const message of messages) log.info(message);
    return { log, messages };
  }

  test("writes a line before the call returns", () => {
    logged(1);
    expect(jest.getTimerCount()).toBe(0);
    expect(drain()).toMatchObject([{ msg: "0 " }]);
  });

  test("holds lines for a slow reader, which gets them whole and in order", () => {
    const { messages } = logged(100);
    expect(drain().map(({ msg }) => msg)).toEqual(messages);
  });

  test.each(["hangs", "is closed"])(
    "counts the lines lost while its reader %s, and goes on",
    (how) => {
      if (how === "is closed") closeSync(reader);
      const { log, messages } = logged(1000);
      if (how === "is closed") reader = open(constants.O_RDONLY);
      jest.runOnlyPendingTimers();

      const kept = drain();
      const gap = kept.pop();
      expect(kept.map(({ msg }) => msg)).toEqual(messages.slice(0, kept.length));
      expect(gap?.msg).toContain("lines are missing");
      expect(gap?.lines).toBe(1000 - kept.length);
      log.info("later");
      expect(drain()).toMatchObject([{ msg: "later" }]);
    },
  );
});

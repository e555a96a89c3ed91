/**
 * Runs Terraform so that it always gets to save its state. A second signal or a broken pipe would end
 * it at once. So it has a process group of its own, and writes into files.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync, readSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import { StringDecoder } from "node:string_decoder";
import type { Terminal } from "../terminal";
import { Interrupted } from "./command";

export interface Run {
  readonly cwd: string;
  readonly env: Terminal["env"];
  /** A private folder. */
  readonly scratch: string;
  readonly tell: (sentence: string) => void;
  /** Gets each line of the output, and the provider's lines about its progress. */
  readonly onLine?: ((line: string) => void) | undefined;
}

export interface Ended {
  /** null: a signal has ended it. */
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const followMs = 50;
/** The terminal and npx both pass one Ctrl-C on. */
const samePressMs = 1000;
let runs = 0;

/** @throws Interrupted after Terraform has ended, if this process got a signal meanwhile */
export async function run(program: string, words: readonly string[], how: Run): Promise<Ended> {
  const outFile = join(how.scratch, `${++runs}.out`);
  const errorFile = `${outFile}.errors`;
  const [out, errors] = [openSync(outFile, "a+"), openSync(errorFile, "a")];
  const follow = follower(out, how.onLine);
  const following = setInterval(follow, followMs);
  const signals = holdSignals(() => child.kill("SIGINT"), how.tell);
  const child = spawn(program, words, {
    cwd: how.cwd,
    env: { ...(how.onLine && { COVEY_PROGRESS: outFile }), ...how.env },
    stdio: ["ignore", out, errors],
    detached: true,
  });
  try {
    const [status] = (await once(child, "exit")) as [number | null];
    follow();
    signals.throwIfAny();
    return {
      status,
      stdout: readFileSync(outFile, "utf8"),
      stderr: readFileSync(errorFile, "utf8"),
    };
  } finally {
    signals.release();
    clearInterval(following);
    closeSync(out);
    closeSync(errors);
  }
}

/** Returns a function that passes on the whole lines which the file has got since its last call. */
function follower(file: number, onLine: Run["onLine"]): () => void {
  const [buffer, decoder] = [Buffer.alloc(2 ** 16), new StringDecoder()];
  let [position, rest] = [0, ""];
  return () => {
    for (let bytes; onLine && (bytes = readSync(file, buffer, { position })) > 0;) {
      position += bytes;
      const lines = (rest + decoder.write(buffer.subarray(0, bytes))).split("\n");
      rest = lines.pop() ?? "";
      for (const line of lines) onLine(line);
    }
  };
}

const codeOf = (signal: NodeJS.Signals): number => 128 + constants.signals[signal];

/** Turns signals into one interrupt of Terraform. Only a second Ctrl-C is a second interrupt. */
function holdSignals(interrupt: () => void, tell: Run["tell"]) {
  let first: { readonly signal: NodeJS.Signals; readonly atMs: number } | undefined;
  const onSignal = (signal: NodeJS.Signals): void => {
    if (first && (signal !== "SIGINT" || performance.now() - first.atMs < samePressMs)) return;
    interrupt();
    if (first) return;
    first = { signal, atMs: performance.now() };
    tell("Terraform stops and saves its state. Another Ctrl-C ends it at once, without that");
  };
  // The reader of this command's output has gone. Terraform goes on, and its result is not known.
  const onExit = (): void => {
    process.exitCode = first ? codeOf(first.signal) : 1;
  };
  const held = (["SIGINT", "SIGTERM", "SIGHUP"] as const).map((signal) => {
    const others = process.listeners(signal);
    process.on(signal, onSignal);
    for (const one of others) process.off(signal, one);
    return { signal, others };
  });
  process.on("exit", onExit);
  return {
    throwIfAny(): void {
      if (first) throw new Interrupted(codeOf(first.signal));
    },
    release(): void {
      process.off("exit", onExit);
      for (const { signal, others } of held) {
        for (const one of others) process.on(signal, one);
        process.off(signal, onSignal);
      }
    },
  };
}

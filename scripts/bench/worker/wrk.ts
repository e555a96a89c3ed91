import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { run } from "../../command";
import { findProgram } from "../../programs";

export interface Requests {
  readonly answered: number;
  /** Refused, cut or silent connections, and answers other than 2xx and 3xx. */
  readonly failed: number;
}

/** Longer than any measurement; wrk ends when it is told to. */
const longestS = 3600;

/** Sends requests without pause over a few connections, with wrk, until `stop`. */
export class Wrk {
  readonly #child: ChildProcess;
  #printed = "";

  /** `counted`: a status whose answers are also counted by themselves. */
  constructor(url: string, connections: number, { counted }: { readonly counted?: number } = {}) {
    if (findProgram("wrk") === undefined)
      throw new Error("wrk is not there: install it (Debian: apt-get install wrk)");
    const args = ["--threads", "1", "--connections", `${connections}`, "--duration", `${longestS}`];
    const script = ["--script", join(__dirname, "count-status.lua")];
    const target = counted === undefined ? [url] : [...script, url, "--", String(counted)];
    // Only we get Ctrl-C; wrk would otherwise end before its result is read.
    this.#child = spawn("wrk", [...args, ...target], {
      stdio: ["ignore", "pipe", "pipe"],
      detached: true,
    });
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream?.setEncoding("utf8").on("data", (text: string) => (this.#printed += text));
  }

  /** wrk prints its counts when it is interrupted. */
  async stop(): Promise<Requests & { readonly counted: number }> {
    if (this.#child.exitCode === null) {
      const closed = once(this.#child, "close");
      this.#child.kill("SIGINT");
      await closed;
    }
    const counted = Number(/^Counted: (\d+)/m.exec(this.#printed)?.[1] ?? 0);
    return { ...readRequests(this.#printed), counted };
  }
}

/** @throws Error if the text is not wrk's final output */
export function readRequests(printed: string): Requests {
  const answered = /^\s*(\d+) requests in /m.exec(printed)?.[1];
  if (answered === undefined)
    throw new Error(`wrk did not say what it has done: ${printed.trim()}`);
  const [, ...errors] =
    /^\s*Socket errors: connect (\d+), read (\d+), write (\d+), timeout (\d+)/m.exec(printed) ?? [];
  const refused = /^\s*Non-2xx or 3xx responses: (\d+)/m.exec(printed)?.[1] ?? "0";
  const failed = [...errors, refused].reduce((sum, count) => sum + Number(count), 0);
  return { answered: Number(answered), failed };
}

export interface Speed {
  readonly perSecond: number;
  readonly p99Ms: number;
}

/**
 * Sends requests without pause over 32 connections.
 * @param hosts the requests name these in turn. Default: the host of `url`
 * @throws Error if a request fails
 */
export async function saturate(
  url: string,
  seconds: number,
  hosts?: readonly string[],
): Promise<Speed> {
  const script = ["--script", join(__dirname, "many-hosts.lua")];
  const target = hosts ? [...script, url, "--", ...hosts] : [url];
  return readSpeed(await run("wrk", ["-t1", "-c32", `-d${seconds}`, "--latency", ...target]));
}

const msByUnit: Readonly<Record<string, number>> = { us: 0.001, ms: 1, s: 1000 };

/** @throws Error if the output of `wrk --latency` tells of no request, or of one that failed */
export function readSpeed(printed: string): Speed {
  const { answered, failed } = readRequests(printed);
  if (failed > 0 || answered === 0) throw new Error(`requests failed:\n${printed}`);
  const [, p99, unit = ""] = /^\s*99%\s+([\d.]+)(\w+)/m.exec(printed) ?? [];
  return {
    perSecond: Number(/Requests\/sec:\s*([\d.]+)/.exec(printed)?.[1]),
    p99Ms: Number(p99) * (msByUnit[unit] ?? NaN),
  };
}

import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { closeSync, openSync, readFileSync, rmSync, statSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { replaceFileSync } from "../../../lib/files/index";
import { type Clock, type Timer, untilRoundMs } from "../../../ports/clock";
import type { Log } from "../../../ports/log";
import { findProcess, isRunning, terminate } from "../process/os-process";
import type { OsProcess } from "../process/os-process";
import { processFiles } from "../process/process-config";
import type { ProcessFiles } from "../process/process-config";
import { systemResolvers } from "./system-resolvers";
import { runningNames } from "./serve-names";
import type { NamesSettings } from "./serve-names";

export interface NamesProcessOptions extends NamesSettings {
  /** Consul's directory. */
  readonly dataDir: string;
  /** The command that runs `covey`; its last word is the program file. */
  readonly program: readonly string[];
  readonly log: Log;
  readonly clock: Clock;
  /** Called with each process that was started or taken over. */
  readonly runs?: (pid: number) => void;
}

const startDeadlineMs = 20_000;
const pollMs = 20;
const toldBytes = 600;
const lookIntervalMs = 2000;
/** The name server keeps little, and collects its garbage once after its start. */
const frugalFlags = ["--optimize-for-size", "--expose-gc"];

/** Keeps the node's name server running (serve-names.ts). Like Consul, it outlives the agent. */
export class NamesProcess {
  private running: OsProcess | undefined;
  private timer: Timer | undefined;
  private readonly files: ProcessFiles;
  private readonly settings: string;

  constructor(private readonly options: NamesProcessOptions) {
    this.files = processFiles(options.dataDir);
    const { at, consul, httpPort, resolvers, dockerSocket } = options;
    this.settings = JSON.stringify({
      at,
      consul,
      httpPort,
      resolvers,
      dockerSocket,
    } satisfies NamesSettings);
  }

  /**
   * Call this while Consul runs. Resolves when the name server answers; throws Error if it cannot.
   * A running one is taken over, unless its program or its settings have changed.
   */
  async start(): Promise<void> {
    const { at, resolvers, log } = this.options;
    if (resolvers.length === 0 && systemResolvers(at.address).length === 0)
      log.warn(
        "/etc/resolv.conf names no resolver: until it does, containers cannot resolve names outside the cluster",
      );
    await this.renew();
    if (this.running) this.options.runs?.(this.running.pid);
    this.lookAgain();
  }

  /** Call this before Consul is restarted too: the name server holds the questions until Consul is back. */
  async renew(): Promise<void> {
    const found = runningNames(this.files.namesPid);
    if (found?.digest === this.digest()) this.running = found;
    else await this.launchAndWait();
  }

  /** Leaves the name server running for the next agent, until Consul is stopped for good. */
  detach(): void {
    this.timer?.cancel();
  }

  async stop(): Promise<void> {
    this.detach();
    const running = runningNames(this.files.namesPid);
    if (running) await terminate(running);
    rmSync(this.files.namesPid, { force: true });
  }

  private digest(): string {
    const programChangedMs = statSync(this.options.program.at(-1) ?? "").mtimeMs;
    return createHash("sha256").update(`${programChangedMs} ${this.settings}`).digest("hex");
  }

  private lookAgain(): void {
    const { clock, log } = this.options;
    this.timer?.cancel();
    this.timer = clock.after(untilRoundMs(clock, lookIntervalMs), () => {
      if (!this.running || !isRunning(this.running)) {
        log.warn("the name server ended and is being restarted", { lastWords: this.said() });
        this.running = this.launch();
        if (this.running) this.options.runs?.(this.running.pid);
      }
      this.lookAgain();
    });
  }

  private async launchAndWait(): Promise<void> {
    replaceFileSync(this.files.names, this.settings);
    const launched = this.launch();
    for (let waitedMs = 0; waitedMs < startDeadlineMs; waitedMs += pollMs) {
      if (!launched || !isRunning(launched)) break;
      if (runningNames(this.files.namesPid)?.pid === launched.pid) {
        this.running = launched;
        return;
      }
      await delay(pollMs);
    }
    const { address, port } = this.options.at;
    throw new Error(`the name server does not listen at ${address}:${port}: ${this.said()}`);
  }

  private launch(): OsProcess | undefined {
    const { program, log } = this.options;
    const errors = openSync(this.files.namesErrors, "w", 0o600);
    try {
      const [command = "", ...more] = program;
      const words = [...frugalFlags, ...more, "names", this.files.names, this.digest()];
      const child = spawn(command, words, {
        // Its own session, so that signals to our terminal or process group do not reach it.
        detached: true,
        stdio: ["ignore", "ignore", errors],
      });
      child.on("error", ({ message }) =>
        log.error("the name server did not start", { reason: message }),
      );
      child.unref();
      return child.pid === undefined ? undefined : findProcess(child.pid);
    } finally {
      closeSync(errors);
    }
  }

  /** The text that the name server wrote to stderr before it ended. */
  private said(): string {
    return readFileSync(this.files.namesErrors, "utf8").trim().slice(-toldBytes);
  }
}

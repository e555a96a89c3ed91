import { spawn } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { backOffMs } from "../../../model/back-off";
import { errorMessage } from "../../../model/error-message";
import { type Clock, type Timer, untilRoundMs } from "../../../ports/clock";
import type { Log } from "../../../ports/log";
import {
  type ConsulCall,
  createConsulCall,
  createRepeatableCall,
  oneLine,
  parseAnswer,
} from "../http";
import type { Tls } from "../../../ports/tls";
import { ensureAnonymousReads } from "./anonymous-reads";
import { putDamagedLogAside } from "./damaged-log";
import { DeadMembers, type Voters } from "./dead-members";
import { leaveCluster } from "./leave";
import {
  findProcess,
  isGoneWithin,
  isRunning,
  type OsProcess,
  signalProcess,
  terminate,
} from "./os-process";
import { comparePrivateFiles } from "./private-files";
import { processFiles, type ProcessSettings, recoveryToken, renderConfig } from "./process-config";
import { openProcessDisk, type ProcessDisk } from "./process-disk";
import { versionForData } from "./raft-log";
import { takeOverAlone } from "./recovery";
import { dropForgotten, resyncCatalog } from "./resync";

export interface ConsulProcessOptions extends ProcessSettings {
  /** Absolute path of the Consul binary. */
  readonly binary: string;
  /** `servers` with their names. */
  readonly voters: Voters;
  /** For mutual TLS between Consul agents. */
  readonly tls: Tls;
  readonly log: Log;
  readonly clock: Clock;
  /** Called before a running Consul is ended because its configuration changed. */
  readonly beforeRestart?: () => Promise<void>;
  /** Called with each process that was started or taken over, as soon as it works. */
  readonly runs?: (pid: number) => void;
}

/** Doubles after each start that timed out: a slow machine would otherwise never get a Consul. */
const startDeadline = { firstMs: 60_000, maxMs: 960_000 };
/** For a Consul that runs already: its first answer to a new agent, or a reload. */
const busyDeadlineMs = 20_000;
const answerDeadlineMs = 5000;
/** A running Consul that has not answered for this long counts as hanging. */
const hangsAfterMs = 30_000;
const lookIntervalMs = 1000;
/** Each look checks that the process runs. Its API is asked less often, because that shows only a hang. */
const askIntervalMs = 5000;
/** Used while Consul has no leader that knows its tokens. */
const eagerIntervalMs = 200;
const killDeadlineMs = 5000;
const pollMs = 20;
const retries = { firstMs: 250, maxMs: 30_000 };
/** After running this long, Consul's next death counts as a first one again. */
const steadyAfterMs = 60_000;
/** By then the agent has registered again what Consul may have lost with its data. */
const restoredAfterMs = 30_000;
/** Consul's files are compared this often, until all were found as expected. */
const compareIntervalMs = 120_000;

/**
 * Settings of Go for a client, which has little to do. With several processors Go wakes a second
 * thread for each of Consul's many timers. Go before 1.16 keeps freed memory unless told otherwise.
 */
const frugalClient = { GOMAXPROCS: "1", GOGC: "50", GODEBUG: "madvdontneed=1" };

/**
 * Runs and supervises the node's Consul: a server on voters, a client elsewhere.
 *
 * INVARIANTS. Consul outlives the agent (own session, no pipe to us). A later agent finds it by pid
 * file or command line; it takes Consul over where the configuration is the same, and restarts it
 * otherwise. At most one Consul runs per data directory. Only a process proven to be ours (pid and
 * start time) is ever signalled.
 */
export class ConsulProcess {
  /** How Consul's private files differ from what Covey expects. undefined: no difference is known. */
  mismatch: string | undefined;
  /** Such as `1.22.7`. undefined: it has not been started yet. */
  version: string | undefined;
  private compareAtMs = 0;
  private readonly disk: ProcessDisk;
  private readonly manage: ConsulCall;
  private readonly local: ConsulCall;
  private readonly address: string;
  private readonly deadMembers: DeadMembers | undefined;
  private running: OsProcess | undefined;
  private config: string | undefined;
  private digest = "";
  private hasStaleTls = false;
  private timer: Timer | undefined;
  private looking: Promise<void> = Promise.resolve();
  private over = new AbortController();
  private readsEnsured: boolean;
  private resynced = false;
  private swept = false;
  private watching = false;
  private startedAtMs = 0;
  private answeredAtMs = 0;
  /** Since Consul last ran steadily. */
  private restarts = 0;
  private slowStarts = 0;

  constructor(private readonly options: ConsulProcessOptions) {
    this.address = `http://${options.address}:${options.httpPort}`;
    this.disk = openProcessDisk(options);
    this.manage = createConsulCall({ address: this.address, token: options.token });
    this.local = createRepeatableCall({
      address: this.address,
      token: recoveryToken(options.token),
    });
    const untilOver: ConsulCall = (request) =>
      this.manage({ ...request, signal: this.over.signal });
    if (options.server)
      this.deadMembers = new DeadMembers(untilOver, { ...options, address: this.address });
    // Servers do this; a client would only repeat it.
    this.readsEnsured = !options.server;
  }

  /** Process id while Consul runs. */
  get pid(): number | undefined {
    return this.running && isRunning(this.running) ? this.running.pid : undefined;
  }

  /**
   * Resolves when Consul answers, which needs no leader. From then on Consul is supervised until
   * `stop` or `detach`. Throws Error if it cannot start, and leaves no process behind.
   */
  async start(): Promise<void> {
    this.over = new AbortController();
    try {
      await this.takeOverOrLaunch();
    } catch (error) {
      // Consul could not be started, so nobody may restart it.
      this.detach();
      throw error;
    }
    this.watching = true;
    this.lookAgainAfter(eagerIntervalMs);
  }

  /** Ends the supervision and leaves Consul running for the next agent. */
  detach(): void {
    this.watching = false;
    this.over.abort();
    this.timer?.cancel();
  }

  /**
   * Ends Consul. With `leave` it first leaves its cluster, which then no longer counts on it (a
   * server gives up its vote). Otherwise the cluster expects it back. The time is limited: 10 s for
   * leaving, then 5 s each for TERM and KILL. If all servers leave, none waits for the others to
   * remove its vote.
   */
  async stop(options: { readonly leave: boolean }): Promise<void> {
    this.detach();
    await this.looking;
    const target = this.running ?? this.disk.findRunning()?.process;
    if (target && isRunning(target)) {
      if (options.leave) await leaveCluster(this.options, target);
      await terminate(target);
    }
    this.running = undefined;
    this.disk.forget();
  }

  /**
   * Used when most servers are lost for good: this one continues alone, and accepts others that
   * join. Returns what was done, or why nothing was.
   */
  async recover(): Promise<string> {
    const { said, restart } = await takeOverAlone(this.options, this.local);
    if (restart) this.restarts = 0;
    if (restart && this.running) await terminate(this.running);
    return said;
  }

  /**
   * Opens DNS and catalog reads to everybody; repeating it is harmless. Supervision does this by
   * itself. Throws Error while there is no leader.
   */
  async ensureAnonymousReads(): Promise<void> {
    await ensureAnonymousReads(this.manage, this.address);
    this.readsEnsured = true;
  }

  /**
   * Makes Consul use the current authorities and certificate, without a restart. Throws Error if it
   * does not; supervision then tries again.
   */
  async reloadTls(): Promise<void> {
    if (this.config === undefined) return;
    this.hasStaleTls = true;
    const digest = (this.digest = this.disk.prepare(this.config, this.options.tls));
    const { running } = this;
    if (!running) throw new Error("Consul did not load the new certificates: it does not run");
    const answer = await this.local({
      method: "PUT",
      path: "/v1/agent/reload",
      deadlineMs: busyDeadlineMs,
      signal: this.over.signal,
    });
    if (answer.status !== 200)
      throw new Error(`Consul did not load the new certificates: ${oneLine(answer.text, 200)}`);
    // The next agent takes this Consul over only if the digest is that of the current files.
    this.disk.remember(running, digest);
    this.hasStaleTls = digest !== this.digest;
  }

  private async takeOverOrLaunch(): Promise<void> {
    const { log, server } = this.options;
    const version = await versionForData(this.options);
    this.version = version.text;
    this.config = renderConfig(this.options, version);
    this.digest = this.disk.prepare(this.config, this.options.tls);

    const found = this.disk.findRunning();
    if (
      found?.digest === this.digest &&
      (await this.answersWithin(found.process, busyDeadlineMs))
    ) {
      this.running = found.process;
      this.answeredAtMs = this.startedAtMs = this.options.clock.nowMs();
      log.info("took over the Consul that runs", { pid: found.process.pid });
    } else {
      if (found) {
        log.info("restarting Consul because its configuration changed", { pid: found.process.pid });
        await this.options.beforeRestart?.();
        await terminate(found.process);
      }
      await this.launch();
      log.info("Consul runs", { pid: this.pid, version: version.text, server });
    }
  }

  private async launch(isHealed = false): Promise<void> {
    const { clock } = this.options;
    this.disk.clearForStart();
    this.resynced = this.swept = false;
    // The program may be another version by now.
    this.compareAtMs = 0;
    this.running = launchConsul(this.options, {
      exited: () => {
        // During `start`, that function watches the process itself, and nobody else may start
        // another.
        if (this.watching) this.lookAgainAfter(0);
      },
      failed: (reason) => this.options.log.error("Consul did not start", { reason }),
    });
    const { running } = this;
    if (running) this.disk.remember(running, this.digest);
    this.startedAtMs = clock.nowMs();
    const deadlineMs = backOffMs(startDeadline, this.slowStarts);
    if (running && (await this.answersWithin(running, deadlineMs))) {
      this.answeredAtMs = clock.nowMs();
      return;
    }
    // The caller that ended the supervision will stop Consul or take it over later.
    if (this.over.signal.aborted) return;
    const ended = !running || !isRunning(running);
    if (running) await terminate(running);
    this.running = undefined;
    if (ended && (await this.heal(isHealed))) return this.launch(true);
    if (!ended) this.slowStarts++;
    throw this.startError(ended, deadlineMs);
  }

  /** The log of a Consul that is only slow has errors that mean nothing, such as "ACL not found". */
  private startError(ended: boolean, deadlineMs: number): Error {
    const { binary, dataDir } = this.options;
    const said = this.disk.lastWords();
    const wayOut = said.includes("invalid config key")
      ? "; this version refuses a setting: upgrade Covey, or use a Consul from docs/start/platforms.md"
      : "";
    const what =
      ended || said.includes("startup error")
        ? `${ended ? "exited at once" : "refuses to start"}: ${said || "it gave no reason"}${wayOut}`
        : `did not answer at ${this.address} within ${deadlineMs / 1000} s, and gets ${backOffMs(startDeadline, this.slowStarts) / 1000} s at the next start: check whether the machine or its disk is overloaded`;
    return new Error(`Consul (${binary}) ${what}; its log is in ${processFiles(dataDir).logs}`);
  }

  /** Once per start: a second time would replace the data that was put aside. */
  private async heal(isHealed: boolean): Promise<boolean> {
    if (isHealed) return false;
    return putDamagedLogAside(this.options, this.disk.lastWords(), this.over.signal);
  }

  private async answersWithin(target: OsProcess, deadlineMs: number): Promise<boolean> {
    const beganMs = this.options.clock.nowMs();
    const waitedMs = (): number => this.options.clock.nowMs() - beganMs;
    while (isRunning(target) && waitedMs() < deadlineMs && !this.over.signal.aborted) {
      if (await this.isOurs()) {
        this.options.runs?.(target.pid);
        return true;
      }
      // A slow start means a busy machine, on which each question takes time from Consul.
      await delay(Math.min(lookIntervalMs, pollMs + waitedMs() / 4));
    }
    return false;
  }

  /** Whether the answer comes from our node's Consul, not from another that had the port before. */
  private async isOurs(): Promise<boolean> {
    const self = (await this.read("/v1/agent/self")) as { Config?: { NodeName?: unknown } } | null;
    return self?.Config?.NodeName === this.options.node;
  }

  /** Asks for a short answer: `/v1/agent/self` holds Consul's whole configuration. */
  private async answers(): Promise<boolean> {
    return (await this.read("/v1/agent/checks")) !== undefined;
  }

  /** undefined: Consul does not answer, or refuses. */
  private async read(path: string): Promise<unknown> {
    try {
      const { signal } = this.over;
      const answer = await this.local({
        method: "GET",
        path,
        deadlineMs: answerDeadlineMs,
        signal,
      });
      return answer.status === 200 ? parseAnswer(answer) : undefined;
    } catch {
      return undefined;
    }
  }

  private lookAgainAfter(delayMs: number): void {
    this.timer?.cancel();
    if (this.over.signal.aborted) return;
    const { signal } = this.over;
    this.timer = this.options.clock.after(delayMs, () => {
      // Looks run one at a time: the death of the process may request one during another.
      this.looking = this.looking.then(async () => {
        if (!signal.aborted) this.lookAgainAfter(await this.look());
      });
    });
  }

  /** Never rejects; returns the delay until the next look. */
  private async look(): Promise<number> {
    const { clock, log } = this.options;
    try {
      if (this.running && isRunning(this.running)) {
        const isAsked = clock.nowMs() - this.answeredAtMs >= askIntervalMs;
        if (isAsked && (await this.answers())) this.answeredAtMs = clock.nowMs();
        if (this.over.signal.aborted) return 0;
        if (clock.nowMs() - this.answeredAtMs > hangsAfterMs) {
          log.error("Consul hangs and is killed", { pid: this.running.pid, hangsAfterMs });
          signalProcess(this.running, "SIGKILL");
          await isGoneWithin(this.running, killDeadlineMs);
          return 0;
        }
        return await this.settle();
      }
      return await this.restart();
    } catch (error) {
      const reason = errorMessage(error);
      log.error("Consul could not be restarted", { reason, againInMs: this.restartDelayMs });
      return this.restartDelayMs;
    }
  }

  /** The first restart is immediate; the delay grows with each further one. */
  private get restartDelayMs(): number {
    return this.restarts === 0 ? 0 : backOffMs(retries, this.restarts - 1);
  }

  private async restart(): Promise<number> {
    const { clock, log } = this.options;
    const lastedMs = clock.nowMs() - this.startedAtMs;
    const dueInMs = lastedMs >= steadyAfterMs ? 0 : this.restartDelayMs - lastedMs;
    if (dueInMs > 0) return dueInMs;
    this.restarts = lastedMs >= steadyAfterMs ? 1 : this.restarts + 1;
    log.warn("Consul ended and is being restarted", { lastWords: this.disk.lastWords() });
    await this.launch();
    log.info("Consul runs again", { pid: this.pid });
    return eagerIntervalMs;
  }

  private async compareFiles(): Promise<void> {
    const { clock, log } = this.options;
    this.compareAtMs = clock.nowMs() + compareIntervalMs;
    const { mismatch, isComplete } = await comparePrivateFiles(this.manage, this.options);
    if (mismatch !== undefined && mismatch !== this.mismatch)
      log.warn("Consul's files are not as expected", { reason: mismatch });
    this.mismatch = mismatch;
    if (isComplete && mismatch === undefined) this.compareAtMs = Infinity;
  }

  private async settle(): Promise<number> {
    const place = { ...this.options, address: this.address };
    try {
      if (this.hasStaleTls) await this.reloadTls();
      if (!this.resynced) await resyncCatalog(this.manage, place);
      this.resynced = true;
      if (!this.readsEnsured) await this.ensureAnonymousReads();
      if (!this.swept && this.options.clock.nowMs() - this.startedAtMs >= restoredAfterMs) {
        await dropForgotten(this.manage, place);
        this.swept = true;
      }
      if (this.options.clock.nowMs() >= this.compareAtMs) await this.compareFiles();
      await this.deadMembers?.sweep();
      return untilRoundMs(this.options.clock, lookIntervalMs);
    } catch (error) {
      const reason = errorMessage(error);
      this.options.log.debug("Consul is not ready yet", { reason: oneLine(reason, 200) });
      return eagerIntervalMs;
    }
  }
}

interface LaunchHandlers {
  exited(): void;
  /** The program could not be started at all. */
  failed(reason: string): void;
}

/** Starts `consul agent` so that it outlives the agent; undefined if it did not start. */
function launchConsul(
  { binary, dataDir, server }: ConsulProcessOptions,
  handlers: LaunchHandlers,
): OsProcess | undefined {
  const files = processFiles(dataDir);
  const errors = openSync(files.errors, "w", 0o600);
  try {
    const child = spawn(binary, ["agent", `-config-file=${files.config}`], {
      cwd: dataDir,
      // Its own session, so that signals to our terminal or process group do not reach it.
      detached: true,
      env: server ? {} : frugalClient,
      // Consul logs to its own, bounded files; a pipe to us would break when we end.
      stdio: ["ignore", "ignore", errors],
    });
    child.on("error", (error) => handlers.failed(error.message));
    child.once("exit", () => handlers.exited());
    child.unref();
    return child.pid === undefined ? undefined : findProcess(child.pid);
  } finally {
    closeSync(errors);
  }
}

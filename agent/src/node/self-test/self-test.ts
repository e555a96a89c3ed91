/** When a node tests itself, and which results it believes. docs/operations/doctor.md has the same in a table. */
import { backOffMs } from "../../model/back-off";
import { errorMessage } from "../../model/error-message";
import { type NodeCheckResult, isFailure } from "../../model/node/self-test";
import type { TaskStatus } from "../../model/task/task";
import { type Clock, every, type Timer, withinMs } from "../../ports/clock";
import type { Log } from "../../ports/log";
import type { ConsulTrial } from "./consul-trial";
import type { LogDriverTest } from "./log-driver-test";

const lookEveryMs = 15_000;
/**
 * A machine's rules grow with its nodes, and each node lists them all. With more nodes than this,
 * each looks less often, or their work would grow with the square of their number.
 */
const nodesPerLook = 5;
/** The pause before a test that is unlikely to find anything. */
const restMs = 25_000;
const whileFailing = { firstMs: 10_000, maxMs: 120_000 };
const afterFailedTasks = { firstMs: 30_000, maxMs: 1_800_000 };
/** For faults that change nothing which the node watches. */
const routineMs = 3_600_000;
/** A machine that is merely busy gives a verdict sooner. */
const silentAtMostMs = 600_000;
/** A test that nobody asked for waits until Docker's networks have not changed for a while. */
const settling = { quietMs: 30_000, mostMs: 600_000 };
/** Less than any client's timeout. */
const answerWithinMs = 1500;

export interface SelfTestWorld {
  readonly clock: Clock;
  readonly log: Log;
  /** A text that changes when the machine may have broken. undefined: it could not be read in time. */
  readonly fingerprint: () => Promise<string | undefined>;
  /** Docker's other networks at the last fingerprint, as a text. */
  readonly otherNetworks: () => string;
  /** The number of nodes on this machine at the last fingerprint. */
  readonly nodesHere: () => number;
  readonly container: {
    /** Rejects if there is no verdict. */
    run(): Promise<readonly NodeCheckResult[]>;
    canTestMore(): boolean;
  };
  readonly peers: {
    readonly results: readonly NodeCheckResult[];
    check(options: { readonly always: boolean }): Promise<void>;
  };
  /** undefined: the node has no log driver. */
  readonly logDriver?: Pick<LogDriverTest, "results" | "check"> | undefined;
  /** Checks that other parts of the agent make by themselves. */
  readonly others?: () => readonly NodeCheckResult[];
  /** Resolves when `others` are up to date. */
  readonly testOthers?: () => Promise<void> | undefined;
  /** Runs only when somebody asks. undefined: the node is no voter. */
  readonly consul?: Pick<ConsulTrial, "results" | "run"> | undefined;
  /** `failures` has changed. */
  readonly changed: () => void;
}

export class SelfTest {
  failures: readonly NodeCheckResult[] = [];
  private results: readonly NodeCheckResult[] = [];
  private tested: { readonly fingerprint: string; readonly atMs: number } | undefined;
  private dueMs = -Infinity;
  private networks: { readonly seen: string; readonly changedMs: number } | undefined;
  private failedRounds = 0;
  /** The last test was for a change that did no harm, and the rules may well keep changing. */
  private wasNeedless = false;
  private silentSinceMs: number | undefined;
  /** By the reason of the tasks' ends, so that a crash loop does not hide a start that fails. */
  private readonly alarms = new Map<string, { count: number; quietUntilMs: number }>();
  private round: Promise<void> | undefined;
  private peerRound: Promise<void> | undefined;
  private askedPeers: Promise<void> | undefined;
  private askedConsul: Promise<void> | undefined;
  private isAsked = false;
  private mustTest = false;
  private timer: Timer | undefined;
  private stopped = false;

  constructor(private readonly world: SelfTestWorld) {}

  /** The first test waits until the agent has found its tasks, its peers and Consul. */
  start(): void {
    const { clock } = this.world;
    let skipped = 0;
    const look = (): void => {
      skipped += 1;
      if (skipped * nodesPerLook >= this.world.nodesHere() || clock.nowMs() >= this.dueMs) {
        skipped = 0;
        void this.look();
      }
      void this.checkPeers(false);
    };
    this.timer = clock.after(lookEveryMs / 3, () => (this.timer = every(clock, lookEveryMs, look)));
  }

  /** Resolves when a running test has cleaned up. */
  async stop(): Promise<void> {
    this.stopped = true;
    this.timer?.cancel();
    await this.round;
  }

  /** Called with each status of the node's tasks. */
  heard({ state, reason }: TaskStatus): void {
    if (state !== "TASK_FAILED" || !mayBeTheMachine.has(reason)) return;
    const nowMs = this.world.clock.nowMs();
    const last = this.alarms.get(String(reason));
    if (last && nowMs < last.quietUntilMs) return;
    const count = last && nowMs < last.quietUntilMs + routineMs ? last.count + 1 : 0;
    const quietUntilMs = nowMs + backOffMs(afterFailedTasks, count);
    this.alarms.set(String(reason), { count, quietUntilMs });
    this.dueMs = Math.min(this.dueMs, (this.tested?.atMs ?? -Infinity) + restMs);
  }

  /** As `SelfTestControl.ask`. */
  async ask(always: boolean): Promise<{ running: boolean; checks: NodeCheckResult[] }> {
    const { clock } = this.world;
    this.isAsked = true;
    this.mustTest ||= always;
    if (always)
      this.askedPeers ??= Promise.resolve(this.world.testOthers?.())
        .then(() => this.peerRound)
        .then(() => this.checkPeers(true))
        .finally(() => (this.askedPeers = undefined));
    this.askedConsul ??= this.world.consul?.run(always).finally(() => {
      this.askedConsul = undefined;
      this.publish();
    });
    const all = Promise.all([this.look(), this.askedPeers, this.askedConsul]);
    await withinMs(clock, answerWithinMs, all);
    const running =
      this.mustTest || (this.round ?? this.askedPeers ?? this.askedConsul) !== undefined;
    return { running, checks: this.checks() };
  }

  private checks(): NodeCheckResult[] {
    const { peers, others, logDriver, consul } = this.world;
    const more = others?.() ?? [];
    // The excuse stays until the next test, which may come long after the tunnel's repair.
    if (more.some(({ check, status }) => check === "encryption" && status === "error"))
      this.results = this.results.map(excusedByTunnel);
    const parts = [peers, logDriver, consul].flatMap((one) => one?.results ?? []);
    return [...this.results, ...parts, ...more];
  }

  private checkPeers(always: boolean): Promise<void> {
    return (this.peerRound ??= this.world.peers.check({ always }).finally(() => {
      this.peerRound = undefined;
      this.publish();
    }));
  }

  private look(): Promise<void> {
    return (this.round ??= this.testIfDue().finally(() => {
      this.round = undefined;
      this.isAsked = false;
    }));
  }

  private async testIfDue(): Promise<void> {
    const { clock, logDriver } = this.world;
    if (logDriver) await logDriver.check(this.mustTest).then(() => this.publish());
    const fingerprint = this.orUnchanged(await this.world.fingerprint());
    this.noteNetworks();
    if (this.stopped || !this.isDue(fingerprint) || this.waitsForNetworks()) return;
    this.mustTest = false;
    const atMs = clock.nowMs();
    const hasPassed = await this.test();
    const hasChanged = fingerprint !== (this.tested?.fingerprint ?? fingerprint);
    this.wasNeedless = hasChanged && hasPassed && this.failedRounds === 0;
    this.tested = { fingerprint, atMs };
    this.dueMs = clock.nowMs() + (hasPassed ? routineMs : this.retryMs());
    this.failedRounds = hasPassed ? 0 : this.failedRounds + 1;
    this.publish();
  }

  /** An overloaded machine has not changed, and tests would keep it overloaded. */
  private orUnchanged(fingerprint: string | undefined): string {
    return fingerprint ?? this.tested?.fingerprint ?? "";
  }

  /** A test without a verdict may have been starved by the tests of the machine's other nodes. */
  private retryMs(): number {
    const crowd = this.silentSinceMs === undefined ? 1 : this.world.nodesHere() / nodesPerLook;
    return Math.max(1, crowd) * backOffMs(whileFailing, this.failedRounds);
  }

  private noteNetworks(): void {
    const seen = this.world.otherNetworks();
    if (seen === this.networks?.seen) return;
    this.networks = { seen, changedMs: this.networks ? this.world.clock.nowMs() : -Infinity };
  }

  /**
   * The rules of a half-made network look like a change, and each test delays the next network. Where
   * many nodes share a Docker, each new one would make all others test again.
   */
  private waitsForNetworks(): boolean {
    if (this.isAsked || this.mustTest || !this.tested || !this.networks) return false;
    const nowMs = this.world.clock.nowMs();
    return (
      nowMs < this.networks.changedMs + settling.quietMs &&
      nowMs < this.tested.atMs + settling.mostMs
    );
  }

  private isDue(fingerprint: string): boolean {
    const nowMs = this.world.clock.nowMs();
    if (!this.tested || this.mustTest || nowMs >= this.dueMs) return true;
    const isRested = nowMs >= this.tested.atMs + restMs;
    if (fingerprint === this.tested.fingerprint)
      return isRested && this.world.container.canTestMore();
    return isRested || this.isAsked || !this.wasNeedless;
  }

  /**
   * A check must fail twice in a row, because a test may meet a firewall or a Docker in the middle of
   * its reload. Without a verdict, known failures stand.
   */
  private async test(): Promise<boolean> {
    const { container, clock } = this.world;
    try {
      const first = await container.run();
      const isNews = first.some((one) => isNew(one, this.results));
      const last = isNews ? await container.run() : first;
      this.results = last.map((one) => (isNew(one, first) ? { ...one, status: "skipped" } : one));
      this.silentSinceMs = undefined;
      return !last.some(isFailure);
    } catch (error) {
      this.silentSinceMs ??= clock.nowMs();
      const status = clock.nowMs() - this.silentSinceMs < silentAtMostMs ? "skipped" : "warning";
      const message = `its self-test comes to no result: check the machine's load, disk and Docker (${errorMessage(error)})`;
      if (!this.results.some(isFailure)) this.results = [{ check: "start", status, message }];
      return false;
    }
  }

  private publish(): void {
    const { log, changed } = this.world;
    const failures = this.checks().filter(isFailure);
    if (this.stopped || JSON.stringify(failures) === JSON.stringify(this.failures)) return;
    for (const { check, message } of failures.filter((one) => isNew(one, this.failures)))
      log.warn("the self-test fails", { check, reason: message });
    if (failures.length === 0) log.info("the self-test passes again");
    this.failures = failures;
    changed();
  }
}

const mayBeTheMachine: ReadonlySet<TaskStatus["reason"]> = new Set([
  "container-create-failed",
  "container-start-failed",
  "container-exited",
  "unhealthy",
] as const);

/** Other nodes reach a task's port through the tunnel, whose own problem has the right remedy. */
function excusedByTunnel(result: NodeCheckResult): NodeCheckResult {
  return result.check === "inbound" && isFailure(result)
    ? { ...result, status: "skipped", message: "it needs the encrypted network" }
    : result;
}

function isNew(result: NodeCheckResult, before: readonly NodeCheckResult[]): boolean {
  return isFailure(result) && !before.some((one) => one.check === result.check && isFailure(one));
}

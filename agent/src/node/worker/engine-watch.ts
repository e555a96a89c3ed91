import { untilRoundMs, withinMs } from "../../ports/clock";
import type { Clock, Timer } from "../../ports/clock";
import type { Containers, FoundContainer } from "../../ports/containers";
import type { Log } from "../../ports/log";
import type { StepName } from "../reconcile/step";

export interface EngineWatchOptions {
  readonly pingMs: number;
  /** The deadline for looking up a container. */
  readonly lookMs: number;
  /** How often all containers are listed even without an event. */
  readonly auditMs: number;
}

/** A step that the engine has answered or not. `step` undefined: all steps of the task. */
export interface EngineStep {
  readonly taskId: string;
  readonly step: StepName | undefined;
}

export interface EngineListener {
  /**
   * All containers of the node. Called after a fault, after a broken event stream, and
   * periodically.
   */
  listed(found: readonly FoundContainer[]): void;
  /** The engine stopped answering (a reason) or answers again (undefined). */
  changed(unhealthy: string | undefined): void;
}

/** No task has this id. */
const nobody = "nobody";

/** Watches the container engine: whether it answers, and which containers it has. */
export class EngineWatch {
  private unhealthyNow: string | undefined;
  /** Unanswered steps by task. While there are any, an answered ping proves little. */
  private readonly hung = new Map<string, StepName>();
  private listWanted = true;
  private listedAtMs = 0;
  private checking: Promise<void> | undefined;
  private again = false;
  private timer: Timer | undefined;
  private stopped = false;

  constructor(
    private readonly deps: {
      readonly containers: Containers;
      readonly clock: Clock;
      readonly log: Log;
    },
    private readonly options: EngineWatchOptions,
    private readonly listener: EngineListener,
  ) {}

  get unhealthy(): string | undefined {
    return this.unhealthyNow;
  }

  /** Resolves after the first attempt, successful or not. */
  async start(): Promise<void> {
    await this.check();
    this.schedule();
  }

  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  /** Anything may have changed, so the containers are listed soon. */
  resync(): void {
    this.listWanted = true;
    void this.check();
  }

  /** An operation found that the engine does not answer. */
  unanswered(reason: string, hung?: EngineStep): void {
    if (hung?.step) this.hung.set(hung.taskId, hung.step);
    this.listWanted = true;
    this.set(reason);
  }

  /** The engine has answered this kind of step for some task, or the task needs nothing more. */
  answered(done: EngineStep): void {
    if (this.hung.size === 0) return;
    for (const [taskId, step] of this.hung)
      if (step === done.step || taskId === done.taskId) this.hung.delete(taskId);
    if (this.hung.size === 0) this.resync();
  }

  private schedule(): void {
    if (this.stopped) return;
    const { clock } = this.deps;
    this.timer = clock.after(untilRoundMs(clock, this.options.pingMs), () => {
      void this.check().then(() => this.schedule());
    });
  }

  /** Runs one check at a time. A request during a check is served right after it. */
  private async check(): Promise<void> {
    if (this.checking) {
      this.again = true;
      await this.checking;
      return;
    }
    this.checking = this.rounds();
    await this.checking;
    this.checking = undefined;
  }

  private async rounds(): Promise<void> {
    do {
      this.again = false;
      await this.round();
    } while (this.isWantedAgain());
  }

  private isWantedAgain(): boolean {
    return this.again && this.listWanted && !this.stopped && this.unhealthyNow === undefined;
  }

  private async round(): Promise<void> {
    const wrong = await this.deps.containers.ping().catch(text);
    if (this.stopped) return;
    if (wrong !== undefined) {
      this.unanswered(wrong);
      return;
    }
    const due = this.deps.clock.nowMs() - this.listedAtMs >= this.options.auditMs;
    if ((await this.answersLook()) && (this.listWanted || due)) await this.list();
  }

  /** The engine may answer pings while every request about containers hangs. */
  private async answersLook(): Promise<boolean> {
    const { containers, clock } = this.deps;
    const look = { answered: false };
    const looked = containers.look(nobody).then(
      () => (look.answered = true),
      () => undefined,
    );
    await withinMs(clock, this.options.lookMs, looked);
    if (this.stopped) return false;
    if (!look.answered)
      this.unanswered("the container engine answers pings and nothing else: restart it (dockerd)");
    return look.answered;
  }

  private async list(): Promise<void> {
    this.listWanted = false;
    try {
      const found = await this.deps.containers.list();
      if (this.stopped) return;
      this.listedAtMs = this.deps.clock.nowMs();
      if (this.hung.size === 0) this.set(undefined);
      this.listener.listed(found);
    } catch (error) {
      this.unanswered(text(error));
    }
  }

  private set(unhealthy: string | undefined): void {
    const before = this.unhealthyNow;
    this.unhealthyNow = unhealthy;
    if (this.stopped || (before === undefined) === (unhealthy === undefined)) return;
    if (unhealthy === undefined) this.deps.log.info("the container engine answers again");
    else this.deps.log.error("the container engine does not answer", { reason: unhealthy });
    this.listener.changed(unhealthy);
  }
}

function text(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

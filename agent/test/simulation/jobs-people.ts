import type { JobsCommands } from "../../src/frameworks/jobs/commands";
import { jobsFramework } from "../../src/frameworks/jobs/jobs";
import type { MasterControl } from "../../src/ports/control";
import type { ClusterWorld } from "./cluster-world";

/** How long somebody waits for an answer before asking again. */
const askAgainMs = 3000;

/** A job that somebody stops for a while. All times are those of the calendar. */
export interface Pause {
  readonly askedMs: number;
  /** When a master had answered; Infinity: none has. */
  pausedMs: number;
  /** When somebody wanted the job to go on, and when a master had answered. */
  resumingMs: number;
  resumedMs: number;
}

/** People who want something of the cluster, and ask until a master has answered. */
export class People {
  /** Requests that no master has answered. */
  waiting = 0;
  /** Jobs that are paused. */
  paused = 0;
  /** By job: the keys with which somebody has run it. */
  readonly keys = new Map<string, string[]>();
  readonly pauses = new Map<string, Pause[]>();
  private asked = 0;

  constructor(private readonly world: ClusterWorld) {}

  want<T>(
    ask: (jobs: JobsCommands, master: MasterControl) => Promise<T>,
    answered: (answer: T) => void = () => undefined,
  ): void {
    let isAnswered = false;
    const askNow = (): void => {
      if (isAnswered) return;
      this.world.clock.after(askAgainMs, askNow);
      if (this.world.master() === undefined) return;
      const master = this.world.masterControl();
      ask(master.commandsOf(jobsFramework), master).then(
        (answer) => {
          if (isAnswered) return;
          isAnswered = true;
          this.waiting--;
          answered(answer);
        },
        () => undefined,
      );
    };
    this.waiting++;
    askNow();
  }

  run(job: string): void {
    const key = `k${this.asked++}`;
    this.keys.set(job, [...(this.keys.get(job) ?? []), key]);
    this.want((jobs) => jobs.startRun(job, { args: [], env: {}, key }));
  }

  /** Stops the job's schedule for this much simulated time. */
  pause(job: string, ms: number): void {
    const { clock } = this.world;
    // Pauses do not nest: the end of one would end the other, too.
    if (this.pauses.get(job)?.at(-1)?.resumedMs === Infinity) return;
    const never = { pausedMs: Infinity, resumingMs: Infinity, resumedMs: Infinity };
    const pause: Pause = { askedMs: clock.wallMs(), ...never };
    this.pauses.set(job, [...(this.pauses.get(job) ?? []), pause]);
    const resume = (): void => {
      pause.resumingMs = clock.wallMs();
      this.want(
        (jobs) => jobs.resumeJob(job),
        () => {
          pause.resumedMs = clock.wallMs();
          this.paused--;
        },
      );
    };
    this.paused++;
    this.want(
      (jobs) => jobs.pauseJob(job),
      () => {
        pause.pausedMs = clock.wallMs();
        clock.after(ms, resume);
      },
    );
  }
}

import { errorMessage } from "../../model/error-message";
import { sharedRuns } from "../../model/shared-runs";
import type { BalancerLine } from "../../ports/balancer";
import type { Clock, Timer } from "../../ports/clock";
import type { Log } from "../../ports/log";
import { type Held, readHeld } from "./held";
import { seedOf } from "./seed";
import { newSettings, type Step, stepsTo, type Wanted } from "./steps";

/** HAProxy has old routes from its start until it is next asked. */
const startingAgainMs = 100;
/** A long list of steps must not keep a service's new instance waiting. */
const stepsAtOnce = 50;
const failedAgainMs = 1000;
/** A WebSocket may keep a removed server for hours. */
const lingeringAgainMs = 5000;

/** Gives one instance of a load balancer its routes, and keeps trying until it has all of them. */
export class InstanceRoutes {
  /** HAProxy has this table, apart from what `problem` names. */
  serves: Wanted["table"] | undefined;
  problem: string | undefined;
  private seeded: Wanted["table"] | undefined;
  private timer: Timer | undefined;
  private isOver = false;

  /** @param wanted undefined: the master has not answered yet */
  constructor(
    private readonly world: { readonly clock: Clock; readonly log: Log },
    private readonly line: BalancerLine,
    private readonly wanted: () => Wanted | undefined,
  ) {}

  /** Resolves after one attempt, and never rejects. */
  readonly update = sharedRuns(async () => {
    const wanted = this.wanted();
    this.timer?.cancel();
    if (this.isOver || !wanted) return;
    const againMs = await this.attempt(wanted).catch((error: unknown) => {
      this.note(errorMessage(error));
      return failedAgainMs;
    });
    if (againMs !== undefined)
      this.timer = this.world.clock.after(againMs, () => void this.update());
  });

  close(): void {
    this.isOver = true;
    this.timer?.cancel();
    this.line.close();
  }

  /** Resolves to the pause before the next attempt. undefined: nothing is left to do. */
  private async attempt(wanted: Wanted): Promise<number | undefined> {
    const { table } = wanted;
    const held = await readHeld(this.line);
    if (!held) {
      if (this.seeded === table || table.isPartial) return startingAgainMs;
      await this.line.seed(seedOf(wanted));
      this.seeded = table;
      return startingAgainMs;
    }
    const settings = newSettings(wanted, held);
    if (settings.length === 0) return this.follow(wanted, held);
    const [refusal] = await this.take(settings);
    const againMs = await this.follow(wanted, (await readHeld(this.line)) ?? held, refusal);
    return refusal === undefined ? againMs : failedAgainMs;
  }

  /** @param lack why HAProxy lacks some of the table's settings */
  private async follow(wanted: Wanted, held: Held, lack?: string): Promise<number | undefined> {
    const { table } = wanted;
    const steps = stepsTo(wanted, held);
    const refusals: string[] = [];
    for (let from = 0; from < steps.length; from += stepsAtOnce) {
      // The next attempt is due, and begins with what is most urgent.
      if (from > 0 && this.wanted()?.table !== table) return undefined;
      refusals.push(...(await this.take(steps.slice(from, from + stepsAtOnce))));
    }
    // A deploy must not end well while a domain lacks its new password.
    this.serves = lack === undefined ? table : undefined;
    this.note(lack ?? refusals[0]);
    // Another look shows what has failed, and what could be removed only after these steps.
    return steps.length > 0 ? lingeringAgainMs : undefined;
  }

  /** Resolves to HAProxy's refusals. */
  private async take(steps: readonly Step[]): Promise<string[]> {
    const all = steps.flatMap(({ subject, commands }) =>
      commands.map((one) => ({ ...one, subject })),
    );
    const answers = await this.line.ask(all.map(({ text }) => text));
    if (!answers) throw new Error("HAProxy does not answer any more");
    return all.flatMap(({ subject, expects }, at) => {
      const answer = answers[at] ?? "";
      if (subject === undefined || !expects || expects.test(answer)) return [];
      return `HAProxy refuses ${subject}: ${answer.trim().replaceAll(/\s+/g, " ")}`;
    });
  }

  private note(problem: string | undefined): void {
    if (problem !== undefined && problem !== this.problem && !this.isOver)
      this.world.log.warn("a load balancer does not serve all domains", { why: problem });
    this.problem = problem;
  }
}

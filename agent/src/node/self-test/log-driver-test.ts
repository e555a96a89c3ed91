/**
 * Docker starts no container whose log driver cannot connect. So the node tries its driver before it
 * gives it to a task. If the trial fails, the task runs without the driver, and the check says so.
 */
import { errorMessage } from "../../model/error-message";
import type { LogDriver } from "../../model/node/log-driver";
import type { NodeCheckResult } from "../../model/node/self-test";
import { type Clock, withinMs } from "../../ports/clock";
import type { LogDriverEngine } from "../../ports/log-driver";

/** Docker looks for 15 s for a plugin that it lacks. */
const patienceMs = 20_000;
/** How long a verdict is believed. The tasks of one deploy share a trial. */
const believedMs = { byTasks: 3000, ofFailure: 10_000, ofSuccess: 300_000 };
const namedServices = 20;

export class LogDriverTest {
  results: readonly NodeCheckResult[] = [];
  private trial: { readonly fault: Promise<string | undefined>; endedMs: number } | undefined;
  private hasFailed = false;

  constructor(
    private readonly clock: Clock,
    private readonly engine: LogDriverEngine,
    private readonly driver: LogDriver,
  ) {}

  /** The driver for a new task. undefined: the task would not start with it. */
  async usable(): Promise<LogDriver | undefined> {
    return (await this.fault(believedMs.byTasks)) === undefined ? this.driver : undefined;
  }

  /** Renews `results`. They stay while Docker does not answer, which is a problem of its own. */
  async check(always: boolean): Promise<void> {
    const services = await this.engine.servicesWithoutDriver().catch(() => undefined);
    if (!services) return;
    const usualMs = this.hasFailed ? believedMs.ofFailure : believedMs.ofSuccess;
    const fault = await this.fault(always ? 0 : usualMs);
    this.results = [resultOf(this.driver, fault, [...new Set(services)].toSorted())];
  }

  /** A trial that hangs keeps its verdict until it ends, so only the first tasks wait for it. */
  private fault(maxAgeMs: number): Promise<string | undefined> {
    const { clock } = this;
    if (this.trial && clock.nowMs() - this.trial.endedMs < maxAgeMs) return this.trial.fault;
    let said: string | undefined = `no answer within ${patienceMs / 1000} s`;
    const ended = this.engine
      .tryDriver()
      .catch(errorMessage)
      .then((fault) => {
        said = fault;
        trial.endedMs = clock.nowMs();
      });
    const fault = withinMs(clock, patienceMs, ended).then(() => {
      this.hasFailed = said !== undefined;
      return said;
    });
    const trial = { fault, endedMs: Infinity };
    this.trial = trial;
    return fault;
  }
}

function resultOf(
  { name }: LogDriver,
  fault: string | undefined,
  services: readonly string[],
): NodeCheckResult {
  const warning = (message: string) => ({ check: "logs", status: "warning", message }) as const;
  if (fault !== undefined)
    return warning(
      `the log driver ${name} does not start, so new tasks keep their output on the node: start the receiver, or correct logs.driver and deploy (${fault.slice(0, 240)})`,
    );
  if (services.length === 0)
    return { check: "logs", status: "ok", message: `the log driver ${name} started` };
  const commands = services.slice(0, namedServices).map((one) => `'covey restart ${one}'`);
  const rest = services.length - commands.length;
  return warning(
    `some tasks were started without the present log driver ${name}, so its receiver lacks their output: run ${commands.join(", ")}${rest > 0 ? `, and then look here for ${rest} more` : ""}`,
  );
}

import { plannedWaitMs, type ServiceView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { callsUntil } from "../cluster-client";
import { runWithinMs } from "../job/run-on-deploy";
import type { Deadline } from "../waiting";

const lookMs = 2000;

/**
 * The deadline of a wait for a service. It begins anew at each sign of progress. Each sign counts
 * once, so instances that come and go do not keep a deploy waiting for ever.
 */
export class Patience {
  deadline: Deadline;
  /** For the calls until that deadline. */
  call: { readonly signal: AbortSignal };
  readonly #seen = new Set<string>();
  readonly #ms: number;
  #nextLookMs = 0;

  constructor(
    private readonly client: CoveyClient,
    put: ServiceView,
    first: Deadline,
  ) {
    const { spec, nodes, scale } = put;
    this.deadline = first.extendedBy(plannedWaitMs(spec, nodes ?? scale?.wish ?? spec.instances));
    this.call = callsUntil(this.deadline);
    this.#ms = this.deadline.ms;
    this.#seen.add(standOf(put));
  }

  async note(view: ServiceView): Promise<void> {
    this.#renew(standOf(view));
    if (view.phase === "running" || performance.now() < this.#nextLookMs) return;
    this.#nextLookMs = performance.now() + lookMs;
    const call = { signal: AbortSignal.timeout(lookMs) };
    const { step, spec } = view;
    // A question without an answer is no sign of progress, and is asked again.
    await (step ? this.#lookAtJob(step.job, call) : this.#lookAtStarts(spec.name, call)).catch(
      () => undefined,
    );
  }

  /** Each attempt has the job's time. A run that no node takes has none. */
  async #lookAtJob(name: string, call: { readonly signal: AbortSignal }): Promise<void> {
    const [job, runs] = await Promise.all([
      this.client.findJob(name, call),
      this.client.runs(name, call),
    ]);
    for (const { task } of runs.flatMap((run) => (run.state === "running" ? run.attempts : [])))
      this.#renew(task, runWithinMs(job?.spec.timeoutMs));
  }

  /** Agents report how far they are with an image or a volume. */
  async #lookAtStarts(name: string, call: { readonly signal: AbortSignal }): Promise<void> {
    for (const { state, node, message } of await this.client.tasks(name, call))
      if (state === "TASK_STAGING") this.#renew(`${node}: ${message}`);
  }

  #renew(sign: string, moreMs = 0): void {
    if (this.#seen.has(sign)) return;
    this.#seen.add(sign);
    this.deadline = this.deadline.anew(this.#ms + moreMs);
    this.call = callsUntil(this.deadline);
  }
}

function standOf({ step, updated, healthy }: ServiceView): string {
  return step ? "job" : `${updated} new, ${healthy - updated} old`;
}

import { backOffMs } from "../../model/back-off";
import { errorMessage } from "../../model/error-message";
import type { Member } from "../../model/volume/record";
import type { Timer } from "../../ports/clock";
import { logIfUnexpected, tolerate } from "../kit/unexpected";
import { backUpFirst, noteLeader } from "./backup-steps";
import { claim, evict, hold, release } from "./claims";
import { clearOld, destroy, grow, make, place } from "./copies";
import type { DiskAccount } from "./disk-account";
import { drill, stopFormerDrill } from "./drills";
import { backUpRestored, fill, lead, stage } from "./fill";
import { receive } from "./import";
import { inspect, refill } from "./missing";
import { attach, detach, fence, follow } from "./mounts";
import { move } from "./move";
import { type Memory, Pass, type Step } from "./pass";
import { type Registry, withMember } from "./registry";
import { replace } from "./replacement";
import { checkChange } from "./rules";
import { snapshot } from "./snapshots";

/** The first step that has something to store ends the pass. One that fails does not stop the others. */
const steps: readonly Step[] = [
  ...[replace, destroy, place, make, hold, inspect, refill, fence, attach, follow],
  ...[stopFormerDrill, evict, release, grow, claim, fill, stage, receive, lead, move, snapshot],
  ...[detach, clearOld, noteLeader, backUpRestored, backUpFirst, drill],
];

const busyPause = { firstMs: 25, maxMs: 500 };
const failedPause = { firstMs: 250, maxMs: 10_000 };
/** An idle copy is still asked how full it is, and whether it is there. */
const idleMs = 30_000;

/** Brings one member to the state that its record asks for, one step at a time. */
export class MemberLoop {
  readonly memory: Memory = { since: new Map() };
  private timer: Timer | undefined;
  private state: "waiting" | "running" | "woken" = "waiting";
  /** Passes since the last event. */
  private passes = 0;

  constructor(
    private readonly registry: Registry,
    private readonly account: DiskAccount,
    private readonly name: string,
    private readonly number: number,
  ) {}

  /** Its record, its tasks or its nodes have changed. */
  wake(): void {
    this.passes = 0;
    if (this.state === "waiting") this.runAfter(0);
    else this.state = "woken";
  }

  stop(): void {
    this.timer?.cancel();
  }

  private runAfter(pauseMs: number): void {
    this.stop();
    this.timer = this.registry.host.after(pauseMs, () => {
      if (this.state !== "waiting") return;
      this.state = "running";
      void this.pass()
        .catch(tolerate(this.registry.host, "keeping a volume"))
        .then((nextMs) => this.passed(nextMs ?? backOffMs(failedPause, this.passes)));
    });
  }

  private passed(nextMs: number): void {
    const pauseMs = this.state === "woken" ? 0 : nextMs;
    this.state = "waiting";
    this.passes++;
    if (pauseMs < Infinity) this.runAfter(pauseMs);
  }

  /** Resolves to the pause before the next pass. */
  private async pass(): Promise<number> {
    const { registry, name, number } = this;
    await registry.host.settled();
    if (registry.host.recovering()) return busyPause.maxMs;
    const volume = registry.volumes.get(name);
    const member = volume?.states[number];
    if (!member) return Infinity;
    const pass = new Pass(registry, this.account, this.memory, { volume, number, member });
    const { next, problem } = await takeSteps(pass);
    // A step that is being tried again has not succeeded yet.
    const isNews =
      problem === undefined ? member.problem && !pass.isWorking : this.isNew(problem, member);
    if (next ?? isNews)
      await pass.store(withMember(volume, number, { ...(next ?? member), problem }));
    return next ? 0 : this.pauseAfter(pass, problem);
  }

  /** Storing wakes the loop, so a message that differs each time must not be stored each time. */
  private isNew(problem: string, { problem: stored }: Member): boolean {
    return stored === undefined || (problem !== stored && this.passes > 3);
  }

  private pauseAfter({ isBusy, dueInMs }: Pass, problem: string | undefined): number {
    const pause = problem === undefined ? isBusy && busyPause : failedPause;
    return Math.min(dueInMs, pause ? backOffMs(pause, this.passes) : idleMs);
  }
}

async function takeSteps(pass: Pass): Promise<{ next?: Member; problem: string | undefined }> {
  let problem: string | undefined;
  for (const step of steps)
    try {
      const next = await step(pass);
      if (!next) continue;
      checkChange(pass.volume, withMember(pass.volume, pass.number, next));
      return { next, problem };
    } catch (error) {
      logIfUnexpected(pass.registry.host, "a step of a volume", error);
      problem ??= errorMessage(error);
    }
  return { problem };
}

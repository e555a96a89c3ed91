import { backOffMs } from "../../model/back-off";
import { errorMessage } from "../../model/error-message";
import type { Member } from "../../model/mesh/member";
import type { OpenRequests, StopAnswer, StopQuestion } from "../../model/open-requests";
import { type Clock, sleep, withinMs } from "../../ports/clock";
import type { Log } from "../../ports/log";
import type { RequestWaits } from "../../ports/task-requests";
import { type Heard, heldUntilMs, type Sight, silenceMs } from "./stop-verdict";

/** HAProxy lists all its requests for each answer, so a long wait asks less often. */
const pause = { firstMs: 100, maxMs: 1000, factor: 1.5 };

export interface StopWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly members: () => readonly Member[];
  readonly askMaster: (question: StopQuestion) => Promise<StopAnswer>;
  readonly askNode: (node: string, question: StopQuestion) => Promise<OpenRequests>;
}

/**
 * Waits for the requests to one instance. It asks the nodes of the load balancers itself, so a master
 * that is lost meanwhile does not matter.
 */
export class StopWaits implements RequestWaits {
  private readonly known: Promise<{ readonly nodes: readonly string[]; readonly isLast: boolean }>;

  constructor(
    private readonly world: StopWorld,
    private readonly task: StopQuestion,
  ) {
    this.known = this.askMaster();
  }

  async lull(): Promise<void> {
    if ((await this.known).isLast) await this.wait("lull", this.world.clock.nowMs());
  }

  answered(leftMs: number): Promise<void> {
    return this.wait("answered", leftMs);
  }

  /** Without the master's word, any node may have a load balancer. */
  private async askMaster() {
    const { clock, members, askMaster } = this.world;
    let answer: StopAnswer = { isLast: false };
    const ask = async () => (answer = await askMaster(this.task));
    await withinMs(clock, silenceMs, ask());
    const nodes = answer.nodes ?? members().map(({ record }) => record.name);
    return { nodes, isLast: answer.isLast };
  }

  private async wait(wait: Sight["wait"], fromMs: number): Promise<void> {
    const { nodes } = await this.known;
    await Promise.all(nodes.map((node) => this.waitFor(node, wait, fromMs)));
  }

  /** The first question comes before `fromMs`, so that the deciding one finds all connections open. */
  private async waitFor(node: string, wait: Sight["wait"], fromMs: number): Promise<void> {
    const { clock, log } = this.world;
    let heard: Heard | undefined;
    const leftMs = (): number =>
      heldUntilMs({ wait, fromMs, heard, isGone: this.isGone(node) }) - clock.nowMs();
    for (let attempt = 0; leftMs() > 0; attempt++) {
      const asked = this.ask(node).then((answer) => (heard = answer ?? heard));
      const state = { isOpen: true };
      void asked.then(() => (state.isOpen = false));
      // A dead node never answers, so the mesh must end this wait.
      while (state.isOpen && leftMs() > 0)
        await withinMs(clock, Math.min(leftMs(), pause.maxMs), asked);
      if (leftMs() <= 0) break;
      const earlyMs = fromMs - clock.nowMs();
      await sleep(clock, earlyMs > 0 ? earlyMs : Math.min(backOffMs(pause, attempt), leftMs()));
    }
    if (wait === "answered" && heard?.open)
      log.warn("an instance stops although a load balancer has open requests to it", {
        service: this.task.service,
        balancerOn: node,
        requests: heard.open,
      });
  }

  private async ask(node: string): Promise<Heard | undefined> {
    const { clock, log, askNode } = this.world;
    const askedMs = clock.nowMs();
    try {
      return { ...(await askNode(node, this.task)), askedMs, atMs: clock.nowMs() };
    } catch (error) {
      log.debug("a node does not tell its open requests", { node, why: errorMessage(error) });
      return undefined;
    }
  }

  private isGone(node: string): boolean {
    const { status } = this.world.members().find(({ record }) => record.name === node) ?? {};
    return status !== "alive" && status !== "suspect";
  }
}

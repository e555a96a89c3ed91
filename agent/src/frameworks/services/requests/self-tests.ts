import { isFailure } from "../../../model/node/self-test";
import { sleep } from "../../../ports/clock";
import type { FrameworkHost } from "../../../ports/framework";
import type { AskSelfTest } from "../../../ports/self-test";
import { tolerate } from "../../kit/unexpected";
import type { Instance } from "../state/instance";

/** Less than the time after which a version without room is rolled back. */
const answersWithinMs = 45_000;
/** Time for a failure to arrive by the node's stream as well. */
const reportMs = 2000;

/** Carries out the request `self-test`. A node that does not answer holds nothing up. */
export class SelfTests {
  /** Each decision repeats the request until it is answered. This is the version that it was for. */
  private readonly asked = new WeakMap<Instance, string>();
  private readonly underWay = new Map<string, Promise<void>>();

  constructor(
    private readonly host: Pick<FrameworkHost, "clock" | "log">,
    private readonly ask: AskSelfTest,
    private readonly answered: (instance: Instance, version: string) => void,
  ) {}

  begin(instance: Instance, version: string): void {
    if (this.asked.get(instance) === version) return;
    this.asked.set(instance, version);
    const { node } = instance;
    const answer = this.underWay.get(node) ?? this.askUntilTested(node);
    this.underWay.set(node, answer);
    void answer.then(() => {
      this.underWay.delete(node);
      if (this.asked.get(instance) === version) this.answered(instance, version);
    });
  }

  private async askUntilTested(node: string): Promise<void> {
    const { clock } = this.host;
    const endMs = clock.nowMs() + answersWithinMs;
    let view;
    do view = await this.ask(node).catch(tolerate(this.host, "asking for a self-test"));
    while (view?.running && clock.nowMs() < endMs);
    if (view?.checks.some(isFailure)) await sleep(clock, reportMs);
  }
}

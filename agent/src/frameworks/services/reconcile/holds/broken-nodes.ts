/** An update does not stop a ready instance on a node that could not run its successor. */
import { sleep } from "../../../../ports/clock";
import { isFailure } from "../../../../model/node/self-test";
import type { FrameworkHost } from "../../../../ports/framework";
import type { AskSelfTest } from "../../../../ports/self-test";
import { isReady } from "../../../kit/known-task";
import type { KnownNodes } from "../../../kit/nodes";
import type { Instance } from "../../state/instance";
import type { InstanceCounts } from "../../state/instance-counts";
import type { Kept, ServiceState } from "../../state/service-state";

/** Less than the time after which a version without room is rolled back. */
const answersWithinMs = 45_000;
/** Time for a failure to arrive by the node's stream as well. */
const reportMs = 2000;

/** Whether the instance's node has looked at its machine since the update to `version` began. */
export type IsVouchedFor = (instance: Instance, version: string) => boolean;

/** undefined: the update may stop any instance. */
export function keptOf(
  { spec, version, unplaced }: ServiceState,
  counts: InstanceCounts,
  { facts, draining }: KnownNodes,
  isVouchedFor: IsVouchedFor = () => true,
): Kept | undefined {
  if (counts.alive === counts.good || (spec.instances === 0 && !spec.everywhere && !spec.scale))
    return undefined;
  const alive = [...counts.instances.values()].filter((one) => counts.isAlive(one));
  const old = alive.filter(
    (one) => one.version !== version && isReady(one) && !draining.has(one.node),
  );
  const isBroken = ({ node }: Instance): boolean => facts.failsSelfTest(node, spec);
  const stopsFirst = [spec.exclusive, spec.volumes, spec.yields, unplaced].some(Boolean);
  // A successor that is ready on a sound node is proof enough.
  if (!stopsFirst && !alive.some((one) => one.version === version && isBroken(one)))
    return undefined;
  const kept = old.filter((one) => isBroken(one) || (stopsFirst && !isVouchedFor(one, version)));
  if (kept.length === 0) return undefined;
  const broken = kept.find(isBroken);
  return {
    // Members stop in a fixed order, so all wait for one.
    instances: new Set(spec.volumes ? old : kept),
    why:
      broken &&
      `the update does not stop task ${broken.taskId}, because node '${broken.node}' fails its self-test: 'covey doctor ${broken.node}' shows the remedy, and 'covey kill ${broken.taskId}' stops the task anyway`,
  };
}

/**
 * A node looks at its machine every few seconds, and an update may come in between. So the master has
 * it look once more. A node that does not answer holds nothing up.
 */
export class Vouchers {
  private readonly asked = new WeakMap<Instance, { version: string; isAnswered: boolean }>();
  private readonly underWay = new Map<string, Promise<void>>();

  constructor(
    private readonly host: Pick<FrameworkHost, "clock">,
    private readonly ask: AskSelfTest,
    private readonly answered: (service: string) => void,
  ) {}

  readonly isVouchedFor: IsVouchedFor = (instance, version) => {
    const known = this.asked.get(instance);
    if (known?.version === version) return known.isAnswered;
    const question = { version, isAnswered: false };
    this.asked.set(instance, question);
    const { node, service } = instance;
    const answer = this.underWay.get(node) ?? this.askUntilTested(node);
    this.underWay.set(node, answer);
    void answer.then(() => {
      this.underWay.delete(node);
      question.isAnswered = true;
      this.answered(service);
    });
    return false;
  };

  private async askUntilTested(node: string): Promise<void> {
    const { clock } = this.host;
    const endMs = clock.nowMs() + answersWithinMs;
    let view;
    do view = await this.ask(node).catch(() => undefined);
    while (view?.running && clock.nowMs() < endMs);
    if (view?.checks.some(isFailure)) await sleep(clock, reportMs);
  }
}

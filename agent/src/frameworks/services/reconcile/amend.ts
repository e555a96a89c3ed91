import type { SchedulerCall } from "../../../model/sharing/scheduler";
import type { ServiceSpec } from "../../../model/service";
import type { TaskTerms } from "../../../model/task/task";
import { imageLabelsOf } from "../../../model/task/task-labels";
import type { SchedulerState } from "../state/scheduler-state";
import { explainConstraint } from "../../kit/constraints";
import type { Instance } from "../state/instance";
import { isDying, isLostSight, placedBy } from "../../kit/known-task";
import { Spread } from "../../kit/spread";
import { termsBuilder } from "../placement/task";
import { sameTerms } from "../versions/version";

/**
 * Sends the current terms to instances that keep their containers. `found`: the terms that the
 * agent has just reported; undefined: it goes by those that we know.
 */
export function amend(
  state: SchedulerState,
  name: string,
  instances: Iterable<Instance>,
  found?: TaskTerms,
): SchedulerCall[] {
  const service = state.services.get(name);
  // Unless a version was kept, all instances were launched by the current terms. The terms of an
  // unreadable service are not known.
  if (service?.spec.version === undefined || service.unread) return [];
  const termsOn = termsBuilder(service);
  const calls: SchedulerCall[] = [];
  for (const one of instances) {
    if (one.version !== service.version) continue;
    const wanted = termsOn((attribute) =>
      attribute === "node" ? undefined : valueAt(state, one, attribute),
    );
    const reported = imageLabelsOf((found ?? one.spec).labels);
    // A running instance gains no check: if its port never listens, it would leave DNS with all others.
    const readiness = (found ?? one.spec).readiness && wanted.readiness;
    const terms = { ...wanted, readiness, labels: { ...wanted.labels, ...reported } };
    if (sameTerms(found ?? one.spec, terms)) continue;
    state.alter(one, (changed) => {
      changed.spec = { ...changed.spec, ...terms };
    });
    calls.push({ kind: "amend", taskId: one.taskId, terms });
  }
  return calls;
}

/** Whether the constraints would have allowed the instances where they are, one after the other. */
export function meetConstraints(state: SchedulerState, spec: ServiceSpec): boolean {
  const present = [...state.counts(spec.name).instances.values()].filter(
    (one) => !isDying(one) && !isLostSight(one),
  );
  return spec.constraints.every((constraint) => {
    const { attribute } = constraint;
    const seen = [...state.nodes.lastSeen.values()].flatMap(({ node, attributes }) =>
      attribute === "node" ? node : (attributes[attribute] ?? []),
    );
    const spread = new Spread(seen, []);
    return inRounds(present, (one) => valueAt(state, one, attribute)).every((one) => {
      const value = valueAt(state, one, attribute);
      const attributes = value === undefined ? {} : { [attribute]: value };
      const context = { node: one.node, attributes, spread: () => spread };
      if (explainConstraint(constraint, context) !== undefined) return false;
      spread.add(value);
      return true;
    });
  });
}

/**
 * Orders them so: the first at each value, the second at each, and so on. If the constraints allow
 * any order, they allow this one.
 */
function inRounds(
  instances: readonly Instance[],
  valueOf: (one: Instance) => string | undefined,
): Instance[] {
  const counts = new Map<string | undefined, number>();
  const rounds: Instance[][] = [];
  for (const one of instances) {
    const round = counts.get(valueOf(one)) ?? 0;
    counts.set(valueOf(one), round + 1);
    (rounds[round] ??= []).push(one);
  }
  return rounds.flat();
}

function valueAt(state: SchedulerState, one: Instance, attribute: string): string | undefined {
  return placedBy(one, attribute) ?? state.nodes.lastSeen.get(one.node)?.attributes[attribute];
}

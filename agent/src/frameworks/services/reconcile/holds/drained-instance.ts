import type { Supply } from "../../../../contract/index";
import { forecast, explainQuota } from "../../../kit/forecast";
import { unplaceableSentence } from "../../views/explain";
import type { SchedulerState } from "../../state/scheduler-state";
import type { ServiceState } from "../../state/service-state";

/**
 * An exclusive instance ends before its successor starts. So it stays on a draining node until
 * another node has room, or until the drain's deadline ends it. Returns why it stays; undefined: it
 * need not.
 */
export function whyStays(
  state: SchedulerState,
  { spec }: ServiceState,
  supply: () => Supply,
): string | undefined {
  if (!spec.exclusive || spec.volumes || spec.instances === 0) return undefined;
  const counts = state.counts(spec.name);
  const going = [...counts.instances.values()].filter((one) => counts.isAlive(one));
  const [only] = going;
  if (going.length !== 1 || !only || !state.nodes.draining.has(only.node)) return undefined;
  const held = state.heldPorts(spec);
  const { placed, refusals, quota } = forecast({
    need: spec,
    count: 1,
    supply: supply(),
    staying: [],
    going,
    facts: state.nodes.facts,
    explainHeldPort: (node) => held.get(node),
  });
  if (placed > 0) return undefined;
  const why = quota
    ? explainQuota(quota, "the services' role")
    : unplaceableSentence(spec, refusals);
  return `its instance stays on node '${only.node}' until the drain's deadline, because ${why}`;
}

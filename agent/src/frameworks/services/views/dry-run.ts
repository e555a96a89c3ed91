import { leastOf } from "../../../model/scale";
import type { DryRunView, Supply } from "../../../contract/index";
import type { ServiceSpec } from "../../../model/service";
import { explainQuota, forecast } from "../../kit/forecast";
import { isDying, isLostSight } from "../../kit/known-task";
import { nodesFor } from "../reconcile/nodes-for";
import { heldPorts } from "../reconcile/succession";
import { missingSentence, unplaceableSentence } from "../placement/no-place";
import type { Instance } from "../state/instance";
import type { SchedulerState } from "../state/scheduler-state";
import { specVersion } from "../versions/version";

/** The service as it runs now: instances that stay as they are, and instances that make room. */
interface Present {
  readonly staying: readonly Instance[];
  readonly going: readonly Instance[];
}

/**
 * Tells where the instances of this service would go if it were wanted so now, and why not all of
 * them have a place. Changes nothing.
 */
export function dryRun(state: SchedulerState, spec: ServiceSpec, supply: Supply): DryRunView {
  if (spec.everywhere) return dryRunEverywhere(state, spec, supply);
  const { staying, going } = presentOf(state, spec);
  const held = heldPorts(spec, state.instances());
  const { nodes, refusals, quota, ...found } = forecast({
    need: spec,
    count: leastOf(spec) - staying.length,
    supply,
    staying,
    going,
    facts: state.nodes.facts,
    explainHeldPort: (node) => held.get(node),
  });
  const placed = staying.length + found.placed;
  const why = quota
    ? explainQuota(quota, "the services' role")
    : unplaceableSentence(spec, refusals);
  return {
    service: spec.name,
    wanted: leastOf(spec),
    placed,
    nodes,
    summary: summaryOf(leastOf(spec), placed, why),
    refusals,
  };
}

/** Each node that has no instance takes one, if it has room. */
function dryRunEverywhere(state: SchedulerState, spec: ServiceSpec, supply: Supply): DryRunView {
  const nodes = nodesFor(spec, state.nodes);
  const known = state.knows(spec.name) ? [...state.counts(spec.name).instances.values()] : [];
  const seen = known.filter((one) => !isLostSight(one));
  const staying = seen.filter((one) => one.version === specVersion(spec) && !isDying(one));
  const held = heldPorts(spec, state.instances());
  const once = { attribute: "node", operator: "UNIQUE", value: undefined } as const;
  const found = forecast({
    need: { ...spec, constraints: [...spec.constraints, once] },
    count: nodes.filter((node) => staying.every((one) => one.node !== node)).length,
    supply,
    staying,
    going: seen.filter((one) => !staying.includes(one)),
    facts: state.nodes.facts,
    explainHeldPort: (node) => held.get(node),
  });
  const placed = nodes.filter((node) => found.nodes[node] !== undefined);
  const missing = new Set(nodes.filter((node) => !placed.includes(node)));
  const refusals = found.refusals.filter(({ node }) => missing.has(node));
  const why = found.quota
    ? explainQuota(found.quota, "the services' role")
    : missingSentence(spec.name, refusals);
  const counted = `${placed.length} of ${nodes.length} nodes have room for it`;
  return {
    service: spec.name,
    wanted: nodes.length,
    placed: placed.length,
    nodes: found.nodes,
    summary: missing.size === 0 ? counted : `${counted}: ${why}`,
    refusals,
  };
}

function presentOf(state: SchedulerState, spec: ServiceSpec): Present {
  if (!state.knows(spec.name)) return { staying: [], going: [] };
  const seen = [...state.counts(spec.name).instances.values()].filter((one) => !isLostSight(one));
  const version = specVersion(spec);
  const good = seen.filter(
    (one) => one.version === version && !isDying(one) && !state.nodes.draining.has(one.node),
  );
  const staying = good.slice(0, leastOf(spec));
  return { staying, going: seen.filter((one) => !staying.includes(one)) };
}

function summaryOf(wanted: number, placed: number, why: string): string {
  if (wanted === 0) return "no instances are wanted";
  if (placed === wanted) return `all ${wanted} instances have a place`;
  if (placed === 0) return why;
  return `${placed} of ${wanted} instances have a place; of the others, ${why}`;
}

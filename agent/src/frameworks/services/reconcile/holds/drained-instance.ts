import { explainQuota, forecast } from "../../../kit/forecast";
import { unplaceableSentence } from "../../placement/no-place";
import type { Hold } from "../../state/hold";
import type { Sight } from "../../state/sight";
import { heldPorts } from "../succession";

const checkMs = 1000;

/**
 * An exclusive instance ends before its successor starts. So it stays on a draining node until
 * another node has room, or until the drain's deadline ends it.
 */
export function drain({ service: { spec }, counts, cluster, at }: Sight): Hold | undefined {
  const { master, nodes } = cluster;
  if (!master || !spec.exclusive || spec.volumes || spec.instances === 0) return undefined;
  const going = [...counts.instances.values()].filter((one) => counts.isAlive(one));
  const [only] = going;
  if (going.length !== 1 || !only || !nodes.draining.has(only.node)) return undefined;
  const held = heldPorts(spec, cluster.instances());
  const { placed, refusals, quota } = forecast({
    need: spec,
    count: 1,
    supply: master.declaredSupply(spec.name),
    staying: [],
    going,
    facts: nodes.facts,
    explainHeldPort: (node) => held.get(node),
  });
  if (placed > 0) return undefined;
  const why = quota
    ? explainQuota(quota, "the services' role")
    : unplaceableSentence(spec, refusals);
  const problem = `its instance stays on node '${only.node}' until the drain's deadline, because ${why}`;
  return {
    reason: "drain",
    blocks: ["kills"],
    againMs: at.nowMs + checkMs,
    explain: () => ({ problem }),
  };
}

import type { ServiceSpec } from "../../../../model/service";
import { isReady } from "../../../kit/known-task";
import type { Hold } from "../../state/hold";
import type { Instance } from "../../state/instance";
import type { Sight } from "../../state/sight";
import { homesOf } from "../homes";

const checkMs = 1000;

/** Whether an old instance may have to end before its successor starts. */
export function stopsFirst(sight: Sight): boolean {
  const { spec, search } = sight.service;
  const kinds = [spec.exclusive, spec.volumes, spec.yields, search.unplaced];
  return kinds.some(Boolean) || homesOf(sight).length > 0;
}

/**
 * An update does not stop a ready instance on a node that could not run its successor. A node tests
 * its machine only every few seconds. So if the old instance must end first, its node tests once more.
 */
export function selfTest(sight: Sight): Hold | undefined {
  const { service, counts, cluster, at } = sight;
  const { spec, version } = service;
  const { facts, draining } = cluster.nodes;
  if (counts.alive === counts.good || wantsNone(spec)) return undefined;
  const alive = [...counts.instances.values()].filter((one) => counts.isAlive(one));
  const isBroken = ({ node }: Instance): boolean => facts.isUnfit(node, spec);
  const endsFirst = stopsFirst(sight);
  // A successor that is ready on a sound node is proof enough.
  if (!endsFirst && !alive.some((one) => one.version === version && isBroken(one)))
    return undefined;
  const old = alive.filter(
    (one) => one.version !== version && isReady(one) && !draining.has(one.node),
  );
  const mustTest = endsFirst && cluster.master?.hasSelfTests === true;
  const broken = old.filter(isBroken);
  const untested = old.filter((one) => mustTest && one.testedFor !== version && !isBroken(one));
  const [first] = broken;
  if (!first && untested.length === 0) return undefined;
  return {
    reason: "self-test",
    blocks: [],
    // Members stop in a fixed order, so all wait for one.
    keeps: new Set(spec.volumes ? old : [...broken, ...untested]),
    againMs: at.nowMs + checkMs,
    requests: untested.map((instance) => ({ kind: "self-test", instance, version })),
    explain: first && (() => ({ problem: brokenSentence(first, spec) })),
  };
}

export function wantsNone({ instances, everywhere, scale }: ServiceSpec): boolean {
  return instances === 0 && !everywhere && !scale;
}

function brokenSentence({ taskId, node }: Instance, { network }: ServiceSpec): string {
  const lacks = network === "cluster" ? " or was deployed without the cluster network" : "";
  return `the update does not stop task ${taskId}, because node '${node}' fails its self-test${lacks}: 'covey doctor ${node}' shows the remedy, and 'covey kill ${taskId}' stops the task anyway`;
}

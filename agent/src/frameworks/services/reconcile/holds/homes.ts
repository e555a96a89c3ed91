import type { Hold } from "../../state/hold";
import type { Sight } from "../../state/sight";
import { homeSentence, homesOf, mayHaveHomes, takesTasks, wantedHomes } from "../homes";

const checkMs = 1000;

/**
 * The homes of a service outlive its instances and the master, so each change is stored. No event
 * tells the service that a home takes tasks again, or has left the cluster.
 */
export function homes(sight: Sight): Hold | undefined {
  const { service, cluster } = sight;
  const { name } = service.spec;
  if (!cluster.master || !mayHaveHomes(service.spec)) return undefined;
  const nodes = homesOf(sight);
  const { homes: known } = cluster.master;
  const isStored = known.areRead && nodes.join() === known.of(name).join();
  const waits = !known.areRead || wantedHomes(sight).some((node) => !takesTasks(sight, node));
  if (isStored && !waits) return undefined;
  return {
    reason: "homes",
    blocks: [],
    againMs: waits ? sight.at.nowMs + checkMs : Infinity,
    requests: isStored ? [] : [{ kind: "homes", name, nodes }],
  };
}

/** An instance stays at a home that is being drained, until the drain's deadline ends it. */
export function drainedHome(sight: Sight): Hold | undefined {
  const { service, counts, cluster } = sight;
  if (counts.moving === 0) return undefined;
  const node = wantedHomes(sight).find(
    (one) => cluster.nodes.draining.has(one) && counts.nodes.on(one) > 0,
  );
  if (node === undefined) return undefined;
  const fault = "is being drained, so the instance stays until the drain's deadline";
  const problem = homeSentence(service.spec.name, node, fault);
  return { reason: "drain", blocks: [], againMs: Infinity, explain: () => ({ problem }) };
}

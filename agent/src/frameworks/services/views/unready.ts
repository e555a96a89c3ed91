/** Instances that run but do not do their job. Nothing replaces them, so their service must say so. */
import type { InstanceCounts } from "../state/instance-counts";

/** Longer than a failover or most starts. */
const patienceMs = 120_000;

/** undefined: no instance has failed its check for that long. */
export function unreadySentence(counts: InstanceCounts, nowMs?: number): string | undefined {
  if (nowMs === undefined) return undefined;
  const failing = [...counts.instances.values()].filter(
    (one) => (one.failingSinceMs ?? nowMs) + patienceMs <= nowMs && counts.isAlive(one),
  );
  const [first] = failing;
  if (!first) return undefined;
  const who =
    failing.length === 1
      ? `task ${first.taskId} on ${first.node} runs, but has`
      : `${failing.length} instances run, but have`;
  return `${who} not been ready for more than ${patienceMs / 60_000} minutes: 'covey logs ${first.service}' may say why`;
}

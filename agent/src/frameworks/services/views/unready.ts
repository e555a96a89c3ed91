/** Instances that run but do not do their job. They may never be replaced, so their service must say so. */
import { portAdvice } from "../../../model/rollout";
import type { ServiceSpec } from "../../../model/service";
import type { Instance } from "../state/instance";
import type { InstanceCounts } from "../state/instance-counts";

/** Longer than a failover or most starts. */
const patienceMs = 120_000;

/** undefined: no instance has failed its check for that long. */
export function unreadySentence(
  spec: ServiceSpec,
  counts: InstanceCounts,
  nowMs?: number,
): string | undefined {
  if (nowMs === undefined) return undefined;
  const mayStillStart = ({ wasReady, knownSinceMs, spec: { health } }: Instance): boolean =>
    !wasReady && nowMs < knownSinceMs + (health?.graceMs ?? 0);
  const failing = [...counts.instances.values()].filter(
    (one) =>
      (one.failingSinceMs ?? nowMs) + patienceMs <= nowMs &&
      counts.isAlive(one) &&
      !mayStillStart(one),
  );
  const [first] = failing;
  if (!first) return undefined;
  const who =
    failing.length === 1
      ? `task ${first.taskId} on ${first.node} runs, but has`
      : `${failing.length} instances run, but have`;
  const said = `${who} not been ready for more than ${patienceMs / 60_000} minutes`;
  const advice = portAdvice(spec);
  return advice === undefined
    ? `${said}: 'covey logs ${first.service}' may say why`
    : `${said} (${first.awaits ?? "not ready"}). ${advice}`;
}

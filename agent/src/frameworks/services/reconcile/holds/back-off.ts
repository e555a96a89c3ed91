import type { Hold, Trouble } from "../../state/hold";
import type { ServiceState } from "../../state/service-state";
import type { Sight } from "../../state/sight";

/**
 * From the second round of failures on, each launch waits longer. The hold lasts until the service
 * has proved itself, but it blocks launches only during those waits.
 */
export function backOff({ service, at }: Sight): Hold | undefined {
  const { rounds, untilMs } = service.failures.backoff;
  if (rounds < 2) return undefined;
  const waits = untilMs > at.nowMs;
  return {
    reason: "back-off",
    blocks: waits ? ["launches"] : [],
    againMs: waits ? untilMs : Infinity,
    explain: () => explainFailing(service),
  };
}

function explainFailing({ spec: { name }, version, failures }: ServiceState): Trouble {
  const { recent, ended } = failures;
  const last = recent.find((failure) => failure.version === version);
  // The agent's message has the way out, and without a container there is no log.
  if (last?.reason === "image-not-found" || last?.reason === "container-create-failed")
    return { problem: `no instance of '${name}' can be started: ${last.message}` };
  // The instance was never launched, so it has no log.
  if (last?.reason === "task-invalid")
    return { problem: `the master refuses an instance of '${name}': ${last.message}` };
  const what = last
    ? `${last.message} (task ${last.taskId} on ${last.node})`
    : "the cause is not known";
  return {
    problem: `instances of '${name}' end again and again, ${ended} so far; the last: ${what}; see its log, then change the service`,
    brief:
      last &&
      `instances end again and again, ${ended} so far. The last, on ${last.node}: ${last.message}`,
  };
}

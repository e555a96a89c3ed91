/**
 * A new instance with the default readiness passes these trials once, after its socket listens. Servers
 * such as gunicorn listen before their workers have loaded the app, which may yet fail.
 */
import type { Clock } from "../../ports/clock";
import type { FoundContainer, ImageCheck } from "../../ports/containers";
import type { ProbeFault } from "../../ports/prober";

type Probe = () => Promise<ProbeFault | undefined>;

interface TrialWorld {
  readonly clock: Clock;
  /** Opens one connection to the port, and closes it. */
  readonly knock: () => Promise<unknown>;
  /** Whether a connection to the port waits for the program to accept it. */
  readonly hasWaiting: () => Promise<boolean>;
  readonly run: (check: ImageCheck) => Promise<ProbeFault | undefined>;
}

/** An older container was adopted or amended. It may serve already, and a busy one always has a queue. */
const newForMs = 30_000;
/** A version that has run must start again, also if its image's check has never worked. */
const knownVersionWaitsMs = 60_000;

/** undefined: the container's start is over. */
export function startTrial(
  { spec, startedAtMs = 0, imageCheck }: FoundContainer,
  { clock, knock, hasWaiting, run }: TrialWorld,
): Probe | undefined {
  const ageMs = (): number => clock.wallMs() - startedAtMs;
  if (ageMs() >= newForMs) return undefined;
  let knocked: Promise<unknown> | undefined;
  const accepts: Probe = async () => {
    await (knocked ??= knock());
    return (await hasWaiting()) ? "the program listens, but accepts no connection" : undefined;
  };
  const passes: Probe = async () => {
    const isUntried = spec.folderCheck !== undefined;
    if (!imageCheck || (!isUntried && ageMs() >= knownVersionWaitsMs)) return undefined;
    const fault = await run(imageCheck);
    if (fault === undefined) return undefined;
    return `the image's HEALTHCHECK ${typeof fault === "string" ? fault : fault.late}; if that check is wrong, set readiness: Health.tcp()`;
  };
  const left = [accepts, passes];
  return async () => {
    for (let next = left[0]; next; left.shift(), next = left[0]) {
      const fault = await next();
      if (fault !== undefined) return fault;
    }
    return undefined;
  };
}

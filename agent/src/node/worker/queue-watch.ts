/** Notices a program that hangs while its socket listens: connections come in, and it accepts none. */

/** One look at the queue of a socket that listens. */
interface Look {
  readonly waiting: number;
  /** See `ContainerSockets.arrivals`. */
  readonly arrivals: number | undefined;
  readonly atMs: number;
}

/** A load balancer gives up a request after this time, so a shorter stall may still end well for the client. */
const longestStallMs = 60_000;

/**
 * Returns the fault that a look shows, together with the earlier ones. The queue's length alone says
 * nothing, because a busy program always has a queue.
 */
export function queueWatch(): (look: Look) => string | undefined {
  let stall: { readonly accepted: number; readonly sinceMs: number } | undefined;
  return ({ waiting, arrivals, atMs }) => {
    if (waiting === 0 || arrivals === undefined) return (stall = undefined);
    const accepted = arrivals - waiting;
    if (stall?.accepted !== accepted) stall = { accepted, sinceMs: atMs };
    if (atMs - stall.sinceMs < longestStallMs) return undefined;
    return "the program hangs: it listens, but has accepted no connection for a minute";
  };
}

import { withCluster } from "./cluster-client";
import type { AccessKey } from "./keys/access-key";

/** How long a result is used: an agent may come back or disappear. */
const rememberedMs = 60_000;
/** A round trip halfway around the earth takes 0.3 s, and TLS needs two. */
const connectMs = 800;

interface Contact {
  readonly isReached: Promise<boolean>;
  readonly untilMs: number;
}

/**
 * Knows whether any agent answers, for optional questions that are not worth a long wait. All resources
 * of a plan share the result.
 */
export class Contacts {
  readonly #known = new Map<string, Contact>();

  constructor(
    private readonly nowMs: () => number,
    private readonly connect = connectsInTime,
  ) {}

  /** false: no agent accepted a connection, or the cluster recently failed to answer. */
  reach(access: AccessKey): Promise<boolean> {
    const { endpoints } = access;
    const known = this.#known.get(idOf(endpoints));
    if (known && this.nowMs() < known.untilMs) return known.isReached;
    return this.#remember(endpoints, this.connect(access, connectMs));
  }

  /** Call this if the agent accepted a connection but did not answer. */
  lost({ endpoints }: AccessKey): void {
    void this.#remember(endpoints, Promise.resolve(false));
  }

  #remember(endpoints: readonly string[], isReached: Promise<boolean>): Promise<boolean> {
    this.#known.set(idOf(endpoints), { isReached, untilMs: this.nowMs() + rememberedMs });
    return isReached;
  }
}

function idOf(endpoints: readonly string[]): string {
  return endpoints.join(" ");
}

/** The cluster's shared client keeps the connection for its next request. */
export function connectsInTime(access: AccessKey, timeoutMs: number): Promise<boolean> {
  return withCluster(access, (client) => client.connects(timeoutMs));
}

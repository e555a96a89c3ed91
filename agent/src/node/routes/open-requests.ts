import { noOpenRequests, type OpenRequests } from "../../model/open-requests";
import { balancerOf } from "../../model/balancer/balancer";
import { streamNiceness } from "../../model/requests";
import { sharedRuns } from "../../model/shared-runs";
import { isTerminal, type TaskRecord } from "../../model/task/task";
import type { BalancerLine, BalancerStream, OpenBalancerLine } from "../../ports/balancer";
import { serversIn } from "./held";

interface Look {
  readonly requests: readonly BalancerStream[];
  /** The names of the servers that get the requests for domains. */
  readonly routed: readonly string[];
}

interface Watched {
  readonly line: BalancerLine;
  readonly look: () => Promise<Look>;
}

/** Tells which requests this node's load balancers have open, also those that were replaced. */
export class BalancerRequests {
  /** By task. A line starts its command in the container only when it is first asked. */
  private readonly watched = new Map<string, Watched>();

  /** @param tasks undefined: the node has not found its containers yet */
  constructor(
    private readonly open: OpenBalancerLine,
    private readonly tasks: () => readonly TaskRecord[] | undefined,
  ) {}

  /** Rejects if a load balancer cannot be asked. */
  async to(servers: readonly string[]): Promise<OpenRequests> {
    const tasks = this.tasks();
    if (!tasks) throw new Error("its agent has not found its containers yet");
    const parts = tasks.map(async ({ spec, status: { state } }): Promise<OpenRequests> => {
      const timeoutMs = balancerOf(spec)?.settings.serverTimeoutMs;
      if (timeoutMs === undefined || (state !== "TASK_RUNNING" && state !== "TASK_KILLING"))
        return noOpenRequests;
      const { requests, routed } = await this.watchedOf(spec.id).look();
      const own = requests.filter(({ server }) => servers.includes(server));
      const isRouted = routed.some((name) => servers.some((one) => name.endsWith(`:${one}`)));
      if (own.length === 0 && !isRouted) return noOpenRequests;
      const slow = own.filter(({ isSlow }) => isSlow).length;
      return { open: own.length, slow, isRouted, timeoutMs };
    });
    return (await Promise.all(parts)).reduce(added, noOpenRequests);
  }

  taskChanged({ spec, status }: TaskRecord): void {
    if (!isTerminal(status.state)) return;
    this.watched.get(spec.id)?.line.close();
    this.watched.delete(spec.id);
  }

  stop(): void {
    for (const { line } of this.watched.values()) line.close();
  }

  private watchedOf(taskId: string): Watched {
    const known = this.watched.get(taskId);
    if (known) return known;
    const line = this.open(taskId);
    const watched = { line, look: sharedRuns(() => lookAt(line)) };
    this.watched.set(taskId, watched);
    return watched;
  }
}

/** The routes come first: a server that is out of them gets no request that the list could miss. */
async function lookAt(line: BalancerLine): Promise<Look> {
  const [state = ""] = (await line.ask(["show servers state"])) ?? [];
  const routed = serversIn(state).flatMap(({ name, isEnabled }) => (isEnabled ? name : []));
  return { routed, requests: (await line.streams()).filter(endsByItself) };
}

function endsByItself({ isHttp, status, niceness }: BalancerStream): boolean {
  return isHttp && status !== 101 && niceness !== streamNiceness;
}

function added(a: OpenRequests, b: OpenRequests): OpenRequests {
  return {
    open: a.open + b.open,
    slow: a.slow + b.slow,
    isRouted: a.isRouted || b.isRouted,
    timeoutMs: Math.max(a.timeoutMs, b.timeoutMs),
  };
}

import { balancerStatus } from "../../../model/rollout";
import type { Timer } from "../../../ports/clock";
import type { FrameworkHost } from "../../../ports/framework";
import { tolerate } from "../../kit/unexpected";
import type { Instance } from "../state/instance";
import { readRows } from "../traffic/counters";
import { compareTraffic, Traffic } from "./canary-traffic";

const everyMs = 1000;

/** A version that is tried out beside an older one. */
export interface Canary {
  readonly name: string;
  readonly version: string;
  readonly instances: readonly Instance[];
}

/** An instance of a load balancer that tells what it counts to those who have its token. */
export interface Balancer {
  readonly instance: Instance;
  readonly token: string;
}

interface Sight {
  canaries(): readonly Canary[];
  balancers(): readonly Balancer[];
  /** The version is worse than the old one. */
  bad(canary: Canary, why: string): void;
}

/**
 * Compares what load balancers count for a canary and for the old version. It asks them only while
 * there is a canary.
 */
export class CanaryWatch {
  private timer: Timer | undefined;
  private isAsking = false;
  /** By service and version. */
  private seen = new Map<string, Traffic>();

  constructor(
    private readonly host: Pick<FrameworkHost, "after" | "clock" | "readUrl" | "addressOf" | "log">,
    private readonly sight: Sight,
  ) {}

  /** Called when a canary may have started. */
  look(): void {
    if (this.timer || this.isAsking) return;
    if (this.sight.canaries().length > 0)
      this.timer = this.host.after(everyMs, () => void this.ask());
    else if (this.seen.size > 0) this.seen.clear();
  }

  private async ask(): Promise<void> {
    this.timer = undefined;
    this.isAsking = true;
    const figures = await Promise.all(this.sight.balancers().map((one) => this.read(one)));
    this.isAsking = false;
    const canaries = this.sight.canaries();
    this.seen = new Map(
      canaries.map((one) => [keyOf(one), this.seen.get(keyOf(one)) ?? new Traffic()]),
    );
    for (const canary of canaries) this.judge(canary, figures);
    this.look();
  }

  private judge(
    canary: Canary,
    figures: readonly Awaited<ReturnType<CanaryWatch["read"]>>[],
  ): void {
    const traffic = this.seen.get(keyOf(canary));
    if (!traffic) return;
    for (const { task, rows } of figures) traffic.take(task, rows, this.host.clock.nowMs());
    const isNew = (one: Instance): boolean => one.version === canary.version;
    const fresh = this.serversOf(canary.instances.filter(isNew));
    const old = this.serversOf(canary.instances.filter((one) => !isNew(one)));
    const why = compareTraffic(traffic, fresh, old);
    if (why !== undefined) this.sight.bad(canary, why);
  }

  /** A load balancer that does not answer is left out. */
  private async read(balancer: Balancer) {
    const csv = await figuresOf(this.host, balancer).catch(
      tolerate(this.host, "reading a load balancer's figures"),
    );
    return { task: balancer.instance.taskId, rows: readRows(csv ?? "") };
  }

  private serversOf(instances: readonly Instance[]): Set<string> {
    return new Set(
      instances.flatMap(({ node, spec }) =>
        spec.ports.map(({ hostPort }) => `${this.host.addressOf(node)}:${hostPort}`),
      ),
    );
  }
}

const keyOf = ({ name, version }: Canary): string => `${name}.${version}`;

/** The load balancer's statistics, as CSV. */
export function figuresOf(
  host: Pick<FrameworkHost, "readUrl" | "addressOf">,
  { instance: { node, spec }, token }: Balancer,
): Promise<string> {
  const port = spec.ports.find(({ name }) => name === balancerStatus.port)?.hostPort;
  const url = `http://${host.addressOf(node)}:${port}${balancerStatus.figuresPath}`;
  return host.readUrl(url, { authorization: `Bearer ${token}` });
}

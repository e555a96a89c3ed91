import { linkAddress } from "../../model/link-address";
import { type RefusedLink, refusalMinutes } from "../../model/node/refused-link";
import { sharedRuns } from "../../model/shared-runs";
import type { TaskRecord, TaskSpec } from "../../model/task/task";
import { taskLabels } from "../../model/task/task-labels";
import type { Clock, Timer } from "../../ports/clock";
import type { Attempt } from "./attempts";
import { type LinkFacts, targetsOf } from "./facts";
import type { LinkPlace } from "./rules";

/** A port scan fills neither the memory nor the message to the master. */
const most = { ofTarget: 16, ofNode: 256 };

export interface RefusalsWorld {
  readonly clock: Clock;
  /** undefined: the node has not found its containers yet. */
  readonly tasks: () => readonly TaskRecord[] | undefined;
  /** undefined: the task's container does not run. */
  readonly containerOf: (
    taskId: string,
  ) => Promise<{ readonly addresses: readonly string[] } | undefined>;
  readonly report: (refused: readonly RefusedLink[]) => void;
}

interface Entry {
  link: RefusedLink;
  /** The client's address. undefined: its task was looked for. */
  from: string | undefined;
  expiry?: Timer;
}

/**
 * Remembers the ports at which links were refused. The catalog has only running instances with
 * ports, so the master decides whether the target declares a port.
 */
export class Refusals {
  private readonly entries = new Map<string, Entry>();
  private readonly report = sharedRuns(async () => {
    await this.findClients();
    if (!this.stopped) this.world.report([...this.entries.values()].map(({ link }) => link));
  });
  private stopped = false;

  constructor(
    private readonly world: RefusalsWorld,
    private readonly place: LinkPlace,
  ) {}

  /** `targets`: those of the rules that have noted the attempts. */
  saw(attempts: readonly Attempt[], { targets }: LinkFacts): void {
    if (this.stopped || attempts.length + this.entries.size === 0) return;
    for (const { name: target, backends } of targets) {
      const address = linkAddress(this.place.cluster, this.place.node, target);
      for (const { from, to, protocol, port } of attempts)
        if (to === address) this.remember({ target, protocol, port }, from);
      for (const { protocol, containerPort: port } of backends)
        this.forget(keyOf({ target, protocol, port }));
    }
  }

  stop(): void {
    this.stopped = true;
    for (const { expiry } of this.entries.values()) expiry?.cancel();
  }

  private remember(link: RefusedLink, from: string): void {
    const key = keyOf(link);
    const entry = this.entries.get(key) ?? { link, from };
    if (!this.entries.has(key)) {
      const ofTarget = [...this.entries.values()].filter((one) => one.link.target === link.target);
      if (ofTarget.length >= most.ofTarget || this.entries.size >= most.ofNode) return;
      this.entries.set(key, entry);
      void this.report();
    }
    entry.expiry?.cancel();
    entry.expiry = this.world.clock.after(refusalMinutes * 60_000, () => this.forget(key));
  }

  private forget(key: string): void {
    this.entries.get(key)?.expiry?.cancel();
    if (this.entries.delete(key)) void this.report();
  }

  private async findClients(): Promise<void> {
    const fresh = [...this.entries.values()].filter(({ from }) => from !== undefined);
    const isSuspect = ({ spec }: TaskRecord): boolean =>
      fresh.some(({ link }) => targetsOf(spec).includes(link.target));
    const byAddress = new Map<string | undefined, TaskSpec>();
    await Promise.all(
      (this.world.tasks() ?? []).filter(isSuspect).map(async ({ spec }) => {
        const found = await this.world.containerOf(spec.id).catch(() => undefined);
        for (const address of found?.addresses ?? []) byAddress.set(address, spec);
      }),
    );
    for (const entry of fresh) {
      const spec = byAddress.get(entry.from);
      if (spec) entry.link = { ...entry.link, client: spec.labels[taskLabels.service] ?? spec.id };
      entry.from = undefined;
    }
  }
}

function keyOf({ target, port, protocol }: RefusedLink): string {
  return `${target} ${port}/${protocol}`;
}

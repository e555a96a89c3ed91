import { seeContainers } from "../containers";
import type { LabHost } from "../lab/lab-host";

/** The state of the surviving hosts' containers after another host has died. */
export interface Moved {
  /** Until the last replacement had started, by the engines' own clock. */
  readonly runningMs: number;
  /** How many of the earlier containers were restarted. */
  readonly restarted: number;
}

/** Id and start time of every container on a lab's hosts, at the time of the call. */
export class HostContainers {
  private constructor(
    private readonly hosts: readonly LabHost[],
    private readonly startedAt: ReadonlyMap<string, string>,
  ) {}

  static async of(hosts: readonly LabHost[]): Promise<HostContainers> {
    const lists = await Promise.all(
      hosts.map((host) => seeContainers((method, path) => host.engine(method, path))),
    );
    const all = lists.flat().map(({ Id, State }) => [Id, State.StartedAt] as const);
    return new HostContainers(hosts, new Map(all));
  }

  /** Compares the present containers with the recorded ones. */
  async since(killedAtMs: number): Promise<Moved> {
    const { startedAt: after } = await HostContainers.of(this.hosts);
    const before = this.startedAt;
    const started = [...after].filter(([id]) => !before.has(id)).map(([, at]) => Date.parse(at));
    return {
      runningMs: Math.max(...started) - killedAtMs,
      restarted: [...before].filter(([id, at]) => after.get(id) !== at).length,
    };
  }
}

import { type ContainerSeen, seeContainers, startedAtMs } from "../containers";
import type { LabHost } from "../lab/lab-host";

/** The state of the surviving hosts' containers after another host has died. */
export interface Moved {
  /** Until the first replacement was created, by the engines' own clock. */
  readonly createdMs: number;
  /** Until the last replacement had started. */
  readonly runningMs: number;
  /** How many of the earlier containers were restarted. */
  readonly restarted: number;
}

/**
 * The containers of tasks on a lab's hosts, at the time of the call. A node's self-test has a brief
 * container too, which would count as a replacement or as a restart.
 */
export class HostContainers {
  private constructor(
    private readonly hosts: readonly LabHost[],
    private readonly label: string,
    private readonly byId: ReadonlyMap<string, ContainerSeen>,
  ) {}

  /** @param label the name of a label that only the containers of tasks have */
  static async of(hosts: readonly LabHost[], label: string): Promise<HostContainers> {
    const lists = await Promise.all(
      hosts.map((host) => seeContainers((method, path) => host.engine(method, path), { label })),
    );
    const all = lists.flat().map((one) => [one.Id, one] as const);
    return new HostContainers(hosts, label, new Map(all));
  }

  /** Compares the present containers with the recorded ones. */
  async since(killedAtMs: number): Promise<Moved> {
    const { byId: after } = await HostContainers.of(this.hosts, this.label);
    const added = [...after.values()].filter(({ Id }) => !this.byId.has(Id));
    const isRestarted = ({ Id, State }: ContainerSeen): boolean =>
      after.get(Id)?.State.StartedAt !== State.StartedAt;
    return {
      createdMs: Math.min(...added.map(({ Created }) => Date.parse(Created))) - killedAtMs,
      runningMs: Math.max(...added.map(startedAtMs)) - killedAtMs,
      restarted: [...this.byId.values()].filter(isRestarted).length,
    };
  }
}

import { shutdownLeaseMs, type ShutdownView } from "../../contract/maintenance";
import { grouped } from "../../model/groups";
import { type NodeShutdown, noMaintenance, shutsDown } from "../../model/node/maintenance";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { taskLabels } from "../../model/task/task-labels";
import { ControlError, stillRecovering } from "../../ports/control";
import type { Framework, FrameworkHost } from "../../ports/framework";
import type { LiveTask, MasterAccess } from "../../ports/master-access";
import type { AskMember } from "../../ports/volumes";
import { storedVolumes, type Volumes } from "../kit/volume-places";
import { RetryLoop } from "../kit/retry-loop";
import type { MaintenanceCommands } from "./commands";
import { dependenceOf, serviceTitle, volumeTitle } from "./dependence";
import { objectionsOf } from "./objections";
import { nextToStop } from "./stop-order";

const lookEveryMs = 250;
/** A node that has gone down keeps its members for this long after its lease. Some servers boot slowly. */
const awaitedMs = 3_600_000;

/**
 * Stops the tasks of nodes that are about to go down, users before their storage. The kernel offers
 * nothing of these nodes meanwhile. A node's shutdown ends when its agent has restarted, or with its
 * lease, so no command has to follow a boot or an interruption.
 */
export class MaintenanceFramework implements Framework<MaintenanceCommands> {
  readonly commands: MaintenanceCommands;
  private readonly master: MasterAccess;
  private readonly volumes = storedVolumes();
  private readonly looks: RetryLoop;

  constructor(
    private readonly host: FrameworkHost,
    ask: AskMember,
  ) {
    if (!host.master) throw new Error("only the master shuts nodes down");
    this.master = host.master;
    this.looks = new RetryLoop(host, {
      name: "stopping tasks for a shutdown",
      pauseMs: lookEveryMs,
      attempt: () => this.look(),
      isLeft: () => this.stored.length > 0,
    });
    this.commands = {
      objections: async () => {
        this.refuseUnknown();
        return objectionsOf(this.tasksOn(Object.keys(host.desired().nodes)), ask);
      },
      shutdown: () => this.view(),
      putShutdown: (nodes) => this.put(nodes),
      cancelShutdown: () => this.change((all) => all.filter(({ node }) => this.isAway(node))),
    };
  }

  desired(): SchedulerCall[] {
    this.looks.soon();
    return [];
  }

  private get stored(): readonly NodeShutdown[] {
    return this.host.desired().maintenance?.shutdowns ?? [];
  }

  private async put(nodes: readonly string[]): Promise<boolean> {
    let begins = true;
    await this.change((all) => {
      this.refuseUnknown();
      const stopping = new Set(this.stoppingNodes());
      begins = nodes.some((node) => !stopping.has(node));
      const untilMs = this.host.clock.wallMs() + shutdownLeaseMs;
      const named = new Set(nodes);
      const added = [...named].map((node) => ({ node, startedAtMs: this.startOf(node), untilMs }));
      return [...all.filter(({ node }) => !named.has(node)), ...added];
    });
    return begins;
  }

  private startOf(node: string): number {
    if (!this.host.desired().nodes[node])
      throw new ControlError("not-found", `there is no node '${node}': 'covey nodes' lists them`);
    const startedAtMs = this.master.infoOf(node)?.startedAtMs;
    if (startedAtMs !== undefined && !this.isAway(node)) return startedAtMs;
    const message = `the agent of '${node}' is not attached to the master, so its tasks cannot be stopped: see 'covey nodes'`;
    throw new ControlError("recovering", message);
  }

  private view(): ShutdownView {
    this.refuseUnknown();
    const nodes = this.stoppingNodes();
    return { nodes, stopping: [...this.dueOn(nodes).keys()].sort() };
  }

  private refuseUnknown(): void {
    const { host } = this;
    const unread = host.unread() ?? (host.recovering() && stillRecovering());
    if (unread) throw unread;
  }

  private async look(): Promise<void> {
    if (this.host.unread() ?? this.host.recovering()) return;
    for (const tasks of this.dueOn(this.stoppingNodes()).values())
      for (const task of tasks) if (!task.isBeingKilled) this.master.kill(task, "node-drained");
    const over = this.stored.filter((one) => this.isOver(one));
    if (over.length === 0) return;
    await this.change((all) => all.filter((one) => !this.isOver(one)));
    for (const { node: name, startedAtMs } of over)
      if ((this.master.infoOf(name)?.startedAtMs ?? startedAtMs) !== startedAtMs)
        this.host.note?.({ kind: "node", name, text: `node '${name}' has started again` });
  }

  private isOver({ node, untilMs }: NodeShutdown): boolean {
    const { host, master } = this;
    if (!shutsDown(host.desired().maintenance, node, master.infoOf(node))) return true;
    return untilMs + (this.isAway(node) ? awaitedMs : 0) <= host.clock.wallMs();
  }

  private isAway(node: string): boolean {
    return !this.master.isAttached(node);
  }

  private stoppingNodes(): string[] {
    return this.stored
      .filter((one) => !this.isOver(one) && !this.isAway(one.node))
      .map(({ node }) => node);
  }

  /** The work that must end next, with its tasks. Nothing uses a job or a framework's task. */
  private dueOn(nodes: readonly string[]): ReadonlyMap<string, readonly LiveTask[]> {
    const tasks = this.tasksOn(nodes);
    const runs = tasks.filter(({ spec }) => !(taskLabels.service in spec.labels));
    if (runs.length > 0) return grouped(runs, titleOf);
    const desired = this.host.desired();
    const { items } = this.volumes.in(desired);
    const instances = grouped(tasks, titleOf);
    const running = [...instances.keys(), ...mountedOn(nodes, items)];
    const next = nextToStop(running, dependenceOf(desired.services, items));
    return new Map(next.map((title) => [title, instances.get(title) ?? []]));
  }

  private tasksOn(nodes: readonly string[]): LiveTask[] {
    const { master } = this;
    return nodes.flatMap((node) => master.tasksOn(node)).flatMap(({ id }) => master.task(id) ?? []);
  }

  private async change(
    next: (all: readonly NodeShutdown[]) => readonly NodeShutdown[],
  ): Promise<void> {
    await this.host.settled();
    const { shutdowns: before = [], ...others } = this.host.desired().maintenance ?? noMaintenance;
    const shutdowns = next(before);
    const maintenance = { ...others, ...(shutdowns.length > 0 && { shutdowns }) };
    await this.host.commit([{ kind: "put-maintenance", maintenance }]);
  }
}

function titleOf({ spec: { labels, framework } }: LiveTask): string {
  const [service, job] = [labels[taskLabels.service], labels[taskLabels.job]];
  if (service !== undefined) return serviceTitle(service);
  return job === undefined ? `framework '${framework}'` : `job '${job}'`;
}

/** A mount of a shared storage holds writes until it has ended. One that has failed cannot save them. */
function mountedOn(nodes: readonly string[], volumes: Volumes): string[] {
  return [...volumes.values()]
    .filter(({ states }) =>
      states
        .flatMap(({ copy }) => copy?.mounts ?? [])
        .some((one) => one.client && one.ending !== "fencing" && nodes.includes(one.node)),
    )
    .map(({ name }) => volumeTitle(name));
}

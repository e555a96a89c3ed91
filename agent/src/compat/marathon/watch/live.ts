import type { ServicesCommands } from "../../../frameworks/services/commands";
import type { Rollout } from "../../../frameworks/services/views/rollout";
import { grouped } from "../../../model/groups";
import { servicesRole } from "../../../model/sharing/role";
import type { MasterControl } from "../../../ports/control";
import type { ListedTask } from "../../../ports/control/figures";
import { type App, appsOf } from "../apps";
import type { Asked } from "../seam";
import { serviceOf, type Task, toTask } from "./tasks";

/**
 * The services and their instances at one moment, as far as the caller may see them. The
 * constructor throws ControlError `recovering` after a change of master, because a list that lacks
 * tasks would make a load balancer drop them.
 */
export class Live {
  readonly apps: readonly App[];
  private readonly byService: ReadonlyMap<string, App>;
  private readonly rollouts: ReadonlyMap<string, Rollout>;
  private readonly listed: ReadonlyMap<string, readonly ListedTask[]>;
  private readonly addresses: ReadonlyMap<string, string>;
  private readonly dying: ReadonlySet<string>;

  constructor(
    private readonly master: MasterControl,
    services: ServicesCommands,
  ) {
    const rollouts = services.rollouts();
    this.rollouts = new Map(rollouts.map((one) => [one.name, one]));
    this.dying = new Set(rollouts.flatMap(({ dying }) => dying));
    this.apps = appsOf(services);
    this.byService = new Map(this.apps.map((app) => [app.view.spec.name, app]));
    this.listed = grouped(master.liveTasks().filter(isInstance), serviceOf);
    this.addresses = new Map(master.nodes().map(({ name, address }) => [name, address]));
  }

  /** undefined: the app has been deleted since. */
  rolloutOf(app: App): Rollout | undefined {
    return this.rollouts.get(app.view.spec.name);
  }

  listedOf(app: App): readonly ListedTask[] {
    return this.listed.get(app.view.spec.name) ?? [];
  }

  tasksOf(app: App): Task[] {
    return this.listedOf(app).map((one) => this.taskOf(one));
  }

  /** The instances of all services, deleted ones included. */
  instances(): ListedTask[] {
    return [...this.listed.values()].flat();
  }

  /** The instances of deleted services that have not ended yet. */
  orphans(): ListedTask[] {
    return [...this.listed].flatMap(([name, own]) => (this.byService.has(name) ? [] : own));
  }

  /** The last instances that ended under this master, newest first. */
  ended(): ListedTask[] {
    return this.master.endedTasks().filter(isInstance);
  }

  taskOf(listed: ListedTask): Task {
    const app = this.byService.get(serviceOf(listed));
    const isDying = app === undefined || this.dying.has(listed.spec.id);
    return toTask(listed, { app, host: this.addressOf(listed.status.node), isDying });
  }

  addressOf(node: string): string {
    return this.addresses.get(node) ?? node;
  }
}

function isInstance({ spec }: ListedTask): boolean {
  return spec.framework === servicesRole;
}

export function liveFor({ request, services }: Asked): Live {
  return new Live(request.master, services);
}

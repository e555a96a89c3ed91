import { balancerOf } from "../../model/balancer/balancer";
import { errorMessage } from "../../model/error-message";
import { grouped } from "../../model/groups";
import type { RouteAnswer, RouteQuestion } from "../../model/routes";
import type { TaskRecord, TaskSpec } from "../../model/task/task";
import { workloadOf } from "../../model/task/task-labels";
import { askMaster, type MasterQuestions } from "../../ports/ask-master";
import type { OpenBalancerLine } from "../../ports/balancer";
import { sleep, withinMs } from "../../ports/clock";
import type { Log } from "../../ports/log";
import { InstanceRoutes } from "./instance-routes";
import type { Wanted } from "./steps";

const askAgainMs = 250;
/** An instance that hangs must not keep the news from its successor. */
const applyWithinMs = 2000;

export interface RoutesWorld extends MasterQuestions<RouteQuestion, RouteAnswer> {
  readonly log: Log;
  readonly open: OpenBalancerLine;
  /** undefined: the node has not found its containers yet. */
  readonly tasks: () => readonly TaskRecord[] | undefined;
}

export function servesDomains(task: TaskSpec): boolean {
  return balancerOf(task)?.routeOptions !== undefined;
}

/**
 * Gives the node's load balancers the routes of services' domains. Without a master or an agent they
 * keep those that they have. A node without such a load balancer does nothing.
 */
export class Routes {
  /** By the load balancer's name. */
  private readonly followers = new Map<string, Follower>();
  private isOver = false;

  constructor(private readonly world: RoutesWorld) {}

  /** Call it when a load balancer's task has changed. */
  look(): void {
    const tasks = this.isOver ? [] : this.world.tasks();
    if (!tasks) this.world.clock.after(askAgainMs, () => this.look());
    const running = (tasks ?? [])
      .filter(({ spec, status }) => status.state === "TASK_RUNNING" && servesDomains(spec))
      .map(({ spec }) => spec);
    const byName = grouped(running, ({ labels }) => workloadOf(labels));
    for (const name of new Set([...this.followers.keys(), ...byName.keys()])) {
      const follower = this.followers.get(name) ?? new Follower(this.world, name);
      follower.serve(byName.get(name) ?? []);
      if (byName.has(name)) this.followers.set(name, follower);
      else this.followers.delete(name);
    }
  }

  stop(): void {
    this.isOver = true;
    this.look();
  }
}

/** Follows the master's table for one load balancer, for as long as the node has an instance of it. */
class Follower {
  private readonly instances = new Map<string, InstanceRoutes>();
  private known: (Omit<Wanted, "options"> & { readonly digest: string }) | undefined;
  private isFollowing = false;

  constructor(
    private readonly world: RoutesWorld,
    private readonly balancer: string,
  ) {}

  serve(tasks: readonly TaskSpec[]): void {
    for (const [id, instance] of this.instances) {
      if (tasks.some((task) => task.id === id)) continue;
      instance.close();
      this.instances.delete(id);
    }
    for (const task of tasks) {
      const { id } = task;
      if (this.instances.has(id)) continue;
      const options = balancerOf(task)?.routeOptions ?? "";
      const wanted = () => this.known && { ...this.known, options };
      const instance = new InstanceRoutes(this.world, this.world.open(id), wanted);
      this.instances.set(id, instance);
      void instance.update();
    }
    if (!this.isFollowing) void this.follow();
  }

  private async follow(): Promise<void> {
    const { clock, log } = this.world;
    this.isFollowing = true;
    while (this.instances.size > 0)
      await this.hear().catch((error: unknown) => {
        log.debug("the master does not tell the routes", { why: errorMessage(error) });
        return sleep(clock, askAgainMs);
      });
    this.isFollowing = false;
  }

  private async hear(): Promise<void> {
    const before = this.known;
    const { digest, table, pems } = await askMaster(this.world, this.question());
    if (!table) return;
    const kept = Object.values(table.certificates).map((id) => [id, pems[id] ?? before?.pems[id]]);
    this.known = { digest, table, pems: Object.fromEntries(kept) as Wanted["pems"] };
    const updates = [...this.instances.values()].map((instance) => instance.update());
    await withinMs(this.world.clock, applyWithinMs, Promise.all(updates));
  }

  private question(): RouteQuestion {
    const { balancer, known } = this;
    const all = [...this.instances.values()];
    return {
      balancer,
      has: known?.digest,
      certificates: Object.keys(known?.pems ?? {}),
      isServed: known !== undefined && all.every(({ serves }) => serves === known.table),
      problem: all.find(({ problem }) => problem)?.problem,
    };
  }
}

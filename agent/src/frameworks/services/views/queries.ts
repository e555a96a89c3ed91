import type { DryRunView, ServiceView, Supply, WhyView } from "../../../contract/index";
import { balancerOf } from "../../../model/balancer/balancer";
import type { ServiceSpec } from "../../../model/service";
import type { Instant } from "../../../ports/framework";
import { isDying, isLostSight, isReady } from "../../kit/known-task";
import { canaryOf } from "../reconcile/canary";
import { standingOf } from "../reconcile/modes/index";
import { type Instance, isAtWork } from "../state/instance";
import type { Stops } from "../state/stops";
import type { SchedulerState } from "../state/scheduler-state";
import type { ServiceState } from "../state/service-state";
import { sightOf } from "../state/sight";
import type { Balancer, Canary } from "../versions/canary-watch";
import { dryRun } from "./dry-run";
import type { Evidence, KernelView, ViewInput } from "./explain";
import { evidenceOf, explainService, viewService } from "./explain";
import { type Rollout, rolloutOf } from "./rollout";

/** Answers questions about the scheduler's state, and changes nothing. */
export class ServiceQueries {
  constructor(private readonly state: SchedulerState) {}

  names(): string[] {
    return [...this.state.services.keys()].sort();
  }

  specOf(name: string): ServiceSpec | undefined {
    return this.state.services.get(name)?.spec;
  }

  /** The services that follow a load. */
  get scaling(): ReadonlySet<string> {
    return this.state.scaling;
  }

  /** By service: the members that are being asked to stop. */
  get stops(): ReadonlyMap<string, Stops> {
    return this.state.stops;
  }

  instance(name: string, taskId: string): Instance | undefined {
    return this.state.knows(name) ? this.state.counts(name).instances.get(taskId) : undefined;
  }

  /** The running instances that have been ready, the oldest first. */
  atWork(name: string): Instance[] {
    if (!this.state.knows(name)) return [];
    return [...this.state.counts(name).instances.values()].filter(isAtWork);
  }

  /** The oldest first. */
  ready(name: string): Instance[] {
    return this.atWork(name).filter(isReady);
  }

  /**
   * The instances that shall get requests. If no other is left, one that awaits its kill serves until
   * its agent begins with it. So does one whose agent is lost, because it may well answer.
   */
  serving(name: string): Instance[] {
    const ready = this.ready(name);
    const staying = ready.filter((one) => !isDying(one));
    if (staying.length > 0 || !this.state.knows(name)) return staying;
    const all = [...this.state.counts(name).instances.values()];
    return [...ready, ...all.filter((one) => isLostSight(one) && one.wasReady && !isDying(one))];
  }

  /** Nodes with a ready instance of the service. */
  readyOn(name: string): string[] {
    return [...new Set(this.ready(name).map(({ node }) => node))];
  }

  /** Whether an instance has been launched and is not ready. */
  hasUnready(name: string): boolean {
    if (!this.state.knows(name)) return false;
    const { good, goodReady } = this.state.counts(name);
    return goodReady < good;
  }

  /** The services whose new version is tried out. */
  canaries(): Canary[] {
    const { state: cluster } = this;
    if (cluster.careful.size === 0) return [];
    return [...cluster.careful].flatMap((name) => {
      const [service, counts] = [cluster.services.get(name), cluster.counts(name)];
      if (!service || canaryOf({ service, counts, cluster }) === undefined) return [];
      return [{ name, version: service.version, instances: [...counts.instances.values()] }];
    });
  }

  get hasReporters(): boolean {
    return this.state.reporting.size > 0;
  }

  /** The running instances of services that have `problems`. */
  reporters(): Instance[] {
    return [...this.state.reporting].flatMap((name) =>
      [...this.state.counts(name).instances.values()].filter(
        (one) => one.state === "TASK_RUNNING" && one.killAskedMs === undefined,
      ),
    );
  }

  /** Instances of load balancers, which know how many requests to each server fail. */
  balancers(): Balancer[] {
    return [...this.state.services.values()].flatMap(({ spec }) => {
      const token = balancerOf(spec)?.statusToken;
      if (token === undefined) return [];
      return this.atWork(spec.name).map((instance) => ({ instance, token }));
    });
  }

  rollouts(at: Instant): Rollout[] {
    const { state } = this;
    return Array.from(state.services.values(), (one) => rolloutOf(sightOf(state, one, at)));
  }

  /** Whether the last change of the service was carried out at some time in this term. */
  wasReached(name: string): boolean {
    return this.state.services.get(name)?.wasReached === true;
  }

  view(name: string, kernel: KernelView): ServiceView | undefined {
    const service = this.state.services.get(name);
    return service && viewService(this.viewInput(service, kernel));
  }

  why(name: string, kernel: KernelView): WhyView | undefined {
    const service = this.state.services.get(name);
    return service && explainService(this.viewInput(service, kernel));
  }

  evidence(name: string, kernel: KernelView, wallMs: number): Evidence {
    const service = this.state.services.get(name);
    if (!service) return { refusals: [], failures: [] };
    return evidenceOf(this.viewInput(service, kernel), wallMs);
  }

  dryRun(spec: ServiceSpec, supply: Supply): DryRunView {
    return dryRun(this.state, spec, supply);
  }

  private viewInput(service: ServiceState, kernel: KernelView): ViewInput {
    const { state } = this;
    const sight = sightOf(state, service, { nowMs: kernel.nowMs ?? -Infinity, wallMs: 0 });
    return {
      service,
      counts: sight.counts,
      standing: standingOf(sight),
      canary: canaryOf(sight),
      lostNodes: state.nodes.facts.lostNodes,
      stops: state.stops.get(service.spec.name),
      ...kernel,
    };
  }
}

/** An instance keeps its room for its successor: through a restart, a back-off and an update. */
import { leastOf } from "../../../model/scale";
import type { ServiceSpec } from "../../../model/service";
import { noResources } from "../../../model/sharing/resources";
import type { KeptRoom } from "../../../model/sharing/room-want";
import { explainNode } from "../../kit/constraints";
import type { KnownNodes } from "../../kit/nodes";
import type { Instance } from "../state/instance";
import type { InstanceCounts } from "../state/instance-counts";
import { type ServiceState, wantedOf } from "../state/service-state";
import { isOnePerNode } from "../reconcile/succession";

/**
 * Room is kept for this long after the back-off. A version without a place is rolled back sooner.
 * Without a limit, two services that need each other's room would wait for ever.
 */
const keptMs = 120_000;

interface Vacancy {
  readonly instance: Instance;
  /** When the instance ended, monotonic. Infinity: it is still stopping. */
  readonly endedMs: number;
}

/** The places of instances that are stopping or have ended, and have no successor yet. */
export class KeptRooms {
  /** By service, then by task. The oldest first. */
  private readonly vacancies = new Map<string, Map<string, Vacancy>>();

  constructor(
    private readonly services: ReadonlyMap<string, ServiceState>,
    private readonly countsOf: (service: string) => InstanceCounts,
    private readonly nodes: Pick<KnownNodes, "fit" | "draining">,
  ) {}

  /** Call it before the instance counts as dying. */
  noteKill(instance: Instance): void {
    if (instance.killAskedMs === undefined) this.open({ instance, endedMs: Infinity });
  }

  /** Call it before the instance is removed. */
  noteEnd(instance: Instance, nowMs: number): void {
    const { service, taskId, killAskedMs } = instance;
    const own = this.vacancies.get(service);
    if (own?.has(taskId)) own.set(taskId, { instance, endedMs: nowMs });
    else if (killAskedMs === undefined) this.open({ instance, endedMs: nowMs });
  }

  /** The new instance takes the place of one on its node. */
  noteLaunch({ service, node }: Instance): void {
    const own = this.vacancies.get(service);
    if (!own) return;
    for (const [taskId, { instance }] of own)
      if (instance.node === node) {
        own.delete(taskId);
        return;
      }
  }

  /** Forgets the places that the service does not need any more. */
  trim(name: string, nowMs: number): void {
    const [service, own] = [this.services.get(name), this.vacancies.get(name)];
    if (!service || !own) return;
    const lacking = this.lackingOf(service);
    for (const [taskId, one] of own) {
      if (own.size <= lacking && !hasExpired(one, service, nowMs)) break;
      own.delete(taskId);
    }
    if (own.size === 0) this.vacancies.delete(name);
  }

  forget(name: string): void {
    this.vacancies.delete(name);
  }

  all(nowMs: number): KeptRoom[] {
    return [...this.vacancies.keys()].flatMap((name) => this.of(name, nowMs));
  }

  of(name: string, nowMs: number): KeptRoom[] {
    const [service, own] = [this.services.get(name), this.vacancies.get(name)];
    if (!service || !own) return [];
    const { spec } = service;
    const declared = spec.scale ? spec.scale.min - this.countsOf(name).alive : Infinity;
    return [...own.values()]
      .filter((one) => !hasExpired(one, service, nowMs) && this.suits(service, one.instance.node))
      .reverse()
      .slice(0, this.lackingOf(service))
      .map(({ instance: { node, taskId, spec: old }, endedMs }, index) => ({
        workload: name,
        node,
        tier: index < declared ? "declared" : "extra",
        stopping: endedMs === Infinity ? taskId : undefined,
        amounts: {
          ...noResources,
          cpus: Math.min(old.cpus, spec.cpus),
          memMiB: Math.min(old.memMiB, spec.memMiB),
          gpus: Math.min(old.gpus ?? 0, spec.gpus ?? 0),
        },
      }));
  }

  private open(vacancy: Vacancy): void {
    const { service: name, taskId } = vacancy.instance;
    const spec = this.services.get(name)?.spec;
    if (!spec || this.hasSuccessor(spec, vacancy.instance)) return;
    const own = this.vacancies.get(name) ?? new Map<string, Vacancy>();
    this.vacancies.set(name, own.set(taskId, vacancy));
  }

  private hasSuccessor(spec: ServiceSpec, old: Instance): boolean {
    const counts = this.countsOf(spec.name);
    if (spec.everywhere) return counts.nodes.on(old.node) > 1;
    const isBeside = (one: Instance): boolean =>
      one !== old && one.node === old.node && counts.isAlive(one);
    return isOnePerNode(spec) && [...counts.instances.values()].some(isBeside);
  }

  /** Instances that yield keep no room. */
  private lackingOf(service: ServiceState): number {
    const { spec } = service;
    if (spec.everywhere) return Infinity;
    const wanted = spec.yields ? leastOf(spec) : wantedOf(service);
    return Math.max(0, wanted - this.countsOf(spec.name).alive);
  }

  private suits({ spec }: ServiceState, node: string): boolean {
    const attributes = this.nodes.fit.get(node);
    if (!attributes || this.nodes.draining.has(node)) return false;
    return explainNode(spec.constraints, { node, attributes }) === undefined;
  }
}

function hasExpired({ endedMs }: Vacancy, { failures }: ServiceState, nowMs: number): boolean {
  return Math.max(endedMs, failures.backoff.untilMs) + keptMs <= nowMs;
}

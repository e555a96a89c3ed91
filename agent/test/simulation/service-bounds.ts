import { lanMembership } from "../../src/cluster/membership/options";
import type { ServiceSpec } from "../../src/model/service";
import type { ClusterWorld } from "./cluster-world";

const lookMs = 250;

/** A deviation, and since when the master could have corrected it. */
interface Wrong {
  readonly master: string;
  readonly spec: ServiceSpec;
  readonly sinceMs: number;
  /** A Docker engine hung in that time. */
  isHung: boolean;
  /** The master counted on a task whose agent had announced a restart (docs/internals/mesh.md). */
  isRestarting: boolean;
}

/**
 * In 100 seeds the longest deviations were 6 s with an extra instance, after a node returned, and
 * 11 s without one, after a machine died under packet loss.
 */
const serviceBounds = { tooManyMs: 10_000, tooFewMs: 20_000 };
/**
 * An agent waits this much longer for an engine that hangs, before it returns the launch
 * (docs/reference/tasks.md).
 */
const silentEngineMs = 30_000;

/**
 * How long a service may have too many or too few instances while a master knows all tasks and may
 * act. Instances on nodes that the master cannot reach do not count: they run on (docs/guides/services.md).
 */
export class ServiceBounds {
  private readonly wrong = new Map<string, Wrong>();
  private lookAtMs = 0;

  constructor(private readonly world: ClusterWorld) {}

  /** Describes the first deviation that has lasted too long. */
  look(): string | undefined {
    const nowMs = this.world.clock.nowMs();
    if (nowMs < this.lookAtMs) return undefined;
    this.lookAtMs = nowMs + lookMs;
    const master = this.ableMaster();
    if (master === undefined) {
      this.wrong.clear();
      return undefined;
    }
    const nodes = this.world.running().filter((name) => this.isReached(name, master));
    const found = Object.values(this.world.store.state.services).flatMap((spec) => {
      const { name, everywhere } = spec;
      const instances = everywhere ? nodes.length : spec.instances;
      const reached = this.countOn(nodes, name);
      // An instance that the master cannot reach runs on.
      const all = this.countOn(this.world.names, name);
      const hasRoom = everywhere || nodes.length > instances;
      const of = { master, spec };
      return [
        this.lasts("tooMany", reached > instances, of, `${reached} for ${instances} run`),
        // An exclusive instance on a lost node has no replacement.
        ...(spec.exclusive
          ? []
          : [this.lasts("tooFew", all < instances && hasRoom, of, `${all} of ${instances} run`)]),
      ];
    });
    return found.find((one) => one !== undefined);
  }

  private lasts(
    what: "tooMany" | "tooFew",
    isWrong: boolean,
    of: Pick<Wrong, "master" | "spec">,
    words: string,
  ): string | undefined {
    const nowMs = this.world.clock.nowMs();
    const key = `${what} ${of.spec.name}`;
    const known = this.wrong.get(key);
    if (!isWrong) {
      this.wrong.delete(key);
      return undefined;
    }
    if (known?.master !== of.master || known.spec !== of.spec) {
      this.wrong.set(key, { ...of, sinceMs: nowMs, isHung: false, isRestarting: false });
      return undefined;
    }
    const lastedMs = nowMs - known.sinceMs;
    known.isHung ||= [...this.world.machines.values()].some(({ engine }) => engine.fault);
    known.isRestarting ||= what === "tooFew" && this.awaitsRestart(of.spec.name);
    const excusedMs =
      (known.isHung ? silentEngineMs : 0) + (known.isRestarting ? lanMembership.pauseMs : 0);
    return lastedMs > serviceBounds[`${what}Ms`] + excusedMs
      ? `${of.spec.name}: ${words}, for ${Math.round(lastedMs)} ms`
      : undefined;
  }

  private awaitsRestart(name: string): boolean {
    const { world } = this;
    return world
      .masterControl()
      .tasks()
      .some(
        ({ service, node, state }) =>
          service === name && world.restarting.has(node) && state !== "TASK_UNREACHABLE",
      );
  }

  /** Whether the master acts, knows all tasks and has its store. Otherwise it kills nothing. */
  private ableMaster(): string | undefined {
    const { world } = this;
    const master = world.master();
    if (master === undefined || world.store.away !== undefined) return undefined;
    if (world.catalog(master).down) return undefined;
    try {
      world.masterControl().tasks();
      return `${master} ${world.term(master)}`;
    } catch {
      return undefined;
    }
  }

  private isReached(name: string, master: string): boolean {
    const { world } = this;
    const { engine, disk } = world.machine(name);
    if (engine.fault !== undefined || disk.failing) return false;
    const attached = world.control(name)?.agent.agent().attached === true;
    return attached && `${world.term(name)}` === master.split(" ")[1];
  }

  private countOn(nodes: readonly string[], service: string): number {
    return nodes
      .map((name) => this.world.machine(name))
      .flatMap((machine) => (machine.up ? machine.running() : []))
      .filter(({ spec }) => spec.catalogName === service).length;
  }
}

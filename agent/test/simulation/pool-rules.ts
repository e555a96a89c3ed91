/**
 * The rules of docs/guides/autoscaling.md that concern a single decision. They are checked on what each kernel does,
 * because agents hear of a decision late or never. `pool-chaos.ts` has the rules that take time.
 */
import type { KernelEffect } from "../../src/master/kernel/events";
import { Kernel } from "../../src/master/kernel/kernel";
import type { Hold } from "../../src/master/kernel/pool/holds";
import type { PoolMembers } from "../../src/master/kernel/pool/kept";
import type { KernelTask } from "../../src/master/kernel/state";
import type { ServiceSpec } from "../../src/model/service";
import { compareTiers } from "../../src/model/sharing/room-want";
import {
  isTerminal,
  type TaskSpec,
  type TaskStatus,
  usualKillGraceMs,
} from "../../src/model/task/task";
import { workloadOf } from "../../src/model/task/task-labels";
import type { Deed } from "../../src/ports/control/watch";

interface Amounts {
  readonly cpus: number;
  readonly memMiB: number;
}

/** Longer than any back-off. */
const keptForMs = 100_000;

/** The checker's memory of one master. */
interface Seen {
  members: PoolMembers;
  /** The tasks that the master has known before their end. */
  readonly alive: Set<string>;
  /** By service: where its only instance has ended, until the next one is launched. */
  readonly vacant: Map<string, { node: string; spec: TaskSpec; untilMs: number }>;
}

export class PoolRules {
  readonly broken: string[] = [];
  /** The services that are declared with one instance at the moment. */
  readonly single = new Set<string>();
  private readonly seen = new WeakMap<Kernel, Seen>();
  private readonly original = Object.getOwnPropertyDescriptors(Kernel.prototype);

  /** `floors`: the tasks that each yielding or scaling workload keeps. All others lose none. */
  constructor(
    private readonly floors: ReadonlyMap<string, number>,
    private readonly services: readonly ServiceSpec[],
  ) {
    const { offer, handle } = this.original;
    const look = (kernel: Kernel, nowMs: number, effects: KernelEffect[] = []): KernelEffect[] => {
      if (effects.length > 0) this.look(kernel, nowMs, effects);
      return effects;
    };
    const seenOf = (kernel: Kernel): Seen => this.seenOf(kernel);
    Kernel.prototype.offer = function (at, members) {
      seenOf(this).members = members ?? new Map();
      return look(this, at.nowMs, offer.value?.call(this, at, members));
    };
    Kernel.prototype.handle = function (event, at) {
      return look(this, at.nowMs, handle.value?.call(this, event, at));
    };
  }

  end(): void {
    Object.defineProperties(Kernel.prototype, this.original);
  }

  private seenOf(kernel: Kernel): Seen {
    const seen = this.seen.get(kernel) ?? {
      members: new Map(),
      alive: new Set(),
      vacant: new Map(),
    };
    this.seen.set(kernel, seen);
    return seen;
  }

  private look(kernel: Kernel, nowMs: number, effects: readonly KernelEffect[]): void {
    const deeds = effects.flatMap((effect) => (effect.kind === "deed" ? effect.deed : []));
    for (const effect of effects) {
      if (effect.kind === "deed")
        this.checkVictim(kernel, effect.deed, deeds.slice(deeds.indexOf(effect.deed) + 1));
      if (effect.kind === "to-framework" && effect.event.kind === "update")
        this.noteStatus(kernel, effect.event, nowMs);
      if (effect.kind === "to-agent" && effect.message.kind === "launch") {
        this.checkLaunch(kernel, effect.node, effect.message.spec.id);
        this.checkKept(kernel, effect.node, effect.message.spec, nowMs);
      }
    }
  }

  private noteStatus(
    kernel: Kernel,
    { spec, status }: { spec: TaskSpec; status: TaskStatus },
    nowMs: number,
  ): void {
    const { alive, vacant } = this.seenOf(kernel);
    const name = workloadOf(spec.labels);
    if (!this.single.has(name)) return;
    if (!isTerminal(status.state)) {
      alive.add(spec.id);
      vacant.delete(name);
    } else if (alive.delete(spec.id) && !live(kernel).some((one) => isOf(one, name)))
      vacant.set(name, { node: status.node, spec, untilMs: nowMs + keptForMs });
  }

  /** Rule 11. */
  private checkKept(kernel: Kernel, node: string, launched: TaskSpec, nowMs: number): void {
    const { vacant } = this.seenOf(kernel);
    vacant.delete(workloadOf(launched.labels));
    for (const [name, { spec, ...kept }] of vacant) {
      // One step may launch several tasks, and the kernel has them all before it sends the first.
      if (!this.single.has(name) || live(kernel).some((one) => isOf(one, name)))
        vacant.delete(name);
      else if (kept.node === node && nowMs < kept.untilMs && !covers(freeOn(kernel, node), spec))
        this.broken.push(`rule 11: ${launched.id} takes the room of ${name} on ${node}`);
    }
  }

  /** Rule 10, for one victim. */
  private checkExtra(kernel: Kernel, { spec, kill, node }: KernelTask, taker: string): void {
    const { scale, yields } = this.services.find(({ name }) => name === spec.catalogName) ?? {};
    if (!scale || yields) return;
    if (kill?.graceMs !== spec.killGraceMs)
      this.broken.push(`rule 10: ${spec.id} does not get its whole grace`);
    const holds = kernel.holds().filter((one) => one.node === node && one.workload === taker);
    if (this.floors.get(taker) === 0 || !holds.some(({ tier }) => tier === "declared"))
      this.broken.push(`rule 10: ${spec.id} gives way to ${taker}, which is not declared`);
  }

  /** `following`: the victims that the same step chose after this one. */
  private checkVictim(kernel: Kernel, { name: id, text }: Deed, following: readonly Deed[]): void {
    const victim = kernel.task(id) as KernelTask;
    const workload = workloadOf(victim.spec.labels);
    const left = live(kernel).filter(
      (one) => isOf(one, workload) && !isDying(one) && !one.unreachable,
    );
    if (left.length < (this.floors.get(workload) ?? Infinity))
      this.broken.push(`rule 2: ${text}, and ${left.length} are left`);
    const taker = takerIn(text);
    const isHeld = kernel.holds().some((one) => one.node === victim.node && one.workload === taker);
    const excluded = this.services
      .find(({ name }) => name === taker)
      ?.constraints.find(({ operator }) => operator === "UNLIKE");
    if (!isHeld || excluded?.value === victim.node)
      this.broken.push(`rule 3: ${text}, which does not wait for that node`);
    const kept = [...this.seenOf(kernel).members.values()]
      .flatMap((member) => member.keptRooms?.() ?? [])
      .filter((one) => one.node === victim.node && one.workload !== taker);
    const holds = holdsUpTo(kernel, victim.node, taker);
    // The holds of later tiers do not count, so the room that their victims free does not either.
    const ofLaterTiers = following
      .filter(
        (one) =>
          !holds.some((hold) => hold.node === victim.node && hold.workload === takerIn(one.text)),
      )
      .flatMap(({ name }) => kernel.task(name) ?? [])
      .filter(({ node }) => node === victim.node);
    const slack = less(slackOn(kernel, victim.node, true, holds), [
      ...kept.map(({ amounts }) => amounts),
      ...ofLaterTiers.map(({ spec }) => spec),
    ]);
    if (covers(slack, victim.spec)) this.broken.push(`rule 3: ${text}, but could have been spared`);
    this.checkExtra(kernel, victim, taker);
  }

  private checkLaunch(kernel: Kernel, node: string, id: string): void {
    const none = { cpus: 0, memMiB: 0 };
    if (!covers(freeOn(kernel, node), none)) this.broken.push(`rule 4: ${id} overbooks ${node}`);
    if (!covers(slackOn(kernel, node, false), none))
      this.broken.push(`rule 4: ${id} is launched in held room on ${node}`);
  }
}

function takerIn(text: string): string {
  return /preempted for '(.*)'$/.exec(text)?.[1] ?? "";
}

function live(kernel: Kernel): KernelTask[] {
  return kernel.tasks().filter(({ status }) => !isTerminal(status.state));
}

function isOf({ spec }: KernelTask, workload: string): boolean {
  return workloadOf(spec.labels) === workload;
}

function freeOn(kernel: Kernel, node: string): Amounts {
  const there = live(kernel).filter((one) => one.node === node);
  return beside(
    kernel,
    node,
    there.map(({ spec }) => spec),
  );
}

function isDying({ kill, status }: KernelTask): boolean {
  return kill !== undefined || status.state === "TASK_KILLING";
}

/** Without the holds that later tiers have got since, because those may use what a needless victim frees. */
function holdsUpTo(kernel: Kernel, node: string, taker: string): readonly Hold[] {
  const holds = kernel.holds();
  const last = holds.findLastIndex((one) => one.node === node && one.workload === taker);
  const { tier = "yielding" } = holds[last] ?? {};
  return holds.filter((one, index) => index <= last || compareTiers(one.tier, tier) <= 0);
}

/** What the node has left when its dying tasks have ended and all holds are served. */
function slackOn(
  kernel: Kernel,
  node: string,
  countsOffers: boolean,
  holds = kernel.holds(),
): Amounts {
  const endsSoon = (one: KernelTask): boolean =>
    isDying(one) &&
    ([one.status.reason, one.kill?.reason].includes("taken-back") ||
      (one.kill?.graceMs ?? one.spec.killGraceMs) <= usualKillGraceMs);
  const staying = live(kernel).filter((one) => one.node === node && !endsSoon(one));
  const held = holds.filter((one) => one.node === node && one.offerId === undefined);
  const offered = countsOffers ? kernel.offers().filter(({ offer }) => offer.node === node) : [];
  return beside(kernel, node, [
    ...staying.map(({ spec }) => spec),
    ...held.map(({ need }) => need),
    ...offered.map(({ offer }) => offer.resources),
  ]);
}

function beside(kernel: Kernel, node: string, used: readonly Amounts[]): Amounts {
  const { cpus = 0, memMiB = 0 } = kernel.nodes().get(node)?.info?.resources ?? {};
  return less({ cpus, memMiB }, used);
}

function less(have: Amounts, used: readonly Amounts[]): Amounts {
  return used.reduce(
    (left, one) => ({ cpus: left.cpus - one.cpus, memMiB: left.memMiB - one.memMiB }),
    have,
  );
}

function covers(have: Amounts, need: Amounts): boolean {
  return have.cpus >= need.cpus - 1e-6 && have.memMiB >= need.memMiB;
}

/**
 * The rules of docs/pool.md that concern a single decision. They are checked on what each kernel does,
 * because agents hear of a decision late or never. `pool-chaos.ts` has the rules that take time.
 */
import type { KernelEffect } from "../../src/master/kernel/events";
import { Kernel } from "../../src/master/kernel/kernel";
import type { KernelTask } from "../../src/master/kernel/state";
import type { ServiceSpec } from "../../src/model/service";
import { takenBackGraceMs } from "../../src/model/sharing/room-want";
import { isTerminal } from "../../src/model/task/task";
import { workloadOf } from "../../src/model/task/task-labels";

interface Amounts {
  readonly cpus: number;
  readonly memMiB: number;
}

export class PoolRules {
  readonly broken: string[] = [];
  private readonly original = Object.getOwnPropertyDescriptors(Kernel.prototype);

  /** `floors`: the tasks that each yielding service or job keeps. All others are firm. */
  constructor(
    private readonly floors: ReadonlyMap<string, number>,
    private readonly services: readonly ServiceSpec[],
  ) {
    const { offer, handle } = this.original;
    const look = (kernel: Kernel, effects: KernelEffect[] = []): KernelEffect[] => {
      if (effects.length > 0) this.look(kernel, effects);
      return effects;
    };
    Kernel.prototype.offer = function (...given) {
      return look(this, offer.value?.apply(this, given));
    };
    Kernel.prototype.handle = function (...given) {
      return look(this, handle.value?.apply(this, given));
    };
  }

  end(): void {
    Object.defineProperties(Kernel.prototype, this.original);
  }

  private look(kernel: Kernel, effects: readonly KernelEffect[]): void {
    for (const effect of effects) {
      if (effect.kind === "deed") this.checkVictim(kernel, effect.deed.name, effect.deed.text);
      if (effect.kind === "to-agent" && effect.message.kind === "launch")
        this.checkLaunch(kernel, effect.node, effect.message.spec.id);
    }
  }

  private checkVictim(kernel: Kernel, id: string, text: string): void {
    const victim = kernel.task(id) as KernelTask;
    const workload = workloadOf(victim.spec.labels);
    const left = live(kernel).filter(
      (one) => workloadOf(one.spec.labels) === workload && !isDying(one) && !one.unreachable,
    );
    if (left.length < (this.floors.get(workload) ?? Infinity))
      this.broken.push(`rule 2: ${text}, and ${left.length} are left`);
    const [, taker] = /taken back for '(.*)'$/.exec(text) ?? [];
    const isHeld = kernel.holds().some((one) => one.node === victim.node && one.workload === taker);
    const excluded = this.services
      .find(({ name }) => name === taker)
      ?.constraints.find(({ operator }) => operator === "UNLIKE");
    if (!isHeld || excluded?.value === victim.node)
      this.broken.push(`rule 3: ${text}, which does not wait for that node`);
    if (covers(slackOn(kernel, victim.node, true), victim.spec))
      this.broken.push(`rule 3: ${text}, but could have been spared`);
  }

  private checkLaunch(kernel: Kernel, node: string, id: string): void {
    const none = { cpus: 0, memMiB: 0 };
    const all = live(kernel).filter((one) => one.node === node);
    if (
      !covers(
        beside(
          kernel,
          node,
          all.map(({ spec }) => spec),
        ),
        none,
      )
    )
      this.broken.push(`rule 4: ${id} overbooks ${node}`);
    if (!covers(slackOn(kernel, node, false), none))
      this.broken.push(`rule 4: ${id} is launched in held room on ${node}`);
  }
}

function live(kernel: Kernel): KernelTask[] {
  return kernel.tasks().filter(({ status }) => !isTerminal(status.state));
}

function isDying({ kill, status }: KernelTask): boolean {
  return kill !== undefined || status.state === "TASK_KILLING";
}

/** What the node has left when its dying tasks have ended and all holds are served. */
function slackOn(kernel: Kernel, node: string, countsOffers: boolean): Amounts {
  const endsSoon = (one: KernelTask): boolean =>
    isDying(one) &&
    (one.status.reason === "taken-back" ||
      (one.kill?.graceMs ?? one.spec.killGraceMs) <= takenBackGraceMs);
  const staying = live(kernel).filter((one) => one.node === node && !endsSoon(one));
  const held = kernel.holds().filter((one) => one.node === node && one.offerId === undefined);
  const offered = countsOffers ? kernel.offers().filter(({ offer }) => offer.node === node) : [];
  return beside(kernel, node, [
    ...staying.map(({ spec }) => spec),
    ...held.map(({ need }) => need),
    ...offered.map(({ offer }) => offer.resources),
  ]);
}

function beside(kernel: Kernel, node: string, used: readonly Amounts[]): Amounts {
  const { cpus = 0, memMiB = 0 } = kernel.nodes().get(node)?.info?.resources ?? {};
  return used.reduce(
    (left, one) => ({ cpus: left.cpus - one.cpus, memMiB: left.memMiB - one.memMiB }),
    { cpus, memMiB },
  );
}

function covers(have: Amounts, need: Amounts): boolean {
  return have.cpus >= need.cpus - 1e-6 && have.memMiB >= need.memMiB;
}

import type { RaisedProblem } from "../../contract/index";
import { agentsOf, type Member } from "../../model/mesh/member";
import { isTerminal } from "../../model/task/task";
import type { Deed } from "../../ports/control/watch";
import type { MasterAccess, Offices } from "../../ports/master-access";
import type { ReservationRequests } from "./reservation-requests";
import type { Clock } from "../../ports/clock";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import type { FrameworkHost, Instant } from "../../ports/framework";
import { type Log, withoutRepeatedErrors } from "../../ports/log";
import type { Notifier } from "../../ports/notifier";
import type { Random } from "../../ports/random";
import type { DesiredWriter } from "./desired-writer";
import type { TermTimers } from "./term-timers";
import type { KernelEvent } from "../kernel/events";
import type { Kernel } from "../kernel/kernel";

interface Term {
  readonly kernel: Kernel;
  readonly writer: DesiredWriter;
  readonly timers: TermTimers;
  readonly reservations: ReservationRequests;
  readonly reporters: (() => readonly RaisedProblem[])[];
  now(): Instant;
  note(deed: Deed): void;
  run(framework: string, work: (at: Instant) => SchedulerCall[]): void;
}

interface World {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly notifier: Notifier;
  members(): readonly Member[];
  offices(): Offices;
  forget(node: string): Promise<void>;
}

/** The master as the built-in framework of this name sees it. */
export function hostOf(term: Term, world: World, name: string): FrameworkHost {
  const { kernel, writer } = term;
  const { clock, random } = world;
  return {
    clock,
    random,
    log: withoutRepeatedErrors(world.log.with({ framework: name }), clock),
    master: accessOf(term, world),
    agents: () => new Map(agentsOf(world.members()).map(({ name, version }) => [name, version])),
    refusals: () => kernel.refusals(name, term.now()),
    supply: () => kernel.supply(name, term.now()),
    pool: {
      isRoomComing: (want) => kernel.isRoomComing(name, want, term.now()),
      declaredSupply: (workload) => kernel.declaredSupply(name, workload, term.now()),
    },
    recovering: () => kernel.recovering,
    desired: () => writer.desired,
    unread: () => writer.unread(),
    settled: () => writer.settled(),
    commit: (changes) => writer.commit(changes),
    records: writer.records(name),
    run: (work) => term.run(name, work),
    after: (delayMs, work) =>
      term.timers.after(delayMs, () =>
        term.run(name, () => {
          work();
          return [];
        }),
      ),
    note: (deed) => term.note({ ...deed, role: name }),
    report: (problems) =>
      void term.reporters.push(() => problems().map((one) => ({ ...one, role: name }))),
    notify: (url, body) => world.notifier.post(url, body),
    readUrl: (url, headers) => world.notifier.read(url, headers),
    addressOf: (node) => agentsOf(world.members()).find((one) => one.name === node)?.mesh.address,
  };
}

function accessOf(term: Term, world: World): MasterAccess {
  const { kernel } = term;
  return {
    task: (id) => {
      const task = kernel.task(id);
      if (!task || isTerminal(task.status.state)) return undefined;
      return {
        spec: task.spec,
        status: task.status,
        node: task.node,
        isBeingKilled: task.kill !== undefined,
      };
    },
    kill: ({ spec }, reason) =>
      term.run(spec.framework, () => [{ kind: "kill", taskId: spec.id, reason, silent: true }]),
    tasksOn: (name) =>
      [...(kernel.nodes().get(name)?.tasks ?? [])]
        .filter(({ status }) => !isTerminal(status.state))
        .map(({ spec }) => spec),
    infoOf: (name) => kernel.nodes().get(name)?.info,
    isAttached: (name) => kernel.nodes().get(name)?.attached === true,
    isLost: (name) => kernel.isLost(name),
    offices: () => world.offices(),
    forget: async (node) => {
      // The world would act in a later term too.
      await term.writer.settled();
      await world.forget(node);
    },
    reserve: (node, change) => term.reservations.change(node, change),
  };
}

type Attributes = Readonly<Record<string, string>>;

/** The nodes that take new tasks, as built-in frameworks were told. */
export class OpenNodes {
  private readonly told = new Map<string, Attributes>();

  constructor(private readonly kernel: Pick<Kernel, "nodes" | "openNode">) {}

  /** Nodes that differ from what was told, after the kernel has handled the event. */
  changedBy(event: KernelEvent): [name: string, attributes: Attributes | undefined][] {
    const changed: [string, Attributes | undefined][] = [];
    for (const name of this.concernedBy(event)) {
      const attributes = this.kernel.openNode(name);
      if (JSON.stringify(attributes) === JSON.stringify(this.told.get(name))) continue;
      if (attributes) this.told.set(name, attributes);
      else this.told.delete(name);
      changed.push([name, attributes]);
    }
    return changed;
  }

  private concernedBy(event: KernelEvent): Iterable<string> {
    switch (event.kind) {
      case "attached":
        return [event.node.name];
      case "detached":
      case "member":
      case "health":
      case "drain":
      case "undrain":
      case "forget":
      case "readmitted":
        return [event.node];
      case "desired":
      case "maintenance":
        return new Set([...this.told.keys(), ...this.kernel.nodes().keys()]);
      default:
        return [];
    }
  }
}

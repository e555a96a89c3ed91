/** `covey reboot`: one machine after the other, each when the cluster is whole. */
import { errorMessage, type NodeView } from "../../contract/index";
import { UsageError } from "../usage-error";
import { handOver, takesTasks } from "../vacate";
import { drainWaits, machineFaults, nextNode, objectionFaults, workFaults } from "./decide";
import {
  isForbidden,
  listed,
  loginEveryMs,
  presentNodes,
  type Site,
  stopTasks,
  type Target,
  targetsOf,
  waitUntil,
  withoutIgnored,
} from "./site";
import { awaitSelfTest, download, install } from "./update";

export interface RebootWish {
  /** Empty: all. */
  readonly nodes: readonly string[];
  readonly ignored: readonly string[];
  /** Also the machines that an unfinished run has rebooted. */
  readonly again: boolean;
  /** Each machine upgrades its packages before its reboot, and tests itself afterwards. */
  readonly update: boolean;
  /** How long runs of jobs and tasks of frameworks may go on. */
  readonly deadlineMs: number;
}

/**
 * Instances move first, because a successor may need the node's member to get ready. A drain asks
 * members only in its last hour. At its deadline it kills them, so the command must give up sooner.
 */
const drainSteps = [
  { leaving: "instances", drainMs: 7_200_000 },
  { leaving: "members", drainMs: 3_500_000 },
] as const;
export const maxWaitMostMs = 3_000_000;

const toContinue = "Run the same command again to continue";

export async function reboot(site: Site, wish: RebootWish): Promise<void> {
  const nodes = presentNodes(await site.cluster.nodes());
  const unknown = wish.nodes.find((name) => !nodes.some((one) => one.name === name));
  if (unknown !== undefined)
    throw new UsageError(`there is no node '${unknown}': 'covey nodes' lists them`);
  const chosen =
    wish.nodes.length === 0
      ? withoutIgnored(nodes, wish.ignored)
      : nodes.filter(({ name }) => wish.nodes.includes(name));
  await new Reboot(site, wish, chosen).run(await targetsOf(site, chosen));
}

class Reboot {
  /** A node that a person has drained lacks its members before and after its reboot. */
  private readonly awaitsWork: boolean;

  constructor(
    private readonly site: Site,
    private readonly wish: RebootWish,
    private readonly chosen: readonly NodeView[],
  ) {
    this.awaitsWork = !chosen.every(isDrainedByPerson);
  }

  async run(targets: readonly Target[]): Promise<void> {
    const { site } = this;
    let due = await this.begin(targets);
    const rebooted: Target[] = [];
    for (;;) {
      const node = await this.whole(due);
      const target = due.find(({ name }) => name === node?.name);
      if (!node || !target) break;
      // The order of an interrupted run may have taken effect only now.
      if (!(await target.machine.isRebooted())) {
        await this.take(node, target);
        rebooted.push(target);
      }
      await this.test(target);
      due = due.filter((one) => one !== target);
    }
    if (due.length > 0) throw new Error(`${namesOf(due)} left the cluster. ${toContinue}`);
    await Promise.all(targets.map(({ machine }) => machine.forgetReboot()));
    site.tell(
      rebooted.length > 0
        ? `rebooted ${namesOf(rebooted)}`
        : `this run has rebooted no machine, and has ended the unfinished one. To reboot now, run 'covey reboot ${targets.map(({ name }) => name).join(" ")}'`,
    );
  }

  /** Resolves to the machines that are due, once the user has agreed. */
  private async begin(targets: readonly Target[]): Promise<Target[]> {
    const { site, wish } = this;
    const done = wish.again ? [] : targets.filter(({ wasRebooted }) => wasRebooted);
    const due = targets.filter((one) => !done.includes(one));
    if (done.length > 0)
      site.tell(`an unfinished run has rebooted ${namesOf(done)}; --again reboots them too`);
    else await this.refuseUnlessWhole(due);
    const deed = wish.update ? "Upgrade and reboot" : "Reboot";
    if (due.length > 0) await site.confirm(`${deed} ${namesOf(due)}, one at a time?`);
    for (const { machine } of wish.again ? targets : []) await machine.forgetReboot();
    // The unfinished run may have ended before its test, or because of it.
    for (const target of done) await this.test(target);
    return due;
  }

  private async test({ name }: Target): Promise<void> {
    const { update, ignored } = this.wish;
    if (update && !ignored.includes(name)) await awaitSelfTest(this.site, name);
  }

  private async refuseUnlessWhole(due: readonly Target[]): Promise<void> {
    const next = nextNode(
      this.chosen,
      due.map(({ name }) => name),
    );
    const faults = await this.faults(next, this.awaitsWork && !next?.untilRestart);
    if (faults.length === 0) return;
    throw new Error(
      `nothing was changed, because the cluster is not whole:${listed(faults)}\nMend that, or accept it with --ignore NAME`,
    );
  }

  /** Waits until the cluster can do without a node, and resolves to the next one. */
  private async whole(due: readonly Target[]): Promise<NodeView | undefined> {
    const { site } = this;
    let next: NodeView | undefined;
    await waitUntil(site, "the cluster to be whole", async () => {
      next = nextNode(
        await site.cluster.nodes(),
        due.map(({ name }) => name),
      );
      return this.faults(next, this.awaitsWork && !next?.draining);
    }).catch(rethrowWith(`No further machine was touched. ${toContinue}`));
    return next;
  }

  /** The cheap questions come first, and members are asked only while all are ready. */
  private async faults(next: NodeView | undefined, withWork: boolean): Promise<string[]> {
    const { cluster } = this.site;
    const { ignored } = this.wish;
    const [nodes, problems] = [presentNodes(await cluster.nodes()), await cluster.problems()];
    const steps = [
      () => Promise.resolve(machineFaults({ nodes, problems }, next?.name, ignored)),
      () => this.consulFaults(nodes),
      async () =>
        workFaults(
          { services: await cluster.services(), volumes: await cluster.volumes() },
          ignored,
        ),
      async () => objectionFaults(await cluster.objections(), ignored),
    ];
    for (const step of withWork ? steps : steps.slice(0, 2)) {
      const faults = await step();
      if (faults.length > 0) return faults;
    }
    return [];
  }

  private async consulFaults(nodes: readonly NodeView[]): Promise<string[]> {
    const voters = nodes.filter(({ voter }) => voter);
    const faults = voters.map(async ({ name }) => {
      const fault = await this.site.consulFaultOf(name).catch(errorMessage);
      return fault === undefined ? [] : `node '${name}': ${fault}`;
    });
    return (await Promise.all(faults)).flat();
  }

  private async take(node: NodeView, target: Target): Promise<void> {
    const { site, wish } = this;
    const { name, machine } = target;
    if (wish.update) {
      await download(site, target).catch(rethrowWith(`${name} was not drained. ${toContinue}`));
      // The download may have taken long.
      await this.whole([target]);
    }
    try {
      site.tell(`${name}: draining`);
      await this.drain(node);
      await stopTasks(site, [name], "reboot");
      if (wish.update) await install(site, target);
      await site.pause(0);
      site.tell(`${name}: rebooting`);
      await machine.goDown("reboot");
    } catch (error) {
      if (isForbidden(error)) rethrowWith(`Nothing was changed on ${name}`)(error);
      rethrowWith(`${name} was not rebooted, and ${await this.giveBack(node)}. ${toContinue}`)(
        error,
      );
    }
    const booted = async (): Promise<string[]> =>
      (await machine.isRebooted()) ? [] : ["it has not gone down yet"];
    await waitUntil(site, `${name} to boot`, booted, loginEveryMs).catch(
      rethrowWith(
        `No further machine was touched. Look at the console of ${name}; its members wait an hour longer than their replaceAfter. If it is lost, run 'covey forget ${name}'. ${toContinue}`,
      ),
    );
    site.tell(`${name}: booted`);
  }

  private async drain(node: NodeView): Promise<void> {
    const { site, wish } = this;
    const { cluster } = site;
    const { name } = node;
    const others = (await cluster.nodes()).filter((one) => one.name !== name);
    // Without another node nothing can move, and a drain would stop members before their users.
    if (!others.some(takesTasks)) return;
    if (node.master) await handOver(cluster, site.patiently());
    for (const { leaving, drainMs } of drainSteps) {
      if (!isDrainedByPerson(node))
        await cluster.drain(name, drainMs, { ...site.patiently(), untilRestart: true });
      const dueMs = site.nowMs() + wish.deadlineMs;
      await waitUntil(site, `the ${leaving} to leave ${name}`, async () =>
        drainWaits(
          { tasks: await cluster.tasks(), services: await cluster.services() },
          { node: name, leaving, ignored: wish.ignored, isOverdue: site.nowMs() >= dueMs },
        ),
      );
    }
  }

  /** Resolves to the state in which the node is left. */
  private async giveBack({ name }: NodeView): Promise<string> {
    const { site } = this;
    const { cluster } = site;
    try {
      await cluster.cancelShutdown(site.patiently());
      const node = (await cluster.nodes(site.patiently())).find((one) => one.name === name);
      if (node && isDrainedByPerson(node)) return "stays drained";
      await cluster.undrain(name, site.patiently());
      return "takes tasks again";
    } catch {
      return `takes no tasks until 'covey undrain ${name}'`;
    }
  }
}

function isDrainedByPerson({ draining, untilRestart }: NodeView): boolean {
  return draining && !untilRestart;
}

function namesOf(targets: readonly Target[]): string {
  return targets.map(({ name }) => name).join(", ");
}

function rethrowWith(wayOut: string): (cause: unknown) => never {
  return (cause) => {
    throw new Error(`${errorMessage(cause)}\n${wayOut}`, { cause });
  };
}

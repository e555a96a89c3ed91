import { errorMessage } from "../../model/error-message";
import { clusterNetwork } from "../../model/node/cluster-network";
import type { Isolation, NetworkView, NodeSubnet } from "../../model/node/cluster-network";
import { contains } from "../../model/node/ipv4-block";
import { rangesIn } from "../../model/node/subnet-holders";
import { sharedRuns } from "../../model/shared-runs";
import { isTerminal, type TaskRecord, type TaskSpec } from "../../model/task/task";
import { addressOwnerOf } from "../../model/task/task-network";
import { every, sleep, type Timer } from "../../ports/clock";
import { ContainerError } from "../../ports/containers";
import type { NetworkMachine, NetworkPlace, TaskAddresses } from "../../ports/network";
import { AddressBook } from "./address-book";
import { OwnSubnet, type SubnetWorld } from "./own-subnet";

const checkEveryMs = 5000;
/** A deploy that switches the network on restarts the agents one by one, and may switch encryption on too. */
const startPatienceMs = 120_000;
const lookEveryMs = 250;

export interface NetworkWorld extends SubnetWorld {
  readonly machine: NetworkMachine;
  /** undefined: the node has not found its containers yet. */
  readonly tasks: () => readonly TaskRecord[] | undefined;
  readonly failTask: (taskId: string, message: string) => void;
  /** The node's subnet, its `place` or the address of a task has changed. */
  readonly changed: () => void;
}

export interface NetworkOptions {
  readonly node: string;
  /** undefined: the node keeps its subnet only for as long as a task needs it. */
  readonly wanted: { readonly range: string; readonly isolation: Isolation } | undefined;
}

/**
 * Keeps the node's part of the cluster network: its subnet, Docker's network for it, and the
 * addresses of its tasks. A node without one runs no timer and never touches the machine.
 */
export class ClusterNetwork implements TaskAddresses {
  private readonly own: OwnSubnet;
  private readonly book: AddressBook;
  /** The JSON of the machine's settings, and of the facts that `changed` has announced. */
  private readonly last = { set: "", told: "" };
  private isRepairDue = false;
  private fault: string | undefined;
  private timer: Timer | undefined;

  /** Resolves after a step that began after the call. Never rejects. */
  readonly update = sharedRuns(async () => {
    if (!this.timer) return;
    const fault = await this.step().then(() => undefined, errorMessage);
    if (fault !== undefined && fault !== this.fault)
      this.world.log.error("the cluster network cannot be set up", { why: fault });
    this.fault = fault;
    this.tell();
  });

  constructor(
    private readonly world: NetworkWorld,
    private readonly options: NetworkOptions,
  ) {
    this.own = new OwnSubnet(world, () => void this.update());
    this.book = new AddressBook(world);
  }

  get subnet(): NodeSubnet | undefined {
    return this.own.current;
  }

  /** Why no task can start on the cluster network. undefined: one can. */
  get obstacle(): string | undefined {
    return this.own.obstacle ?? this.fault ?? (this.last.set ? undefined : "its agent is starting");
  }

  start(): void {
    if (!this.options.wanted && !this.subnet) return;
    this.timer = every(this.world.clock, checkEveryMs, () => {
      this.isRepairDue = true;
      void this.update();
    });
    void this.update();
  }

  /** The machine stays as it is. */
  stop(): void {
    this.timer?.cancel();
    this.timer = undefined;
  }

  /** undefined: the node has no subnet. */
  place(): NetworkPlace | undefined {
    if (!this.subnet) return undefined;
    const { own, peers } = this.world.tunnel();
    const nodes = [{ ...own, network: this.subnet }, ...Object.values(peers)];
    return {
      subnet: this.subnet.subnet,
      ranges: rangesIn(nodes),
      nodes: nodes.map(({ address }) => address).sort(),
      isolation: this.options.wanted?.isolation ?? "off",
    };
  }

  view(): NetworkView | undefined {
    const { wanted } = this.options;
    const range = wanted?.range ?? this.subnet?.range;
    if (range === undefined) return undefined;
    const isolation = wanted?.isolation ?? "off";
    return { range, subnet: this.subnet?.subnet, isolation, isEnding: !wanted };
  }

  async assign(taskId: string, take: (address: string) => void): Promise<void> {
    const { clock } = this.world;
    const untilMs = clock.nowMs() + startPatienceMs;
    await this.update();
    for (;;) {
      const spec = this.liveTasks()?.find(({ id }) => id === taskId);
      if (!spec) return;
      if (!this.timer)
        throw this.refusal(
          "it has none. Set 'network' on the cluster and deploy its nodes again, or set 'network: \"bridge\"' on the service or job",
        );
      const { obstacle, subnet } = this;
      if (obstacle === undefined && subnet) {
        this.give(spec, subnet.subnet, take);
        return;
      }
      if (clock.nowMs() >= untilMs) throw this.refusal(obstacle ?? "");
      await sleep(clock, lookEveryMs);
    }
  }

  private give(spec: TaskSpec, subnet: string, take: (address: string) => void): void {
    const address = this.book.take(subnet, addressOwnerOf(spec), this.heldAddresses());
    if (address === undefined)
      throw this.refusal(`its tasks have all addresses of ${subnet}. Add a node`);
    take(address);
    // The rules of links are set while Docker creates the container.
    this.world.changed();
  }

  private refusal(why: string): ContainerError {
    const { node } = this.options;
    return new ContainerError(
      "refused",
      `node '${node}' cannot start a task on the cluster network: ${why}`,
    );
  }

  private async step(): Promise<void> {
    const { wanted } = this.options;
    this.own.follow(wanted?.range);
    // The peers learn of a new subnet while Docker makes its network.
    this.tell();
    const { subnet } = this.subnet ?? {};
    const tasks = this.liveTasks()?.filter(({ network }) => network === "cluster");
    if (subnet === undefined || tasks === undefined) return;
    if (!wanted && tasks.length === 0) return this.switchOff();
    this.book.note(this.heldAddresses());
    this.failUnplugged(subnet);
    await this.setMachine(
      subnet,
      tasks.every(({ address }) => address === undefined),
    );
  }

  /** Docker can make its network again only when no container is on it. */
  private failUnplugged(subnet: string): void {
    const { machine, failTask } = this.world;
    const hasBridge = machine.hasBridge();
    for (const { spec, status } of this.world.tasks() ?? []) {
      const { id, address } = spec;
      if (address === undefined || isTerminal(status.state)) continue;
      if (!contains(subnet, address))
        failTask(id, `its address ${address} is not in ${subnet}, the new subnet of its node`);
      else if (!hasBridge && status.state === "TASK_RUNNING")
        failTask(id, `somebody has deleted the bridge ${clusterNetwork.bridge} of its node`);
    }
  }

  private async setMachine(subnet: string, isUnused: boolean): Promise<void> {
    const { machine, tunnel } = this.world;
    const { mtu } = tunnel();
    const text = JSON.stringify([subnet, mtu]);
    if (text === this.last.set && !this.isRepairDue && machine.isSet()) return;
    this.isRepairDue = false;
    await machine.set({ subnet, mtu, isUnused }).catch((error: unknown) => {
      this.isRepairDue = true;
      throw error;
    });
    this.last.set = text;
  }

  private async switchOff(): Promise<void> {
    await this.world.machine.remove();
    this.own.giveUp();
    this.stop();
    this.world.log.info("the cluster network is switched off: removed its bridge and its rules");
  }

  private tell(): void {
    const text = JSON.stringify([this.subnet, this.place()]);
    if (text === this.last.told) return;
    this.last.told = text;
    this.world.changed();
  }

  private liveTasks(): TaskSpec[] | undefined {
    return this.world
      .tasks()
      ?.filter(({ status }) => !isTerminal(status.state))
      .map(({ spec }) => spec);
  }

  /** The container of a task that has just ended may still have its address. */
  private heldAddresses(): Map<string, string> {
    return new Map(
      (this.world.tasks() ?? []).flatMap(({ spec }) =>
        spec.address === undefined ? [] : [[spec.address, addressOwnerOf(spec)]],
      ),
    );
  }
}

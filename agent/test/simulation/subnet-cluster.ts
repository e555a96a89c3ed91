import { NetworkFramework } from "../../src/frameworks/network/network";
import { type DesiredState, emptyDesiredState } from "../../src/model/desired-state";
import type { SubnetClaim } from "../../src/model/node/cluster-network";
import type { TaskRecord } from "../../src/model/task/task";
import type { EncryptionWorld } from "../../src/node/encryption/encryption";
import { ClusterNetwork } from "../../src/node/network/network";
import { type Clock, sleep } from "../../src/ports/clock";
import type { FrameworkHost } from "../../src/ports/framework";
import type { NetworkMachine } from "../../src/ports/network";
import { MemoryDisk } from "../fakes/memory-disk";
import { silentLog } from "../fakes/silent-log";
import { taskSpec, taskStatus } from "../samples/specs";
import { EncryptedCluster } from "./encryption-cluster";
import type { Host } from "./encryption-host";

/** Eight subnets, so that they soon go round. */
export const range = "10.216.0.0/19";

/** The things of a machine that outlive its agent. */
export interface NetworkHost {
  readonly disk: MemoryDisk;
  tasks: TaskRecord[];
  /** The subnet of Docker's network. */
  bridge: string | undefined;
  core: ClusterNetwork | undefined;
}

/** An encrypted cluster with the real cores of the network, on its nodes and in its master. */
export class SubnetCluster extends EncryptedCluster {
  wantsNetwork = true;
  /** The master's items in the store. */
  items: NonNullable<DesiredState["items"]> = {};
  private readonly machines = new Map<Host, NetworkHost>();
  private master = this.newMaster();
  private launched = 0;

  of(host: Host): NetworkHost {
    const fresh = {
      disk: new MemoryDisk(this.clock),
      tasks: [],
      bridge: undefined,
      core: undefined,
    };
    const found = this.machines.get(host) ?? fresh;
    this.machines.set(host, found);
    return found;
  }

  /** Writes of the former master that are still under way are fenced. */
  elect(): void {
    this.master = this.newMaster();
  }

  launch(host: Host): void {
    const machine = this.of(host);
    const id = `task-${++this.launched}`;
    const status = taskStatus(id, host.name, "TASK_STAGING");
    const task = { spec: taskSpec(id, { network: "cluster" }), status };
    if (!host.process || !machine.core) return;
    machine.tasks.push(task);
    machine.core
      .assign(id, (address) => (task.spec = { ...task.spec, address }))
      .then(() => (task.status = taskStatus(id, host.name, "TASK_RUNNING")))
      .catch(() => this.end(host, id));
  }

  networkOf(host: Host, clock: Clock): Pick<EncryptionWorld, "subnet" | "stepped"> {
    const machine = this.of(host);
    // A task without a container ends with its agent.
    machine.tasks = machine.tasks.filter(({ spec }) => spec.address !== undefined);
    const core = new ClusterNetwork(
      {
        clock,
        log: silentLog,
        disk: machine.disk,
        machine: dockerOf(machine, clock),
        tunnel: () => tunnelOf(host),
        tasks: () => machine.tasks,
        failTask: (id) => void clock.after(500, () => this.end(host, id)),
        changed: () => void host.core?.update(),
        claim: (claim) => this.call(clock, () => this.claim(host, claim)),
      },
      { node: host.name, wanted: this.wantsNetwork ? { range, isolation: "off" } : undefined },
    );
    machine.core = core;
    clock.after(100, () => core.start());
    return { subnet: () => core.subnet, stepped: () => void core.update() };
  }

  private end(host: Host, id: string): void {
    this.of(host).tasks = this.of(host).tasks.filter(({ spec }) => spec.id !== id);
  }

  /** The master hears no announcements here, so that the nodes must settle each clash themselves. */
  private claim({ name }: Host, claim: SubnetClaim): Promise<string> {
    if (!this.hasMaster) return Promise.reject(new Error("no master is known"));
    return this.master.commands.claim(name, claim, {});
  }

  private newMaster(): NetworkFramework {
    const host: Partial<FrameworkHost> = {
      settled: () => Promise.resolve(),
      desired: () => ({
        ...emptyDesiredState,
        items: this.items,
        nodes: Object.fromEntries(
          this.hosts.map(({ name, address }) => [
            name,
            { name, address, voter: true, draining: false },
          ]),
        ),
      }),
      commit: async (changes) => {
        await sleep(this.clock, this.random.between(1, 200));
        if (this.master !== master) throw new Error("deposed");
        for (const change of changes)
          if (change.kind === "put-item")
            this.items = { ...this.items, [`${change.framework}/${change.name}`]: change.item };
        if (this.random.chance(this.loss)) throw new Error("the store's answer is lost");
      },
    };
    const master: NetworkFramework = new NetworkFramework(host as FrameworkHost, () => []);
    return master;
  }
}

function tunnelOf({ core, address }: Host) {
  const own = { address, stage: "off" } as const;
  return core?.tunnel() ?? { mtu: 1420, own, peers: {}, isReady: false, untold: [] };
}

/** Docker removes no network on which a container runs. */
function dockerOf(machine: NetworkHost, clock: Clock): NetworkMachine {
  const change = async (subnet: string | undefined): Promise<void> => {
    await sleep(clock, 50);
    const isUsed = machine.tasks.some(({ spec }) => spec.address !== undefined);
    if (subnet !== machine.bridge && isUsed) throw new Error("the network has active endpoints");
    machine.bridge = subnet;
  };
  return {
    hasBridge: () => machine.bridge !== undefined,
    isSet: () => machine.bridge !== undefined,
    set: ({ subnet }) => change(subnet),
    remove: () => change(undefined),
  };
}

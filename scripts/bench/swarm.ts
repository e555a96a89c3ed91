/** Docker Swarm on the engines of a lab's hosts, with which benches compare Covey. */
import { setTimeout as sleep } from "node:timers/promises";
import { listContainers, seeContainers, startedAtMs } from "../containers";
import type { Lab } from "../lab/lab";
import type { LabHost } from "../lab/lab-host";
import { demoImage } from "../paths";
import { waitFor, type Patience } from "../wait";
import { HostContainers, type Moved } from "./host-containers";

const port = 2377;
const managers = 3;
const withinMs = 120_000;

interface SwarmNode {
  readonly ID: string;
  readonly Version: { readonly Index: number };
  readonly Spec: object;
  readonly Status: { readonly State: string; readonly Addr: string };
  readonly ManagerStatus?: {
    readonly Leader?: boolean;
    readonly Reachability: string;
    readonly Addr: string;
  };
}

/**
 * The first three hosts are managers. Raft uses Docker's own times: one heartbeat a second, and an
 * election after ten to twenty seconds without one.
 */
export class Swarm {
  private constructor(
    private readonly lab: Lab,
    private readonly instances: number,
    private readonly signal: AbortSignal,
  ) {}

  /** Returns when the instances of a service run. */
  static async on(lab: Lab, instances: number, signal: AbortSignal): Promise<Swarm> {
    const swarm = new Swarm(lab, instances, signal);
    await join(lab.hosts);
    await swarm.#ready();
    // The benches write to `probe`, which starts nothing.
    for (const body of [swarm.#service("probe", 0), swarm.#service("web", instances)])
      await lab.host("h1").engine("POST", "/services/create", { body });
    await swarm.#running(lab.hosts);
    return swarm;
  }

  async leader(): Promise<LabHost> {
    const nodes = await nodesAt(this.lab.host("h1"));
    const leader = nodes.find(({ ManagerStatus }) => ManagerStatus?.Leader)?.ManagerStatus;
    const found = this.lab.hosts.find(({ address }) => `${address}:${port}` === leader?.Addr);
    if (!found) throw new Error("the Swarm has no leader");
    return found;
  }

  /**
   * Kills the leader's dockerd, and starts it again as its supervisor would.
   * @returns the milliseconds until another manager has accepted a write
   */
  async killLeader(restartAfterMs: number): Promise<number> {
    const leader = await this.leader();
    const others = this.lab.hosts.slice(0, managers).filter(({ name }) => name !== leader.name);
    await leader.shell('kill -KILL "$(cat /var/run/docker.pid)"');
    const killedAt = performance.now();
    const restarted = sleep(restartAfterMs).then(() => leader.startEngine());
    // The restart is awaited also after a failure: nothing may start while the lab is removed.
    const tookMs = await this.#writeAccepted(others)
      .then(() => performance.now() - killedAt)
      .finally(() => restarted);
    await this.#ready();
    return tookMs;
  }

  /**
   * Creates another service, and removes it again.
   * @returns the milliseconds until the last of its tasks had started, by the engine's clock
   */
  async timeDeploy(service: object, instances: number, everyMs: number): Promise<number> {
    const host = this.lab.host("h1");
    const ask = host.engine.bind(host);
    const label = "com.docker.swarm.service.name=timed";
    const body = { ...service, Name: "timed", Mode: { Replicated: { Replicas: instances } } };
    const began = Date.now();
    await ask("POST", "/services/create", { body });
    const has = async (count: number, all: boolean): Promise<boolean> =>
      (await listContainers(ask, { label, all })).length === count;
    await waitFor("Swarm's tasks to run", this.#every(everyMs), () => has(instances, false));
    const startsMs = (await seeContainers(ask, { label })).map(startedAtMs);
    await ask("DELETE", "/services/timed");
    await waitFor("Swarm's tasks to be removed", this.#every(100), () => has(0, true));
    return Math.max(...startsMs) - began;
  }

  /** Moves a host's tasks to the others, and leaves it ready for new ones. */
  async empty(host: LabHost): Promise<void> {
    await this.#setAvailability(host, "drain");
    await this.#running(this.lab.hosts.filter(({ name }) => name !== host.name));
    await this.#setAvailability(host, "active");
  }

  async #setAvailability({ name, address }: LabHost, Availability: string): Promise<void> {
    const manager = this.lab.host("h1");
    const node = (await nodesAt(manager)).find(({ Status }) => Status.Addr === address);
    if (!node) throw new Error(`${name} is not in the Swarm`);
    const body = { ...node.Spec, Availability };
    await manager.engine("POST", `/nodes/${node.ID}/update?version=${node.Version.Index}`, {
      body,
    });
  }

  /** Cuts a host's power, waits until its tasks run elsewhere, and boots it again. */
  async killHost(victim: LabHost): Promise<Moved> {
    const others = this.lab.hosts.filter(({ name }) => name !== victim.name);
    const before = await HostContainers.of(others, "com.docker.swarm.task.id");
    const killedAt = Date.now();
    await victim.silence();
    await this.#running(others);
    const moved = await before.since(killedAt);
    await victim.kill();
    await this.lab.boot(victim.name, this.signal);
    await this.#ready();
    return moved;
  }

  /** Writes to all these managers until one accepts, which means that a majority has the write. */
  async #writeAccepted(hosts: readonly LabHost[]): Promise<void> {
    const done = new AbortController();
    const signal = AbortSignal.any([done.signal, this.signal]);
    const options = { what: "a write to be accepted", deadlineMs: withinMs, everyMs: 10, signal };
    try {
      await Promise.any(hosts.map((host) => waitFor(options, () => write(host, signal))));
    } catch (error) {
      throw error instanceof AggregateError ? error.errors[0] : error;
    } finally {
      done.abort();
    }
  }

  /** Waits until every manager answers, and reports all nodes as ready. */
  async #ready(): Promise<void> {
    const { hosts } = this.lab;
    await waitFor("all of the Swarm to be ready", this.#every(100), async () => {
      const views = await Promise.all(hosts.slice(0, managers).map(nodesAt));
      return views.every((nodes) => nodes.length === hosts.length && nodes.every(isReady));
    });
  }

  async #running(hosts: readonly LabHost[]): Promise<void> {
    const label = "com.docker.swarm.service.name=web";
    await waitFor(`${this.instances} of Swarm's tasks to run`, this.#every(100), async () => {
      const lists = hosts.map((host) => listContainers(host.engine.bind(host), { label }));
      return (await Promise.all(lists)).flat().length === this.instances;
    });
  }

  #every(everyMs: number): Patience {
    return { deadlineMs: withinMs, everyMs, signal: this.signal };
  }

  /** Like the example's service: on the containers' bridge, each with a port of the host. */
  #service(name: string, instances: number): object {
    return {
      Name: name,
      TaskTemplate: {
        ContainerSpec: { Image: `${this.lab.state.registry}/${demoImage}`, Init: true },
        Resources: { Limits: { NanoCPUs: 1e8, MemoryBytes: 32 * 1024 * 1024 } },
      },
      Mode: { Replicated: { Replicas: instances } },
      EndpointSpec: { Ports: [{ Protocol: "tcp", TargetPort: 80, PublishMode: "host" }] },
    };
  }
}

/** Hosts join one by one, because each new manager changes the majority that accepts the next. */
async function join([first, ...others]: readonly LabHost[]): Promise<void> {
  if (!first) return;
  const addresses = ({ address }: LabHost): Record<string, string> => ({
    ListenAddr: `${address}:${port}`,
    AdvertiseAddr: address,
  });
  await first.engine("POST", "/swarm/init", { body: { ...addresses(first), Spec: {} } });
  const { JoinTokens } = (await first.engine("GET", "/swarm")) as {
    readonly JoinTokens: { readonly Manager: string; readonly Worker: string };
  };
  for (const [index, host] of others.entries()) {
    const JoinToken = index + 1 < managers ? JoinTokens.Manager : JoinTokens.Worker;
    const how = { JoinToken, RemoteAddrs: [`${first.address}:${port}`] };
    await host.engine("POST", "/swarm/join", { body: { ...addresses(host), ...how } });
  }
}

async function nodesAt(manager: LabHost): Promise<readonly SwarmNode[]> {
  return (await manager.engine("GET", "/nodes")) as readonly SwarmNode[];
}

function isReady({ Status, ManagerStatus }: SwarmNode): boolean {
  return Status.State === "ready" && (ManagerStatus?.Reachability ?? "reachable") === "reachable";
}

/** The manager forwards both the read and the write, so without a leader there is no answer. */
async function write(manager: LabHost, signal: AbortSignal): Promise<true> {
  const { Spec, Version } = (await manager.engine("GET", "/services/probe", { signal })) as {
    readonly Spec: object;
    readonly Version: { readonly Index: number };
  };
  const body = { ...Spec, Labels: { version: String(Version.Index) } };
  await manager.engine("POST", `/services/probe/update?version=${Version.Index}`, { body, signal });
  return true;
}

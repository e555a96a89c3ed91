import type { Lab } from "../lab/lab";
import type { LabHost } from "../lab/lab-host";
import { findAgents, findSupervisors, startAgents } from "../lab/agents";
import { waitFor } from "../wait";
import type { Fault } from "./fault";

const restartedWithinMs = 30_000;
/** Time for a supervisor to start a host's agent again. */
const startsItselfWithinMs = 3000;

/**
 * Commands that print process ids on a host: of Consul, the agent and the supervisor. The patterns
 * do not match the searching shell.
 */
const find = {
  consul: "pgrep -f '^[^ ]*consul agent -config-file='",
  agent: findAgents,
  supervisor: findSupervisors,
} as const;

/** Applies faults to a lab's hosts and heals them. */
export class Executor {
  /** Hosts whose engine was stopped. */
  readonly #withoutEngine = new Set<string>();
  /** Hosts whose disk was filled. */
  readonly #full = new Set<string>();

  constructor(
    readonly lab: Lab,
    readonly signal: AbortSignal,
  ) {}

  async begin({ kind, hosts }: Fault): Promise<void> {
    if (kind === "cut") this.lab.cut(hosts);
    else if (kind === "cut in") this.lab.cut(hosts, "in");
    else if (kind === "cut out") this.lab.cut(hosts, "out");
    else await each(hosts, (name) => this.#harm(kind, this.lab.host(name)));
  }

  async end({ kind, hosts }: Fault): Promise<void> {
    if (kind === "cut" || kind === "cut in" || kind === "cut out") this.lab.heal(hosts);
    else await each(hosts, (name) => this.#mend(name));
  }

  /** Heals all faults. */
  async endAll(): Promise<void> {
    await each(
      this.lab.hosts.map(({ name }) => name),
      (name) => this.#mend(name),
    );
    this.lab.heal();
  }

  #harm(kind: Exclude<Fault["kind"], `cut${string}`>, host: LabHost): Promise<unknown> {
    switch (kind) {
      case "power cut":
        return host.kill();
      case "freeze":
        return host.freeze();
      case "dockerd restart":
        this.#withoutEngine.add(host.name);
        return host.stopEngine();
      case "full disk":
        this.#full.add(host.name);
        return host.fillDisk();
      case "consul kill":
        return killOne(host, "consul");
      case "agent kill":
        return killOne(host, "agent");
    }
  }

  async #mend(name: string): Promise<void> {
    const host = this.lab.host(name);
    if (!host.isUp) await this.#boot(host);
    if (host.processes.isFrozen()) host.thaw();
    if (this.#full.delete(name)) await host.freeDisk();
    if (this.#withoutEngine.delete(name)) await host.startEngine();
  }

  async #boot(host: LabHost): Promise<void> {
    await this.lab.boot(host.name, this.signal);
    const runs = async (): Promise<true | undefined> =>
      (await host.exec(["sh", "-c", find.supervisor])).code === 0 ? true : undefined;
    const options = { what: `the agent of ${host.name}`, everyMs: 200, signal: this.signal };
    try {
      await waitFor({ ...options, deadlineMs: startsItselfWithinMs }, runs);
    } catch {
      this.signal.throwIfAborted();
      await host.shell(startAgents());
      await waitFor({ ...options, deadlineMs: restartedWithinMs }, runs);
    }
  }
}

/** Waits for the process if the supervisor is just restarting it. */
async function killOne(host: LabHost, which: "agent" | "consul"): Promise<void> {
  const options = { what: `${which} of ${host.name}`, deadlineMs: restartedWithinMs, everyMs: 200 };
  await waitFor(options, async () => {
    const { code } = await host.exec(["sh", "-c", `pids=$(${find[which]}) && kill -KILL $pids`]);
    return code === 0;
  });
}

async function each<T>(all: readonly T[], act: (one: T) => Promise<unknown>): Promise<void> {
  await Promise.all(all.map(act));
}

import { serverName, SshConnections } from "../client";
import type { Connection, Operation } from "./connection";
import { LocalConnection } from "./local";
import { Semaphore } from "./semaphore";
import type { Shell } from "./shell/shell";
import { ShellConnection } from "./shell/shell-connection";
import { SshMachine } from "./ssh/ssh-machine";
import { SshShell } from "./ssh/ssh-shell";
import type { SshTarget } from "./ssh/ssh-target";

/** A node's machine, and how to reach it. */
export type NodeTarget =
  { readonly kind: "local" } | { readonly kind: "ssh"; readonly ssh: SshTarget };

interface MachineLimits {
  /** How many machines, and as many containers, the provider works on at once. The others wait. */
  readonly machinesMax: number;
  /** How long an unused connection is kept for the next operation. */
  readonly idleMs: number;
}

const defaultMachineLimits: MachineLimits = { machinesMax: 10, idleMs: 30_000 };

interface Open {
  readonly machine: SshMachine;
  /** Resolves when the machine may be dialled. */
  readonly turn: Promise<void>;
  users: number;
  idle?: NodeJS.Timeout;
}

/** The machines this process is connected to: one connection each, shared by all operations. */
export class Machines {
  /** Tunnels to the API use them too. */
  readonly connections = new SshConnections();
  readonly #slots: Semaphore;
  /**
   * Separate from the machines' slots: containers that wait for a connection to their engine must
   * not block its slot.
   */
  readonly #containers: Semaphore;
  readonly #open = new Map<string, Open>();

  constructor(private readonly limits = defaultMachineLimits) {
    this.#slots = new Semaphore(limits.machinesMax);
    this.#containers = new Semaphore(limits.machinesMax);
  }

  /**
   * Gives `act` a connection to the machine, valid until `act` ends. The first step of `act` dials.
   */
  async use<T>(
    target: NodeTarget,
    operation: Operation,
    act: (connection: Connection) => Promise<T>,
  ): Promise<T> {
    if (target.kind === "local") return act(new LocalConnection());
    return this.useShell(target.ssh, operation, (shell) => act(new ShellConnection(shell)));
  }

  /** Gives `act` only the machine's shell, for example for a stream to a Docker engine. */
  async useShell<T>(
    target: SshTarget,
    operation: Operation,
    act: (shell: Shell) => Promise<T>,
  ): Promise<T> {
    const name = `${serverName(target)} ${target.sudo}`;
    const open = await this.#enter(name, target, operation);
    try {
      return await act(new SshShell(open.machine, operation));
    } finally {
      this.#leave(name, open);
    }
  }

  /** Runs work on a machine that is a container, as soon as there is a free slot. */
  async inContainer<T>(operation: Operation, act: () => Promise<T>): Promise<T> {
    if (this.#containers.isExhausted)
      operation.info(`waiting, because ${this.limits.machinesMax} other containers are in work`);
    return this.#containers.run(act, operation.signal);
  }

  /** Closes all connections. */
  close(): Promise<void> {
    for (const [name, open] of this.#open) this.#end(name, open);
    this.connections.close();
    return Promise.resolve();
  }

  async #enter(name: string, target: SshTarget, operation: Operation): Promise<Open> {
    let open = this.#open.get(name);
    if (!open) {
      const turn = this.#takeSlot(target, operation);
      const machine = new SshMachine(target, this.connections.to(target));
      this.#open.set(name, (open = { machine, turn, users: 0 }));
    }
    clearTimeout(open.idle);
    open.users++;
    try {
      await open.turn;
    } catch (error) {
      // It never had a slot that it could give back.
      if (this.#open.get(name) === open) this.#open.delete(name);
      throw error;
    }
    return open;
  }

  async #takeSlot(target: SshTarget, operation: Operation): Promise<void> {
    if (this.#slots.isExhausted) {
      const unused = [...this.#open].find(([, { users }]) => users === 0);
      if (unused) this.#end(...unused);
      else
        operation.info(
          `${target.host}: waiting, because ${this.limits.machinesMax} other machines are in work`,
        );
    }
    await this.#slots.acquire(operation.signal);
  }

  #leave(name: string, open: Open): void {
    if (--open.users > 0) return;
    if (this.#slots.waiting > 0) {
      this.#end(name, open);
      return;
    }
    open.idle = setTimeout(() => this.#end(name, open), this.limits.idleMs);
    // An idle connection must not keep the provider running.
    open.idle.unref();
  }

  #end(name: string, open: Open): void {
    clearTimeout(open.idle);
    if (this.#open.get(name) !== open) return;
    this.#open.delete(name);
    this.#slots.release();
    const { connection } = open.machine;
    open.machine.endShells();
    const isUsed = [...this.#open.values()].some((one) => one.machine.connection === connection);
    if (!isUsed && !connection.isShared) connection.close();
  }
}

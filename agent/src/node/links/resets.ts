import type { MemberRecord, MemberStatus } from "../../model/mesh/member";
import { isTerminal, type TaskRecord, type TaskSpec } from "../../model/task/task";
import type { Clock, Timer } from "../../ports/clock";
import type { LedConnection } from "../../ports/connections";
import type { LinkPlace } from "./rules";
import { type ConnectionsWorld, TaskConnections } from "./task-connections";

/** Nodes that die within this time share one search. */
const togetherMs = 100;
const searchEveryMs = 5000;
/** The catalog may name a dead node's tasks for two minutes, and clients connect to them so long. */
const watchForMs = 180_000;
/** TCP tries to connect after 0, 1 and 3 seconds. */
const silentForMs = { api: 1200, tasks: 3200 };
const mostPortsAsked = 8;

export interface ResetsWorld extends ConnectionsWorld {
  readonly clock: Clock;
  /** undefined: the node has not found its containers yet. */
  readonly tasks: () => readonly TaskRecord[] | undefined;
}

interface DeadNode {
  readonly apiPort: number;
  /** undefined: this agent has heard no verdict. The mesh just does not have the address. */
  readonly sinceMs: number | undefined;
  isBeingAsked?: boolean;
  hasAnswered?: boolean;
}

/**
 * Resets the connections of links and load balancers to a node that the mesh has declared dead, if
 * its machine is silent too. A machine without power closes no connection, so a client would wait
 * for a quarter of an hour, or for ever if it only listens.
 */
export class Resets {
  private readonly connections: TaskConnections;
  /** Both by address. */
  private readonly dead = new Map<string, DeadNode>();
  private readonly living = new Set<string>();
  private next: { readonly atMs: number; readonly timer: Timer } | undefined;
  private stopped = false;

  constructor(
    private readonly world: ResetsWorld,
    private readonly place: LinkPlace & { readonly apiPort: number },
  ) {
    this.connections = new TaskConnections(world, place);
    this.living.add(place.address);
  }

  /** The pause lets the agent join the mesh. */
  start(): void {
    this.world.clock.after(searchEveryMs, () => void this.catchUp());
  }

  stop(): void {
    this.stopped = true;
    this.next?.timer.cancel();
    this.dead.clear();
  }

  seen(member: Pick<MemberRecord, "mesh" | "apiPort">, status: MemberStatus): void {
    const { address } = member.mesh;
    if (status === "alive" || status === "suspect") {
      this.living.add(address);
      this.dead.delete(address);
    } else if (address !== this.place.address) {
      this.living.delete(address);
      this.watch(address, { apiPort: member.apiPort, sinceMs: this.world.clock.nowMs() });
    }
  }

  /** A node may have died while no agent ran here, and the mesh does not repeat old verdicts. */
  private async catchUp(): Promise<void> {
    if (this.stopped) return;
    const tasks = this.tasks();
    if (tasks === undefined) {
      this.start();
      return;
    }
    const found = await this.connections.find(tasks, undefined);
    for (const address of found.map((one) => this.connections.nodeOf(one)))
      if (!this.living.has(address))
        this.watch(address, { apiPort: this.place.apiPort, sinceMs: undefined });
  }

  private watch(address: string, node: DeadNode): void {
    if (this.stopped || this.dead.get(address)?.sinceMs !== undefined) return;
    if (this.dead.size === 0) this.connections.forgetFaults();
    this.dead.set(address, node);
    this.searchWithin(togetherMs);
  }

  private searchWithin(delayMs: number): void {
    const { clock } = this.world;
    const atMs = clock.nowMs() + delayMs;
    if (this.dead.size === 0 || (this.next && this.next.atMs <= atMs)) return;
    this.next?.timer.cancel();
    const timer = clock.after(delayMs, () => {
      this.next = undefined;
      void this.search().then(() => this.searchWithin(searchEveryMs));
    });
    this.next = { atMs, timer };
  }

  private async search(): Promise<void> {
    const tasks = this.tasks();
    const nodes = new Map([...this.dead].filter(([, node]) => node.isBeingAsked !== true));
    if (tasks === undefined || nodes.size === 0) return;
    const found = await this.connections.find(tasks, [...nodes.keys()]);
    for (const [address, node] of nodes) {
      const own = found.filter((one) => this.connections.nodeOf(one) === address);
      if (node.isBeingAsked !== true) void this.settle(address, node, own);
    }
  }

  private async settle(
    address: string,
    node: DeadNode,
    found: readonly LedConnection[],
  ): Promise<void> {
    const { log, clock } = this.world;
    node.isBeingAsked = true;
    const answers = found.length > 0 && !(await this.isSilent(address, node, found));
    node.isBeingAsked = false;
    if (this.dead.get(address) !== node) return;
    if (answers && node.hasAnswered !== true)
      log.info("keeps the connections to a dead node, whose machine answers", { address });
    node.hasAnswered = answers;
    // A machine that answers may lose its power later, and no second verdict would come.
    const { sinceMs } = node;
    if (sinceMs === undefined || (!answers && clock.nowMs() - sinceMs >= watchForMs))
      this.dead.delete(address);
    if (answers || found.length === 0) return;
    const count = await this.connections.reset(this.tasks() ?? [], address);
    if (count > 0) log.info("reset the connections to a dead node", { address, count });
  }

  /**
   * A firewall may hide the agent and still pass the tasks' packets. Their ports are asked last,
   * because servers such as MySQL block a client after many connections without a login.
   */
  private async isSilent(
    address: string,
    { apiPort }: DeadNode,
    found: readonly LedConnection[],
  ): Promise<boolean> {
    const { connections } = this.world;
    if (!(await connections.isSilent({ address, port: apiPort }, silentForMs.api))) return false;
    const ends = new Map(found.map(({ peer }) => [`${peer.address}:${peer.port}`, peer]));
    const asked = [...ends.values()]
      .slice(0, mostPortsAsked)
      .map((end) => connections.isSilent(end, silentForMs.tasks));
    return (await Promise.all(asked)).every(Boolean);
  }

  private tasks(): TaskSpec[] | undefined {
    return this.world
      .tasks()
      ?.filter(({ status }) => !isTerminal(status.state))
      .map(({ spec }) => spec);
  }
}

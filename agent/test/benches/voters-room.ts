import {
  type PersistedVote,
  Election,
  type ElectionEffect,
} from "../../src/cluster/election/election";

export const timing = { heartbeatMs: 100, timeoutMinMs: 700, timeoutMaxMs: 1400, leaseMs: 600 };
export const fresh: PersistedVote = { term: 0, votedFor: undefined };
/** The default founding voters of a room. */
export const abc = ["a", "b", "c"];

/**
 * A few nodes on a perfect network without delay. A node outside `reached` neither sends nor
 * receives.
 */
export class Room {
  readonly nodes = new Map<string, Election>();
  readonly disks = new Map<string, PersistedVote>();
  /** Nodes that die after they have written their next vote and before they answer. */
  readonly diesWriting = new Set<string>();
  reached: ReadonlySet<string>;
  nowMs = 0;

  constructor(
    names: readonly string[],
    readonly voters = abc,
  ) {
    this.reached = new Set(names);
    for (const name of names) this.start(name);
  }

  start(name: string): void {
    const vote = this.disks.get(name) ?? fresh;
    const election = new Election(
      { ...timing, voters: this.voters, self: name },
      vote,
      () => this.nodes.size / 10,
      this.nowMs,
    );
    this.nodes.set(name, election);
  }

  node(name: string): Election {
    const found = this.nodes.get(name);
    if (!found) throw new Error(`${name} is dead`);
    return found;
  }

  stop(...names: readonly string[]): void {
    for (const name of names) this.nodes.delete(name);
  }

  cutOff(...names: readonly string[]): void {
    this.reached = new Set([...this.nodes.keys()].filter((one) => !names.includes(one)));
  }

  acting(): string[] {
    return [...this.nodes].filter(([, one]) => one.mayAct(this.nowMs)).map(([name]) => name);
  }

  advance(ms: number): void {
    for (const untilMs = this.nowMs + ms; this.nowMs < untilMs; this.nowMs += 10)
      for (const [name, one] of [...this.nodes])
        if (one.deadlineMs() <= this.nowMs) this.perform(name, one.tick(this.nowMs));
    expect(this.acting().length).toBeLessThanOrEqual(1);
  }

  /** Repeats the request until it is done, as the master does. */
  change(master: string, voters: readonly string[], limitMs = 10_000): void {
    for (let tookMs = 0; tookMs < limitMs; tookMs += 100) {
      if (this.propose(master, voters) === undefined) return;
      this.advance(100);
    }
    throw new Error(`${voters.join()} are not the voters after ${limitMs} ms`);
  }

  propose(master: string, voters: readonly string[]): string | undefined {
    const one = this.node(master);
    one.prepare(voters.find((voter) => !one.electorate.voters.includes(voter)));
    const { effects, waits } = one.propose(voters, this.nowMs);
    this.perform(master, effects);
    return waits;
  }

  recover(told: string, voters: readonly string[]): void {
    this.perform(told, this.node(told).recover(voters, 5, this.nowMs));
  }

  private perform(from: string, effects: readonly ElectionEffect[]): void {
    for (const effect of effects) {
      if (effect.kind === "persist") this.disks.set(from, effect.vote);
      if (effect.kind === "persist" && this.diesWriting.delete(from)) {
        this.nodes.delete(from);
        return;
      }
      const to = effect.kind === "send" ? this.nodes.get(effect.to) : undefined;
      const apart = effect.kind === "send" && !this.connected(from, effect.to);
      if (effect.kind === "send" && to && !apart)
        this.perform(effect.to, to.receive(from, effect.message, this.nowMs));
    }
  }

  /** Nodes that are cut off can still reach each other. */
  private connected(a: string, b: string): boolean {
    return this.reached.has(a) === this.reached.has(b);
  }
}

export function roomWithMaster(
  names: readonly string[],
  voters = abc,
): { room: Room; master: string } {
  const room = new Room(names, voters);
  room.advance(3000);
  const [master] = room.acting();
  if (master === undefined) throw new Error("no master");
  return { room, master };
}

export function others(of: readonly string[], ...not: readonly string[]): string[] {
  return of.filter((name) => !not.includes(name));
}

import type { Member } from "../../model/mesh/member";
import { Semaphore } from "../../model/semaphore";
import { type Clock, withinMs } from "../../ports/clock";

type CallTable<Calls> = Record<keyof Calls, [request: unknown, answer: unknown]>;

/** Calls the node of this name. */
export type Ask<Calls extends CallTable<Calls>> = <Call extends keyof Calls>(
  node: string,
  call: Call,
  request: Calls[Call][0],
) => Promise<Calls[Call][1]>;

/** `from`: the node that asks. */
export type Answers<Calls extends CallTable<Calls>> = {
  readonly [Call in keyof Calls]: (
    request: Calls[Call][0],
    from: string,
  ) => Promise<Calls[Call][1]>;
};

export interface NeighboursWorld {
  readonly self: string;
  readonly clock: Clock;
  readonly members: () => readonly Member[];
}

const askedAtOnce = 32;
/** A node that has just died must not make the reader give up. */
const answerMs = 4000;

/** The nodes that keep each other's past. Neighbours change, so any node may hold a part. */
export class Neighbours<Calls extends CallTable<Calls>> {
  readonly self: string;

  constructor(
    private readonly world: NeighboursWorld,
    private readonly askOther: Ask<Calls>,
    private readonly own: Answers<Calls>,
  ) {
    this.self = world.self;
  }

  readonly ask: Ask<Calls> = (node, call, request) =>
    node === this.self ? this.own[call](request, node) : this.askOther(node, call, request);

  /** The next living node by name, which keeps copies for this one. undefined: there is no other. */
  next(): string | undefined {
    const others = this.others().sort();
    return others.find((name) => name > this.self) ?? others[0];
  }

  /** Asks the living nodes, this one included. `among`: only these. */
  async askAll<Call extends keyof Calls>(
    call: Call,
    request: Calls[Call][0],
    { limitMs = answerMs, among }: { limitMs?: number; among?: readonly string[] } = {},
  ): Promise<{ answers: Calls[Call][1][]; silent: string[] }> {
    const { clock } = this.world;
    const nodes = [this.self, ...this.others()].filter((node) => among?.includes(node) ?? true);
    const turns = new Semaphore(askedAtOnce);
    const answers = new Map<string, Calls[Call][1]>();
    const askOne = async (node: string) => answers.set(node, await this.ask(node, call, request));
    await Promise.all(nodes.map((node) => turns.run(() => withinMs(clock, limitMs, askOne(node)))));
    return { answers: [...answers.values()], silent: nodes.filter((node) => !answers.has(node)) };
  }

  private others(): string[] {
    return this.world
      .members()
      .filter(({ status }) => status === "alive" || status === "suspect")
      .map(({ record }) => record.name)
      .filter((name) => name !== this.self);
  }
}

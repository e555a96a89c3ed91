import type { Member } from "../../../model/mesh/member";
import { attemptNameOf } from "../../../model/task/output-copies";
import { type Clock, withinMs } from "../../../ports/clock";
import type { CopyKeeper, CopyState, OutputArchive } from "../../../ports/output-copies";
import type { OutputKeeper } from "./output-keeper";

interface NodesWorld {
  /** This node. */
  readonly self: string;
  readonly clock: Clock;
  readonly keeper: OutputKeeper;
  members(): readonly Member[];
  dial(node: string): CopyKeeper;
}

/** How many nodes are asked for a copy at a time. */
const askedAtOnce = 8;
/** A node that has just died must not make the reader give up. */
const answerMs = 2000;

/** The nodes that can keep copies, and the connection to each. */
export class OutputNodes implements OutputArchive {
  private readonly own: CopyKeeper;

  constructor(private readonly world: NodesWorld) {
    const { keeper, self } = world;
    this.own = { keep: (piece) => keeper.keep(self, piece), find: (task) => keeper.find(task) };
  }

  /** The node may come, go and move: each call looks it up. */
  keeperOn(node: string): CopyKeeper {
    return {
      keep: async (piece) => this.reach(node).keep(piece),
      find: async (task) => this.reach(node).find(task),
    };
  }

  async isSilent(node: string, taskId: string): Promise<boolean> {
    const canBeAsked = this.world.members().some((one) => one.record.name === node && canKeep(one));
    return canBeAsked && (await this.answerOf(node, taskId)) === undefined;
  }

  async holderOf(taskId: string): Promise<string | undefined> {
    if (!attemptNameOf(taskId)) return undefined;
    const nodes = this.world.members().filter(canKeep);
    let best: Found | undefined;
    for (let at = 0; at < nodes.length && !best?.state.isComplete; at += askedAtOnce) {
      const asked = nodes.slice(at, at + askedAtOnce).map(({ record }) => record.name);
      const found = await Promise.all(asked.map((node) => this.ask(node, taskId)));
      best = [best, ...found].reduce(better);
    }
    return best?.node;
  }

  read(...asked: Parameters<OutputArchive["read"]>): ReturnType<OutputArchive["read"]> {
    return this.world.keeper.read(...asked);
  }

  private async ask(node: string, task: string): Promise<Found | undefined> {
    const state = (await this.answerOf(node, task))?.state;
    return state && { node, state };
  }

  /** undefined: the node does not answer in time. */
  private async answerOf(node: string, task: string): Promise<Answer | undefined> {
    let answer: Answer | undefined;
    const find = async (): Promise<void> => {
      answer = { state: await this.keeperOn(node).find(task) };
    };
    await withinMs(this.world.clock, answerMs, find());
    return answer;
  }

  private reach(node: string): CopyKeeper {
    if (node === this.world.self) return this.own;
    const member = this.world.members().find(({ record }) => record.name === node);
    if (!member || !canKeep(member))
      throw new Error(`node ${node} is ${member ? member.status : "unknown"}`);
    return this.world.dial(node);
  }
}

interface Answer {
  readonly state: CopyState | undefined;
}

interface Found {
  readonly node: string;
  readonly state: CopyState;
}

function canKeep({ status }: Member): boolean {
  return status === "alive" || status === "suspect";
}

/** A complete copy, otherwise the one with the latest output. */
function better(one: Found | undefined, other: Found | undefined): Found | undefined {
  if (!one || !other) return one ?? other;
  if (one.state.isComplete !== other.state.isComplete) return one.state.isComplete ? one : other;
  const [a = "", b = ""] = [one, other].map(({ state }) => state.last.at(-1)?.time);
  return b > a ? other : one;
}

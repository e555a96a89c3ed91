import { instanceNameOf, serviceOf } from "../../../model/task/output-copies";
import { isTerminal, type TaskRecord } from "../../../model/task/task";
import type {
  EndedInstance,
  EndedView,
  InstanceCalls,
  InstanceCopies,
} from "../../../ports/instance-copies";
import type { OutputLine, OutputQuery } from "../../../ports/task-output";
import { type Answers, type Ask, Neighbours, type NeighboursWorld } from "../../kit/neighbours";
import { type InstanceKeeper, isLater } from "./instance-keeper";
import { linesIn } from "./instance-lines";

interface ArchiveWorld extends NeighboursWorld {
  readonly keeper: InstanceKeeper;
  readonly tasks: () => readonly TaskRecord[] | undefined;
}

/** The reader waits 5 seconds, and may have spent 2 on the silent node of the task. */
const limitMs = 2000;

/** Answers for the copies on this node, and joins the answers of all nodes. */
export class InstanceArchive implements InstanceCopies {
  readonly neighbours: Neighbours<InstanceCalls>;

  readonly answers: Answers<InstanceCalls> = {
    keepOutput: (copy, node) => this.world.keeper.keep({ ...copy, node }).then(() => ({})),
    listOutput: async ({ service }) => ({
      copies: await this.world.keeper.list(service),
      running: (this.world.tasks() ?? [])
        .filter(({ spec, status }) => serviceOf(spec) === service && !isTerminal(status.state))
        .map(({ spec }) => spec.id),
    }),
    readOutput: async ({ task }) => ({ copy: await this.world.keeper.read(task) }),
  };

  constructor(
    private readonly world: ArchiveWorld,
    ask: Ask<InstanceCalls>,
  ) {
    this.neighbours = new Neighbours(world, ask, this.answers);
  }

  async ended(service: string): Promise<EndedView> {
    const { answers, silent } = await this.neighbours.askAll("listOutput", { service });
    const best = new Map<string, EndedInstance>();
    for (const copy of answers.flatMap(({ copies }) => copies)) {
      const known = best.get(copy.task);
      if (!known || isLater(copy, known)) best.set(copy.task, copy);
    }
    for (const task of answers.flatMap(({ running }) => running)) best.delete(task);
    return { instances: [...best.values()].sort((a, b) => b.atMs - a.atMs), silent };
  }

  async lines(task: string, query: OutputQuery): Promise<OutputLine[] | undefined> {
    if (!instanceNameOf(task)) return undefined;
    const { answers } = await this.neighbours.askAll("readOutput", { task }, { limitMs });
    const copies = answers.flatMap(({ copy }) => copy ?? []);
    const best = copies.find((one) => !copies.some((other) => isLater(other, one)));
    return best && linesIn(best, query);
  }
}

import { grouped } from "../../model/groups";
import { sumOf } from "../../model/requests";
import { Semaphore } from "../../model/semaphore";
import { instanceNameOf } from "../../model/task/output-copies";
import { type Clock, withinMs } from "../../ports/clock";
import { dayMs, weekMs } from "../../ports/history";
import type {
  EndedInstance,
  EndedView,
  History,
  HistoryCall,
  HistoryCalls,
  HistoryExchange,
  RecentCounts,
  RequestsView,
  UsageRange,
  UsageSubject,
  UsageView,
} from "../../ports/history";
import type { OutputLine, OutputQuery } from "../../ports/task-output";
import { isLater } from "../logs/instances/instance-keeper";
import { linesIn } from "../logs/instances/instance-lines";
import { figuresOf, summedRequests } from "./requests/request-rows";
import { rowMs, summed } from "./usage-rows";

interface ClusterWorld {
  readonly clock: Clock;
  readonly ask: HistoryExchange;
  /** The nodes that can answer the call, this one included. */
  readonly nodes: () => readonly string[];
}

const ranges = {
  day: { spanMs: dayMs, stepMs: rowMs },
  week: { spanMs: weekMs, stepMs: 6 * rowMs },
} as const;
const askedAtOnce = 32;
/** A node that has just died must not make the reader give up. */
const answerMs = 4000;
/** The reader waits 5 seconds, and may have spent 2 on the silent node of the task. */
const linesMs = 2000;

/** Asks all nodes and joins their answers. Neighbours change, so any node may hold a part. */
export class ClusterHistory implements History {
  constructor(private readonly world: ClusterWorld) {}

  async ended(service: string): Promise<EndedView> {
    const { answers, silent } = await this.askAll("listOutput", { service });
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
    const { answers } = await this.askAll("readOutput", { task }, linesMs);
    const copies = answers.flatMap(({ copy }) => copy ?? []);
    const best = copies.find((one) => !copies.some((other) => isLater(other, one)));
    return best && linesIn(best, query);
  }

  async usage(subject: UsageSubject, range: UsageRange): Promise<UsageView> {
    const { spanMs, stepMs } = ranges[range];
    const toMs = (Math.floor(this.world.clock.wallMs() / stepMs) + 1) * stepMs;
    const times = { fromMs: toMs - spanMs, toMs, stepMs };
    const { answers, silent } = await this.askAll("readUsage", { ...subject, ...times });
    const points = summed(answers.flatMap(({ series }) => series));
    const requests = summedRequests(answers.flatMap((one) => one.requests ?? []));
    return { ...times, points, ...(requests.length > 0 && { requests }), silent };
  }

  async requests(): Promise<RequestsView> {
    const { answers, silent } = await this.askAll("recentRequests", {});
    const busy = answers.flatMap(({ counts }) => counts).filter(({ perSecond }) => perSecond > 0);
    const services = Array.from(
      grouped(busy, ({ service }) => service),
      ([service, parts]) => ({
        service,
        perSecond: Number(parts.reduce((sum, { perSecond }) => sum + perSecond, 0).toFixed(2)),
        ...figuresOf(sumOf(parts.map(({ minute }) => minute))),
      }),
    );
    return { services: services.sort((a, b) => b.perSecond - a.perSecond), silent };
  }

  async recentCounts(wanted: readonly string[]): Promise<RecentCounts[]> {
    const nodes = this.world.nodes().filter((node) => wanted.includes(node));
    const { answers } = await this.askAll("recentRequests", {}, answerMs, nodes);
    return answers.flatMap(({ counts }) => counts);
  }

  private async askAll<Call extends HistoryCall>(
    call: Call,
    request: HistoryCalls[Call][0],
    limitMs = answerMs,
    nodes = this.world.nodes(),
  ): Promise<{ answers: HistoryCalls[Call][1][]; silent: string[] }> {
    const { clock, ask } = this.world;
    const turns = new Semaphore(askedAtOnce);
    const answers = new Map<string, HistoryCalls[Call][1]>();
    const askOne = async (node: string) => answers.set(node, await ask(node, call, request));
    await Promise.all(nodes.map((node) => turns.run(() => withinMs(clock, limitMs, askOne(node)))));
    return { answers: [...answers.values()], silent: nodes.filter((node) => !answers.has(node)) };
  }
}

import { grouped } from "../../model/groups";
import { sumOf } from "../../model/requests";
import type { Clock } from "../../ports/clock";
import { dayMs, weekMs } from "../../ports/history";
import type {
  History,
  HistoryCalls,
  RecentCounts,
  RequestsView,
  TaskStats,
  UsageRange,
  UsageSubject,
  UsageView,
} from "../../ports/history";
import type { Neighbours } from "../kit/neighbours";
import { figuresOf, summedRequests } from "./requests/request-rows";
import { rowMs, summed } from "./usage-rows";

const ranges = {
  day: { spanMs: dayMs, stepMs: rowMs },
  week: { spanMs: weekMs, stepMs: 6 * rowMs },
} as const;

/** Asks all nodes and joins their answers. */
export class ClusterHistory implements History {
  constructor(
    private readonly clock: Clock,
    private readonly neighbours: Pick<Neighbours<HistoryCalls>, "askAll">,
  ) {}

  async usage(subject: UsageSubject, range: UsageRange): Promise<UsageView> {
    const { spanMs, stepMs } = ranges[range];
    const toMs = (Math.floor(this.clock.wallMs() / stepMs) + 1) * stepMs;
    const times = { fromMs: toMs - spanMs, toMs, stepMs };
    const { answers, silent } = await this.neighbours.askAll("readUsage", { ...subject, ...times });
    const points = summed(answers.flatMap(({ series }) => series));
    const requests = summedRequests(answers.flatMap((one) => one.requests ?? []));
    return { ...times, points, ...(requests.length > 0 && { requests }), silent };
  }

  async requests(): Promise<RequestsView> {
    const { answers, silent } = await this.neighbours.askAll("recentRequests", {});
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

  async stats(service: string | undefined): Promise<TaskStats[]> {
    const { answers } = await this.neighbours.askAll("taskStats", { service });
    return answers.flatMap(({ tasks }) => tasks);
  }

  async recentCounts(among: readonly string[]): Promise<RecentCounts[]> {
    const { answers } = await this.neighbours.askAll("recentRequests", {}, { among });
    return answers.flatMap(({ counts }) => counts);
  }
}

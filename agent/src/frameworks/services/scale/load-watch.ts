import { errorMessage } from "../../../model/error-message";
import type { LoadSource } from "../../../model/scale";
import type { ServiceSpec } from "../../../model/service";
import type { FrameworkHost } from "../../../ports/framework";
import type { AskMember } from "../../../ports/volumes";
import { afterInTerm } from "../../kit/term-timer";
import { type Balancer, figuresOf } from "../canary-watch";
import type { Instance } from "../instance";
import { Rates, readReport, readTotals } from "./figures";
import type { Reading } from "./scaler";

/** A command costs the reporting container a process, and processor use an answer of each node. */
const everyMs = { requests: 1000, report: 2000, cpu: 2000 } as const;
/** A source that takes longer counts as silent, so that the other sources still count. */
const answersWithinMs = 5000;
/** The processor use of this many instances stands for that of all. */
const sampleSize = 16;

export interface Sight {
  /** undefined: there is no such service. */
  scaled(name: string): ServiceSpec | undefined;
  /** The oldest first. */
  ready(service: string): readonly Instance[];
  balancers(): readonly Balancer[];
  readonly ask: AskMember;
  /** `isIdle` undefined: the source does not say. */
  take(name: string, reading: Reading, isIdle: ((one: Instance) => boolean) | undefined): void;
}

type Host = Pick<FrameworkHost, "clock" | "run" | "readUrl" | "addressOf">;
type Read = Reading & { readonly idle?: readonly string[] };

/** Reads the load of each service that scales. A slow source holds up only its own service. */
export class LoadWatch {
  private readonly watched = new Set<string>();
  /** Each load balancer is asked once for all services. */
  private readonly asked = new Map<
    string,
    Promise<{ totals: Map<string, number>; atMs: number }>
  >();

  constructor(
    private readonly host: Host,
    private readonly sight: Sight,
  ) {}

  /** Called with the services that follow a load. Each is watched until it no longer does. */
  look(names: Iterable<string>): void {
    for (const name of names) {
      if (this.watched.has(name)) continue;
      this.watched.add(name);
      this.later(name, { rates: new Rates(), turn: 0 }, everyMs.requests);
    }
  }

  /** All services are read at the same moments, so that they can share answers. */
  private later(name: string, memory: Memory, pauseMs: number): void {
    const delayMs = pauseMs - ((this.host.clock.nowMs() + 1) % everyMs.requests) + 1;
    afterInTerm(this.host, delayMs, () => void this.round(name, memory));
  }

  private async round(name: string, memory: Memory): Promise<void> {
    const spec = this.sight.scaled(name);
    const source = spec?.scale?.on;
    if (!source) {
      this.watched.delete(name);
      return;
    }
    const { idle, ...reading } = await this.read(spec, source, memory);
    memory.rates.sweep();
    if (JSON.stringify(this.sight.scaled(name)?.scale?.on) === JSON.stringify(source))
      this.sight.take(name, reading, idle && this.among(new Set(idle)));
    this.later(name, memory, everyMs[source.kind]);
  }

  private read(spec: ServiceSpec, source: LoadSource, memory: Memory): Promise<Read> {
    if (source.kind === "report") return this.report(source, memory);
    return source.kind === "cpu" ? this.processors(spec, memory) : this.requests(spec.name, memory);
  }

  private async requests(name: string, { rates }: Memory): Promise<Read> {
    const parts = await Promise.all(
      this.sight.balancers().map(async (balancer): Promise<Reading[]> => {
        const { taskId, node } = balancer.instance;
        try {
          const { totals, atMs } = await this.totalsOf(balancer);
          const total = totals.get(name);
          return total === undefined ? [] : [counted(rates.of(taskId, total, atMs))];
        } catch (error) {
          return [silent(`the load balancer on ${node} gives no figures: ${errorMessage(error)}`)];
        }
      }),
    );
    return sumOf(parts.flat()) ?? silent("no ready load balancer leads to it");
  }

  private totalsOf(balancer: Balancer) {
    const { taskId } = balancer.instance;
    const answer =
      this.asked.get(taskId) ??
      this.inTime(figuresOf(this.host, balancer))
        .then((csv) => ({ totals: readTotals(csv), atMs: this.host.clock.nowMs() }))
        .finally(() => this.asked.delete(taskId));
    this.asked.set(taskId, answer);
    return answer;
  }

  /** Instances that are not ready count as idle, because a program's start is no load. */
  private async processors({ name, cpus }: ServiceSpec, { rates }: Memory): Promise<Read> {
    const ready = this.sight.ready(name);
    const parts = await Promise.all(
      ready.slice(0, sampleSize).map(async ({ taskId, node }): Promise<Reading> => {
        try {
          const question = { kind: "cpu-time", taskId, timeoutMs: answersWithinMs } as const;
          const { cpuMs = NaN } = await this.inTime(this.sight.ask(node, question));
          if (Number.isNaN(cpuMs)) throw new Error("its engine does not count it");
          return counted(rates.of(taskId, cpuMs / 1000 / cpus, this.host.clock.nowMs()));
        } catch (error) {
          return silent(`node ${node} does not tell the use of processors: ${errorMessage(error)}`);
        }
      }),
    );
    const { load, gap } = sumOf(parts) ?? silent("no instance is ready");
    const unsampled = Math.max(1, ready.length / sampleSize);
    return { load: load === undefined ? undefined : load * unsampled, gap };
  }

  /** After a failure, the next instance is asked. */
  private async report({ service = "", path = "/" }: LoadSource, memory: Memory): Promise<Read> {
    const ready = this.sight.ready(service);
    const one = ready[memory.turn % ready.length];
    if (!one) return silent(`service '${service}' has no ready instance that could report it`);
    try {
      return readReport(await this.inTime(this.reportOf(one, path)));
    } catch (error) {
      memory.turn++;
      return silent(`service '${service}' does not report '${path}': ${errorMessage(error)}`);
    }
  }

  private async reportOf({ taskId, node, spec }: Instance, path: string): Promise<string> {
    const {
      loadCommand,
      ports: [port],
    } = spec;
    if (loadCommand) {
      const { timeoutMs } = loadCommand;
      const { refusal, output = "" } = await this.sight.ask(node, {
        kind: "load",
        taskId,
        path,
        timeoutMs,
      });
      if (refusal === undefined) return output;
      throw new Error(refusal);
    }
    if (!port) throw new Error("it has neither a port nor a loadCommand");
    return this.host.readUrl(`http://${this.host.addressOf(node)}:${port.hostPort}${path}`);
  }

  private among(idle: ReadonlySet<string>): (one: Instance) => boolean {
    return ({ node, spec: { ports } }) => {
      const address = idle.size === 0 ? "" : (this.host.addressOf(node) ?? "");
      return idle.has(address) || ports.some(({ hostPort }) => idle.has(`${address}:${hostPort}`));
    };
  }

  private inTime<T>(answer: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const late = (): void => reject(new Error(`no answer within ${answersWithinMs / 1000} s`));
      const timer = this.host.clock.after(answersWithinMs, late);
      void answer.then(resolve, reject).finally(() => timer.cancel());
    });
  }
}

interface Memory {
  readonly rates: Rates;
  /** Chooses the instance that reports. */
  turn: number;
}

const silent = (gap: string): Reading => ({ load: undefined, gap });

const counted = (load: number | undefined): Reading =>
  load === undefined ? silent("a counter has just begun") : { load };

/** undefined: there are no parts. */
function sumOf(parts: readonly Reading[]): Reading | undefined {
  if (parts.length === 0) return undefined;
  const loads = parts.flatMap(({ load }) => load ?? []);
  const { gap } = parts.find((one) => one.gap !== undefined) ?? {};
  return { load: loads.length > 0 ? loads.reduce((sum, one) => sum + one) : undefined, gap };
}

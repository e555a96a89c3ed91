import { errorMessage } from "../../../model/error-message";
import { grouped } from "../../../model/groups";
import type { LoadSource } from "../../../model/scale";
import type { ServiceSpec } from "../../../model/service";
import type { FrameworkHost } from "../../../ports/framework";
import type { AskMember } from "../../../ports/volumes";
import { isReady } from "../../kit/known-task";
import { logIfUnexpected } from "../../kit/unexpected";
import { type Balancer, figuresOf } from "../versions/canary-watch";
import type { Instance } from "../state/instance";
import { Counters, readRows, type Row } from "../traffic/counters";
import { Rates, readReport, withStreams } from "./figures";
import type { Reading } from "./scaler";
import { StandIns } from "./stand-ins";

/** A command costs the reporting container a process, and processor use an answer of each node. */
const everyMs = { requests: 1000, report: 2000, cpu: 2000 } as const;
/** A source that takes longer counts as silent, so that the other sources still count. */
const answersWithinMs = 5000;
/** A load balancer that is silent about streams must not delay the growth of a service. */
const streamsWithinMs = 1000;
/** The processor use of this many instances stands for that of all. */
const sampleSize = 16;

/** The state of single instances. */
export interface Marks {
  readonly isIdle: (one: Instance) => boolean;
  readonly hasStreams: (one: Instance) => boolean;
}

export interface Sight {
  /** undefined: there is no such service. */
  scaled(name: string): ServiceSpec | undefined;
  /** The running instances that have been ready, the oldest first. */
  atWork(service: string): readonly Instance[];
  balancers(): readonly Balancer[];
  readonly ask: AskMember;
  take(name: string, reading: Reading, marks: Marks): void;
}

type Host = Pick<FrameworkHost, "clock" | "after" | "readUrl" | "addressOf" | "log">;
type Read = Reading & { readonly idle?: readonly string[] };

/** Reads the load of each service that scales. A slow source holds up only its own service. */
export class LoadWatch {
  private readonly watched = new Set<string>();
  /** Each load balancer is asked once for all services. */
  private readonly asked = new Map<string, Promise<Figures>>();

  constructor(
    private readonly host: Host,
    private readonly sight: Sight,
  ) {}

  /** Called with the services that follow a load. Each is watched until it no longer does. */
  look(names: Iterable<string>): void {
    for (const name of names) {
      if (this.watched.has(name)) continue;
      this.watched.add(name);
      const memory = {
        rates: new Rates(),
        counters: new Counters(),
        standIns: new StandIns(),
        open: new Map(),
        turn: 0,
      };
      this.later(name, memory, everyMs.requests);
    }
  }

  /** All services are read at the same moments, so that they can share answers. */
  private later(name: string, memory: Memory, pauseMs: number): void {
    const delayMs = pauseMs - ((this.host.clock.nowMs() + 1) % everyMs.requests) + 1;
    this.host.after(delayMs, () => void this.round(name, memory));
  }

  private async round(name: string, memory: Memory): Promise<void> {
    const spec = this.sight.scaled(name);
    const source = spec?.scale?.on;
    if (!source) {
      this.watched.delete(name);
      return;
    }
    const [{ idle = [], ...reading }, streaming] = await Promise.all([
      this.read(spec, source, memory),
      this.streaming(name, memory),
    ]);
    memory.rates.sweep();
    if (JSON.stringify(this.sight.scaled(name)?.scale?.on) === JSON.stringify(source))
      this.sight.take(name, reading, {
        isIdle: this.among(new Set(idle)),
        hasStreams: this.among(new Set(streaming)),
      });
    this.later(name, memory, everyMs[source.kind]);
  }

  private read(spec: ServiceSpec, source: LoadSource, memory: Memory): Promise<Read> {
    if (source.kind === "report") return this.report(source, memory);
    return source.kind === "cpu" ? this.processors(spec, memory) : this.requests(spec.name, memory);
  }

  private async requests(name: string, { counters }: Memory): Promise<Read> {
    const parts = await Promise.all(
      this.sight.balancers().map(async (balancer): Promise<Reading[]> => {
        const { taskId, node } = balancer.instance;
        try {
          const { rows, atMs } = await this.figuresFrom(balancer);
          const backends = rows.get(name)?.filter(({ server }) => server === undefined) ?? [];
          const grown = counters.take(taskId, backends, atMs).filter(({ tookMs }) => tookMs > 0);
          const rates = grown.map(({ requests, tookMs }) => counted((requests * 1000) / tookMs));
          return grown.length < backends.length ? [...rates, counted(undefined)] : rates;
        } catch (error) {
          return [silent(`the load balancer on ${node} gives no figures: ${errorMessage(error)}`)];
        }
      }),
    );
    return sumOf(parts.flat()) ?? silent("no ready load balancer leads to it");
  }

  /** The servers with open streams. If a load balancer does not answer, its last answer stands. */
  private async streaming(name: string, memory: Memory): Promise<string[]> {
    const answers = this.sight.balancers().map(async (balancer) => {
      const { taskId } = balancer.instance;
      const open = await this.inTime(this.figuresFrom(balancer), streamsWithinMs).then(
        (figures) => figures.rows.get(name),
        (error: unknown) => {
          logIfUnexpected(this.host, "counting open streams", error);
          return memory.open.get(taskId);
        },
      );
      return [taskId, open ?? []] as const;
    });
    memory.open = new Map(await Promise.all(answers));
    return withStreams([...memory.open.values()].flat());
  }

  private figuresFrom(balancer: Balancer): Promise<Figures> {
    const { taskId } = balancer.instance;
    const answer =
      this.asked.get(taskId) ??
      this.inTime(figuresOf(this.host, balancer))
        .then((csv) => ({
          rows: grouped(readRows(csv), ({ service }) => service),
          atMs: this.host.clock.nowMs(),
        }))
        .finally(() => this.asked.delete(taskId));
    this.asked.set(taskId, answer);
    return answer;
  }

  /** An instance counts from when it is first ready, because a program's start is no load. */
  private async processors({ name, cpus }: ServiceSpec, memory: Memory): Promise<Read> {
    const all = this.sight.atWork(name);
    const measured = new Map<Instance, number>();
    const parts = await Promise.all(
      all.slice(0, sampleSize).map(async (one): Promise<Reading> => {
        const { taskId, node } = one;
        try {
          const question = { kind: "cpu-time", taskId, timeoutMs: answersWithinMs } as const;
          const { cpuMs = NaN } = await this.inTime(this.sight.ask(node, question));
          if (Number.isNaN(cpuMs)) throw new Error("its engine does not count it");
          const use = memory.rates.of(taskId, cpuMs / 1000 / cpus, this.host.clock.nowMs());
          if (use === undefined) return counted(use);
          measured.set(one, use);
          return { load: use * Math.max(1, all.length / sampleSize) };
        } catch (error) {
          return silent(`node ${node} does not tell the use of processors: ${errorMessage(error)}`);
        }
      }),
    );
    const killed = memory.standIns.beside(measured, this.host.clock.nowMs());
    const none = silent("no instance is ready");
    return sumOf([sumOf(parts) ?? none, ...killed.map(counted)]) ?? none;
  }

  /** After a failure, the next instance is asked. If none is ready, an overloaded one may still answer. */
  private async report({ service = "", path = "/" }: LoadSource, memory: Memory): Promise<Read> {
    const all = this.sight.atWork(service);
    const asked = all.some(isReady) ? all.filter(isReady) : all;
    const one = asked[memory.turn % asked.length];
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

  private among(named: ReadonlySet<string>): (one: Instance) => boolean {
    return ({ node, spec: { ports } }) => {
      const address = named.size === 0 ? "" : (this.host.addressOf(node) ?? "");
      return (
        named.has(address) || ports.some(({ hostPort }) => named.has(`${address}:${hostPort}`))
      );
    };
  }

  private inTime<T>(answer: Promise<T>, withinMs = answersWithinMs): Promise<T> {
    return new Promise((resolve, reject) => {
      const late = (): void => reject(new Error(`no answer within ${withinMs / 1000} s`));
      const timer = this.host.clock.after(withinMs, late);
      void answer.then(resolve, reject).finally(() => timer.cancel());
    });
  }
}

/** One answer of a load balancer, by service. */
interface Figures {
  readonly rows: ReadonlyMap<string, readonly Row[]>;
  readonly atMs: number;
}

interface Memory {
  readonly rates: Rates;
  readonly counters: Counters;
  readonly standIns: StandIns;
  /** By the task of each load balancer: its last answer. */
  open: ReadonlyMap<string, readonly Row[]>;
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

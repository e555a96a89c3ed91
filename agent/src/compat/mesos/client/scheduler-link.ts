import { backOffMs } from "../../../model/back-off";
import { type Clock, type Timer, sleep } from "../../../ports/clock";
import type { Log } from "../../../ports/log";
import type { MesosCall, MesosEvent, MesosFrameworkInfo } from "../messages";
import { readJson } from "../wire/json-reader";
import { shapes } from "../wire/shapes";
import { CallTurnedDown, type EventSource, type SchedulerHttp } from "./scheduler-http";

export interface LinkWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly http: SchedulerHttp;
}

export interface LinkOptions {
  /** Base URLs of agents; any of them knows the master. */
  readonly endpoints: readonly string[];
  /** Contains an id, under which the framework reconnects. */
  readonly framework: MesosFrameworkInfo;
}

export interface LinkListener {
  event(event: MesosEvent): void;
  /** The offers ended with the stream; a SUBSCRIBED event will follow. */
  lost(): void;
  /** The end is final, and no event follows. */
  ended(reason: string): void;
}

const retries = { firstMs: 200, maxMs: 10_000 };
/** After a stream has lasted this long, its end does not delay the next one. */
const provenMs = 30_000;
/**
 * The stream counts as broken after this many missing heartbeats, even if its connection is open.
 */
const missedHeartbeats = 4;
const streamEnded = "the stream of events has ended";

/**
 * A scheduler's connection to the master. It subscribes, and again after each change of master, at
 * first without asking for offers. Calls are sent in order; a refused call ends the stream, because
 * reconciliation then finds out what happened.
 */
export class SchedulerLink {
  private source: EventSource | undefined;
  private over = false;
  private asked = 0;
  private failures = 0;
  private sinceMs = 0;
  private heardMs = 0;
  private timer: Timer | undefined;
  private last: Promise<void> = Promise.resolve();

  constructor(
    private readonly world: LinkWorld,
    private readonly options: LinkOptions,
    private readonly listener: LinkListener,
  ) {}

  start(): void {
    void this.subscribe();
  }

  /**
   * Ends without telling the cluster: the tasks keep running for the framework's failover timeout.
   */
  stop(): void {
    this.over = true;
    this.timer?.cancel();
    this.source?.close();
    this.world.http.close();
  }

  /** Dropped where the call's stream has ended before its turn. */
  send(call: MesosCall): void {
    const { source } = this;
    if (source) this.last = this.last.then(() => this.post(source, call));
  }

  private async subscribe(): Promise<void> {
    const { endpoints, framework } = this.options;
    const endpoint = endpoints[this.asked++ % endpoints.length] ?? "";
    const { roles = [], id } = framework;
    const call: MesosCall = {
      type: "SUBSCRIBE",
      ...(id && { framework_id: id }),
      subscribe: { framework_info: framework, suppressed_roles: roles },
    };
    const early: Buffer[] = [];
    let own: EventSource | undefined;
    const stream = { closed: false };
    try {
      own = await this.world.http.subscribe(endpoint, call, {
        record: (bytes) => (own ? this.hear(own, bytes) : void early.push(bytes)),
        closed: () => {
          stream.closed = true;
          this.lose(own, streamEnded);
        },
      });
    } catch (error) {
      this.again(endpoint, error);
      return;
    }
    if (this.over) {
      own.close();
      return;
    }
    this.source = own;
    this.sinceMs = this.heardMs = this.world.clock.nowMs();
    for (const bytes of early) this.hear(own, bytes);
    if (stream.closed) this.lose(own, streamEnded);
  }

  private hear(source: EventSource, bytes: Buffer): void {
    if (source !== this.source) return;
    this.heardMs = this.world.clock.nowMs();
    // Anything in the shape of the .proto's Event is a MesosEvent.
    const event = readJson(shapes().event, bytes) as MesosEvent;
    if (event.type === "SUBSCRIBED") this.watch(event.subscribed.heartbeat_interval_seconds ?? 15);
    if (event.type !== "ERROR") {
      this.listener.event(event);
      return;
    }
    this.stop();
    this.listener.ended(event.error.message);
  }

  private watch(heartbeatSeconds: number): void {
    const patienceMs = heartbeatSeconds * 1000 * missedHeartbeats;
    const look = (): void => {
      const silentMs = this.world.clock.nowMs() - this.heardMs;
      if (silentMs >= patienceMs) this.lose(this.source, `nothing was heard for ${silentMs} ms`);
      else this.timer = this.world.clock.after(patienceMs - silentMs, look);
    };
    this.timer?.cancel();
    look();
  }

  private async post(source: EventSource, call: MesosCall): Promise<void> {
    if (source !== this.source) return;
    const framework_id = this.options.framework.id;
    try {
      await this.world.http.call(source, { ...(framework_id && { framework_id }), ...call });
    } catch (error) {
      if (error instanceof CallTurnedDown && error.status === 429) {
        await sleep(this.world.clock, error.retryMs ?? 1000);
        await this.post(source, call);
      } else if (isUnpromisedKill(call, error)) this.world.log.warn(String(error));
      else this.lose(source, `${call.type ?? ""} was not taken: ${String(error)}`);
    }
  }

  private lose(source: EventSource | undefined, reason: string): void {
    if (this.over || !source || source !== this.source) return;
    this.source = undefined;
    source.close();
    this.timer?.cancel();
    this.listener.lost();
    if (this.world.clock.nowMs() - this.sinceMs >= provenMs) this.failures = 0;
    this.again(source.url.origin, reason);
  }

  private again(endpoint: string, error: unknown): void {
    if (this.over) return;
    const said = error instanceof CallTurnedDown ? error.retryMs : undefined;
    const delayMs = said ?? backOffMs(retries, this.failures);
    this.failures++;
    this.world.log.warn("could not subscribe: trying again", {
      endpoint,
      reason: String(error),
      delayMs,
    });
    this.timer = this.world.clock.after(delayMs, () => void this.subscribe());
  }
}

/**
 * The master has killed the task, but could not store that. After the next SUBSCRIBED the framework
 * kills any unwanted task that still runs.
 */
function isUnpromisedKill({ type }: MesosCall, error: unknown): boolean {
  return type === "KILL" && error instanceof CallTurnedDown && error.status === 503;
}

/** The services framework knows all states and reservations. */
export function frameworkInfo(said: {
  readonly name: string;
  readonly role: string;
  readonly failoverSeconds: number;
}): MesosFrameworkInfo {
  const { name, role, failoverSeconds } = said;
  return {
    user: "",
    name,
    id: { value: name },
    roles: [role],
    failover_timeout: failoverSeconds,
    capabilities: capabilities.map((type) => ({ type })),
  };
}

const capabilities = [
  "MULTI_ROLE",
  "PARTITION_AWARE",
  "TASK_KILLING_STATE",
  "RESERVATION_REFINEMENT",
  "REGION_AWARE",
  "GPU_RESOURCES",
] as const;

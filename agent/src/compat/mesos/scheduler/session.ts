import { limits } from "../../../contract/index";
import type { FrameworkInfo } from "../../../model/sharing/framework";
import type { OfferWishes } from "../../../model/sharing/offer-wishes";
import type { SchedulerCall, SchedulerEvent } from "../../../model/sharing/scheduler";
import type { Clock, Timer } from "../../../ports/clock";
import type { AgentControl, MasterControl } from "../../../ports/control";
import type { SchedulerListener, Subscription } from "../../../ports/control/frameworks";
import type { EventStream } from "../../../ports/control/scheduler-door";
import type { Log } from "../../../ports/log";
import { encodeEvent } from "../codec";
import type { MediaType } from "../codec";
import type { MesosCall, MesosEvent } from "../messages";
import { frame } from "../recordio";
import { Stall } from "../stall";
import { launchesOf } from "./launches";
import { heartbeatSeconds, toMesosEvent } from "./mesos-event";
import { OfferBook } from "./offer-book";

export interface SessionWorld {
  readonly agent: AgentControl;
  readonly clock: Clock;
  readonly log: Log;
}

/** The message at the end; undefined: none, because the client should look for the new master. */
const farewells: Readonly<Record<Cause, string | undefined>> = {
  "failed-over": "Framework failed over",
  removed: "Framework has been removed",
  deposed: undefined,
};

type Cause = Parameters<SchedulerListener["ended"]>[0];

const heartbeatMs = heartbeatSeconds * 1000;
/**
 * A client that has read nothing of its queue for this many heartbeats is gone, even if its
 * connection is open.
 */
const stalledHeartbeats = 6;

/** One scheduler's stream of events, from SUBSCRIBE until its end. */
export class Session implements SchedulerListener {
  private readonly offers = new OfferBook();
  private subscription: Subscription | undefined;
  private stream: EventStream | undefined;
  private heartbeat: Timer | undefined;
  /** Events that arrived before the stream was open. */
  private early: MesosEvent[] = [];
  private over = false;
  /** The stream was cut. Events are dropped until its end is reported. */
  private lost = false;
  /** The scheduler has asked for its own removal, which is therefore no error. */
  private leaving = false;
  private readonly suppressed: Set<string>;
  private readonly stall = new Stall(stalledHeartbeats);

  readonly streamId: string;
  readonly type: MediaType;
  private info: FrameworkInfo;

  constructor(
    private readonly world: SessionWorld,
    subscribed: {
      readonly streamId: string;
      readonly type: MediaType;
      readonly info: FrameworkInfo;
      readonly suppressedRoles: readonly string[];
    },
  ) {
    this.streamId = subscribed.streamId;
    this.type = subscribed.type;
    this.info = subscribed.info;
    this.suppressed = new Set(subscribed.suppressedRoles);
  }

  get frameworkId(): string {
    return this.subscription?.frameworkId ?? "";
  }

  /** Whether the session has ended. Its connection may still have data to send. */
  get isOver(): boolean {
    return this.over;
  }

  get principal(): string | undefined {
    return this.info.principal;
  }

  /** The kernel has accepted the framework: from now on its events go to the client. */
  begin(subscription: Subscription, stream: EventStream): void {
    this.subscription = subscription;
    this.stream = stream;
    const { early } = this;
    this.early = [];
    for (const event of early) this.send(event);
    if (this.over) stream.end();
    else this.scheduleHeartbeat();
  }

  event(event: SchedulerEvent): void {
    if (this.over) return;
    if (event.kind === "offers") this.offers.add(event.offers);
    if (event.kind === "rescind") this.offers.remove([event.offerId]);
    const { agent } = this.world;
    const framework = event.kind === "subscribed" ? event.framework : this.frameworkOf(event);
    const { capabilities } = this.info;
    const said = toMesosEvent(event, { agent, framework, capabilities });
    if (said !== undefined) this.send(said);
    else if (event.kind === "update") this.acknowledgeUnsaid(event.status);
  }

  ended(cause: Cause, reason: string): void {
    if (this.over) return;
    const message = this.leaving && cause === "removed" ? undefined : farewells[cause];
    if (message !== undefined) this.send({ type: "ERROR", error: { message } });
    this.world.log.info("scheduler's stream ends", { framework: this.frameworkId, cause, reason });
    this.finish();
  }

  /** The connection has ended, whoever closed it. */
  closed(): void {
    const was = this.over;
    this.finish();
    if (was) return;
    this.world.log.info("scheduler has disconnected", { framework: this.frameworkId });
    this.subscription?.disconnect();
  }

  tell(call: SchedulerCall): void {
    if (call.kind === "decline") this.offers.remove(call.offerIds);
    const { roles } = this.info;
    if (call.kind === "suppress") for (const role of call.roles ?? roles) this.suppressed.add(role);
    if (call.kind === "revive")
      for (const role of call.roles ?? roles) this.suppressed.delete(role);
    this.subscription?.call(call);
  }

  /** Removes the framework at its own request. Throws ControlError. */
  async teardown(master: Pick<MasterControl, "teardown">): Promise<void> {
    this.leaving = true;
    try {
      await master.teardown(this.frameworkId);
    } catch (error) {
      this.leaving = false;
      throw error;
    }
  }

  /** Like `Subscription.kill`. */
  async kill(call: Extract<SchedulerCall, { kind: "kill" }>): Promise<void> {
    await this.subscription?.kill(call);
  }

  /** Throws CallRefused and ControlError. */
  accept(accept: NonNullable<MesosCall["accept"]>, commandImage: string | undefined): void {
    const timestamp = this.world.clock.wallMs() / 1000;
    const { call, turnedDown } = launchesOf(
      accept,
      { framework: this.frameworkId, commandImage },
      this.offers,
      timestamp,
    );
    // The call may be refused as a whole; then the offers are still held.
    this.subscription?.call(call);
    this.offers.remove((accept.offer_ids ?? []).map(({ value }) => value));
    for (const event of turnedDown) this.send(event);
  }

  /** `suppressedRoles` is the complete list. Throws ControlError. */
  async update(
    info: FrameworkInfo,
    suppressedRoles: readonly string[],
    wishes?: OfferWishes,
  ): Promise<void> {
    await this.subscription?.update(info, wishes);
    this.info = info;
    const revived = [...this.suppressed].filter((role) => !suppressedRoles.includes(role));
    const added = suppressedRoles.filter((role) => !this.suppressed.has(role));
    if (revived.length > 0) this.tell({ kind: "revive", roles: revived });
    if (added.length > 0) this.tell({ kind: "suppress", roles: added });
  }

  /** Called when the agent stops. */
  close(): void {
    this.finish();
    this.subscription?.disconnect();
  }

  private frameworkOf(event: SchedulerEvent): string {
    return event.kind === "update" ? event.spec.framework : this.frameworkId;
  }

  /**
   * Acknowledges a status that is not sent, or the kernel would repeat it. The kernel must not be
   * called from within its own event.
   */
  private acknowledgeUnsaid({ taskId, uuid }: { taskId: string; uuid: string }): void {
    if (uuid === "") return;
    queueMicrotask(() => this.tell({ kind: "acknowledge", taskId, uuid }));
  }

  private send(event: MesosEvent): void {
    const { stream } = this;
    if (this.lost) return;
    if (!stream) {
      this.early.push(event);
      return;
    }
    const record = frame(encodeEvent(this.type, event));
    stream.write(record);
    this.stall.wrote(record.length);
    const queued = stream.queuedBytes();
    if (queued > limits.mesosQueuedBytes) this.cut(stream, `${queued} bytes are queued`);
  }

  private cut(stream: EventStream, why: string): void {
    const framework = this.frameworkId;
    this.lost = true;
    this.world.log.warn("a scheduler does not read its events: its stream is cut", {
      framework,
      why,
    });
    stream.cut();
  }

  private scheduleHeartbeat(): void {
    this.heartbeat = this.world.clock.after(heartbeatMs, () => {
      const { stream } = this;
      if (!stream || this.over) return;
      if (this.stall.isOver(stream)) {
        this.cut(stream, `nothing was read for ${stalledHeartbeats * heartbeatSeconds} s`);
        return;
      }
      this.send({ type: "HEARTBEAT" });
      this.scheduleHeartbeat();
    });
  }

  private finish(): void {
    this.over = true;
    this.heartbeat?.cancel();
    this.stream?.end();
  }
}

/** The open streams of this agent, at most one for each framework. */
export class Sessions {
  private readonly byFramework = new Map<string, Session>();

  get size(): number {
    return this.byFramework.size;
  }

  of(framework: string): Session | undefined {
    return this.byFramework.get(framework);
  }

  add(session: Session): void {
    this.byFramework.set(session.frameworkId, session);
  }

  remove(session: Session): void {
    if (this.of(session.frameworkId) === session) this.byFramework.delete(session.frameworkId);
  }

  close(): void {
    for (const session of this.byFramework.values()) session.close();
    this.byFramework.clear();
  }
}

import { limits } from "../../../contract/index";
import type { Clock, Timer } from "../../../ports/clock";
import { ControlError } from "../../../ports/control";
import type { Log } from "../../../ports/log";
import type {
  EventStream,
  SchedulerCaller,
  SchedulerCluster,
} from "../../../ports/control/scheduler-door";
import type { MediaType } from "../codec";
import { frame } from "../recordio";
import { CallRefused } from "../refusal";
import { Stall } from "../stall";
import { ClusterWatch } from "./cluster-watch";
import { encodeOperatorEvent } from "./codec";

/** Each stream costs a look at all tasks every second. */
const streamsMax = 32;
const lookEveryMs = 1000;
const heartbeatLooks = 15;
const stalledLooks = 30;

interface Subscriber {
  readonly stream: EventStream;
  readonly stall: Stall;
  timer: Timer | undefined;
}

/** The subscribers to the operator API's events. */
export class EventStreams {
  private readonly open_ = new Set<Subscriber>();

  constructor(private readonly world: { readonly clock: Clock; readonly log: Log }) {}

  /** Answers with a stream. Before that, throws CallRefused and ControlError. */
  open(cluster: SchedulerCluster, caller: SchedulerCaller, type: MediaType): void {
    if (this.open_.size >= streamsMax)
      throw new CallRefused(
        503,
        `there are ${streamsMax} subscribers already, which is the limit`,
        {
          "retry-after": "5",
        },
      );
    const watch = new ClusterWatch(cluster);
    const first = watch.subscribed(heartbeatLooks * (lookEveryMs / 1000));
    const subscriber: Subscriber = {
      stream: caller.open({ "content-type": type }, () => this.end(subscriber)),
      stall: new Stall(stalledLooks),
      timer: undefined,
    };
    this.open_.add(subscriber);
    const say = (event: object): void => {
      const record = frame(encodeOperatorEvent(type, event));
      subscriber.stream.write(record);
      subscriber.stall.wrote(record.length);
    };
    say(first);
    this.look(subscriber, { watch, say, looks: 0 });
  }

  close(): void {
    for (const subscriber of [...this.open_]) this.end(subscriber);
  }

  private look(
    subscriber: Subscriber,
    way: { readonly watch: ClusterWatch; readonly say: (event: object) => void; looks: number },
  ): void {
    subscriber.timer = this.world.clock.after(lookEveryMs, () => {
      try {
        for (const event of way.watch.changes()) way.say(event);
      } catch (error) {
        // The next master answers: clients subscribe again when their stream ends.
        if (!(error instanceof ControlError) || error.fault !== "recovering") {
          this.world.log.info("an operator's stream ends", { why: String(error) });
          this.end(subscriber);
          return;
        }
      }
      way.looks += 1;
      if (way.looks % heartbeatLooks === 0) way.say({ type: "HEARTBEAT" });
      const { stream, stall } = subscriber;
      if (stall.isOver(stream) || stream.queuedBytes() > limits.mesosQueuedBytes) {
        this.world.log.warn("an operator does not read its events: its stream is cut");
        stream.cut();
      } else this.look(subscriber, way);
    });
  }

  private end(subscriber: Subscriber): void {
    subscriber.timer?.cancel();
    if (this.open_.delete(subscriber)) subscriber.stream.end();
  }
}

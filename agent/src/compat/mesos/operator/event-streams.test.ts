import { FakeControl } from "../../../../test/fakes/control";
import { silentLog } from "../../../../test/fakes/silent-log";
import { VirtualClock } from "../../../../test/fakes/virtual-clock";
import type { EventStream, SchedulerCaller } from "../../../ports/control/scheduler-door";
import { EventStreams } from "./event-streams";

/** An operator's client, which reads nothing while it is asleep. */
class Operator implements SchedulerCaller, EventStream {
  asleep = false;
  bytes = 0;
  cuts = 0;
  private queued = 0;
  gone = (): boolean => false;
  leave = (): void => undefined;
  open = (_headers: unknown, closed: () => void): EventStream => {
    this.leave = closed;
    return this;
  };
  write(record: Buffer): void {
    this.bytes += record.length;
    if (this.asleep) this.queued += record.length;
  }
  queuedBytes = (): number => this.queued;
  end = (): void => undefined;
  cut = (): void => void (this.cuts += 1);
}

function listening(count: number) {
  const clock = new VirtualClock();
  const streams = new EventStreams({ clock, log: silentLog });
  const control = new FakeControl();
  const cluster = {
    agent: control,
    master: control,
    audited: () => Promise.resolve(),
    demandOperator: () => undefined,
    demandTask: () => undefined,
  };
  const operators = Array.from({ length: count }, () => new Operator());
  const open = (one: Operator): void => streams.open(cluster, one, "application/json");
  operators.forEach(open);
  return { clock, control, operators, open };
}

/**
 * @mesos operator-call SUBSCRIBE also: a client that reads nothing for half a minute is
 *   disconnected
 */
it("an operator who reads nothing for half a minute is cut, and the others hear on", () => {
  const { clock, operators } = listening(2);
  const [sleeper, reader] = operators as [Operator, Operator];
  sleeper.asleep = true;
  clock.advance(40_000);
  expect([sleeper.cuts, reader.cuts]).toEqual([0, 0]);
  clock.advance(10_000);
  expect([sleeper.cuts, reader.cuts]).toEqual([1, 0]);
  const heard = reader.bytes;
  clock.advance(20_000);
  expect(reader.bytes).toBeGreaterThan(heard);
});

it("nobody is cut for having heard all there is", () => {
  const { clock, operators } = listening(1);
  clock.advance(600_000);
  expect(operators[0]?.cuts).toBe(0);
});

/** @mesos operator-call SUBSCRIBE also: at most 32 subscribers for each agent */
it("there are 32 at most, and room again when one has gone", () => {
  const { operators, open } = listening(32);
  expect(() => open(new Operator())).toThrow(
    "there are 32 subscribers already, which is the limit",
  );
  operators[0]?.leave();
  expect(() => open(new Operator())).not.toThrow();
});

/** @mesos operator-call SUBSCRIBE also: events come up to a second late */
it("what has changed is told a second later", () => {
  const { clock, control, operators } = listening(1);
  const heard = operators[0]?.bytes ?? 0;
  control.nodeViews = [];
  clock.advance(999);
  expect(operators[0]?.bytes).toBe(heard);
  clock.advance(1);
  expect(operators[0]?.bytes).toBeGreaterThan(heard);
});

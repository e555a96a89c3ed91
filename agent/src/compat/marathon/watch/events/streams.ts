/** `GET /v2/events`. Each reader looks at the cluster with its own rights, and at its own pace. */
import { type Clock, sleep } from "../../../../ports/clock";
import type { MarathonAnswer } from "../../../../ports/control/marathon-door";
import { MarathonRefusal } from "../../refusal";
import type { Asked, Change } from "../../seam";
import type { Journal } from "../journal";
import { isoTime } from "../tasks";
import type { MarathonEvent } from "./event";
import { Reader } from "./reader";

export const eventLimits = {
  readers: 64,
  /** A reader that is further behind than so many requests loses its stream. */
  changes: 1000,
  /** How often a reader asks whether the master has done anything. */
  checkMs: 250,
  /** A stream gets a blank line at this interval, and a look in any case. */
  beatMs: 5000,
  /** The share of the master's time that the looks of all readers may take. */
  share: 0.05,
} as const;

/** Nothing runs, and no event is kept, while nobody reads. */
export class EventStreams {
  private readonly readers = new Set<Reader>();

  constructor(
    private readonly clock: Clock,
    private readonly journal: Journal,
  ) {}

  note(change: Change): void {
    for (const { changes } of this.readers)
      if (changes.length <= eventLimits.changes) changes.push(change);
  }

  open(asked: Asked): MarathonAnswer {
    if (this.readers.size >= eventLimits.readers)
      throw new MarathonRefusal(
        429,
        `${eventLimits.readers} clients read the events already, which is the limit: close one first`,
      );
    // This throws for a caller who may not see apps, while a status can still say so.
    asked.services.allServices();
    return { stream: (signal) => this.read(asked, signal) };
  }

  private async *read(asked: Asked, signal: AbortSignal): AsyncIterable<string> {
    const reader = new Reader(asked, this.journal);
    const leave = (): void => void this.readers.delete(reader);
    this.readers.add(reader);
    // A client that takes nothing never resumes this generator.
    signal.addEventListener("abort", leave);
    try {
      let greeting = [{ eventType: "event_stream_attached" }];
      let [beatMs, lookMs] = [-Infinity, -Infinity];
      while (!signal.aborted && reader.changes.length <= eventLimits.changes) {
        const nowMs = this.clock.nowMs();
        const isBeat = nowMs >= beatMs;
        const isDue = nowMs >= lookMs && (isBeat || reader.hasNews());
        const { events, nextMs } = isDue
          ? await this.look(asked, reader)
          : { events: [], nextMs: lookMs };
        lookMs = nextMs;
        // The first look precedes the first byte, so a client misses nothing that it does afterwards.
        yield* frames(asked, [...greeting, ...events]);
        greeting = [];
        if (isBeat) {
          beatMs = nowMs + eventLimits.beatMs;
          yield "\n";
        }
        await sleep(this.clock, eventLimits.checkMs);
      }
    } finally {
      leave();
    }
  }

  /** It waits for a change that is being stored, because half a group could look like a success. */
  private look(asked: Asked, reader: Reader): Promise<{ events: MarathonEvent[]; nextMs: number }> {
    return asked.changing.run(() => {
      const fromMs = this.clock.nowMs();
      const events = reader.look();
      const costMs = (this.clock.nowMs() - fromMs) * this.readers.size;
      return Promise.resolve({ events, nextMs: fromMs + costMs / eventLimits.share });
    });
  }
}

/** JSON has no line breaks, so no text in it can begin another event. */
function* frames(asked: Asked, events: readonly MarathonEvent[]): Iterable<string> {
  const types = asked.request.query.getAll("event_type");
  const timestamp = isoTime(asked.wallMs());
  for (const event of events)
    if (types.length === 0 || types.includes(event.eventType))
      yield `event: ${event.eventType}\ndata: ${JSON.stringify({ ...event, timestamp })}\n\n`;
}

/** Server-sent events: writing them to a reader, and reading those of another agent. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { FastifyReply, FastifyRequest } from "fastify";
import { inPieces } from "../../model/json-pieces";
import { every, type Clock, type Timer } from "../../ports/clock";
import { markOfRights } from "../access/access";
import type { ConsoleWorld } from "../http/console-routes";
import { refuse } from "../http/problems";
import { controllerWithin, whenAborted } from "./signals";

export const streamTimes = {
  beatMs: 10_000,
  /** A reader that takes nothing for so long is cut off. */
  stalledMs: 30_000,
  /** A stream outlives its token by this time at most. */
  checkMs: 1000,
} as const;

const keepAliveMs = 30_000;

type World = Pick<ConsoleWorld, "guard" | "signal"> & { readonly clock: Clock };

/** The connection may be silent for long, so TCP's keep-alive detects vanished clients. */
export function holdOpen({ socket }: IncomingMessage): void {
  socket.setTimeout(0);
  socket.setKeepAlive(true, keepAliveMs);
}

/** Opens streams of one kind, up to a number. */
export class StreamLimit {
  private count = 0;

  constructor(
    private readonly world: World,
    private readonly most: number,
    private readonly what: string,
  ) {}

  /** Answers the request with a stream. Throws ProblemError if there are too many. */
  open<Events>(request: FastifyRequest, reply: FastifyReply): EventStream<Events> {
    if (this.count >= this.most)
      throw refuse(
        409,
        "conflict",
        `${this.most} ${this.what} are being read from this agent: close a console first`,
      );
    this.count += 1;
    reply.hijack();
    return new EventStream(this.world, request.raw, reply.raw, () => (this.count -= 1));
  }
}

/**
 * One reader's stream. Writers wait for `drained`, so a slow reader costs one
 * event's worth of memory for each writer.
 */
export class EventStream<Events> {
  /** The stream has ended. */
  readonly signal: AbortSignal;
  private readonly over: AbortController;
  /** The rights that the stream ends without, as JSON. undefined: it outlives any change of them. */
  private rights: string | undefined;
  /** Pieces of events. A whole collection in one write would hold the event loop. */
  private readonly unwritten: string[] = [];
  private congestion: Promise<void> | undefined;

  constructor(
    private readonly world: World,
    private readonly request: IncomingMessage,
    private readonly response: ServerResponse,
    closed: () => void,
  ) {
    const { clock } = world;
    this.over = controllerWithin(world.signal);
    this.signal = this.over.signal;
    const timers: Timer[] = [
      every(clock, streamTimes.beatMs, () => this.beat()),
      every(clock, streamTimes.checkMs, () => {
        if (!this.isAllowed()) this.end();
      }),
    ];
    holdOpen(request);
    response.writeHead(200, {
      "content-type": "text/event-stream; charset=utf-8",
      "cache-control": "no-store",
    });
    response.flushHeaders();
    whenAborted(this.signal, () => {
      for (const timer of timers) timer.cancel();
      // `holdOpen` has lifted the limit, and a reader that takes nothing would keep the connection.
      request.socket.setTimeout(streamTimes.stalledMs);
      response.end(response.destroyed ? "" : this.unwritten.splice(0).join(""));
      closed();
    });
    response.once("close", () => this.end());
    if (request.socket.destroyed) this.end();
  }

  /** Ends the stream when the reader's rights change. It may ask again, and is judged anew. */
  endWithRights(): void {
    this.rights = this.presentRights();
  }

  send<Name extends keyof Events & string>(name: Name, data: Events[Name]): void {
    this.sendJson(name, JSON.stringify(data));
  }

  /** JSON has no line breaks, so no text in it can begin another event. */
  sendJson(name: (keyof Events & string) | "beat", ...json: readonly string[]): void {
    if (this.signal.aborted) return;
    this.unwritten.push(...inPieces([`event: ${name}\ndata: `, ...json, "\n\n"]));
    if (!this.congestion && !this.writeSome()) this.congestion = this.writeRest();
  }

  /** Returns whether the reader can take more. */
  private writeSome(): boolean {
    for (let next = this.unwritten.shift(); next !== undefined; next = this.unwritten.shift())
      if (!this.response.write(next)) return false;
    return true;
  }

  private async writeRest(): Promise<void> {
    do await this.untilDrained();
    while (!this.signal.aborted && !this.writeSome());
    this.congestion = undefined;
  }

  /** Resolves when the reader has taken what was sent, or the stream has ended. */
  drained(): Promise<void> {
    return this.congestion ?? Promise.resolve();
  }

  end(): void {
    this.over.abort();
  }

  private isAllowed(): boolean {
    const hasRights = this.rights === undefined || this.rights === this.presentRights();
    return hasRights && this.world.guard.stillAdmits(this.request);
  }

  private presentRights(): string {
    return markOfRights(this.world.guard.accessOf(this.request));
  }

  private beat(): void {
    if (!this.congestion)
      this.sendJson("beat", JSON.stringify({ atMs: this.world.clock.wallMs() }));
  }

  private untilDrained(): Promise<void> {
    const { response, signal } = this;
    const stalled = this.world.clock.after(streamTimes.stalledMs, () => response.destroy());
    return new Promise((resolve) => {
      const done = (): void => {
        stalled.cancel();
        response.off("drain", done);
        signal.removeEventListener("abort", done);
        resolve();
      };
      response.once("drain", done);
      signal.addEventListener("abort", done);
    });
  }
}

export interface ReadEvent {
  readonly name: string;
  /** In pieces, as it has arrived. */
  readonly json: readonly string[];
}

/** The events that an `EventStream` has written. Throws if the stream breaks or its beats stop. */
export async function* readEvents(message: IncomingMessage): AsyncGenerator<ReadEvent> {
  const silentMs = streamTimes.stalledMs;
  message.setTimeout(silentMs, () => message.destroy(new Error(`silent for ${silentMs / 1000} s`)));
  let name = "";
  let line: string[] = [];
  for await (const chunk of message.setEncoding("utf8") as AsyncIterable<string>) {
    const [first = "", ...others] = chunk.split("\n");
    line.push(first);
    for (const next of others) {
      const [head = "", ...rest] = inPieces(line);
      if (head.startsWith("event: ")) name = head.slice("event: ".length);
      if (head.startsWith("data: ")) yield { name, json: [head.slice("data: ".length), ...rest] };
      line = [next];
    }
  }
}

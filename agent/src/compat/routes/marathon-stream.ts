/** Sends Marathon's events to a client, from one master after the other. */
import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { timeLimit } from "../../contract/index";
import type { MarathonAnswer } from "../../ports/control/marathon-door";

type Stream = NonNullable<MarathonAnswer["stream"]>;

interface Listener {
  /** The client has gone, or the API closes. */
  readonly signal: AbortSignal;
  readonly isAdmitted: () => boolean;
  /** Asks the present master. undefined: the client is an agent, which does so itself. */
  readonly askAgain: (() => Promise<MarathonAnswer>) | undefined;
}

const beatMs = 10_000;
const pauseMs = 250;
/** A client that takes nothing for so long is cut off. */
const stalledMs = 30_000;

export async function sendEvents(
  out: ServerResponse,
  first: Stream,
  listener: Listener,
): Promise<void> {
  const { signal, isAdmitted, askAgain } = listener;
  out.writeHead(200, { "content-type": "text/event-stream", "cache-control": "no-cache" });
  out.flushHeaders();
  const beat = setInterval(() => (isAdmitted() ? out.write("\n") : out.destroy()), beatMs);
  try {
    let answer: MarathonAnswer = { stream: first };
    while (answer.stream !== undefined || answer.status === 503) {
      // A master that dies breaks its stream.
      if (answer.stream) await pass(out, answer.stream, listener).catch(() => undefined);
      if (!askAgain || signal.aborted || out.destroyed) return;
      await sleep(pauseMs);
      answer = await askAgain();
    }
  } finally {
    clearInterval(beat);
    out.end();
  }
}

/** Passes on whole events only, because the next master cannot finish one. */
async function pass(out: ServerResponse, stream: Stream, listener: Listener): Promise<void> {
  const { signal, isAdmitted } = listener;
  let held = "";
  for await (const chunk of stream(signal)) {
    if (!isAdmitted()) out.destroy();
    if (out.destroyed) return;
    held += chunk;
    const end = held.trim() === "" ? held.length : held.lastIndexOf("\n\n") + 2;
    if (end === 1 && held.trim() !== "") continue;
    const hasRoom = out.write(held.slice(0, end));
    held = held.slice(end);
    if (hasRoom) continue;
    await once(out, "drain", { signal: timeLimit(stalledMs, signal) }).catch(() => out.destroy());
  }
}

import { backOffMs } from "../contract";
import { sleep } from "./sleep";
import { messageOf } from "../text/words";
import { Refused, send } from "./api";
import { eventsOf } from "./stream-text";

/** The agent sends a beat every 10 s, so a stream that is silent for longer is dead. */
const silenceMs = 25_000;
const retries = { firstMs: 500, maxMs: 5000 };
/**
 * A browser opens six connections to one agent at most, for all its tabs together. So a hidden tab
 * gives up its streams.
 */
const hiddenForMs = 5000;

interface Follower<Events> {
  readonly on: { readonly [Name in keyof Events]?: (data: Events[Name]) => void };
  /** A connection begins. The agent then sends everything from the start. */
  readonly onOpen: () => void;
  /** `willRetry` is false if the agent has refused the stream for good. */
  readonly onBreak: (reason: string, willRetry: boolean) => void;
}

/** Follows a stream of events, and connects again whenever it breaks, until `stop` is aborted. */
export async function follow<Events>(
  pathOf: () => string,
  follower: Follower<Events>,
  stop: AbortSignal,
): Promise<void> {
  let failures = 0;
  const onOpen = (): void => {
    failures = 0;
    follower.onOpen();
  };
  for (;;) {
    await untilVisible();
    const failure = await readUntilBroken(pathOf(), { ...follower, onOpen }, stop).catch(
      (error: unknown) => error,
    );
    if (stop.aborted) return;
    if (document.hidden) continue;
    const isFinal = failure instanceof Refused && !failure.isPassing;
    follower.onBreak(failure instanceof Refused ? messageOf(failure) : lost, !isFinal);
    if (isFinal) return;
    await sleep(backOffMs(retries, failures++));
  }
}

const lost = "the connection to the agent is lost";

async function readUntilBroken<Events>(
  path: string,
  { on, onOpen }: Follower<Events>,
  stop: AbortSignal,
): Promise<void> {
  const connection = new AbortController();
  const close = (): void => connection.abort();
  let silence = setTimeout(close, silenceMs);
  const hidden = setInterval(() => {
    if (document.hidden) close();
  }, hiddenForMs);
  try {
    const { body } = await send(path, { signal: AbortSignal.any([stop, connection.signal]) });
    if (!body) return;
    onOpen();
    for await (const { name, data } of eventsOf(body)) {
      clearTimeout(silence);
      silence = setTimeout(close, silenceMs);
      on[name as keyof Events]?.(data as Events[keyof Events]);
    }
  } finally {
    clearTimeout(silence);
    clearInterval(hidden);
    close();
  }
}

async function untilVisible(): Promise<void> {
  while (document.hidden)
    await new Promise((resolve) => {
      document.addEventListener("visibilitychange", resolve, { once: true });
    });
}

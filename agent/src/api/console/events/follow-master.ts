import { errorMessage } from "../../../model/error-message";
import { every, type Clock, sleep } from "../../../ports/clock";
import { markOfRights } from "../../access/access";
import { refusalIn } from "../../http/ask-agent";
import type { ConsoleWorld } from "../../http/console-routes";
import { forwarded } from "../../http/ask-master";
import { findMaster } from "../../http/to-master";
import { readEvents } from "../event-stream";
import { controllerWithin } from "../signals";
import type { Feed } from "./feed";
import type { Wish } from "./reader";

/** How soon a stream notices another master or other rights, and how long it waits after a failure. */
export const followMs = 500;

export type StreamWorld = ConsoleWorld & { readonly clock: Clock; readonly feed: Feed };

export interface Following extends Wish {
  /** The reader's own header. undefined: only this agent's feed may be read. */
  readonly authorization: string | undefined;
  /** Called with why no changes arrive, and with undefined when they do. */
  problem(why: string | undefined): void;
}

/**
 * Reads the changes of whichever agent is the master, until the signal aborts. With each master, and
 * with each change of the reader's rights, it begins anew with whole collections.
 */
export async function followMaster(
  world: StreamWorld,
  following: Following,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    const attempt = controllerWithin(signal);
    const before = situationOf(world, following);
    // A master that hangs or has lost its power closes no connection.
    const watch = every(world.clock, followMs, () => {
      if (situationOf(world, following) !== before) attempt.abort();
    });
    try {
      await readMaster(world, following, attempt.signal);
    } catch (error) {
      if (!attempt.signal.aborted) following.problem(errorMessage(error));
    }
    // Returns at once if the situation has changed.
    await sleep(world.clock, followMs, attempt.signal);
    watch.cancel();
    attempt.abort();
  }
}

function situationOf({ control }: StreamWorld, { access }: Following): string {
  const { term, master } = control().agent.status();
  return JSON.stringify([term, master?.api, markOfRights(access)]);
}

async function readMaster(
  world: StreamWorld,
  following: Following,
  signal: AbortSignal,
): Promise<void> {
  const where = findMaster(world.control());
  if (where.kind === "here") {
    following.problem(undefined);
    await world.feed.read(following, signal);
    return;
  }
  const { authorization, service } = following;
  if (authorization === undefined) throw new Error("this agent is no longer the master");
  const url = new URL("/v1/events", where.api);
  if (service !== undefined) url.searchParams.set("service", service);
  const headers = { authorization, [forwarded]: "1" };
  const { message } = await world.asker.ask(url, { headers, signal });
  if (message.statusCode !== 200) throw await refusalIn(message);
  following.problem(undefined);
  try {
    for await (const { name, json } of readEvents(message))
      if (name === "changes") await following.take(json);
  } catch (cause) {
    throw new Error(`the connection to the master at ${url.host} broke`, { cause });
  }
}

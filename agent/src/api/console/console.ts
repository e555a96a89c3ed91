/** The agent's side of the web console: its page, its sessions, and the streams that it reads. */
import { identityOf } from "../access/identity";
import type { ConsoleFiles } from "../../contract/console";
import type { Clock } from "../../ports/clock";
import type { Disk } from "../../ports/disk";
import type { ConsoleDoor, ConsoleWorld } from "../http/console-routes";
import { Feed } from "./events/feed";
import { sendEvents } from "./events/send-events";
import { StreamLimit } from "./event-stream";
import { sendServiceLines } from "./logs/service-lines";
import { sendTaskLines } from "./logs/task-lines";
import { Page } from "./page";
import { Relay } from "./relay";
import { SessionDoor } from "./session/session-door";

export interface ConsoleOptions {
  readonly clock: Clock;
  readonly disk: Disk;
  /** Called at the first request for the page: a master may only ever serve streams. */
  readonly files: () => ConsoleFiles;
}

/** The most simultaneous streams of one agent. The master also serves those of the other agents. */
export const streamLimits = { events: 128, taskLines: 256 } as const;

export function createConsole(
  api: ConsoleWorld,
  { clock, disk, files }: ConsoleOptions,
): ConsoleDoor {
  const world = { ...api, clock, feed: new Feed({ ...api, clock }) };
  const sessions = new SessionDoor({ ...world, disk });
  const relay = new Relay(world, sessions);
  const ofEvents = new StreamLimit(world, streamLimits.events, "streams of events");
  const ofTasks = new StreamLimit(world, streamLimits.taskLines, "logs");
  let page: Page | undefined;
  return {
    answers: {
      page: (request, reply) => (page ??= new Page(files())).send(request, reply),
      ticket: (request, reply) => sessions.issueTicket(request, reply),
      signIn: (request, reply) => sessions.signIn(request, reply),
      session: (request, reply) => sessions.show(request, reply),
      signOut: (request, reply) => sessions.signOut(request, reply),
      relay: (request, reply) => relay.request(request, reply),
      identity: ({ raw }) => identityOf(api.guard.accessOf(raw), api.frameworks),
      events: (request, reply) => sendEvents(world, ofEvents, request, reply),
      serviceLines: (request, reply) => sendServiceLines(world, ofEvents, request, reply),
      taskLines: (request, reply) => sendTaskLines(world, ofTasks, request, reply),
    },
    upgrade: (request, socket, head) => relay.webSocket(request, socket, head),
  };
}

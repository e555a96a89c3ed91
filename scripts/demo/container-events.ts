import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { dockerSocket } from "../paths";

export interface ContainerEventSeen {
  readonly action: "kill" | "start" | "die";
  readonly id: string;
  /** The container's labels, and `exitCode` if it has ended. */
  readonly attributes: Readonly<Record<string, string>>;
  /** Docker's wall clock, in ms. */
  readonly atMs: number;
}

export interface EventWatch {
  /** Grows during the watch. */
  readonly seen: readonly ContainerEventSeen[];
  close(): void;
}

/**
 * Reports when Docker started and killed containers of a cluster, and when they ended. Docker's own events do not depend
 * on how often one asks.
 */
export function watchContainers(cluster: string): EventWatch {
  const seen: ContainerEventSeen[] = [];
  // Docker replays events from `since` on, so that none is missed before the first line.
  const since = String(Math.floor(Date.now() / 1000) - 1);
  const actions = ["event=start", "event=kill", "event=die"];
  const filters = ["type=container", ...actions, `label=covey.cluster=${cluster}`];
  const child = spawn(
    "docker",
    [
      "-H",
      `unix://${dockerSocket}`,
      "events",
      "--since",
      since,
      "--format",
      "{{json .}}",
      ...filters.flatMap((filter) => ["--filter", filter]),
    ],
    { stdio: ["ignore", "pipe", "ignore"] },
  );
  child.on("error", () => undefined);
  createInterface(child.stdout).on("line", (line) => {
    const event = parseEvent(line);
    if (event) seen.push(event);
  });
  return { seen, close: () => child.kill("SIGKILL") };
}

/** undefined: no start, kill or end. */
export function parseEvent(line: string): ContainerEventSeen | undefined {
  if (line.trim() === "") return undefined;
  const event = JSON.parse(line) as {
    Action?: string;
    id?: string;
    timeNano?: number;
    Actor?: { ID?: string; Attributes?: Record<string, string> };
  };
  const id = event.Actor?.ID ?? event.id;
  const { Action: action, timeNano, Actor: { Attributes: attributes = {} } = {} } = event;
  if (id === undefined || timeNano === undefined) return undefined;
  return action === "kill" || action === "start" || action === "die"
    ? { action, id, attributes, atMs: timeNano / 1e6 }
    : undefined;
}

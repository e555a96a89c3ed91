import type { Duration } from "./duration";
import type { Construct } from "./engine";
import { Notify as NotifyResource } from "./generated/notify";
import { isLate } from "./late";
import { readable } from "./literal";

/** A receiver of alerts whose URL does not show which service it is. */
export interface Receiver {
  /** A webhook, or a topic of ntfy. It is a secret. */
  readonly url: string;
  /** The form of the request. @default by the URL */
  readonly format?: "slack" | "discord" | "teams" | "ntfy" | "json";
}

/** Whom the cluster tells about its standing problems. */
export interface Notify {
  /** Up to 8 URLs. Each hears when a problem begins, and when it ends. @default none */
  readonly receivers?: readonly (string | Receiver)[];
  /** The URL of a monitor that raises the alarm when the master's requests stop. @default none */
  readonly heartbeat?: string;
  /** The time between two heartbeats. @default 1 minute */
  readonly heartbeatEvery?: Duration;
}

interface Notifying extends Construct {
  readonly name: string;
  readonly accessKey: string;
}

/** @throws Error if it names no URL, or the number of receivers is not known yet */
export function declareNotify(cluster: Notifying, given: string | Notify): NotifyResource {
  const what = `cluster '${cluster.name}': notify`;
  const notify: Notify = typeof given === "string" ? { receivers: [given] } : given;
  const { receivers = [], heartbeat, heartbeatEvery } = notify;
  if (isLate(receivers))
    throw new Error(
      `${what}.receivers is known only at the deploy, but must be a list; each URL in it may be known later`,
    );
  if (receivers.length === 0 && heartbeat === undefined)
    throw new Error(
      `${what} has no receiver or heartbeat; give it a URL, or { receivers: [URL], heartbeat: URL }`,
    );
  const every = heartbeatEvery && { everyMs: heartbeatEvery.toMilliseconds() };
  const config = {
    cluster: cluster.accessKey,
    receivers: receivers.map((one) => (typeof one === "string" ? { url: one } : one)),
    ...(heartbeat !== undefined && { heartbeat: { url: heartbeat, ...every } }),
  };
  // A node's id is its name, which has no underscore.
  return new NotifyResource(cluster, "cluster_notify", readable(what, config));
}

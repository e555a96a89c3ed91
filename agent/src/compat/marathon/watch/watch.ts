/** The live side of Marathon's API: tasks, deployments, the queue, the leader and the events. */
import type { Clock } from "../../../ports/clock";
import type { Watch } from "../seam";
import { deploymentRoutes } from "./deployment-routes";
import { isDeploying } from "./deployments";
import { EventStreams } from "./events/streams";
import { Journal } from "./journal";
import { type Live, liveFor } from "./live";
import { queueRoutes } from "./queue-routes";
import { serverRoutes } from "./server-routes";
import { statusOf } from "./status";
import { taskRoutes } from "./task-routes";

export function createWatch(clock: Clock): Watch {
  const journal = new Journal();
  const streams = new EventStreams(clock, journal);
  return {
    routes: {
      ...taskRoutes(),
      ...deploymentRoutes(journal),
      ...queueRoutes,
      ...serverRoutes,
      "GET events": (asked) => streams.open(asked),
    },
    status: (asked) => {
      let live: Live | undefined;
      return (app, embeds) => {
        if (embeds.size === 0) return {};
        live ??= liveFor(asked);
        return statusOf({ live, services: asked.services, wallMs: asked.wallMs() }, app, embeds);
      };
    },
    locks: (asked, apps) => {
      const live = liveFor(asked);
      const locked = apps.filter((app) => isDeploying(live, app));
      return [...new Set(locked.map(({ deploymentId }) => deploymentId))];
    },
    changed: (_asked, change) => {
      journal.note(change);
      streams.note(change);
    },
  };
}

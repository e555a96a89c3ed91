import { ControlError } from "../../../../ports/control";
import { type Asked, type Change, isSet } from "../../seam";
import type { Journal } from "../journal";
import { type Live, liveFor } from "../live";
import { isoTime } from "../tasks";
import { DeploymentEvents } from "./deployment-events";
import type { AppsSeen, MarathonEvent } from "./event";
import { TaskEvents } from "./task-events";

/** A stream that comes from another master repeats the success of deployments of this age. */
const recalledMs = 600_000;

const passingFaults: ReadonlySet<string> = new Set(["recovering", "store-unavailable"]);

/**
 * Finds one client's events by comparing its looks at the cluster. Its size follows the cluster's,
 * however slowly the client reads.
 */
export class Reader {
  /** The requests that were carried out since the last look. */
  readonly changes: Change[] = [];
  private readonly tasks = new TaskEvents();
  private readonly deployments: DeploymentEvents;
  /** undefined: it has not looked yet. */
  private apps: AppsSeen["now"] | undefined;
  private revision: number | undefined;

  constructor(
    private readonly asked: Asked,
    private readonly journal: Journal,
  ) {
    const isLight = asked.request.query.get("plan-format") === "light";
    this.deployments = new DeploymentEvents(journal, isLight);
  }

  hasNews(): boolean {
    return this.changes.length > 0 || this.presentRevision() !== this.revision;
  }

  /**
   * The events since the last look. There are none while a new master's knowledge is incomplete.
   * Throws ControlError `forbidden` when the client has lost its right to see services.
   */
  look(): MarathonEvent[] {
    try {
      const events = this.compare(liveFor(this.asked));
      this.revision = this.presentRevision();
      return events;
    } catch (error) {
      if (error instanceof ControlError && passingFaults.has(error.fault)) return [];
      throw error;
    }
  }

  private presentRevision(): number {
    return this.asked.request.master.revision() + this.journal.cancellations;
  }

  private compare(live: Live): MarathonEvent[] {
    const isFirst = this.apps === undefined;
    const now = new Map(live.apps.map((app) => [app.id, app]));
    const apps = { before: this.apps ?? now, now };
    this.apps = now;
    const begun = this.deployments.begun(live, apps, this.changes.splice(0));
    if (isFirst && isSet(this.asked.request.query, "resumed")) {
      const since = isoTime(this.asked.wallMs() - recalledMs);
      this.deployments.recall(
        live.apps.filter(({ version, view }) => version >= since && view.phase === "running"),
      );
    }
    const tasks = isFirst ? this.tasks.first(live, apps) : this.tasks.next(live, apps);
    return [...begun, ...tasks, ...this.deployments.ended(apps)];
  }
}

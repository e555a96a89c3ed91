import { ControlError } from "../../../../ports/control";
import type { App } from "../../apps";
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

  /** Every reader gets every change, also those of scopes that its client may not see. */
  private seenPartOf(change: Change): Change[] {
    const maySee = ({ view }: App): boolean => {
      try {
        this.asked.services.service(view.spec.name);
        return true;
      } catch (error) {
        return error instanceof ControlError && error.fault === "not-found";
      }
    };
    const [before, after] = [change.before.filter(maySee), change.after.filter(maySee)];
    const isHidden =
      before.length + after.length === 0 && change.before.length + change.after.length > 0;
    return isHidden ? [] : [{ ...change, before, after }];
  }

  private compare(live: Live): MarathonEvent[] {
    const isFirst = this.apps === undefined;
    const now = new Map(live.apps.map((app) => [app.id, app]));
    const apps = { before: this.apps ?? now, now };
    this.apps = now;
    const changes = this.changes.splice(0).flatMap((change) => this.seenPartOf(change));
    const begun = this.deployments.begun(live, apps, changes);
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

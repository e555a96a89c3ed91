import type { StandingProblem } from "../../contract/index";
import { errorMessage } from "../../model/error-message";
import type { FrameworkHost, Instant } from "../../ports/framework";
import { isSliceOver, type Steps } from "../../ports/slices";
import { NoticeSender } from "../kit/notice-sender";
import { webhookRequest } from "../kit/webhook-body";
import { logIfUnexpected } from "../kit/unexpected";
import type { Alert } from "./ledger";
import { testMessage } from "./message";
import { Receivers } from "./receivers";
import type { Settings, Target, Told } from "./stored";

export interface AlertsWorld {
  readonly cluster: string;
  /** The standing problems. undefined: the master does not know them now. */
  problems(): Steps<readonly StandingProblem[] | undefined>;
}

/** The list is derived, and some entries begin by the time alone, so no event announces a change. */
const lookEveryMs = 5000;
const whileUnknownMs = 1000;
const beatAgainMs = 15_000;

/** Looks at the standing problems, and sends alerts and heartbeats. No request waits for the store. */
export class Watch {
  readonly receivers: Receivers;
  /** When `look` is due, monotonic. */
  dueMs: number;
  private readonly sender: NoticeSender<readonly Alert[]>;
  private beatAtMs = -Infinity;
  /** A look that has outlasted its slice. It stays due, so the next turn continues it. */
  private unfinished: Steps<readonly StandingProblem[] | undefined> | undefined;
  private savedRevision = 0;
  private isSaving = false;

  constructor(
    private readonly host: FrameworkHost,
    private readonly world: AlertsWorld,
    settings: Settings,
    private readonly store: (told: Told) => Promise<void>,
  ) {
    this.receivers = new Receivers(world.cluster, settings);
    this.sender = new NoticeSender(host, this.receivers, () => void this.save());
    this.dueMs = host.clock.nowMs() + whileUnknownMs;
  }

  look(at: Instant): void {
    const steps = (this.unfinished ??= this.listing());
    let step = steps.next();
    for (; !step.done; step = steps.next()) if (isSliceOver(this.host.clock, at.nowMs)) return;
    this.unfinished = undefined;
    const problems = step.value;
    this.dueMs = at.nowMs + (problems ? lookEveryMs : whileUnknownMs);
    if (!problems) return;
    this.receivers.ledger.look(problems, at);
    void this.save();
    this.sender.send();
    this.beat(at);
  }

  private *listing(): Steps<readonly StandingProblem[] | undefined> {
    if (this.host.recovering()) return undefined;
    const problems = yield* this.world.problems();
    // The ledger's look at a long list gets a slice of its own.
    yield;
    return problems;
  }

  /** Sends one request to each URL. The receivers' view then has the answers. */
  async test(): Promise<void> {
    const { receivers, heartbeat } = this.receivers.settings;
    const posts = receivers.map((receiver) => {
      const { url, body } = webhookRequest(receiver, testMessage(this.world.cluster));
      return this.hear(receiver, this.host.notify(url, body));
    });
    if (heartbeat) posts.push(this.hear(heartbeat, this.host.readUrl(heartbeat.url)));
    await Promise.all(posts);
  }

  /** A cluster whose alerts reach nobody is silent too, and only the monitor can say so. */
  private beat({ nowMs }: Instant): void {
    const { heartbeat } = this.receivers.settings;
    if (!heartbeat || nowMs - this.beatAtMs < heartbeat.everyMs) return;
    if (this.receivers.reachesNobody()) return;
    this.beatAtMs = nowMs;
    void this.hear(heartbeat, this.host.readUrl(heartbeat.url)).then((isTaken) => {
      // One lost request must not raise the monitor's alarm.
      if (!isTaken) this.beatAtMs = nowMs - heartbeat.everyMs + beatAgainMs;
    });
  }

  private async hear({ id }: Target, request: Promise<unknown>): Promise<boolean> {
    try {
      await request;
    } catch (error) {
      this.receivers.refused(id, errorMessage(error));
      return false;
    }
    this.receivers.taken(id, []);
    this.sender.endPause(id);
    return true;
  }

  /** The stored value must be read before it is replaced. */
  private async save(): Promise<void> {
    if (this.isSaving || this.host.unread()) return;
    this.isSaving = true;
    try {
      while (this.savedRevision !== this.receivers.revision) {
        const { revision } = this.receivers;
        await this.store(this.receivers.told());
        this.savedRevision = revision;
      }
    } catch (error) {
      // The next look tries again.
      logIfUnexpected(this.host, "storing what receivers were told", error);
    } finally {
      this.isSaving = false;
    }
  }
}

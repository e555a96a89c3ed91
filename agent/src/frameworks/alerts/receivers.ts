import type { RaisedProblem, StandingProblem } from "../../contract/index";
import type { NotifyView, ReceiverView } from "../../contract/notify";
import type { NoticeQueues } from "../kit/notice-sender";
import { webhookRequest } from "../kit/webhook-body";
import { type Alert, Ledger } from "./ledger";
import { messageOf, noticeOf } from "./message";
import type { Settings, Target, Told } from "./stored";

/** The receivers, with the alerts that each lacks and its last refusal. A queue's name is a receiver's id. */
export class Receivers implements NoticeQueues<readonly Alert[]> {
  readonly ledger = new Ledger((problem) => this.audienceOf(problem));
  private refusals = new Map<string, string>();
  private refusalChanges = 0;

  constructor(
    private readonly cluster: string,
    public settings: Settings,
  ) {}

  /** Rises with each change of `told`. */
  get revision(): number {
    return this.ledger.revision + this.refusalChanges;
  }

  told(): Told {
    const refusals = this.refusing().map(([{ id }, answer]) => ({ id, answer }));
    return { alerts: this.ledger.all(), refusals };
  }

  /** As `Ledger.inherit`. */
  inherit(told: Told | undefined, isFinal: boolean): void {
    this.ledger.inherit(told?.alerts ?? [], isFinal);
    if (this.refusalChanges === 0)
      this.refusals = new Map(told?.refusals.map(({ id, answer }) => [id, answer]));
  }

  change(settings: Settings): void {
    const before = this.queues();
    this.settings = settings;
    if (this.queues().join() !== before.join())
      this.ledger.readdress(this.queues().filter((id) => !before.includes(id)));
  }

  queues(): string[] {
    return this.settings.receivers.map(({ id }) => id);
  }

  next(id: string): ReturnType<NoticeQueues<readonly Alert[]>["next"]> {
    const receiver = this.settings.receivers.find((one) => one.id === id);
    const owed = this.ledger.owedTo(id);
    if (!receiver || owed.length === 0) return undefined;
    const notices = owed.map((alert) => noticeOf(alert, this.ledger.effectsOf(alert)));
    return { ...webhookRequest(receiver, messageOf(this.cluster, notices)), notice: owed };
  }

  taken(id: string, alerts: readonly Alert[]): void {
    this.ledger.taken(id, alerts);
    if (this.refusals.delete(id)) this.refusalChanges++;
  }

  /** Another answer is not worth a write, because answers contain ids and times. */
  refused(id: string, answer: string): void {
    if (!this.refusals.has(id)) this.refusalChanges++;
    this.refusals.set(id, answer);
  }

  /** Whether alerts wait and no receiver takes them. */
  reachesNobody(): boolean {
    const ids = this.queues();
    const isStuck = (id: string) => this.refusals.has(id) && this.ledger.owedTo(id).length > 0;
    return ids.length > 0 && ids.every(isStuck);
  }

  problems(): RaisedProblem[] {
    return this.refusing().map(([target, answer]) => {
      const isHeartbeat = target === this.settings.heartbeat;
      return {
        kind: "receiver",
        name: target.name,
        cause: isHeartbeat ? "heartbeat-refused" : "refuses",
        severity: isHeartbeat ? "warning" : "error",
        message: `${isHeartbeat ? "heartbeats" : "alerts"} do not arrive (${answer}): check the URL in the cluster's 'notify', then run 'covey notify test'`,
      };
    });
  }

  view(): NotifyView {
    const { receivers, heartbeat } = this.settings;
    const shown = ({ id, name, digest }: Target): ReceiverView => {
      return { name, digest, refusal: this.refusals.get(id) };
    };
    return {
      receivers: receivers.map((one) => ({
        ...shown(one),
        format: one.format,
        waiting: this.ledger.owedTo(one.id).length,
      })),
      heartbeat: heartbeat && { ...shown(heartbeat), everyMs: heartbeat.everyMs },
    };
  }

  private refusing(): (readonly [Target, string])[] {
    const { receivers, heartbeat } = this.settings;
    return [...receivers, ...(heartbeat ? [heartbeat] : [])].flatMap((target) => {
      const answer = this.refusals.get(target.id);
      return answer === undefined ? [] : [[target, answer] as const];
    });
  }

  /** A receiver would hear of its own refusal only when that is over. */
  private audienceOf({ kind, cause, name }: StandingProblem): string[] {
    const refuser = kind === "receiver" && cause === "refuses" ? name : undefined;
    return this.settings.receivers.filter((one) => one.name !== refuser).map(({ id }) => id);
  }
}

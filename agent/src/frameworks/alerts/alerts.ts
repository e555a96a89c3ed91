import type { NotifyView } from "../../contract/notify";
import { digestedUrl } from "../../contract/secret-digest";
import type { DesiredState } from "../../model/desired-state";
import type { NotifySettings } from "../../model/notify";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { ControlError } from "../../ports/control";
import type { Framework, FrameworkHost, Instant } from "../../ports/framework";
import type { AlertsCommands } from "./commands";
import { type Settings, StoredAlerts, type Target } from "./stored";
import { type AlertsWorld, Watch } from "./watch";

/** Tells receivers about the standing problems. Without settings it has no timer and does nothing. */
export class AlertsFramework implements Framework<AlertsCommands> {
  readonly commands: AlertsCommands = {
    notify: () => this.view(),
    putNotify: (settings, digest) => this.put(settings, digest),
    deleteNotify: () => this.host.commit(this.stored.removeAll()),
    testNotify: () => this.test(),
    receiverProblems: () => this.watch?.receivers.problems() ?? [],
  };
  private readonly stored = new StoredAlerts();
  private watch: Watch | undefined;

  constructor(
    private readonly host: FrameworkHost,
    private readonly world: AlertsWorld,
  ) {
    this.stored.reportUnread(host);
  }

  desired(state: DesiredState, authoritative: boolean): SchedulerCall[] {
    const { settings, told } = this.stored.in(state);
    // Without receivers, the requests that wait for another attempt end too.
    this.watch?.receivers.change(settings ?? { receivers: [] });
    this.watch = settings && (this.watch ?? this.begin(settings));
    this.watch?.receivers.inherit(told, authoritative);
    return [];
  }

  deadlineMs(): number | undefined {
    return this.watch?.dueMs;
  }

  tick(at: Instant): SchedulerCall[] {
    this.watch?.look(at);
    return [];
  }

  private begin(settings: Settings): Watch {
    const watch: Watch = new Watch(this.host, this.world, settings, async (told) => {
      if (this.watch === watch) await this.host.commit([this.stored.putTold(told)]);
    });
    return watch;
  }

  private view(): NotifyView {
    if (this.watch) return this.watch.receivers.view();
    const unread = this.host.unread();
    if (unread) throw unread;
    return { receivers: [], heartbeat: undefined };
  }

  private async put(wanted: NotifySettings, digest: (text: string) => string): Promise<NotifyView> {
    await this.host.settled();
    const before = this.watch?.receivers.settings;
    const target = (given: string, earlier: readonly (Target | undefined)[] = []): Target => {
      const url = given.trim();
      const id = earlier.find((one) => one?.url === url)?.id ?? this.host.random.hex(4);
      return { id, url, name: new URL(url).host, digest: digest(digestedUrl(given)) };
    };
    const receivers = wanted.receivers
      .map((one) => ({ ...one, ...target(one.url, before?.receivers) }))
      .map((one, index, all) => {
        const isFirst = all.findIndex(({ name }) => name === one.name) === index;
        return isFirst ? one : { ...one, name: `${one.name} #${index + 1}` };
      });
    const heartbeat = wanted.heartbeat && {
      ...wanted.heartbeat,
      ...target(wanted.heartbeat.url, [before?.heartbeat]),
    };
    await this.host.commit([this.stored.putSettings({ receivers, heartbeat })]);
    return this.view();
  }

  private async test(): Promise<NotifyView> {
    const wayOut = "the cluster has no receivers of alerts: give it 'notify', and deploy";
    if (!this.watch) throw this.host.unread() ?? new ControlError("conflict", wayOut);
    await this.watch.test();
    return this.view();
  }
}

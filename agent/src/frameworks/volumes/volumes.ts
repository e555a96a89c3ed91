import type { VolumeView } from "../../contract/index";
import type { Declared } from "../../model/access/declared";
import type { DesiredState } from "../../model/desired-state";
import type { SchedulerCall, SchedulerEvent } from "../../model/sharing/scheduler";
import type { TaskSpec } from "../../model/task/task";
import { copiesOf, type Volume } from "../../model/volume/record";
import { volumesRole } from "../../model/volume/volume";
import type { Timer } from "../../ports/clock";
import { stillRecovering } from "../../ports/control";
import type { BuiltInFramework, Framework, FrameworkHost } from "../../ports/framework";
import type { ImageUse } from "../../ports/images";
import type { Volumes } from "../kit/volume-places";
import { tolerate } from "../kit/unexpected";
import { act } from "./actions";
import { BackupRuns } from "./backup-runs";
import { routes, rules, type VolumesCommands } from "./commands";
import { declare, undeclare } from "./declaration";
import { DiskAccount } from "./disk-account";
import { Finder } from "./finder";
import { awaitedFillings } from "./first-files";
import { beginImport, cancelImport, continueImport } from "./import";
import { MemberLoop } from "./member-loop";
import { MemberNames } from "./member-names";
import { volumeMetrics } from "./metrics";
import { volumeProblems } from "./problems";
import { Registry, type VolumesWorld } from "./registry";
import { Standbys } from "./standbys";
import { onRenamedStorages } from "./storages";
import { viewVolume } from "./views";

const tidyAfterMs = 200;
const searchAgainMs = 10_000;

export const volumesFramework: BuiltInFramework<VolumesCommands> = {
  name: volumesRole,
  rules,
  routes,
  metrics: volumeMetrics,
  problems: (commands) => commands.volumes().flatMap(volumeProblems),
};

/**
 * Keeps the cluster's volumes. It launches nothing: schedulers place their tasks where the volumes
 * are, and each task waits on its node until this framework has stored its claim.
 */
export class VolumesFramework implements Framework<VolumesCommands> {
  readonly commands: VolumesCommands;
  readonly backups: BackupRuns;
  readonly registry: Registry;
  private readonly account: DiskAccount;
  private readonly finder: Finder;
  private readonly standbys: Standbys;
  private readonly names: MemberNames;
  /** By volume and member. */
  private readonly loops = new Map<string, MemberLoop[]>();
  private known: Volumes = new Map();
  private gone: DesiredState["gone"];
  private tidying: Timer | undefined;
  private searching: Timer | undefined;

  constructor(
    private readonly host: FrameworkHost,
    world: VolumesWorld,
  ) {
    if (!host.master) throw new Error("only the master keeps volumes");
    const registry = new Registry(host, host.master, world);
    this.registry = registry;
    this.backups = new BackupRuns(
      registry,
      (name, number) => this.loops.get(name)?.[number]?.memory.leads === true,
    );
    this.account = new DiskAccount(registry);
    this.standbys = new Standbys(registry, this.account);
    this.names = new MemberNames(registry);
    this.finder = new Finder(
      registry,
      (name, number) => this.loops.get(name)?.[number]?.memory.isClosed !== undefined,
    );
    this.commands = {
      volumes: () => [...this.read().volumes.keys()].sort().map((name) => this.view(name)),
      volume: (name) => this.view(name),
      putVolume: (spec, jobs, filling) =>
        declare(registry, this.account, spec, { jobs, filling }).then(() => this.view(spec.name)),
      deleteVolume: (name) => undeclare(registry, name),
      beginImport: (name, to) => beginImport(this.read(), this.account, { name, to }),
      beginImportFromNode: (name, source, to) =>
        beginImport(this.read(), this.account, { name, to, source }),
      continueImport: (name, piece) => continueImport(this.read(), name, piece),
      cancelImport: (name, id) => cancelImport(this.read(), name, id),
      actOnVolume: async (name, action) => {
        // A new master cannot answer yet. That must be found out before anything is stored.
        this.view(name);
        await registry.update(() => act(registry, this.account, name, action));
        return this.view(name);
      },
    };
  }

  desired({ gone }: DesiredState, authoritative: boolean): SchedulerCall[] {
    if (!authoritative) return [];
    const { volumes } = this.registry;
    for (const [name, loops] of this.loops) {
      if (volumes.has(name)) continue;
      for (const loop of loops) loop.stop();
      this.loops.delete(name);
    }
    for (const [name, volume] of volumes)
      if (volume !== this.known.get(name) || gone !== this.gone) this.wake(volume);
    this.tidySoon();
    this.searchAfter(0);
    this.standbys.wake();
    this.names.look();
    [this.known, this.gone] = [volumes, gone];
    return [];
  }

  task(task: TaskSpec): void {
    this.registry.note(task);
    for (const { volume } of task.volumes ?? [])
      for (const loop of this.loops.get(volume) ?? []) loop.wake();
  }

  node(name: string): SchedulerCall[] {
    this.finder.forget(name);
    this.standbys.pardon(name);
    this.standbys.wake();
    for (const volume of this.known.values())
      if (volume.states.flatMap(copiesOf).some(({ node }) => node === name)) this.wake(volume);
    this.tidySoon();
    this.searchAfter(0);
    if (!this.host.unread()) this.names.look();
    return [];
  }

  event(event: SchedulerEvent): SchedulerCall[] {
    if (event.kind === "offers")
      return [
        { kind: "suppress" },
        { kind: "decline", offerIds: event.offers.map(({ id }) => id), refuseMs: 0 },
      ];
    return event.kind === "subscribed" ? [{ kind: "suppress" }] : [];
  }

  declared(): Declared[] {
    return Array.from(this.registry.volumes.values(), (spec) => ({ kind: "volume", spec }));
  }

  imagesInUse(): ImageUse[] {
    return awaitedFillings(this.registry);
  }

  private wake({ name, states }: Volume): void {
    const before = this.loops.get(name) ?? [];
    const loops = states.map(
      (_, number) => before[number] ?? new MemberLoop(this.registry, this.account, name, number),
    );
    this.loops.set(name, loops);
    for (const loop of loops) loop.wake();
  }

  /** If it fails, the next change of a volume or a node, or the store's return, tries again. */
  private tidySoon(): void {
    if (this.tidying ?? this.host.unread()) return;
    if (this.registry.volumes.size === 0 && this.account.lacks().size === 0) return;
    this.tidying = this.host.after(tidyAfterMs, () => {
      this.tidying = undefined;
      void this.tidy();
    });
  }

  private searchAfter(pauseMs: number): void {
    if (this.registry.volumes.size === 0 || this.host.unread()) return;
    this.searching ??= this.host.after(pauseMs, () => {
      void this.finder
        .search()
        .then((isDone) => {
          this.searching = undefined;
          if (!isDone) this.searchAfter(searchAgainMs);
        })
        .catch(tolerate(this.host, "searching for copies"));
    });
  }

  /**
   * Follows renamed storages, gives back the disk of removed copies, and forgets removed volumes that
   * have none left.
   */
  private async tidy(): Promise<void> {
    const { registry, account } = this;
    const failed = tolerate(this.host, "tidying the volumes");
    if (onRenamedStorages(registry).length > 0)
      await registry.update(() => onRenamedStorages(registry).slice(0, 20)).catch(failed);
    const unsettled = [...account.lacks()].filter(
      ([node, mib]) => mib !== 0 && registry.master.isAttached(node),
    );
    await Promise.all(unsettled.map(([node]) => account.settle(node).catch(failed)));
    const isSpent = ({ removed, states }: Volume): boolean =>
      removed !== undefined && states.flatMap(copiesOf).length === 0;
    const spent = (): string[] =>
      [...registry.volumes.values()]
        .filter(isSpent)
        .slice(0, 20)
        .map(({ name }) => name);
    if (spent().length > 0) await registry.update(spent).catch(failed);
  }

  /** Until the agents have returned to a new master, every volume would look unreachable. */
  private read(): Registry {
    const reason = this.host.unread() ?? (this.host.recovering() && stillRecovering());
    if (reason) throw reason;
    return this.registry;
  }

  private view(name: string): VolumeView {
    const memories = (this.loops.get(name) ?? []).map(({ memory }) => memory);
    const view = viewVolume(this.registry, this.read().get(name), memories);
    const unnamed = view.spec.names && view.declared ? this.names.problem : undefined;
    return {
      ...view,
      members: view.members.map((one) => ({ ...one, problem: one.problem ?? unnamed })),
    };
  }
}

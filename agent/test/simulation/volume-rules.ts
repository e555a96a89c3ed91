/**
 * The rules of volumes, by their numbers in docs/decisions/0048. They are held against what containers
 * and disks do, not against what the master believes. Each container writes rows, so missing data shows.
 */
import { storedVolumes } from "../../src/frameworks/kit/volume-places";
import { taskLabels } from "../../src/model/task/task-labels";
import type { LocalCopy, VolumeOrder } from "../../src/model/volume/order";
import {
  copiesOf,
  type Member,
  recordedCopies,
  reservingCopies,
} from "../../src/model/volume/record";
import { runVariables } from "../../src/model/volume/run-variables";
import { MemoryStorage } from "../fakes/memory-storage";
import type { Machine } from "./cluster-machine";
import type { ClusterWorld } from "./cluster-world";
import { RestoreRules } from "./restore-rules";
import { StandbyRules } from "./standby-rules";

const writeEveryMs = 1400;
const jobTakesMs = 2000;

/** One mount of a running container. */
interface Use extends Record<"volume" | "task" | "key" | "source", string> {
  readonly machine: Machine;
  readonly snapshot: boolean | undefined;
  readonly job: string | undefined;
  readonly isPaused: boolean;
  readonly env: Readonly<Record<string, string>>;
}

function isFilling({ job = "" }: Use): boolean {
  return /^(restore|seed|refresh)-/.test(job);
}

/** A restore and a removal retire copies, too. */
function isAbandoned({ copy, old }: Member, source: string): boolean {
  const left = old.find(({ id }) => id === source);
  return left !== undefined && !left.discard && left.restoreId === undefined && !copy?.mark;
}

/** A forgotten node gets no order to remove these records. They hold no data that counts. */
function isLeftBehind({ storage, role, standby }: LocalCopy): boolean {
  return storage !== undefined || (role === "partial" && !standby);
}

export class VolumeRules {
  readonly broken: string[] = [];
  /** By `VOLUME/MEMBER`: the rows that were confirmed, and the copy that got them. */
  readonly confirmed = new Map<string, { rows: number; readonly source: string }>();
  /** By volume: the rows in its last backup. */
  readonly backups = new Map<string, number>();
  /** `system` or `own`: these checks refuse every restored copy. */
  readonly failingChecks = new Set<string>();
  /** Volumes whose present data an operator has given up. */
  readonly givenUp = new Set<string>();
  /** `VOLUME/MEMBER` of the members that an operator has replaced. */
  readonly replacedByHand = new Set<string>();
  /** Nodes that an operator has declared gone. */
  readonly forgotten = new Set<string>();
  readonly restores = new RestoreRules(this.broken, (name) => this.volumes().get(name));
  readonly standbys = new StandbyRules(this.broken, () => this.world.clock.wallMs());
  readonly storage = new MemoryStorage();
  /** The test writes the data itself, and ends the jobs. */
  hasOwnPrograms = false;
  /** By task and copy: the mount of the shared storage with which its container started. */
  private readonly clients = new Map<string, string | undefined>();
  /** By task: the copies that its container writes. */
  private readonly writing = new Map<string, Use[]>();
  private readonly claimed = new Set<string>();
  private readonly stored = storedVolumes();

  constructor(private readonly world: ClusterWorld) {
    for (const machine of world.machines.values()) {
      const { afterChange } = machine.engine;
      machine.engine.afterChange = (entry) => {
        afterChange?.(entry);
        const [verb, task = ""] = entry.split(" ");
        if (verb === "start") this.started(machine, task);
        if (verb === "stop") this.stopped(task);
        if (verb === "start" || verb === "stop") this.write();
      };
      machine.volumes.touching = (what, id) => this.touching(what, id, machine);
    }
    const tick = (): void => {
      this.write();
      this.checkGivenUp();
      this.standbys.checkDisks([...world.machines.values()]);
      world.clock.after(writeEveryMs, tick);
    };
    tick();
  }

  check(): void {
    if (this.broken.length > 0) throw new Error(this.broken[0]);
  }

  /** Where the rows of this copy or snapshot lie. */
  dataOf(machine: Machine, source: string): Map<string, number> {
    return this.storage.data.has(source) ? this.storage.data : machine.volumes.data;
  }

  /** A late order of an earlier epoch is no new act. */
  ordered(order: VolumeOrder): void {
    if (order.kind !== "hold") return;
    this.standbys.stored(this.volumes().values(), () => this.uses());
    const member = this.members().find((one) => copiesOf(one).some(({ id }) => id === order.copy));
    for (const { task } of order.claims.filter(({ releasing }) => !releasing)) {
      const claims = [...(member?.claims ?? []), ...(member?.staged?.claims ?? [])];
      const isStored =
        !member || member.epoch > order.epoch || claims.some((one) => one.task === task);
      if (!isStored) this.broken.push(`rule 1: the claim of ${task} is sent before it is stored`);
      this.claimed.add(`${task} ${order.copy}`);
    }
  }

  /** Leftovers that must be gone when the cluster is at rest: rules 2 and 14, and the account of the disk. */
  remains(): string[] {
    const [members, uses] = [this.members(), this.uses()];
    const stuck = members
      .flatMap(({ claims }) => claims)
      .filter(({ task }) => !uses.some((one) => one.task === task));
    const ofNodes = [...this.world.machines.values()].flatMap(({ name, up, engine, volumes }) => {
      const all = members.flatMap(copiesOf);
      const copies = all.filter(({ node, storage }) => node === name && storage === undefined);
      const mounted = all.filter(({ mounts }) => mounts?.some(({ node }) => node === name));
      const reservedMiB = this.world.store.state.reserved?.[name]?.portions[0]?.diskMiB ?? 0;
      const presentMiB = members
        .flatMap(reservingCopies)
        .filter(({ id, node }) => node === name && volumes.records.has(id))
        .reduce((sum, one) => sum + one.sizeMiB, 0);
      const stray = [...volumes.records.values()]
        .filter((one) => !this.forgotten.has(name) || !isLeftBehind(one))
        .map(({ id }) => id)
        .filter((id) => ![...copies, ...mounted].some((one) => one.id === id));
      const found = [
        ...stray.map((id) => `the unknown copy ${id}`),
        ...(engine.paused.size > 0 ? ["a paused container"] : []),
        ...(reservedMiB === presentMiB ? [] : ["a wrong reservation"]),
      ];
      return up ? found.map((one) => `${name} has ${one}`) : [];
    });
    const discarded = members
      .flatMap(({ old }) => old)
      .filter(({ discard, node }) => discard && this.world.machine(node).up);
    const known = recordedCopies(this.volumes().values());
    return [
      ...[...this.storage.volumes.keys()].filter((id) => !known.has(id)),
      ...stuck.map(({ task }) => `the claim of ${task}`),
      ...ofNodes,
      ...discarded.map(({ id }) => `the discarded ${id}`),
    ];
  }

  /** The mounts through which running containers can read and write. */
  uses(): Use[] {
    return this.mounts().filter(({ machine, task, source }) => {
      const [id = ""] = source.split("/");
      if (!this.storage.volumes.has(id) && !this.clients.has(`${task} ${id}`)) return true;
      const client = this.clients.get(`${task} ${id}`);
      const isAlive = client !== undefined && client === machine.volumes.clients.get(id);
      return isAlive && !this.storage.fenced.has(client);
    });
  }

  private mounts(): Use[] {
    return [...this.world.machines.values()].flatMap((machine) =>
      (machine.up ? machine.running() : []).flatMap(({ id, spec }) =>
        (spec.volumes ?? []).map(({ volume, member, snapshot }, index) => ({
          machine,
          volume,
          snapshot,
          task: spec.id,
          env: spec.env,
          key: `${volume}/${member}`,
          job: spec.labels[taskLabels.job],
          isPaused: machine.engine.paused.has(id),
          source: machine.engine.mounts.get(spec.id)?.[index]?.source ?? "",
        })),
      ),
    );
  }

  private volumes() {
    return this.stored.in(this.world.store.state).items;
  }

  private members() {
    return [...this.volumes().values()].flatMap(({ states }) => states);
  }

  private started(machine: Machine, task: string): void {
    for (const { source } of this.mounts().filter((one) => one.task === task)) {
      const [id = ""] = source.split("/");
      if (this.storage.volumes.has(id))
        this.clients.set(`${task} ${id}`, machine.volumes.clients.get(id));
    }
    const own = this.uses().filter((one) => one.task === task);
    for (const use of own) {
      if (!machine.volumes.mounted.has(use.source))
        this.broken.push(`rule 4: ${task} starts without its mount`);
      if (!this.claimed.has(`${task} ${use.source.split("/")[0]}`))
        this.broken.push(`rule 9: ${task} starts without a claim`);
      if (!use.snapshot) this.writerStarted(use);
    }
    this.writing.set(
      task,
      own.filter((use) => !use.snapshot && !isFilling(use)),
    );
    const first = this.mounts().find((one) => one.task === task);
    if (first?.job && !this.hasOwnPrograms)
      this.world.clock.after(jobTakesMs, () => this.jobEnds(first));
  }

  private stopped(task: string): void {
    for (const use of this.writing.get(task) ?? [])
      if (!this.givenUp.has(use.volume) && !this.standbys.replaced.has(use.source))
        this.restores.writerStops(use);
    this.writing.delete(task);
  }

  private writerStarted(use: Use): void {
    this.refuseSecondWriter(use);
    if (isFilling(use)) return;
    const { machine, task, volume, key, source } = use;
    const [rows = NaN, before] = [
      this.dataOf(machine, source).get(source),
      this.confirmed.get(key),
    ];
    const isRestored = this.restores.writerStarts(use, rows);
    const isOther = this.standbys.writerStarts(use, rows, isRestored) || isRestored;
    if (before && rows !== before.rows && !isOther && !this.mayLose(volume, before.source))
      this.broken.push(
        `rules 6, 7 and 12: ${task} finds ${rows} of the ${before.rows} rows of ${key}`,
      );
    if (!this.isOld(source)) this.confirm(key, rows, source);
  }

  private confirm(key: string, rows: number, source: string): void {
    this.confirmed.set(key, { rows, source });
    this.standbys.confirmed(key, rows);
  }

  private refuseSecondWriter(use: Use): void {
    const { task, volume, key, source } = use;
    const { members = 1, access } = this.volumes().get(volume) ?? {};
    const mayFork = (one: Use): boolean =>
      members > 1 ||
      this.givenUp.has(volume) ||
      [one, use].some(isFilling) ||
      this.restores.isRetired(volume, one.source);
    const other = this.uses().find(
      (one) =>
        one.task !== task &&
        !one.snapshot &&
        (mayFork(one) ? one.source === source : one.key === key),
    );
    if (other && access === "single")
      this.broken.push(`rules 5, 8 and 10: ${task} and ${other.task} both write ${key}`);
  }

  /** Decision 82: a member's last data becomes an old copy only when another node has made a new one. */
  private checkGivenUp(): void {
    for (const [key, { source }] of this.confirmed) {
      const [name = "", number] = key.split("/");
      const { members = 1, states = [] } = this.volumes().get(name) ?? {};
      const member = members > 1 ? states[Number(number)] : undefined;
      const isOrdered = this.givenUp.has(name) || this.replacedByHand.has(key);
      if (member && !isOrdered && isAbandoned(member, source))
        this.broken.push(`${key} is given up, though no other node has taken it`);
    }
  }

  /** A member may be replaced, but its old copy stays. */
  private mayLose(volume: string, source: string): boolean {
    return (
      this.givenUp.has(volume) ||
      ((this.volumes().get(volume)?.members ?? 1) > 1 && this.isOld(source))
    );
  }

  private isOld(source: string): boolean {
    return this.members().some(({ old }) =>
      old.some(({ id, discard }) => id === source && !discard),
    );
  }

  private write(): void {
    if (this.hasOwnPrograms) return;
    for (const { machine, source, key, snapshot, isPaused } of this.uses()) {
      if (snapshot ?? isPaused) continue;
      const data = this.dataOf(machine, source);
      const rows = (data.get(source) ?? NaN) + 1;
      data.set(source, rows);
      if (this.confirmed.get(key)?.source === source) this.confirm(key, rows, source);
    }
  }

  /** Stands in for restic, and for the checks of a restored copy. */
  private jobEnds(use: Use): void {
    const { machine, task, job = "", volume, source, key } = use;
    if (!this.mounts().some((one) => one.task === task)) return;
    if (!this.uses().some((one) => one.task === task)) {
      machine.engine.exit(task, { exitCode: 1 });
      return;
    }
    if (job.startsWith("backup-")) {
      const saved = this.dataOf(machine, source).get(source) ?? NaN;
      this.restores.backedUp(use, saved, this.confirmed.has(key));
      this.backups.set(volume, saved);
    }
    const works = !isFilling(use) || this.fillOrCheck(use);
    machine.engine.exit(task, { exitCode: works ? 0 : 1 });
  }

  /** Returns whether the run succeeds. */
  private fillOrCheck(use: Use): boolean {
    const { machine, volume, source, env, job } = use;
    const check = env[runVariables.check];
    const original = job?.startsWith("refresh-") && this.volumes().get(volume)?.refreshFrom?.volume;
    const rows = this.backups.get(original || volume);
    if (rows === undefined || this.failingChecks.has(check ?? "")) return false;
    this.dataOf(machine, source).set(source, rows);
    this.restores.runSucceeded(use, env, rows);
    return true;
  }

  private touching(what: string, id: string, on: Machine): void {
    const user = this.uses().find(
      ({ source, machine }) => source === id && (what !== "detached" || machine === on),
    );
    if (user) this.broken.push(`rules 4 and 11: copy ${id} is ${what} while ${user.task} uses it`);
    if (what === "removed") this.restores.removed(id);
    const [key = "", last] = [...this.confirmed].find(([, { source }]) => source === id) ?? [];
    if (
      what === "unmounted" ||
      what === "detached" ||
      !last ||
      this.givenUp.has(key.split("/")[0] ?? "")
    )
      return;
    const isElsewhere = [...this.world.machines.values()].some((machine) =>
      [...machine.volumes.records.values()].some(
        (one) =>
          one.id !== id &&
          `${one.volume}/${one.member}` === key &&
          this.dataOf(machine, one.id).get(one.id) === last.rows,
      ),
    );
    if (!isElsewhere) this.broken.push(`rules 11 and 13: the only copy of ${key} is ${what}`);
  }
}

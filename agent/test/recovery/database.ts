/** The members of the stand-in for PostgreSQL, and the jobs of their volume, in a simulated cluster. */
import { errorMessage } from "../../src/model/error-message";
import type { TaskSpec } from "../../src/model/task/task";
import { taskLabels } from "../../src/model/task/task-labels";
import { runVariables } from "../../src/model/volume/run-variables";
import type { Machine } from "../simulation/cluster-machine";
import type { VolumeCluster } from "../simulation/volume-cluster";
import {
  type Commit,
  committed,
  historyOf,
  logIn,
  newLog,
  promoted,
  replayed,
  rowsOf,
  segmentBytes,
  switched,
  withLog,
} from "./log";
import type { Files, Ran, Workshop } from "./workshop";

export const archiveBytes = 100_000;
const markBytes = 1000;
const jobTakesMs = 2000;

/** A container's view of a copy or a snapshot. */
interface Place {
  readonly machine: Machine;
  readonly source: string;
}

interface Member extends Place {
  readonly task: string;
  readonly env: TaskSpec["env"];
}

const seconds = (ms: number): string => (ms / 1000).toFixed(6);

export class Database {
  /** The rows that clients saw from each of these times on. */
  readonly truth: { readonly ms: number; readonly rows: readonly number[] }[] = [];
  /** By task. */
  readonly outputs = new Map<string, Ran>();
  /** Tasks whose server cannot start, because their volume is full. */
  readonly down = new Set<string>();
  isRepositoryReachable = true;
  /** The size of the log since the last backup of the present data. Infinity: it has none. */
  unsavedBytes = Infinity;
  /** A simulated disk holds a number for each copy. Here it is an index of this list. */
  private readonly versions: Files[] = [{}];
  /** Consul's keys, by Patroni's scope. */
  private readonly stored = new Map<string, string | undefined>();
  private log = newLog;

  constructor(
    private readonly cluster: VolumeCluster,
    private readonly workshop: Workshop,
  ) {
    cluster.rules.hasOwnPrograms = true;
    cluster.rules.givenUp.add("db");
    for (const machine of cluster.world.machines.values()) {
      const { afterChange } = machine.engine;
      machine.engine.afterChange = (entry) => {
        afterChange?.(entry);
        const started = machine.running().find(({ spec }) => entry === `start ${spec.id}`);
        if (started) this.start(machine, started.spec);
      };
      machine.engine.program = ({ id }, [command], { COVEY_BACKUP: backup = "" }) => {
        const member = this.members().find(({ task }) => task === id);
        const works = member !== undefined && !this.down.has(id);
        if (works) this[command === "check" ? "mark" : "noteStored"](member, backup);
        return Promise.resolve({ exitCode: works ? 0 : 1, output: "" });
      };
      machine.faultOf = ({ spec }) => (this.down.has(spec.id) ? "no space left" : undefined);
    }
  }

  get rows(): number[] {
    return rowsOf(this.log);
  }

  members(): Member[] {
    return this.cluster.rules.uses().filter(({ job }) => job === undefined);
  }

  rowsAt(ms: number): readonly number[] | undefined {
    return this.truth.findLast((one) => one.ms <= ms)?.rows;
  }

  commit(change: Commit["change"]): void {
    const ms = this.nowMs();
    this.log = committed(this.log, { ms, change });
    if (change !== "nothing") this.truth.push({ ms, rows: this.rows });
  }

  /** Ends the open segment. As the real archiver does, it then commits an empty transaction. */
  fillSegment(bytes: number): void {
    this.log = switched(this.log, bytes);
    this.unsavedBytes += bytes;
    this.commit("nothing");
  }

  /** All members get the log, and archive it. `free`: the bytes that their volumes have left. */
  replicate(free = Infinity): void {
    for (const member of this.members()) this.catchUp(member, { free: Math.min(free, 1e9) });
  }

  failOver({ machine, task }: Member): void {
    machine.engine.exit(task, { exitCode: 137 });
    this.log = promoted(this.log);
    this.replicate();
  }

  private nowMs(): number {
    return Math.round(this.cluster.world.clock.wallMs());
  }

  private read({ machine, source }: Place): Files {
    return this.versions[machine.volumes.data.get(source) ?? 0] ?? {};
  }

  private write({ machine, source }: Place, files: Files): void {
    machine.volumes.data.set(source, this.versions.push(files) - 1);
  }

  private start(machine: Machine, spec: TaskSpec): void {
    const source = machine.engine.mounts.get(spec.id)?.[0]?.source ?? "";
    if (taskLabels.job in spec.labels) {
      this.cluster.world.clock.after(jobTakesMs, () => this.endJob({ machine, source }, spec));
      return;
    }
    const member = { machine, source, task: spec.id, env: spec.env };
    if (this.members().length === 1) {
      this.log = logIn(this.read(member)) ?? newLog;
      this.truth.push({ ms: this.nowMs(), rows: this.rows });
    }
    this.catchUp(member);
  }

  private catchUp(member: Member, more: object = {}): void {
    const [files, { log }] = [this.read(member), this];
    const from = (logIn(files) ?? log).segments.length - 1;
    const segments = log.segments.slice(from, -1).map((one, index) => {
      const endMs = one.commits.at(-1)?.ms;
      const end = endMs && seconds(endMs);
      return { number: from + index, text: JSON.stringify(one), bytes: one.bytes, end };
    });
    const stored = this.stored.get(scopeOf(member));
    const isNews = segments.length > 0 || stored !== files["archive/stored"]?.toString();
    const way = { timeline: log.forks.length + 1, history: historyOf(log), segmentBytes };
    const told = { limit: archiveBytes, free: 1e9, ...way, segments, stored, ...more };
    this.write(member, withLog(isNews ? this.workshop.keepArchive(files, told) : files, log));
  }

  /** As mark.py. */
  private mark(member: Member, backup: string): void {
    if (this.read(member)["archive/marked-for"]?.toString() === backup) return;
    this.commit("nothing");
    const last = this.log.segments.length - 1;
    this.log = switched(this.log, markBytes);
    this.unsavedBytes += markBytes;
    const line = `7-${scopeOf(member)}`;
    this.catchUp(member, { mark: { line, last, until: seconds(this.nowMs()) } });
    this.write(member, { ...this.read(member), "archive/marked-for": Buffer.from(backup) });
    this.replicate();
  }

  /** As after_backup.py. */
  private noteStored(member: Member, backup: string): void {
    const files = this.read(member);
    if (files["archive/marked-for"]?.toString() !== backup) return;
    this.stored.set(scopeOf(member), files["archive/manifest"]?.toString());
    this.replicate();
  }

  private endJob(place: Place, { id, env, command = [], labels, volumes }: TaskSpec): void {
    if (!place.machine.running().some(({ spec }) => spec.id === id)) return;
    const files = this.read(place);
    const reach = { UNREACHABLE: this.isRepositoryReachable ? "" : "1" };
    const ran =
      runVariables.check in env
        ? replay(files, Date.parse(env[runVariables.time] ?? ""))
        : this.workshop.run(command[0] ?? "", { ...env, ...reach }, files);
    if (volumes?.some(({ snapshot }) => !snapshot)) this.write(place, ran.files);
    if (labels[taskLabels.job] === "backup-db" && ran.exitCode === 0) this.unsavedBytes = 0;
    this.outputs.set(id, ran);
    place.machine.engine.exit(id, { exitCode: ran.exitCode });
  }
}

function scopeOf({ env }: Member): string {
  return env["COVEY_RESTORE_ID"] ?? "first";
}

function replay(files: Files, ms: number): Ran {
  try {
    return { exitCode: 0, stdout: "", stderr: "", files: withLog({}, replayed(files, ms)) };
  } catch (error) {
    return { exitCode: 1, stdout: "", stderr: errorMessage(error), files };
  }
}

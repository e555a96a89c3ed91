/** The rules of standby copies. As those in volume-rules.ts, they are held against containers and disks. */
import type { Volume } from "../../src/model/volume/record";
import type { Machine } from "./cluster-machine";

type Use = Readonly<Record<"volume" | "task" | "key" | "source", string>>;

/** The time in which a volume had these rows. */
interface Period {
  readonly rows: number;
  readonly fromMs: number;
  toMs: number;
}

export class StandbyRules {
  /** How many takeovers a task has started on. */
  takeovers = 0;
  /** A person chooses the standby copy while the source's task runs. */
  mayRun = false;
  /** The copies that a standby copy has replaced. */
  readonly replaced = new Set<string>();
  /** By `VOLUME/MEMBER`. */
  private readonly history = new Map<string, Period[]>();
  /** By `VOLUME/MEMBER`: the time that a takeover has promised, until a task starts on it. */
  private readonly promised = new Map<string, { stateMs: number; atMs: number }>();
  /** By task and time of the takeover: the periods of the volumes that it has found. */
  private readonly found = new Map<string, Period[]>();
  /** Covey tells times by its master's calendar. */
  private areClocksRight = true;

  constructor(
    private readonly broken: string[],
    private readonly wallMs: () => number,
  ) {}

  confirmed(key: string, rows: number): void {
    const periods = this.history.get(key) ?? [];
    const last = periods.at(-1);
    if (last?.rows === rows) return;
    if (last) last.toMs = this.wallMs();
    periods.push({ rows, fromMs: this.wallMs(), toMs: Infinity });
    this.history.set(key, periods);
  }

  /** `uses`: those of all running containers. */
  stored(volumes: Iterable<Volume>, uses: () => readonly Use[]): void {
    for (const { name, states } of volumes) {
      const { takeover } = states[0] ?? {};
      if (!takeover || this.replaced.has(takeover.copy)) continue;
      this.replaced.add(takeover.copy);
      if (!this.promised.has(`${name}/0`)) this.promised.set(`${name}/0`, takeover);
      const writer = uses().find(({ source }) => source === takeover.copy);
      if (writer && !this.mayRun)
        this.broken.push(`standby: a copy of ${name} takes over while ${writer.task} writes`);
    }
  }

  /** Returns whether the task is the first after a takeover. */
  writerStarts({ task, key }: Use, rows: number, isRestored: boolean): boolean {
    const { stateMs, atMs } = this.promised.get(key) ?? {};
    this.promised.delete(key);
    if (stateMs === undefined || isRestored) return false;
    this.takeovers++;
    const period = this.history.get(key)?.findLast((one) => one.rows === rows);
    if (!period) this.broken.push(`standby: ${task} finds ${rows} rows, which ${key} never had`);
    else if (period.toMs < stateMs && this.areClocksRight)
      this.broken.push(`standby: ${key} has lost ${stateMs - period.toMs} ms more than Covey said`);
    const all = [...(this.found.get(`${task} ${atMs}`) ?? []), ...(period ? [period] : [])];
    this.found.set(`${task} ${atMs}`, all);
    if (all.some(({ fromMs }) => all.some(({ toMs }) => toMs < fromMs)))
      this.broken.push(`standby: the volumes of ${task} are from different moments`);
    return true;
  }

  /** At any moment, a copy that counts as complete is whole, or can be made so from its own disk. */
  checkDisks(machines: readonly Machine[]): void {
    for (const { time } of machines)
      this.areClocksRight &&= Math.abs(time.wallMs() - this.wallMs()) < 2;
    for (const { name, volumes } of machines)
      for (const { id, standby } of volumes.records.values()) {
        const rows = (standby?.applying ? volumes.incoming : volumes.data).get(id);
        if (standby?.state && rows !== standby.state.kiB)
          this.broken.push(
            `standby: copy ${id} on ${name} counts with ${standby.state.kiB} rows, but has ${rows}`,
          );
      }
  }
}

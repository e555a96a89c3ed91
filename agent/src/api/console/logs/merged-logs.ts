import type { Changes, CollectionChange, LiveTask, LogEvents } from "../../../contract/console";
import type { EndedInstance } from "../../../contract/history";
import type { EventStream } from "../event-stream";
import type { StreamWorld } from "../events/follow-master";
import { InstanceLog } from "./instance-log";
import type { LinesQuery } from "../../../contract/requests";

export const mergeLimits = {
  /** Each is a connection to a node. */
  running: 50,
  /** Instances that had ended before they were seen running: their logs say why a deploy fails. */
  ended: 5,
} as const;

/** An instance that begins while the stream is open has said little, and all of it is news. */
const joinedTail = 1000;

type Instance = Pick<LiveTask, "id" | "node" | "atMs">;

interface Asked {
  readonly authorization: string;
  readonly query: LinesQuery;
}

/** The logs of a service's instances in one stream. Instances join and leave as the master tells. */
export class MergedLogs {
  private readonly live = new Map<string, LiveTask>();
  private readonly ended = new Map<string, LiveTask>();
  private readonly kept = new Map<string, Instance>();
  private readonly logs = new Map<string, InstanceLog>();
  /** The instances that were there at first. undefined: the master has not named them yet. */
  private first: ReadonlySet<string> | undefined;
  private toldSources = "";

  constructor(
    private readonly world: StreamWorld,
    private readonly stream: EventStream<LogEvents>,
    private readonly asked: Asked,
  ) {}

  take({ tasks, ended }: Changes): void {
    if (!tasks && !ended) return;
    apply(this.live, tasks);
    apply(this.ended, ended);
    this.first ??= new Set([...this.live.keys(), ...this.ended.keys()]);
    this.arrange();
  }

  /** Adds the ended instances that the nodes remember, because a new master knows none. */
  takeKept(instances: readonly EndedInstance[]): void {
    for (const { task: id, node, atMs } of instances) this.kept.set(id, { id, node, atMs });
    if (this.first) this.arrange();
  }

  stop(): void {
    for (const log of this.logs.values()) log.stop();
  }

  private arrange(): void {
    if (this.stream.signal.aborted) return;
    const ended = new Map([...this.kept, ...this.ended]);
    for (const [id, log] of this.logs) {
      // A log that is being read ends by itself, after its last lines.
      const isRead = !log.isDone && log.problem === undefined;
      if (isRead || this.live.has(id) || ended.has(id)) continue;
      log.stop();
      this.logs.delete(id);
    }
    const reading = [...this.logs].filter(([id, { isDone }]) => !isDone && this.live.has(id));
    const waiting = newestFirst(this.live).filter(
      ({ id, state }) => state === "TASK_RUNNING" && !this.logs.has(id),
    );
    const joining = waiting.slice(0, Math.max(0, mergeLimits.running - reading.length));
    const lastEnded = newestFirst(ended).slice(0, mergeLimits.ended);
    for (const task of [...joining, ...lastEnded]) if (!this.logs.has(task.id)) this.follow(task);
    this.tellSources(waiting.length - joining.length);
  }

  private follow(task: Instance): void {
    const { authorization, query } = this.asked;
    const log = new InstanceLog(this.world, task, {
      authorization,
      isLive: () => this.live.has(task.id) && this.live.get(task.id)?.state !== "TASK_UNREACHABLE",
      lines: (lines) => {
        this.stream.send("lines", lines);
        return this.stream.drained();
      },
      changed: () => this.arrange(),
    });
    this.logs.set(task.id, log);
    const isOld = this.first?.has(task.id) === true || this.kept.has(task.id);
    void log.follow(isOld ? query : { ...query, tail: joinedTail });
  }

  private tellSources(leftOut: number): void {
    const tasks = Array.from(this.logs.values(), ({ task, problem }) => ({
      task: task.id,
      node: task.node,
      problem,
    }));
    const json = JSON.stringify({ tasks, leftOut } satisfies LogEvents["sources"]);
    if (json !== this.toldSources) this.stream.sendJson("sources", json);
    this.toldSources = json;
  }
}

function apply(tasks: Map<string, LiveTask>, change: CollectionChange<LiveTask> | undefined): void {
  if (!change) return;
  if (change.whole) tasks.clear();
  for (const id of change.removed) tasks.delete(id);
  for (const task of change.put) tasks.set(task.id, task);
}

/** In a deploy, the newest instances are those that people want to hear. */
function newestFirst<Task extends Instance>(tasks: ReadonlyMap<string, Task>): Task[] {
  return [...tasks.values()].sort((a, b) => b.atMs - a.atMs);
}

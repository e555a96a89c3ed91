import { formatTime, type JobView, type Report, type RunView } from "../../contract/index";
import { readStored } from "../../model/definition/read";
import { errorMessage } from "../../model/error-message";
import type { JobSpec } from "../../model/job";
import { Semaphore } from "../../model/semaphore";
import { taskLabels } from "../../model/task/task-labels";
import type { TaskSpec } from "../../model/task/task";
import { mountOf } from "../../model/volume/mount";
import type { ArchiveSource, MakeOrder, VolumeAnswer, VolumeOrder } from "../../model/volume/order";
import {
  type Copy,
  kindOf,
  type Member,
  recordFields,
  type Volume,
} from "../../model/volume/record";
import type { Catalog } from "../../ports/catalog";
import { every } from "../../ports/clock";
import { ControlError } from "../../ports/control";
import type { Deed } from "../../ports/control/watch";
import type { FrameworkHost } from "../../ports/framework";
import type { LiveTask, MasterAccess } from "../../ports/master-access";
import type { AskMember, ImportCalls, OrderVolume } from "../../ports/volumes";
import type { OwnRunRequest } from "../kit/job-owner";
import { isReady } from "../kit/known-task";
import { storedVolumes, type Volumes } from "../kit/volume-places";
import { checkChange } from "./rules";
import type { StandbyFacts } from "./standby-facts";

const lostCheckMs = 250;

/** The adapters and the framework that volumes call. */
export interface VolumesWorld {
  readonly orderVolume: OrderVolume;
  readonly askMember: AskMember;
  readonly importCalls: ImportCalls;
  readonly catalog: Pick<Catalog, "listFixed" | "setFixed">;
  /** The problems that the checks of this service report. */
  reportsOf(service: string): readonly Report[];
  /** The digest of the blob with the first layer of an own image. undefined: there is no such image. */
  layerOf(image: string): Promise<string | undefined>;
  jobDefinitions(): readonly JobSpec[];
  /** Backups and restores are jobs. Throws ControlError. */
  readonly jobs: {
    job(name: string): JobView;
    putJob(spec: JobSpec): Promise<JobView>;
    deleteJob(name: string): Promise<void>;
    runs(job: string): Promise<RunView[]>;
    startRun(job: string, request: OwnRunRequest): Promise<RunView>;
    stopRun(job: string, run: string, why: string): Promise<RunView>;
  };
}

/** A new master knows none of this, and so gives the import up. */
interface RunningImport {
  readonly key: string;
  readonly archive: ArchiveSource;
  /** Fixed at the start, because a node would take a changed order for a new one. */
  readonly needs: Pick<MakeOrder, "subpaths" | "layout">;
  /** When its client called last, monotonic. */
  heardMs: number;
  failure?: string | undefined;
}

/**
 * The stored volumes, the tasks that mount them, and the connections to their nodes, during one
 * term.
 */
export class Registry {
  /** The last one of each volume. */
  readonly imports = new Map<string, RunningImport>();
  /** By node: the folder of its copies. */
  readonly roots = new Map<string, string | undefined>();
  /** By the id of a standby copy. */
  readonly standbys = new Map<string, StandbyFacts>();
  /** By volume: why no node keeps a standby copy. */
  readonly standbyReasons = new Map<string, string | undefined>();
  private readonly stored = storedVolumes();
  private readonly writing = new Semaphore(1);
  /** Ids of tasks, by volume, in the order of their arrival. */
  private readonly mounting = new Map<string, Set<string>>();

  constructor(
    readonly host: FrameworkHost,
    readonly master: MasterAccess,
    readonly world: VolumesWorld,
  ) {
    this.stored.reportUnread(host, "that volume keeps its data and cannot be changed");
  }

  get volumes(): Volumes {
    return this.stored.in(this.host.desired()).items;
  }

  get hasUnread(): boolean {
    return this.stored.in(this.host.desired()).unread.size > 0;
  }

  /** Throws ControlError for a record that this version cannot read: it must not be overwritten. */
  find(name: string): Volume | undefined {
    const why = this.stored.in(this.host.desired()).unread.get(name);
    if (why === undefined) return this.volumes.get(name);
    throw new ControlError(
      "conflict",
      `the record of volume '${name}' cannot be read (${why}): upgrade the agents, or repair it in Consul`,
    );
  }

  get(name: string): Volume {
    const volume = this.find(name);
    if (volume) return volume;
    throw new ControlError("not-found", `there is no volume '${name}': 'covey volumes' lists them`);
  }

  /** Stores the results of `change` together. It sees all earlier changes. A name deletes its record. */
  update(change: () => readonly (Volume | string)[]): Promise<void> {
    return this.writing.run(async () => {
      await this.host.settled();
      const changed = change();
      const deeds = changed.flatMap((one) => {
        if (typeof one === "string") return [];
        const before = this.volumes.get(one.name);
        if (!before) return [];
        checkChange(before, one);
        return [endOfStaging, endOfDrill, takeoverIn].flatMap((find) => find(before, one));
      });
      await this.host.commit(
        changed.map((one) =>
          typeof one === "string"
            ? this.stored.remove(one)
            : this.stored.put(one.name, readStored(recordFields, one)),
        ),
      );
      for (const deed of deeds) this.host.note?.(deed);
    });
  }

  note({ id, volumes = [] }: TaskSpec): void {
    for (const { volume } of volumes) {
      const ids = this.mounting.get(volume) ?? new Set();
      if (this.master.task(id)) ids.add(id);
      else ids.delete(id);
      if (ids.size > 0) this.mounting.set(volume, ids);
      else this.mounting.delete(volume);
    }
  }

  /** The tasks on attached nodes that mount this member or wait for it. */
  tasksOf(volume: string, member: number): LiveTask[] {
    return [...(this.mounting.get(volume) ?? [])]
      .flatMap((id) => this.master.task(id) ?? [])
      .filter(({ spec, node }) => mountOf(spec, volume, member) && this.master.isAttached(node));
  }

  /** Whether an instance of a service holds the member and is healthy. */
  isServed({ claims }: Member): boolean {
    return claims.some(({ task: id, snapshot }) => {
      const task = this.master.task(id);
      if (!task || snapshot || !isInstance(task) || task.isBeingKilled) return false;
      return this.master.isAttached(task.node) && isReady({ ...task.status, spec: task.spec });
    });
  }

  /**
   * Whether the other members alone are a healthy majority. One of two never is, so there a person's
   * word and a healthy other member are enough.
   */
  canSpare({ members, states }: Volume, number: number, isOrdered = false): boolean {
    const others = states.filter(
      (one, index) => index !== number && index < members && this.isServed(one),
    );
    return others.length > members / 2 || (isOrdered && members === 2 && others.length > 0);
  }

  isGone(node: string): boolean {
    return this.host.desired().gone?.[node] !== undefined;
  }

  newCopy({ sizeMiB, storage }: Volume, node: string): Copy {
    return { id: this.host.random.hex(8), node, sizeMiB, storage, snapshots: [] };
  }

  /** Throws ControlError `conflict` if the node refuses, and `unanswered` if it gives no answer. */
  async order(
    node: string,
    order: VolumeOrder,
    unanswered: "conflict" | "recovering" = "conflict",
  ): Promise<Exclude<VolumeAnswer, { kind: "failed" }>> {
    const answer = await this.answerOf(node, order).catch((error: unknown) => {
      throw new ControlError(unanswered, `node ${node}: ${errorMessage(error)}`);
    });
    if (answer.kind !== "failed") return answer;
    throw new ControlError("conflict", `node ${node}: ${answer.message}`);
  }

  /**
   * Stops waiting when the master loses the node. A dead host closes no connection, so the order
   * would block its volume until the deadline, and delay the move to another node.
   */
  private answerOf(node: string, order: VolumeOrder): Promise<VolumeAnswer> {
    const answer = this.world.orderVolume(node, order);
    if (this.master.isLost(node)) return answer;
    return new Promise((resolve, reject) => {
      const watch = every(this.host.clock, lostCheckMs, () => {
        if (this.master.isLost(node)) reject(new Error("the master has lost contact with it"));
      });
      void answer.then(resolve, reject).finally(() => watch.cancel());
    });
  }
}

export function isInstance({ spec }: LiveTask): boolean {
  return taskLabels.service in spec.labels;
}

export function withMember(volume: Volume, number: number, member: Member): Volume {
  return { ...volume, states: volume.states.with(number, member) };
}

/** For the audit log: the request of an import or a restore does not tell whether data was replaced. */
function endOfStaging({ states: [before] }: Volume, { name, states: [after] }: Volume): Deed[] {
  const { staged } = before ?? {};
  if (!staged || staged.drill || after?.staged?.key === staged.key) return [];
  const work = staged.imported ? "an import" : `a ${kindOf(staged)}`;
  const text =
    after?.restoreId === staged.key
      ? `${work} replaced the data of volume '${name}'`
      : `${work} ended without replacing the data of volume '${name}'`;
  return [{ kind: "volume", name, text }];
}

/** A drill that passes is news only after one that has failed. */
function endOfDrill({ states: [before] }: Volume, { name, states: [after] }: Volume): Deed[] {
  const [earlier = {}, { endedMs, failure } = {}] = [before?.drills, after?.drills];
  const isNews = endedMs !== undefined && endedMs !== earlier.endedMs;
  if (!isNews || (failure ?? earlier.failure) === undefined) return [];
  const text = `a drill of volume '${name}' ${failure === undefined ? "passed again" : "failed"}`;
  return [{ kind: "volume", name, text }];
}

function takeoverIn({ states: [before] }: Volume, { name, states: [after] }: Volume): Deed[] {
  const { takeover } = after ?? {};
  if (!takeover || takeover.copy === before?.takeover?.copy) return [];
  const text = `a standby copy replaced the data of volume '${name}' on node ${takeover.node}, without the writes after ${formatTime(takeover.stateMs)}`;
  return [{ kind: "volume", name, text }];
}

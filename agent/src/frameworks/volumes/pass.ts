import { shutsDown } from "../../model/node/maintenance";
import { taskLabels } from "../../model/task/task-labels";
import type { CopyOrder, CopyReport, MakeOrder } from "../../model/volume/order";
import {
  type Copy,
  type Member,
  recordedCopies,
  runKeyOf,
  type Volume,
} from "../../model/volume/record";
import type { LiveTask } from "../../ports/master-access";
import type { DiskAccount } from "./disk-account";
import type { Registry } from "./registry";

/** The master's memory of a member between passes. A new master starts without it. */
export interface Memory {
  /** Since when conditions have held, monotonic. */
  readonly since: Map<string, number>;
  usedMiB?: number | undefined;
  shortage?: CopyReport["shortage"];
  /** Its copy is unmounted, because nobody declares the volume. */
  isClosed?: boolean;
  /** When the nodes were last asked for its old copies, monotonic. */
  inspectedMs?: number;
  /** Its task has the name in DNS that its service calls `last`, as its node has said. */
  leads?: boolean | undefined;
  /** The master has asked the node whether this member leads, and waits for the answer. */
  isAsked?: boolean;
}

/** One concern of a member. It returns the record to store next; undefined: it has nothing to store. */
export type Step = (pass: Pass) => Promise<Member | undefined> | Member | undefined;

/** Reconciles one member. Steps act only on its stored record. */
export class Pass {
  readonly volume: Volume;
  readonly number: number;
  readonly member: Member;
  readonly tasks: readonly LiveTask[];
  /** The tasks of a staged restore. They are not among `tasks`, because they get another copy. */
  readonly fillers: readonly LiveTask[];
  /** The node's answer to `hold` in this pass. undefined: it has not confirmed the record. */
  report: CopyReport | undefined;
  /** The nodes whose mount of a shared storage has failed, as they have said in this pass. */
  readonly failedMounts = new Set<string>();
  /** The nodes that have said in this pass that no container uses their mount. */
  readonly idleMounts = new Set<string>();
  /** The nodes that are making a mount. */
  readonly attaching = new Set<string>();
  /** Something is under way, so the next pass comes soon. */
  isBusy = false;
  /** A node is still working on an order. */
  isWorking = false;
  /** The time until a condition has lasted long enough. */
  dueInMs = Infinity;

  constructor(
    readonly registry: Registry,
    readonly account: DiskAccount,
    readonly memory: Memory,
    seen: Pick<Pass, "volume" | "number" | "member">,
  ) {
    ({ volume: this.volume, number: this.number, member: this.member } = seen);
    const all = registry.tasksOf(this.volume.name, this.number);
    this.fillers = this.member.staged ? all.filter((task) => this.isRestoring(task)) : [];
    this.tasks = all.filter((task) => !this.fillers.includes(task));
  }

  /** Whether the copy is unmounted, because nobody declares or uses the volume. */
  get isClosing(): boolean {
    const { claims, move } = this.member;
    return this.volume.removed !== undefined && claims.length === 0 && !move;
  }

  holds({ spec }: LiveTask): boolean {
    return this.member.claims.some(({ task }) => task === spec.id);
  }

  /** Whether the task belongs to the run that fills or checks the member's copy, or its staged one. */
  isRestoring({ spec }: LiveTask): boolean {
    const { member } = this;
    const run = spec.labels[taskLabels.run] ?? "";
    return (member.restore ?? member.staged) !== undefined && run.endsWith(`-${runKeyOf(member)}`);
  }

  /** Only if the volume is still as the pass saw it. Otherwise the next pass decides again. */
  store(next: Volume): Promise<void> {
    const { registry, volume } = this;
    return registry.update(() => (registry.volumes.get(volume.name) === volume ? [next] : []));
  }

  isShuttingDown(node: string): boolean {
    const { host, master } = this.registry;
    return shutsDown(host.desired().maintenance, node, master.infoOf(node));
  }

  isThere({ node }: Copy): boolean {
    return this.registry.master.isAttached(node);
  }

  /** Whether the condition has held for this long, at every pass that asked. */
  hasLasted(name: string, holds: boolean, forMs: number): boolean {
    const { since } = this.memory;
    const nowMs = this.registry.host.clock.nowMs();
    if (!holds) since.delete(name);
    else if (!since.has(name)) since.set(name, nowMs);
    const leftMs = (since.get(name) ?? Infinity) + forMs - nowMs;
    if (leftMs > 0) this.dueInMs = Math.min(this.dueInMs, leftMs);
    return leftMs <= 0;
  }

  /** undefined: the node is still working on it. */
  async order({ id, node, mark }: Copy, order: CopyOrder): Promise<CopyReport | undefined> {
    const answer = await this.registry.order(node, {
      ...order,
      copy: id,
      mark,
      epoch: this.member.epoch,
    });
    if (answer.kind === "done") return answer;
    this.isBusy = this.isWorking = true;
    return undefined;
  }

  /** Reserves the disk and makes the copy. undefined: it is not made yet. */
  async make(
    copy: Copy,
    more: Pick<MakeOrder, "archive" | "subpaths" | "needsRoom" | "isStandby"> = {},
  ): Promise<Copy | undefined> {
    const { name: volume, uid, form, owner } = this.volume;
    const { storage, node } = copy;
    if (storage === undefined && !more.isStandby) await this.account.settle(node);
    const wish = {
      volume,
      uid,
      form,
      ...(this.member.copy?.form === "directory" && { wasDirectory: true as const }),
      owner,
      ...more,
      adopted: copy.adopted,
      member: this.number,
      sizeMiB: copy.sizeMiB,
      ...(storage !== undefined && { storage, ...this.firstData(copy) }),
    };
    const made = (await this.order(copy, { kind: "make", ...wish }))?.copy;
    if (!made) return undefined;
    const { mark, handle } = made;
    return storage === undefined
      ? { ...copy, mark, form: made.form }
      : { ...copy, mark, handle, mounts: [{ node }] };
  }

  /** A storage may outlive all nodes and their records, so only it knows whether the volume had data. */
  private firstData({ id }: Copy): Pick<MakeOrder, "adopted" | "known"> {
    const { volume, member, registry } = this;
    const isFirst =
      member.copy?.id === id && !member.restore && member.old.every((one) => one.discard);
    if (!isFirst) return {};
    const namesakes = [...registry.volumes.values()].filter(({ name, formerNames = [] }) =>
      [name, ...formerNames].includes(volume.name),
    );
    return { adopted: volume.adopt, known: [...recordedCopies(namesakes)] };
  }
}

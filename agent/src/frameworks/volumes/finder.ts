/** Searches each node that attaches for data that no record knows, as after a rebuild without that node. */
import {
  advanced,
  freshMember,
  isUnused,
  type Member,
  type OldCopy,
  recordedCopies,
  retired,
  type Volume,
  withoutCopy,
} from "../../model/volume/record";
import { tolerate } from "../kit/unexpected";
import type { Registry } from "./registry";
import { copyOf, type Found } from "./search";
import { hasSource } from "./standby-plan";

export class Finder {
  /** By node: the volumes of which it has copies that no record has taken. undefined: not searched. */
  private readonly strays = new Map<string, readonly string[] | undefined>();

  /** `isHeld`: whether the node of the member's copy has confirmed that copy in this term. */
  constructor(
    private readonly registry: Registry,
    private readonly isHeld: (volume: string, member: number) => boolean,
  ) {}

  forget(node: string): void {
    this.strays.set(node, undefined);
  }

  /** Resolves to whether nothing is left to search. */
  async search(): Promise<boolean> {
    const failed = tolerate(this.registry.host, "searching a node for copies");
    await Promise.all(this.dueNodes().map((node) => this.searchOn(node).catch(failed)));
    return this.dueNodes().length === 0;
  }

  private dueNodes(): string[] {
    const { host, master, volumes, hasUnread } = this.registry;
    if (volumes.size === 0 || hasUnread) return [];
    return [...new Set([...this.strays.keys(), ...(host.agents?.().keys() ?? [])])]
      .filter((node) => master.isAttached(node))
      .filter((node) => this.strays.get(node)?.some((name) => this.ownerOf(name)) ?? true);
  }

  private async searchOn(node: string): Promise<void> {
    const { registry } = this;
    // A copy that is removed while the node answers is not a stray.
    const known = recordedCopies(registry.volumes.values());
    const answer = await registry.order(node, { kind: "find", volume: undefined });
    const left: string[] = [];
    for (const copy of answer.kind === "found" ? answer.copies : []) {
      if ((copy.role === "partial" && !copy.standby) || known.has(copy.id)) continue;
      await registry.update(() => {
        if (recordedCopies(registry.volumes.values()).has(copy.id)) return [];
        const next = this.withFound({ ...copy, node });
        if (!next) left.push(copy.volume);
        return next ? [next] : [];
      });
    }
    this.strays.set(node, left);
  }

  /** A volume whose data is being deleted takes none, because nobody has asked to delete this. */
  private ownerOf(name: string): Volume | undefined {
    const { volumes } = this.registry;
    const owner =
      volumes.get(name) ?? [...volumes.values()].find((one) => one.formerNames?.includes(name));
    return owner?.removed === "delete" ? undefined : owner;
  }

  /** undefined: no record takes the copy at present. */
  private withFound(found: Found): Volume | undefined {
    const volume = this.ownerOf(found.volume);
    if (!volume) return undefined;
    const member = volume.states[found.member] ?? freshMember;
    const isOwn = found.uid === volume.uid && found.role === "current";
    if (this.isAhead(volume, member, found)) return undefined;
    const isAwaited = isOwn ? !member.copy && !member.fresh : takesAnyData(volume, found);
    const raised = { ...member, epoch: Math.max(member.epoch, found.epoch) };
    const next = isAwaited
      ? mounted(raised, found)
      : advanced(raised, { old: [...member.old, this.strayOf(volume, member, found)] });
    const length = Math.max(volume.states.length, found.member + 1);
    const states = Array.from({ length }, (_, number) => volume.states[number] ?? freshMember);
    return {
      ...volume,
      uid: isAwaited ? found.uid : volume.uid,
      states: states.with(found.member, next),
    };
  }

  /**
   * If the store was set back, the member's own loop changes to the newer copy. It finds that by its
   * higher epoch, so a standby copy must not raise the member's first.
   */
  private isAhead({ name, uid }: Volume, { copy, epoch }: Member, found: Found): boolean {
    const isOfLine = found.uid === uid && (found.role === "current" || found.standby !== undefined);
    return (
      isOfLine && copy !== undefined && found.epoch > epoch && !this.isHeld(name, found.member)
    );
  }

  /** A standby copy that no record knows stays only if it may be the last of its data. */
  private strayOf(volume: Volume, member: Member, found: Found): OldCopy {
    const isSpare = found.uid === volume.uid && hasSource(this.registry, member);
    if (!found.standby || (found.standby.state && !isSpare)) return oldCopyOf(volume, found);
    return { ...retired(copyOf(found), true), unreserved: true };
  }
}

/** Whether no task has had the volume yet, so that it goes on as if the node had been there. */
function takesAnyData({ states }: Volume, { role, member }: Found): boolean {
  return role === "current" && member === 0 && states.length === 1 && states.every(isUnused);
}

function mounted(member: Member, found: Found): Member {
  return advanced(withoutCopy(member), { copy: copyOf(found), claims: found.claims, fresh: false });
}

/** Members of other data come back together, and their instances learn that the data has changed. */
function oldCopyOf({ uid }: Volume, found: Found): OldCopy {
  const isCurrent = found.role === "current";
  return {
    ...retired(copyOf(found), false, found.claims),
    foreign: isCurrent || found.uid !== uid,
    ...(found.uid !== uid && { restoreId: found.uid, group: isCurrent ? found.uid : undefined }),
  };
}

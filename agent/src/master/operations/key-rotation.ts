import type { KeysView } from "../../contract/index";
import type { DesiredChange, DesiredState } from "../../model/desired-state";
import { addKey, type KeyRing, nextRing } from "../../model/mesh/key-ring";
import { type Clock, every, type Timer } from "../../ports/clock";
import { ControlError } from "../../ports/control";
import type { Log } from "../../ports/log";
import type { Random } from "../../ports/random";
import type { Member } from "../../model/mesh/member";
import type { KernelNode } from "../kernel/state";

/** The interval between checks of who has the ring. */
const lookMs = 500;
/** The pause after a failed write. */
const againMs = 10_000;
const keyBytes = 32;

/** A node that needs the mesh's keys: admitted, attached, or alive in the mesh. */
export interface KeyUser {
  readonly name: string;
  /** Why the node cannot receive a ring now. undefined: it can. */
  readonly away: string | undefined;
  /** The version that the node last reported in this term. */
  readonly version: number | undefined;
}

export interface KeyRotationWorld {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** The ring in this node's configuration. A rotation starts from it if the store has none. */
  foundingRing(): KeyRing;
  users(): readonly KeyUser[];
  mayAct(): boolean;
  /**
   * The desired state as read from the store in this term. undefined: the store has not been read.
   */
  desired(): DesiredState | undefined;
  /** Resolves when the desired state is known. Throws ControlError if the store is unavailable. */
  settled(): Promise<void>;
  commit(changes: readonly DesiredChange[]): Promise<void>;
  give(node: string, ring: KeyRing): void;
}

/**
 * Rotates the mesh's keys during one term. All nodes shall have the ring in the store. The ring
 * takes its next step when every node has it, so no node receives a packet that it cannot open, and
 * no key is dropped while it is needed.
 */
export class KeyRotation {
  private timer: Timer | undefined;
  private stopped = false;
  private busy = false;
  private notBeforeMs = -Infinity;
  /**
   * Includes writes with an unknown result, because a version must never mean two different rings.
   */
  private highest = 0;

  constructor(private readonly world: KeyRotationWorld) {}

  start(): void {
    this.timer = every(this.world.clock, lookMs, () => this.look());
  }

  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  /**
   * Starts a rotation with a new key. Throws ControlError: `conflict` during another rotation, or
   * as every write does.
   */
  async rotate(): Promise<KeysView> {
    await this.world.settled();
    const ring = this.world.desired()?.keyRing ?? this.world.foundingRing();
    if (this.busy || ring.step !== undefined)
      throw new ControlError(
        "conflict",
        `the keys are already being rotated, which ${this.view().doing ?? "takes its next step now"}`,
      );
    const version = Math.max(ring.version, this.highest);
    await this.put(addKey({ ...ring, version }, this.world.random.hex(keyBytes)));
    this.look();
    return this.view();
  }

  view(): KeysView {
    const desired = this.world.desired();
    const ring = desired?.keyRing;
    const users = this.world.users();
    const behind = ring ? behindOf(ring, users) : [];
    return {
      version: ring?.version ?? 0,
      step: ring?.step ?? (behind.length > 0 ? "dropped" : undefined),
      doing: desired ? waitsFor(behind) : "the store has not been read yet",
      nodes: users.map(({ name, away, version }) => ({ name, away, version })),
    };
  }

  private look(): void {
    const ring = this.world.desired()?.keyRing;
    if (this.stopped || !ring || !this.world.mayAct()) return;
    const behind = behindOf(ring, this.world.users());
    for (const { name, away } of behind) if (away === undefined) this.world.give(name, ring);
    const next = nextRing(ring);
    const { clock, log } = this.world;
    if (!next || behind.length > 0 || this.busy || clock.nowMs() < this.notBeforeMs) return;
    this.put(next).catch((error: unknown) => {
      this.notBeforeMs = clock.nowMs() + againMs;
      log.info("the next step of the key rotation cannot be stored yet", { why: String(error) });
    });
  }

  private async put(keyRing: KeyRing): Promise<void> {
    this.busy = true;
    this.highest = Math.max(this.highest, keyRing.version);
    try {
      await this.world.commit([{ kind: "put-key-ring", keyRing }]);
      const { version, step } = keyRing;
      this.world.log.info("stored the next step of the key rotation", { version, step });
    } finally {
      this.busy = false;
    }
  }
}

function behindOf(ring: KeyRing, users: readonly KeyUser[]): KeyUser[] {
  return users.filter(({ version }) => version === undefined || version < ring.version);
}

function waitsFor(behind: readonly KeyUser[]): string | undefined {
  if (behind.length === 0) return undefined;
  const named = behind.map(({ name, away }) => `${name} ${away ?? "has yet to receive them"}`);
  return `waits for all nodes to have the keys: ${named.join(", ")}`;
}

/**
 * Nodes that need the mesh's keys: admitted ones and those alive in the mesh, except nodes that
 * left and have not returned.
 */
export function keyUsers(
  nodes: ReadonlyMap<string, Readonly<Pick<KernelNode, "attached">>>,
  members: readonly Member[],
  versions: ReadonlyMap<string, number>,
): KeyUser[] {
  const statuses = new Map(members.map(({ record, status }) => [record.name, status]));
  const present = [...statuses].filter(([, status]) => status === "alive" || status === "suspect");
  const names = new Set([...nodes.keys(), ...present.map(([name]) => name)]);
  return [...names].sort().flatMap((name) => {
    const status = statuses.get(name) ?? "unknown";
    const attached = nodes.get(name)?.attached === true;
    if (status === "left" && !attached) return [];
    const away = status === "alive" ? "is not attached to the master" : `is ${status} in the mesh`;
    return [{ name, away: attached ? undefined : away, version: versions.get(name) }];
  });
}

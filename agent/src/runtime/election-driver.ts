import {
  Election,
  type ElectionEffect,
  type ElectionOptions,
  type PersistedVote,
} from "../cluster/election/election";
import type { Electorate, ElectorateId } from "../model/mesh/electorate";
import type { ElectionMessage } from "../model/mesh/mesh-message";
import type { Clock, Timer } from "../ports/clock";
import { ControlError } from "../ports/control";
import type { Disk } from "../ports/disk";
import type { Log } from "../ports/log";
import type { Random } from "../ports/random";
import { VoteFile } from "./vote-file";

export interface ElectionDriverWorld {
  readonly clock: Clock;
  readonly random: Random;
  readonly disk: Disk;
  readonly log: Log;
  send(to: string, message: ElectionMessage): void;
}

export interface ElectionListener {
  elected(term: number): void;
  /**
   * The lease has expired, perhaps only for a moment: do nothing as master until `resumed` or
   * `deposed`.
   */
  lapsed(term: number): void;
  resumed(term: number): void;
  deposed(term: number, reason: string): void;
  following(term: number, master: string): void;
  /** The newest electorate that this node knows; it is on disk. */
  electorate(electorate: Electorate): void;
}

/** The term and electorate in this node's other files: the persisted vote must not be older. */
interface Known {
  readonly knownTerm: number;
  readonly knownElectorate?: Electorate | undefined;
}

/**
 * Runs a node's Election with a clock, a disk and the mesh. INVARIANT: effects are carried out at
 * once and in order, so no message leaves the node before the vote that it depends on is on disk.
 * If the disk fails, no message leaves.
 */
export class ElectionDriver {
  private readonly election: Election;
  private readonly file: VoteFile;
  private timer: Timer | undefined;
  private stopped = false;

  /** Throws Error if the persisted vote cannot be read: the agent then must not start. */
  constructor(
    private readonly world: ElectionDriverWorld,
    options: Omit<ElectionOptions, "abstainsThrough"> & Known,
    private readonly listener: ElectionListener,
  ) {
    const { random, clock, log } = world;
    const known = { term: options.knownTerm, electorate: options.knownElectorate };
    this.file = new VoteFile(world, known);
    const { vote, abstainsThrough } = this.file;
    if (abstainsThrough !== undefined)
      log.info("earlier votes may be lost: this voter abstains through a later term", {
        abstainsThrough,
      });
    const all = { ...options, ...(abstainsThrough !== undefined && { abstainsThrough }) };
    this.election = new Election(all, vote, () => random.next(), clock.nowMs());
  }

  start(): void {
    try {
      this.file.reserve();
    } catch (error) {
      this.logFailure(error);
    }
    this.schedule();
  }

  /** Sends nothing more. The other voters elect a successor after the lease. */
  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  receive(from: string, message: ElectionMessage): void {
    this.perform(this.election.receive(from, message, this.world.clock.nowMs()));
  }

  stepDown(reason: string): void {
    this.perform(this.election.stepDown(this.world.clock.nowMs(), reason));
  }

  transfer(to: string): void {
    this.perform(this.election.transfer(to, this.world.clock.nowMs()));
  }

  /** See `Election.propose`. Throws Error. */
  propose(voters: readonly string[]): string | undefined {
    const { effects, waits } = this.election.propose(voters, this.world.clock.nowMs());
    this.perform(effects);
    return waits;
  }

  /**
   * See `Election.recover`. Throws ControlError if the disk cannot be written; nothing has changed
   * then.
   */
  recover(voters: readonly string[]): void {
    const { clock, random } = this.world;
    const version = 1 + Math.floor(random.next() * 2 ** 31);
    this.perform(this.election.recover(voters, version, clock.nowMs()));
    if (this.election.electorate.version !== version)
      throw new ControlError(
        "conflict",
        "nothing is recovered: this node's disk cannot be written",
      );
  }

  prepare(learner: string | undefined): void {
    this.election.prepare(learner);
    this.schedule();
  }

  observeTerm(term: number, master?: string): void {
    this.perform(this.election.observeTerm(term, this.world.clock.nowMs(), master));
  }

  get term(): number {
    return this.election.term;
  }

  get electorate(): Electorate {
    return this.election.electorate;
  }

  get isVoter(): boolean {
    return this.election.role !== "observer";
  }

  acknowledged(voter: string): ElectorateId | undefined {
    return this.election.acknowledged(voter);
  }

  /** Whether this agent is the master and its lease holds at this moment. */
  get mayAct(): boolean {
    return this.election.mayAct(this.world.clock.nowMs());
  }

  private perform(effects: readonly ElectionEffect[]): void {
    if (this.stopped) return;
    for (const effect of effects) {
      if (effect.kind === "persist") {
        if (!this.persist(effect.vote)) return;
      } else this.carryOut(effect);
    }
    this.schedule();
  }

  private persist(vote: PersistedVote): boolean {
    const isAlone = this.election.electorate.voters.length === 1;
    try {
      if (this.file.write(vote, isAlone)) return true;
    } catch (error) {
      this.logFailure(error);
    }
    this.perform(this.election.persistFailed(this.world.clock.nowMs()));
    return false;
  }

  private logFailure(error: unknown): void {
    this.world.log.error(
      "cannot write term and vote to disk: this node does not vote until it can",
      {
        error: String(error),
      },
    );
  }

  private carryOut(effect: Exclude<ElectionEffect, { kind: "persist" }>): void {
    switch (effect.kind) {
      case "send":
        this.world.send(effect.to, effect.message);
        return;
      case "master":
        this.listener.elected(effect.term);
        return;
      case "lapsed":
      case "resumed":
        this.listener[effect.kind](effect.term);
        return;
      case "deposed":
        this.listener.deposed(effect.term, effect.reason);
        return;
      case "follow":
        this.listener.following(effect.term, effect.master);
        return;
      case "electorate":
        this.listener.electorate(effect.electorate);
    }
  }

  private schedule(): void {
    this.timer?.cancel();
    const deadlineMs = this.election.deadlineMs();
    if (deadlineMs === Infinity) return;
    const delayMs = Math.max(0, deadlineMs - this.world.clock.nowMs());
    this.timer = this.world.clock.after(delayMs, () => {
      this.perform(this.election.tick(this.world.clock.nowMs()));
    });
  }
}

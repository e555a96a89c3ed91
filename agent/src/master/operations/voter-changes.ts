import type { VotersView, VoterView } from "../../contract/index";
import type { DesiredChange, DesiredState } from "../../model/desired-state";
import {
  type Electorate,
  type ElectorateId,
  declaredId,
  isSameEra,
} from "../../model/mesh/electorate";
import { areSameVoters, isSameElectorate } from "../../model/mesh/electorate";
import { type Clock, every, type Timer } from "../../ports/clock";
import { ControlError } from "../../ports/control";
import type { Log } from "../../ports/log";
import { type Eligibility, unfit } from "./successor";
import { planVoters, type Standing, type VoterStep } from "./voter-plan";

/** The interval between checks of the wanted voters and the nodes' fitness. */
const lookMs = 500;
/** The pause after a failed write or transfer of leadership. */
const againMs = 10_000;

/** The election's methods for changing the voters. */
export interface ElectorateDoor {
  current(): Electorate;
  /**
   * The electorate that the voter has on disk, as it last reported in this term. undefined: it has
   * reported none.
   */
  acknowledged(voter: string): ElectorateId | undefined;
  /** See `Election.propose`. Returns what the step waits for. undefined: it is done. */
  propose(voters: readonly string[]): string | undefined;
  prepare(learner: string | undefined): void;
}

export interface VoterChangesWorld {
  readonly clock: Clock;
  readonly log: Log;
  readonly self: string;
  readonly electorate: ElectorateDoor;
  /** The names of all nodes that the master knows. */
  names(): readonly string[];
  node(name: string): Eligibility | undefined;
  mayAct(): boolean;
  /**
   * The desired state as read from the store in this term. undefined: the store has not been read.
   */
  desired(): DesiredState | undefined;
  commit(changes: readonly DesiredChange[]): Promise<void>;
  handOver(to: string): Promise<unknown>;
}

/**
 * Brings the electorate to the wanted voters during one term, one voter at a time. The wish is
 * stored and outlives the master. Each master starts again from the electorate that elected it.
 */
export class VoterChanges {
  private readonly fitSinceMs = new Map<string, number>();
  private doing: string | undefined;
  private timer: Timer | undefined;
  private stopped = false;
  /** A write or a transfer of leadership is in progress. */
  private busy = false;
  private notBeforeMs = -Infinity;

  constructor(private readonly world: VoterChangesWorld) {}

  start(): void {
    this.timer = every(this.world.clock, lookMs, () => this.look());
  }

  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  /**
   * Stores the wanted voters. Throws ControlError: `not-found` for an unknown node unless
   * `awaitUnknown`, or as every write does.
   */
  async want(voters: readonly string[], awaitUnknown = false): Promise<VotersView> {
    const known = this.world.names();
    const unknown = voters.filter((name) => !known.includes(name));
    if (unknown.length > 0 && !awaitUnknown)
      throw new ControlError(
        "not-found",
        `there is no node ${unknown.map((name) => `'${name}'`).join(", ")}, so it cannot become a voter; the nodes are: ${known.join(", ")}`,
      );
    await this.world.commit([{ kind: "want-voters", voters: [...voters].sort() }]);
    this.look();
    return this.view();
  }

  view(): VotersView {
    const { electorate } = this.world;
    const { term, version, voters } = electorate.current();
    const wanted = this.world.desired()?.wantedVoters ?? voters;
    const names = [...new Set([...voters, ...wanted])].sort();
    return {
      electorate: { term, version },
      wanted: [...wanted].sort(),
      doing: this.doing,
      voters: names.map((name) => this.voterView(name, voters, wanted)),
    };
  }

  private voterView(name: string, voters: readonly string[], wanted: readonly string[]): VoterView {
    const { unfit: reason, fitForMs } = this.standing(name);
    const joining = !voters.includes(name);
    return {
      name,
      state: joining ? "joining" : wanted.includes(name) ? "voter" : "leaving",
      master: name === this.world.self,
      unfit: reason,
      fitForMs: joining ? fitForMs : undefined,
      acknowledged: this.world.electorate.acknowledged(name),
    };
  }

  private look(): void {
    if (this.stopped || !this.world.mayAct()) return;
    const desired = this.world.desired();
    const wanted = desired?.wantedVoters;
    // The copy on disk may hold a wish that was withdrawn since.
    this.doing = desired
      ? undefined
      : "the wanted voters are not known: the store has not been read yet";
    if (!desired || !wanted) return;
    const { term, voters } = this.world.electorate.current();
    if (!isSameEra(desired.electorate ?? declaredId, term) && !areSameVoters(voters, wanted)) {
      this.doing =
        "an operator has named other voters since, so the earlier voter change is cancelled";
      this.run("the earlier voter change could not be cancelled yet", () =>
        this.world.commit([{ kind: "want-voters", voters }]),
      );
      return;
    }
    this.watch(wanted.filter((name) => !voters.includes(name)));
    const { self } = this.world;
    const standing = (name: string): Standing => this.standing(name);
    this.doing = this.perform(planVoters({ self, voters, wanted, standing }), desired);
  }

  /** Returns a description of the current step. */
  private perform(step: VoterStep, desired: DesiredState): string | undefined {
    const { electorate } = this.world;
    switch (step.kind) {
      case "wait":
        electorate.prepare(step.learner);
        return step.why;
      case "propose":
        electorate.prepare(step.voters.at(-1));
        return electorate.propose(step.voters);
      case "hand-over":
        return this.handOver(step.to);
      case "settled":
        electorate.prepare(undefined);
        return this.record(desired);
    }
  }

  /** The record is for people, and for voters whose own vote on disk is older. */
  private record(desired: DesiredState): string | undefined {
    const { electorate } = this.world;
    const current = electorate.current();
    if (desired.electorate && isSameElectorate(desired.electorate, current)) return undefined;
    const waits = electorate.propose(current.voters);
    if (waits === undefined)
      this.run("cannot record the electorate in the store yet", () =>
        this.world.commit([{ kind: "put-electorate", electorate: electorate.current() }]),
      );
    return waits;
  }

  private handOver(to: string): string {
    this.run("the hand-over to another master failed and will be repeated", () =>
      this.world.handOver(to),
    );
    return `the master ${this.world.self} is not wanted as a voter: it hands over to ${to}, which then removes it`;
  }

  /** Runs one operation at a time. */
  private run(complaint: string, work: () => Promise<unknown>): void {
    const { clock, log } = this.world;
    if (this.busy || clock.nowMs() < this.notBeforeMs) return;
    this.busy = true;
    void work()
      .catch((error: unknown) => {
        this.notBeforeMs = clock.nowMs() + againMs;
        log.info(complaint, { why: String(error) });
      })
      .finally(() => (this.busy = false));
  }

  /** Notes since when the joining nodes have been fit. */
  private watch(joining: readonly string[]): void {
    for (const name of this.fitSinceMs.keys())
      if (!joining.includes(name)) this.fitSinceMs.delete(name);
    for (const name of joining)
      if (this.reason(name) !== undefined) this.fitSinceMs.delete(name);
      else if (!this.fitSinceMs.has(name)) this.fitSinceMs.set(name, this.world.clock.nowMs());
  }

  private standing(name: string): Standing {
    const since = this.fitSinceMs.get(name);
    const nowMs = this.world.clock.nowMs();
    return { unfit: this.reason(name), fitForMs: since === undefined ? 0 : nowMs - since };
  }

  private reason(name: string): string | undefined {
    const node = this.world.node(name);
    return (node ? unfit(node) : "is not known") ?? this.behind(name);
  }

  /** A voter with an older electorate could not be elected. */
  private behind(name: string): string | undefined {
    const { electorate } = this.world;
    const current = electorate.current();
    if (!current.voters.includes(name)) return undefined;
    const acknowledged = electorate.acknowledged(name);
    const has = acknowledged !== undefined && isSameElectorate(acknowledged, current);
    return has ? undefined : "has not acknowledged the electorate";
  }
}

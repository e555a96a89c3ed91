import { errorMessage } from "../../model/error-message";
import { Semaphore } from "../../model/semaphore";
import type { DataSource, LocalCopy } from "../../model/volume/order";
import type {
  LocalStandby,
  RoundOutcome,
  StandbyOrder,
  StandbyReport,
} from "../../model/volume/standby";
import { withinMs } from "../../ports/clock";
import type { LocalCopies, VolumeWorld } from "./local-copies";
import type { Operations } from "./operations";
import { emptiedError, type Follower, Round } from "./standby-round";
import { Turns } from "./turns";

const sourceAnswersMs = 2000;

/**
 * The standby copies on this node. A round's changes are durable beside the data before a record
 * names them, and putting them into the data can be repeated. So after a power cut at any step, all
 * copies of a group hold the state before the round, or all hold the state after it.
 */
export class StandbyCopies {
  private readonly turns = new Turns();
  private readonly deciding = new Semaphore(1);
  private readonly rounds = new Map<AbortController, readonly string[]>();
  /** The outcome of each copy's last round in this process. */
  private readonly outcomes = new Map<string, RoundOutcome>();

  constructor(
    private readonly world: VolumeWorld,
    private readonly copies: LocalCopies,
    private readonly operations: Operations,
  ) {}

  async obey(order: StandbyOrder): Promise<StandbyReport | { readonly kind: "working" }> {
    const { standby } = this.world.driver;
    const { atMs, copies: wanted } = order;
    const find = () =>
      wanted.map(({ copy, mark }) => {
        const known = this.copies.get(copy);
        return known?.mark === mark ? known.standby : undefined;
      });
    if (find().includes(undefined)) await this.copies.readAgain();
    const isRun = atMs !== undefined && !find().includes(undefined);
    if (isRun && !(await this.run(order, atMs))) return { kind: "working" };
    return {
      kind: "standby",
      ...(isRun && this.outcomes.get(wanted[0]?.copy ?? "")),
      copies: find().map((one, index) => {
        if (one) return { atMs: one.state?.atMs, amount: one.state };
        const { role } = this.copies.get(wanted[index]?.copy ?? "") ?? {};
        if (role === undefined) return { end: "missing" };
        return { end: role === "partial" ? "spoiled" : "promoted" };
      }),
      lack: await standby.lack(),
      isCramped: await standby.isCramped(),
    };
  }

  /**
   * A move's pass, as a round of the copy's group, so that the copy stays complete. Resolves to whether
   * that has done the pass. false: the copy differs from its source, and is an ordinary copy from now on.
   */
  async pull(
    copy: LocalCopy,
    from: DataSource,
    last: boolean,
    signal: AbortSignal,
  ): Promise<boolean> {
    const { group = copy.id } = copy.standby ?? {};
    const ids = this.copies
      .all()
      .filter(({ id, standby }) => id === copy.id || standby?.group === group)
      .map(({ id }) => id);
    const { failure, emptied } = await this.update(ids, undefined, signal);
    if (failure !== undefined) throw new Error(failure);
    if (emptied?.includes(copy.id)) throw emptiedError(copy);
    if (!last) return true;
    const compare = () => this.world.driver.standby.isEqual(copy, from, signal);
    if (await this.turns.run([copy.id], compare)) return true;
    await this.end(copy.id, false);
    return false;
  }

  /** Runs work that may unmount the copy while no round writes to it. */
  between(id: string, work: () => Promise<void>): Promise<void> {
    return this.turns.run([id], work);
  }

  /** Makes it an ordinary copy. With `isKept`, it holds its last complete state afterwards. */
  end(id: string, isKept: boolean): Promise<void> {
    for (const [abort, ids] of this.rounds) if (ids.includes(id)) abort.abort();
    return this.turns.run([id], async () => {
      const copy = this.copies.get(id);
      if (!copy?.standby) return;
      await (isKept ? this.settle(copy) : this.decide(id));
      if (isKept && !this.standbyOf(id).state)
        throw new Error(`its standby copy ${id} is not complete`);
      await this.copies.change(copy, { standby: undefined });
      this.outcomes.delete(id);
      await this.world.driver.standby.clear(copy);
    });
  }

  /** The largest copy whose loss would lose no data. undefined: there is none. */
  async spare(): Promise<LocalCopy | undefined> {
    const all = this.copies.all().filter(({ standby, pulled }) => standby && !pulled);
    for (const copy of all.sort((a, b) => b.sizeMiB - a.sizeMiB))
      if (!copy.standby?.state || (await this.hasGoodSource(copy))) return copy;
    return undefined;
  }

  private async hasGoodSource({ id, standby }: LocalCopy): Promise<boolean> {
    const { source } = standby ?? {};
    const outcome = this.outcomes.get(id);
    if (!source || !outcome || outcome.emptied) return false;
    let isThere = false;
    const asked = this.world.askSource(source.node, { step: "has", round: "", sources: [source] });
    const answered = asked.then(() => (isThere = true));
    await withinMs(this.world.clock, sourceAnswersMs, answered);
    return isThere;
  }

  /** A new master's order has another time, and must not begin a long first copy anew. */
  private async run({ copies: wanted }: StandbyOrder, atMs: number): Promise<boolean> {
    const ids = wanted.map(({ copy }) => copy);
    const [group = ""] = ids;
    for (const { copy, epoch, source } of wanted)
      await this.note(copy, { source, group }, { epoch, pulled: undefined, compared: undefined });
    return this.operations.run(`${group}/standby`, ids.join(), (signal) =>
      this.update(ids, atMs, signal),
    );
  }

  /** Without `atMs`, the copies keep their time. */
  private async update(ids: readonly string[], atMs: number | undefined, signal: AbortSignal) {
    const [outcome, abort]: [RoundOutcome, AbortController] = [{}, new AbortController()];
    const offsetMs = atMs === undefined ? undefined : atMs - this.world.clock.nowMs();
    this.rounds.set(abort, ids);
    try {
      await this.turns.run(ids, async () => {
        const ended = AbortSignal.any([signal, abort.signal]);
        await this.followIntact(await this.followers(ids), outcome, { ended, offsetMs });
      });
    } catch (error) {
      outcome.failure = errorMessage(error);
    }
    this.rounds.delete(abort);
    for (const id of ids) if (this.copies.get(id)?.standby) this.outcomes.set(id, outcome);
    return outcome;
  }

  /** The copy of an emptied source keeps its state. That must not let the others of its group grow old. */
  private async followIntact(
    followers: readonly Follower[],
    outcome: RoundOutcome,
    terms: { readonly ended: AbortSignal; readonly offsetMs: number | undefined },
  ): Promise<void> {
    if (followers.length === 0) return;
    const round = new Round(this.world, followers, outcome, terms.ended);
    await this.follow(round, followers, terms.offsetMs).catch((error: unknown) => {
      const intact = followers.filter(({ copy }) => !outcome.emptied?.includes(copy.id));
      if (intact.length === 0 || intact.length === followers.length) throw error;
      return this.followIntact(intact, outcome, terms);
    });
  }

  /** After a move's last pass, the master may have switched to the copy. */
  private async followers(ids: readonly string[]): Promise<Follower[]> {
    const followers: Follower[] = [];
    for (const copy of ids.flatMap((id) => this.copies.get(id) ?? [])) {
      const { source } = copy.standby ?? {};
      if (!source || copy.pulled) continue;
      await this.settle(copy);
      followers.push({ copy, source, state: this.standbyOf(copy.id).state });
    }
    return followers;
  }

  private async follow(round: Round, followers: readonly Follower[], offsetMs: number | undefined) {
    try {
      const amounts = await round.fetch();
      for (const [index, { copy, state }] of followers.entries()) {
        const atMs =
          offsetMs === undefined ? (state?.atMs ?? 0) : Math.floor(round.askedMs + offsetMs);
        const amount = amounts?.[index];
        if (amount) await this.note(copy.id, { next: { ...amount, round: round.id, atMs } });
        else if (state) await this.note(copy.id, { state: { ...state, atMs } });
      }
      if (!amounts) return;
      await this.commit(round.id);
      for (const { copy } of followers) await this.settle(copy);
    } finally {
      for (const { copy } of followers) await this.tidy(copy);
    }
  }

  /** A node may be removed at any time, and must not keep a mount then. */
  private async tidy(copy: LocalCopy): Promise<void> {
    const { applying, next } = this.standbyOf(copy.id);
    if (!applying && !next) await this.world.driver.standby.clear(copy);
    await this.world.driver.unmount(copy);
  }

  /** Completes or forgets an interrupted round. */
  private async settle(copy: LocalCopy): Promise<void> {
    await this.decide(copy.id);
    if (!this.standbyOf(copy.id).applying) return;
    await this.world.driver.standby.apply(copy);
    await this.note(copy.id, { applying: undefined });
  }

  /** The other copies of the round are committed first, because this one's record may go next. */
  private async decide(id: string): Promise<void> {
    const { state, next } = this.standbyOf(id);
    const counts = this.copies.all().some(({ standby }) => {
      return next !== undefined && standby?.state?.round === next.round;
    });
    const round = counts ? next?.round : state?.round;
    if (round !== undefined) await this.commit(round);
    await this.note(id, { next: undefined });
  }

  private async commit(round: string): Promise<void> {
    for (const { id } of this.copies.all()) {
      const { state, next } = this.standbyOf(id);
      // A first round has written the data itself.
      if (next?.round === round)
        await this.note(
          id,
          { state: next, next: undefined, applying: state !== undefined },
          {},
          round,
        );
    }
  }

  private standbyOf(id: string): LocalStandby {
    return this.copies.get(id)?.standby ?? {};
  }

  /** With `round`, only while that round is the copy's next. */
  private note(id: string, changes: LocalStandby, more: Partial<LocalCopy> = {}, round?: string) {
    return this.deciding.run(async () => {
      const copy = this.copies.get(id);
      if (!copy?.standby || (round ?? copy.standby.next?.round) !== copy.standby.next?.round)
        return;
      await this.copies.change(copy, { ...more, standby: { ...copy.standby, ...changes } });
    });
  }
}

/**
 * Keeps the standby copies. It runs apart from the members' loops, because a copy that fails must hold
 * up nothing that is declared, and because the copies of a group change together.
 */
import { backOffMs } from "../../model/back-off";
import { errorMessage } from "../../model/error-message";
import { isStopped, type Member, movesToStandby, type Volume } from "../../model/volume/record";
import type { StandbyReport } from "../../model/volume/standby";
import type { Timer } from "../../ports/clock";
import { logIfUnexpected, tolerate } from "../kit/unexpected";
import type { DiskAccount } from "./disk-account";
import { Pass } from "./pass";
import type { Registry } from "./registry";
import { intervalOf, noteRound, type StandbyFacts } from "./standby-facts";
import { cramped, lookEveryMs, standbyNodeOf, StandbyPlaces } from "./standby-places";
import { firstOf, groupsOf, StandbyPlan } from "./standby-plan";
import { ask, drop, type Group, isCurrent, store } from "./standby-steps";
import { isSilent, readyStandby, takenOverWith, withFormerStandby, succeeded } from "./takeover";

const soonMs = 250;
/** For each node. With two, a large volume does not hold up all small ones. */
const firstRoundsMax = 2;
const failedPause = { firstMs: 5000, maxMs: 600_000 };

export class Standbys {
  /** The names of the volumes for which a step is under way. */
  private readonly busy = new Set<string>();
  private readonly places: StandbyPlaces;
  /** The two nodes of each first round that is under way. */
  private readonly firstRounds = new Set<readonly string[]>();
  private next: { readonly timer: Timer; readonly atMs: number } | undefined;

  constructor(
    private readonly registry: Registry,
    private readonly account: DiskAccount,
  ) {
    this.places = new StandbyPlaces(registry);
  }

  /** Volumes, services or nodes have changed. */
  wake(afterMs = soonMs): void {
    const { host, volumes } = this.registry;
    const atMs = host.clock.nowMs() + afterMs;
    if (host.unread() ?? (volumes.size === 0 || (this.next && this.next.atMs <= atMs))) return;
    this.next?.timer.cancel();
    this.next = { atMs, timer: host.after(afterMs, () => this.look()) };
  }

  pardon(node: string): void {
    this.places.pardon(node);
  }

  private look(): void {
    const { registry } = this;
    this.next = undefined;
    this.wake(registry.host.recovering() ? soonMs : lookEveryMs);
    if (registry.host.recovering() || registry.host.unread()) return;
    this.forgetRemoved();
    let plan: StandbyPlan | undefined;
    for (const group of groupsOf(registry)) {
      plan ??= new StandbyPlan(registry, this.account, (...key) => this.places.refusalOf(...key));
      if (group.some(({ name }) => this.busy.has(name))) continue;
      for (const { name } of group) this.busy.add(name);
      void this.step(group, plan)
        .catch((error: unknown) => {
          logIfUnexpected(registry.host, "keeping a standby copy", error);
          return failedPause.firstMs;
        })
        .then((dueInMs) => {
          for (const { name } of group) this.busy.delete(name);
          this.wake(Math.max(soonMs, dueInMs));
        });
    }
  }

  private forgetRemoved(): void {
    const { volumes, standbys, standbyReasons } = this.registry;
    const members = [...volumes.values()].map(firstOf);
    const ids = new Set(members.flatMap((one) => [one.standby?.id, one.formerStandby?.id]));
    for (const id of standbys.keys()) if (!ids.has(id)) standbys.delete(id);
    for (const name of standbyReasons.keys()) if (!volumes.has(name)) standbyReasons.delete(name);
    this.places.forgetOthers(ids);
  }

  /** Resolves to the time until the group's next step. */
  private async step(group: Group, plan: StandbyPlan): Promise<number> {
    const { registry } = this;
    const clearing = this.places.clear(group);
    if (clearing) return clearing;
    const source = firstOf(group[0] as Volume).copy?.node ?? "";
    const kept = group.filter((one) => firstOf(one).standby);
    const node = standbyNodeOf(kept);
    this.watch(kept, source);
    // The source of a move that may go back is another than the member's copy.
    if (kept.some((one) => firstOf(one).standby?.of !== firstOf(one).copy?.id)) return Infinity;
    const placing = this.places.rearrange(group, source, plan);
    if (placing) return placing;
    const there = kept.filter((one) => firstOf(one).standby?.node === node);
    if (node === undefined || !registry.master.isAttached(node)) return Infinity;
    return registry.isGone(source) ? this.takeOver(there, node, source) : this.keep(there, node);
  }

  private watch(group: Group, source: string): void {
    const { master, host } = this.registry;
    for (const facts of group.map((one) => this.factsOf(one)))
      facts.watchedMs = master.isAttached(source)
        ? (facts.watchedMs ?? host.clock.nowMs())
        : undefined;
  }

  private async takeOver(group: Group, node: string, source: string): Promise<number> {
    const { registry } = this;
    const made = group.filter((one) => firstOf(one).standby?.mark);
    const [report, maySwitch] = await Promise.all([
      ask(registry, made, node),
      isSilent(registry, source),
    ]);
    if (report && (await this.hear(made, node, report))) return 0;
    const ready = made.find((one) => readyStandby(registry, firstOf(one)));
    if (!ready || !maySwitch) return failedPause.firstMs;
    await registry.update(() =>
      isCurrent(registry, group) && registry.isGone(source)
        ? takenOverWith(registry, ready.name)
        : [],
    );
    return 0;
  }

  private async keep(group: Group, node: string): Promise<number> {
    const { master, host } = this.registry;
    const unfit = group.find((one) => isUnfit(one));
    if (unfit) return this.fit(group, unfit, node);
    const facts = group.map((one) => this.factsOf(one));
    if (facts.some(({ isKnown }) => !isKnown)) return this.round(group, node, undefined);
    const mayRun = (member: Member): boolean =>
      master.isAttached(member.copy?.node ?? "") && !(movesToStandby(member) && isStopped(member));
    if (!group.map(firstOf).every(mayRun)) return Infinity;
    const dueMs = Math.min(...group.map((one) => this.dueMs(one)));
    const leftMs = dueMs - host.clock.nowMs();
    return leftMs > 0 ? leftMs : this.update(group, node);
  }

  /** After an upgrade all volumes need a first copy, and those would take the whole disk and network. */
  private async update(group: Group, node: string): Promise<number> {
    const members = group.map(firstOf);
    const isFirst = members.some(({ standby }) => !standby?.complete);
    const ends = isFirst ? [node, members[0]?.copy?.node ?? ""] : [];
    const busyOn = (end: string) => [...this.firstRounds].filter((one) => one.includes(end));
    if (ends.some((end) => busyOn(end).length >= firstRoundsMax)) return Infinity;
    this.firstRounds.add(ends);
    try {
      return await this.round(group, node, Math.round(this.registry.host.clock.wallMs()));
    } finally {
      this.firstRounds.delete(ends);
    }
  }

  private dueMs(volume: Volume): number {
    const facts = this.factsOf(volume);
    const { beganMs = -Infinity, failures } = facts;
    const { everyMs, slowed } = intervalOf(volume, facts);
    if (failures === 0 || firstOf(volume).standby?.held) return beganMs + everyMs;
    return beganMs + Math.max(slowed ? everyMs : 0, backOffMs(failedPause, failures - 1));
  }

  /** Makes the copy, or lets it grow with its volume. */
  private async fit(group: Group, volume: Volume, node: string): Promise<number> {
    const { registry, account } = this;
    const member = firstOf(volume);
    const { standby, copy } = member;
    if (!standby || !copy) return Infinity;
    const pass = new Pass(registry, account, { since: new Map() }, { volume, number: 0, member });
    const { sizeMiB } = copy;
    try {
      const fitted = standby.mark
        ? (await pass.order(standby, { kind: "grow", sizeMiB, isIdle: true })) && { sizeMiB }
        : await pass.make(standby, { isStandby: true });
      if (!fitted) return 0;
      await store(registry, [volume], () => ({
        ...member,
        standby: { ...standby, ...fitted },
      })).catch(tolerate(registry.host, "storing a standby copy"));
      return 0;
    } catch (error) {
      if (!registry.master.isAttached(node)) throw error;
      this.places.refuse(group, node, errorMessage(error).replace(`node ${node}: `, ""));
      return failedPause.firstMs;
    }
  }

  /** Without `atMs`, the node only reports. A change of the records ends the wait, but not the round. */
  private async round(group: Group, node: string, atMs: number | undefined): Promise<number> {
    const { registry } = this;
    const { host, master } = registry;
    const beganMs = host.clock.nowMs();
    const source = firstOf(group[0] as Volume).copy?.node ?? "";
    let report = await ask(registry, group, node, atMs);
    while (!report && isCurrent(registry, group) && master.isAttached(source))
      report = await ask(registry, group, node, atMs);
    if (!report) return 0;
    if (atMs !== undefined)
      for (const facts of group.map((one) => this.factsOf(one))) {
        noteRound(facts, report);
        // After a long failure, the pause counts from its end.
        facts.beganMs = report.failure === undefined ? beganMs : host.clock.nowMs();
      }
    await this.hear(group, node, report, atMs !== undefined);
    return 0;
  }

  /** Resolves to whether the report has changed a record. */
  private async hear(group: Group, node: string, report: StandbyReport, isRound = false) {
    const { registry } = this;
    const { copies, isCramped, emptied, failure } = report;
    for (const [index, one] of group.entries()) {
      const { atMs, amount } = copies[index] ?? {};
      Object.assign(this.factsOf(one), { atMs, amount, isKnown: true });
    }
    const ended = (how: string): Group => group.filter((_, index) => copies[index]?.end === how);
    // The store was set back. The search for copies finds these, and nothing may delete them.
    if (ended("promoted").length > 0)
      return (await store(registry, ended("promoted"), withFormerStandby)) === 0;
    if (ended("spoiled").length > 0) return (await drop(registry, ended("spoiled"), false)) === 0;
    if (isCramped && !emptied) this.places.refuse(group, node, cramped);
    if (ended("missing").length > 0) return (await drop(registry, ended("missing"))) === 0;
    const noted = (member: Member, volume: Volume): Member => {
      const { standby } = member;
      if (!standby) return member;
      const complete = this.factsOf(volume).atMs !== undefined;
      const isKnown = isRound && (failure === undefined || emptied !== undefined);
      const held = isKnown ? emptied?.includes(standby.id) === true : standby.held === true;
      const isSame = complete === (standby.complete === true) && held === (standby.held === true);
      if (isSame) return member;
      const rest = complete ? succeeded(registry, member) : member;
      return { ...rest, standby: { ...standby, complete, held } };
    };
    const changed = group.filter((one) => noted(firstOf(one), one) !== firstOf(one));
    return changed.length > 0 && (await store(registry, changed, noted)) === 0;
  }

  private factsOf(volume: Volume): StandbyFacts {
    const { id = "" } = firstOf(volume).standby ?? {};
    const facts = this.registry.standbys.get(id) ?? { failures: 0 };
    this.registry.standbys.set(id, facts);
    return facts;
  }
}

function isUnfit(volume: Volume): boolean {
  const member = firstOf(volume);
  const { standby, copy } = member;
  const isSmall = (standby?.sizeMiB ?? 0) < (copy?.sizeMiB ?? 0);
  return !standby?.mark || (isSmall && !movesToStandby(member));
}

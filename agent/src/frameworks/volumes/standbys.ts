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
import { type Registry, withMember } from "./registry";
import { intervalOf, noteRound, type StandbyFacts } from "./standby-facts";
import { exemptionOf, firstOf, groupsOf, hasSource, StandbyPlan } from "./standby-plan";
import { isOutdated, isSilent, readyStandby, takenOverWith, withoutStandby } from "./takeover";

/** Nothing tells this framework when tasks take a node's disk. */
const lookEveryMs = 10_000;
const soonMs = 250;
/** A node that has failed to keep a copy is not asked again for this long. */
const refusedForMs = 600_000;
/** For each node. With two, a large volume does not hold up all small ones. */
const firstRoundsMax = 2;
const failedPause = { firstMs: 5000, maxMs: 600_000 };

type Group = readonly Volume[];

export class Standbys {
  /** The names of the volumes for which a step is under way. */
  private readonly busy = new Set<string>();
  /** By `VOLUME NODE`. */
  private readonly refusals = new Map<string, { readonly why: string; readonly untilMs: number }>();
  /** By copy: since when its services could not start on its node, monotonic. */
  private readonly awayMs = new Map<string, number>();
  /** The two nodes of each first round that is under way. */
  private readonly firstRounds = new Set<readonly string[]>();
  private next: { readonly timer: Timer; readonly atMs: number } | undefined;

  constructor(
    private readonly registry: Registry,
    private readonly account: DiskAccount,
  ) {}

  /** Volumes, services or nodes have changed. */
  wake(afterMs = soonMs): void {
    const { host, volumes } = this.registry;
    const atMs = host.clock.nowMs() + afterMs;
    if (host.unread() ?? (volumes.size === 0 || (this.next && this.next.atMs <= atMs))) return;
    this.next?.timer.cancel();
    this.next = { atMs, timer: host.after(afterMs, () => this.look()) };
  }

  /** A node that returns may have been mended. */
  pardon(node: string): void {
    for (const key of this.refusals.keys()) if (key.endsWith(` ${node}`)) this.refusals.delete(key);
  }

  private look(): void {
    const { registry } = this;
    this.next = undefined;
    this.wake(registry.host.recovering() ? soonMs : lookEveryMs);
    if (registry.host.recovering() || registry.host.unread()) return;
    this.forgetRemoved();
    let plan: StandbyPlan | undefined;
    for (const group of groupsOf(registry)) {
      plan ??= new StandbyPlan(registry, this.account, (...key) => this.refusalOf(...key));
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
    const { volumes, standbys, standbyReasons, host } = this.registry;
    const ids = new Set([...volumes.values()].map((one) => firstOf(one).standby?.id));
    for (const known of [standbys, this.awayMs])
      for (const id of known.keys()) if (!ids.has(id)) known.delete(id);
    for (const name of standbyReasons.keys()) if (!volumes.has(name)) standbyReasons.delete(name);
    for (const [key, { untilMs }] of this.refusals)
      if (untilMs <= host.clock.nowMs()) this.refusals.delete(key);
  }

  /** Resolves to the time until the group's next step. */
  private async step(group: Group, plan: StandbyPlan): Promise<number> {
    const { registry } = this;
    const spent = group.filter((one) => this.isSpent(one));
    if (spent.length > 0) return this.drop(spent);
    const source = firstOf(group[0] as Volume).copy?.node ?? "";
    const kept = group.filter((one) => firstOf(one).standby);
    const node = standbyNodeOf(kept);
    this.watch(kept, source);
    // The source of a move that may go back is another than the member's copy.
    if (kept.some((one) => firstOf(one).standby?.of !== firstOf(one).copy?.id)) return Infinity;
    const placing = this.rearrange(group, kept, source, plan);
    if (placing) return placing;
    const there = kept.filter((one) => firstOf(one).standby?.node === node);
    if (node === undefined || !registry.master.isAttached(node)) return Infinity;
    return registry.isGone(source) ? this.takeOver(there, node, source) : this.keep(there, node);
  }

  /** Copies come and go only while all sources exist and rest. undefined: there is nothing to change. */
  private rearrange(group: Group, kept: Group, source: string, plan: StandbyPlan) {
    const rests = (member: Member): boolean => hasSource(this.registry, member) && !member.move;
    if (!group.map(firstOf).every(rests)) return undefined;
    const node = standbyNodeOf(kept);
    const misplaced = kept.filter((one) => firstOf(one).standby?.node !== node);
    if (misplaced.length > 0) return this.drop(misplaced);
    if (node !== undefined && this.mustLeave(group, node, plan)) return this.drop(kept);
    return kept.length < group.length ? this.place(group, source, node, plan) : undefined;
  }

  private isSpent(volume: Volume): boolean {
    const member = firstOf(volume);
    const { standby } = member;
    if (!standby) return false;
    return (
      exemptionOf(volume) !== undefined || isOutdated(member) || this.registry.isGone(standby.node)
    );
  }

  private watch(group: Group, source: string): void {
    const { master, host } = this.registry;
    for (const facts of group.map((one) => this.factsOf(one)))
      facts.watchedMs = master.isAttached(source)
        ? (facts.watchedMs ?? host.clock.nowMs())
        : undefined;
  }

  /** A copy waits for a node that is drained, down or too full for its services, because a new one would be sent whole. */
  private mustLeave(group: Group, node: string, plan: StandbyPlan): boolean {
    const why = plan.evict(group, node);
    if (why !== undefined) {
      this.refuse(group, node, why);
      return true;
    }
    const [volume] = group as [Volume];
    const { id = "" } = firstOf(volume).standby ?? {};
    const nowMs = this.registry.host.clock.nowMs();
    const sinceMs = plan.couldRun(group, node) ? nowMs : (this.awayMs.get(id) ?? nowMs);
    this.awayMs.set(id, sinceMs);
    const isOverdue = nowMs - sinceMs >= volume.replaceAfterMs + lookEveryMs;
    return isOverdue && plan.hasBetterThan(group, node, firstOf(volume).copy?.node ?? "");
  }

  /** `home`: other volumes of the group have their copies there. */
  private async place(group: Group, source: string, home: string | undefined, plan: StandbyPlan) {
    const { registry } = this;
    const lacking = group.filter((one) => !firstOf(one).standby);
    const choice = this.choose(group, source, home, plan);
    for (const { name } of lacking)
      registry.standbyReasons.set(name, "reason" in choice ? choice.reason : undefined);
    if ("reason" in choice) return Infinity;
    for (const node of [source, choice.node]) {
      const why = await this.lackOf(node, node === source);
      if (why === undefined) continue;
      this.refuse(group, node, why);
      return node === home ? this.drop(group) : 0;
    }
    return this.store(lacking, (member, volume) => ({
      ...member,
      standby: {
        ...registry.newCopy(volume, choice.node),
        storage: undefined,
        of: member.copy?.id ?? "",
      },
    }));
  }

  private choose(group: Group, source: string, home: string | undefined, plan: StandbyPlan) {
    const refusal = this.refusalOf(group[0]?.name ?? "", source);
    if (refusal !== undefined) return { reason: `node ${source} cannot send one: ${refusal}` };
    return home === undefined ? plan.choose(group, source) : { node: home };
  }

  private async lackOf(node: string, isSource: boolean): Promise<string | undefined> {
    const { lack, isCramped } = (await this.ask([], node)) ?? {};
    return lack ?? (isCramped && !isSource ? cramped : undefined);
  }

  private async takeOver(group: Group, node: string, source: string): Promise<number> {
    const { registry } = this;
    const made = group.filter((one) => firstOf(one).standby?.mark);
    const [report, maySwitch] = await Promise.all([
      this.ask(made, node),
      isSilent(registry, source),
    ]);
    if (report && (await this.hear(made, node, report))) return 0;
    const ready = made.find((one) => readyStandby(registry, firstOf(one)));
    if (!ready || !maySwitch) return failedPause.firstMs;
    await registry.update(() =>
      this.isCurrent(group) && registry.isGone(source) ? takenOverWith(registry, ready.name) : [],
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
      await this.store([volume], () => ({ ...member, standby: { ...standby, ...fitted } })).catch(
        tolerate(registry.host, "storing a standby copy"),
      );
      return 0;
    } catch (error) {
      if (!registry.master.isAttached(node)) throw error;
      this.refuse(group, node, errorMessage(error).replace(`node ${node}: `, ""));
      return this.drop(group);
    }
  }

  /** Without `atMs`, the node only reports. A change of the records ends the wait, but not the round. */
  private async round(group: Group, node: string, atMs: number | undefined): Promise<number> {
    const { host, master } = this.registry;
    const beganMs = host.clock.nowMs();
    const source = firstOf(group[0] as Volume).copy?.node ?? "";
    let report = await this.ask(group, node, atMs);
    while (!report && this.isCurrent(group) && master.isAttached(source))
      report = await this.ask(group, node, atMs);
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
    const { copies, isCramped, emptied, failure } = report;
    const heard = new Map(group.map((one, index) => [one, copies[index]?.atMs]));
    for (const [one, atMs] of heard) Object.assign(this.factsOf(one), { atMs, isKnown: true });
    const ended = (how: string): Group => group.filter((_, index) => copies[index]?.end === how);
    // The store was set back. The search for copies finds these, and nothing may delete them.
    if (ended("promoted").length > 0)
      return (await this.store(ended("promoted"), (one) => ({ ...one, standby: undefined }))) === 0;
    if (ended("spoiled").length > 0) return (await this.drop(ended("spoiled"), false)) === 0;
    const missing = ended("missing");
    const mustYield = isCramped && group.every((one) => hasSource(this.registry, firstOf(one)));
    if (mustYield && !emptied) this.refuse(group, node, cramped);
    const dropped = mustYield && !emptied ? group : missing;
    if (dropped.length > 0) return (await this.drop(dropped)) === 0;
    const noted = (member: Member, volume: Volume): Member => {
      const { standby } = member;
      if (!standby) return member;
      const complete = heard.get(volume) !== undefined;
      const isKnown = isRound && (failure === undefined || emptied !== undefined);
      const held = isKnown ? emptied?.includes(standby.id) === true : standby.held === true;
      const isSame = complete === (standby.complete === true) && held === (standby.held === true);
      return isSame ? member : { ...member, standby: { ...standby, complete, held } };
    };
    const changed = group.filter((one) => noted(firstOf(one), one) !== firstOf(one));
    return changed.length > 0 && (await this.store(changed, noted)) === 0;
  }

  /** undefined: the node is still working on the round. */
  private async ask(group: Group, node: string, atMs?: number): Promise<StandbyReport | undefined> {
    const copies = group.map(firstOf).map(({ standby, copy, epoch }) => ({
      copy: standby?.id ?? "",
      mark: standby?.mark ?? "",
      epoch,
      source: { node: copy?.node ?? "", copy: copy?.id ?? "", mark: copy?.mark ?? "" },
    }));
    const answer = await this.registry.order(node, { kind: "standby", copies, atMs });
    return answer.kind === "standby" ? answer : undefined;
  }

  private drop(group: Group, mayKeep = true): Promise<number> {
    return this.store(group, (member) => withoutStandby(this.registry, member, mayKeep));
  }

  /** Only if the records are still as the step saw them. Otherwise the next step decides again. */
  private async store(group: Group, change: (member: Member, volume: Volume) => Member) {
    await this.registry.update(() =>
      this.isCurrent(group)
        ? group.map((one) => withMember(one, 0, change(firstOf(one), one)))
        : [],
    );
    return 0;
  }

  private isCurrent(group: Group): boolean {
    return group.every((one) => this.registry.volumes.get(one.name) === one);
  }

  private factsOf(volume: Volume): StandbyFacts {
    const { id = "" } = firstOf(volume).standby ?? {};
    const facts = this.registry.standbys.get(id) ?? { failures: 0 };
    this.registry.standbys.set(id, facts);
    return facts;
  }

  private refuse(group: Group, node: string, why: string): void {
    const untilMs = this.registry.host.clock.nowMs() + refusedForMs;
    for (const { name } of group) this.refusals.set(`${name} ${node}`, { why, untilMs });
  }

  private refusalOf(volume: string, node: string): string | undefined {
    return this.refusals.get(`${volume} ${node}`)?.why;
  }
}

const cramped = "its disk is nearly full";

/** Volumes that were tied together later may have their copies on several nodes. A complete one wins. */
function standbyNodeOf(group: Group): string | undefined {
  const all = group.flatMap((one) => firstOf(one).standby ?? []);
  return (all.find(({ complete }) => complete) ?? all[0])?.node;
}

function isUnfit(volume: Volume): boolean {
  const member = firstOf(volume);
  const { standby, copy } = member;
  const isSmall = (standby?.sizeMiB ?? 0) < (copy?.sizeMiB ?? 0);
  return !standby?.mark || (isSmall && !movesToStandby(member));
}

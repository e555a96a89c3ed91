import type { Endpoint } from "../../model/mesh/endpoint";
import type { MasterRecord, Member, MemberRecord, MemberStatus } from "../../model/mesh/member";
import type {
  MembershipMessage,
  MemberUpdate,
  MeshPacket,
  MeshPath,
} from "../../model/mesh/mesh-message";
import { Awareness } from "./awareness";
import { Claims } from "./claims";
import type { MembershipEffect, Peer } from "./effects";
import { Hearing } from "./hearing";
import { MasterView } from "./master-view";
import { MemberTable } from "./member-table";
import type { MembershipOptions } from "./options";
import { Outbox } from "./outbox";
import type { ProbeStep } from "./prober";
import { Prober } from "./prober";
import { Relays } from "./relays";
import { Rumours } from "./rumours";
import { Schedule } from "./schedule";
import { Self, type SelfChange } from "./self";
import { type Seeds, StateExchange } from "./state-exchange";
import { Suspicions } from "./suspicions";

export type { MembershipEffect } from "./effects";
export type { MembershipOptions } from "./options";

const maxSeq = 2 ** 31;

/** `over`: the path of the message. */
type Sender = Peer & { readonly name: string; readonly over: MeshPath };

/**
 * One node's view of the mesh: SWIM (Das, Gupta, Motivala, DSN 2002) with suspicion and gossip on
 * its packets, Lifeguard (Dadgar, Phillips, Currey, DSN 2018), and a periodic exchange of state. It
 * has no clock and no socket: methods take packets and the time, and return effects to be carried
 * out in order.
 *
 * The driver calls `tick` at `deadlineMs()` or soon after, and asks for the deadline after every
 * call.
 */
export class Membership {
  private readonly self: Self;
  private readonly table: MemberTable;
  readonly awareness: Awareness;
  private readonly rumours = new Rumours();
  private readonly suspicions: Suspicions;
  private readonly relays: Relays;
  private readonly prober: Prober;
  private readonly hearing: Hearing;
  private readonly schedule: Schedule;
  private readonly outbox: Outbox;
  private readonly exchange: StateExchange;
  private readonly claims: Claims;
  private readonly masterView = new MasterView();
  private seq: number;
  /** Cached until the next call that changes something. */
  private nextTickAtMs: number | undefined;

  /**
   * `incarnation`: any whole number, best above the one before the restart; with a lower one the
   * node is accepted one exchange later. `random` is uniform in [0, 1).
   */
  constructor(
    private readonly options: MembershipOptions,
    self: MemberRecord,
    incarnation: number,
    private readonly random: () => number,
  ) {
    this.self = new Self(self, incarnation);
    this.table = new MemberTable(options.maxMembers, self.version);
    this.suspicions = new Suspicions(options.secondChances);
    this.awareness = new Awareness(options.awarenessLevels);
    this.hearing = new Hearing(options);
    this.schedule = new Schedule(options, random);
    const known = { table: this.table, master: this.masterView };
    this.outbox = new Outbox(options, self, known, this.rumours);
    this.exchange = new StateExchange(this.self, this.table, this.outbox, random);
    // Random, so that answers to pings from before a restart do not fit.
    this.seq = Math.floor(random() * maxSeq);
    const nextSeq = (): number => this.nextSeq();
    const { table, awareness, rumours, suspicions, schedule, outbox } = this;
    this.prober = new Prober(options, { table, awareness, random, nextSeq });
    this.relays = new Relays(options, table, outbox, nextSeq);
    this.claims = new Claims(options, {
      self: this.self,
      table,
      awareness,
      prober: this.prober,
      suspicions,
      rumours,
      schedule,
      outbox,
    });
  }

  /**
   * Joins through `seeds`, which may include this node. Repeats that while no other member is
   * known.
   */
  start(seeds: readonly Endpoint[] | Seeds, nowMs: number): MembershipEffect[] {
    this.exchange.setSeeds(typeof seeds === "function" ? seeds : () => seeds);
    this.self.start(nowMs);
    this.prober.start(nowMs);
    this.hearing.start(nowMs);
    this.schedule.start(nowMs, this.exchange.hasSeeds);
    this.reportSelf(undefined);
    this.claims.spread(this.self.update(), nowMs);
    this.exchange.askSeeds();
    return this.done();
  }

  changeSelf(change: SelfChange, nowMs: number): MembershipEffect[] {
    if (this.self.change(change, nowMs)) this.gossipSelf(nowMs);
    return this.done();
  }

  /** Adds known members without gossip, so that a simulation can begin with a large mesh. */
  addKnown(updates: readonly MemberUpdate[], nowMs: number): void {
    for (const update of updates) this.claims.learn(update, nowMs);
    this.nextTickAtMs = undefined;
  }

  receive(
    packet: MeshPacket,
    from: Endpoint,
    nowMs: number,
    over: MeshPath = "datagram",
  ): MembershipEffect[] {
    // With this node's name the sender is an echo, or a second node of that name, which claims will
    // show.
    if (this.self.left || packet.from === this.self.record.name) return [];
    this.hearing.heard(nowMs);
    if (over === "datagram") this.prober.heard(packet.from);
    for (const update of packet.gossip ?? []) this.claims.merge(update, nowMs, from);
    if (packet.master) this.mergeMaster(packet.master, nowMs);
    const sender = { name: packet.from, at: from, over };
    if (packet.membership) this.handle(packet.membership, sender, nowMs);
    return this.done();
  }

  tick(nowMs: number): MembershipEffect[] {
    this.forgiveOwnPause(nowMs);
    if (!this.alone() && this.self.writeFor(this.table.oldestReader))
      this.claims.spread(this.self.update(), nowMs);
    this.carryOut(this.prober.tick(nowMs), nowMs);
    this.relays.tick(nowMs);
    if (this.suspicions.deadlineMs() <= nowMs) this.judge(nowMs);
    if (this.schedule.joinDue(nowMs) && this.alone()) this.exchange.askSeeds();
    if (this.schedule.stateDue(nowMs, this.table.presentCount() + 1)) this.exchange.askSome();
    if (this.schedule.reapDue(nowMs)) this.claims.reap(nowMs);
    if (this.schedule.gossipDue(nowMs, this.hasNews())) this.outbox.gossip(nowMs, this.random);
    return this.done();
  }

  /** When `tick` must be called next; Infinity: not before another call. */
  deadlineMs(): number {
    return (this.nextTickAtMs ??= Math.min(
      this.prober.deadlineMs(),
      this.relays.deadlineMs(),
      this.suspicions.deadlineMs(),
      this.schedule.deadlineMs(this.hasNews()),
    ));
  }

  /** Gossips `left`, which further ticks repeat. Packets are ignored from now on. */
  leave(nowMs: number): MembershipEffect[] {
    if (this.self.left) return [];
    this.self.leave(nowMs);
    this.prober.stop();
    this.schedule.stop();
    this.suspicions.clear();
    this.reportSelf("alive");
    this.gossipSelf(nowMs);
    return this.done();
  }

  /** Gossips the master, unless a newer one is known. */
  announce(master: MasterRecord, nowMs: number): MembershipEffect[] {
    this.mergeMaster(master, nowMs);
    return this.done();
  }

  /** All members by name, including this node. The same list until something changes. */
  members(): readonly Member[] {
    return this.table.allWith(this.self.member());
  }

  member(name: string): Member | undefined {
    return name === this.self.record.name ? this.self.member() : this.table.get(name);
  }

  master(): MasterRecord | undefined {
    return this.masterView.record;
  }

  /** True if another member is present, or there is no seed to join. */
  get joined(): boolean {
    return !this.exchange.hasSeeds || !this.alone();
  }

  private done(): MembershipEffect[] {
    this.nextTickAtMs = undefined;
    return this.outbox.take();
  }

  private handle(message: MembershipMessage, sender: Sender, nowMs: number): void {
    switch (message.kind) {
      case "ping":
        this.answerPing(message.seq, message.target, sender);
        return;
      case "ping-req":
        this.relays.ping(message.target, { by: sender.at, seq: message.seq, nowMs });
        return;
      case "ack":
        this.carryOut(this.prober.answered(message.seq, sender.name, sender.over), nowMs);
        this.relays.answered(message.seq, sender.name);
        return;
      case "nack":
        this.carryOut(this.prober.refused(message.seq, sender.name), nowMs);
        return;
      case "join":
        this.claims.merge(message.update, nowMs);
        if (this.schedule.mayAnswerState(nowMs))
          this.exchange.answer(sender, message.digest, sender.over);
        return;
      case "state":
        for (const update of message.updates) this.claims.mergeState(update, nowMs);
        if (message.digest && this.schedule.mayAnswerState(nowMs))
          this.exchange.complete(sender, message.digest);
        return;
    }
  }

  private answerPing(seq: number, target: string, sender: Sender): void {
    // Another node had this address before. Silence tells the sender that it is gone.
    if (target !== this.self.record.name) return;
    this.outbox.send(sender, { kind: "ack", seq }, sender.over);
    // The sender knows this node, which does not know the sender.
    if (!this.table.get(sender.name)) this.exchange.ask(sender, sender.over);
  }

  private mergeMaster(master: MasterRecord, nowMs: number): void {
    if (!this.masterView.accept(master)) return;
    this.rumours.addMaster();
    this.schedule.newsAt(nowMs);
    this.outbox.emit({ kind: "master", master });
  }

  private carryOut(steps: readonly ProbeStep[], nowMs: number): void {
    for (const step of steps) {
      if (step.kind === "accuse") this.claims.accuse(step.name, step.incarnation, nowMs);
      else if (step.kind === "send")
        this.outbox.send({ name: step.name, at: step.at }, step.message, step.over);
      else this.outbox.emit(step);
    }
  }

  private judge(nowMs: number): void {
    for (const name of this.suspicions.takeWarned(nowMs)) this.warn(name);
    this.hearing.hold(this.suspicions, nowMs, this.table.presentCount());
    for (const name of this.suspicions.takeExpired(nowMs)) this.claims.declareDead(name, nowMs);
  }

  /**
   * Pings the suspect with the accusation; its answer brings the refutation. Uses no stream, as all
   * members that suspect it do this at once. A member without datagrams gets the accusation with
   * its next probe.
   */
  private warn(name: string): void {
    const at = this.table.get(name)?.record.mesh;
    if (at) this.outbox.send({ name, at }, { kind: "ping", seq: this.nextSeq(), target: name });
  }

  /** A late tick means that this process slept: see `stallToleranceMs`. */
  private forgiveOwnPause(nowMs: number): void {
    const lateMs = nowMs - this.deadlineMs();
    if (lateMs <= this.options.stallToleranceMs) return;
    const notBeforeMs = nowMs + this.options.probeTimeoutMs;
    this.prober.prolong(lateMs, notBeforeMs);
    this.suspicions.prolong(lateMs, notBeforeMs);
    this.awareness.adjust(1);
  }

  private gossipSelf(nowMs: number): void {
    const update = this.self.update();
    this.claims.spread(update, nowMs);
    this.outbox.broadcast(update, this.random);
  }

  private reportSelf(previous: MemberStatus | undefined): void {
    const member = this.self.member();
    this.outbox.emit({ kind: "member", member, previous, by: member.record.name });
  }

  private hasNews(): boolean {
    return !this.rumours.empty && !this.alone();
  }

  private alone(): boolean {
    return this.table.presentCount() === 0;
  }

  private nextSeq(): number {
    this.seq = (this.seq + 1) % maxSeq;
    return this.seq;
  }
}

import type { Endpoint } from "../../model/mesh/endpoint";
import type { MemberRecord } from "../../model/mesh/member";
import type {
  MemberUpdate,
  MembershipMessage,
  MeshPacket,
  MeshPath,
} from "../../model/mesh/mesh-message";
import { packetFor } from "../../model/mesh/packet-format";
import { updateBytes } from "../../model/mesh/packet-format";
import type { MembershipEffect, Peer } from "./effects";
import type { MasterView } from "./master-view";
import type { MemberTable } from "./member-table";
import { isPresent } from "./merge";
import type { MembershipOptions } from "./options";
import { messageUpdateBytes, updateBudgetBytes } from "./packet-size";
import type { Rumours } from "./rumours";
import { retransmitLimit } from "./rumours";

/**
 * Collects the effects of one call. Builds the packets: each carries the master record and as many
 * rumours as fit, and only fields that its readers know.
 */
export class Outbox {
  private effects: MembershipEffect[] = [];

  constructor(
    private readonly options: MembershipOptions,
    private readonly self: MemberRecord,
    private readonly known: { readonly table: MemberTable; readonly master: MasterView },
    private readonly rumours: Rumours,
  ) {}

  emit(effect: MembershipEffect): void {
    this.effects.push(effect);
  }

  send(to: Peer, message: MembershipMessage, over: MeshPath = "datagram"): void {
    this.emit({ kind: "send", to: to.at, packet: this.packet(to.name, message), over });
  }

  /** Sends rumours to some present members, and to members that died lately: they may refute it. */
  gossip(nowMs: number, random: () => number): void {
    const deadSinceMs = nowMs - this.options.gossipToTheDeadMs;
    const receivers = this.known.table.sample(
      this.options.gossipNodes,
      random,
      (member) =>
        isPresent(member) || (member.status === "dead" && member.changedAtMs > deadSinceMs),
    );
    for (const { record } of receivers) {
      const packet = this.packet(record.name, undefined);
      this.emit({ kind: "send", to: record.mesh, packet, over: "datagram" });
    }
  }

  /** Sends one update alone; it does not count as a retransmission. */
  sendUpdate(to: Endpoint, update: MemberUpdate): void {
    const packet = this.readable({ from: this.self.name, gossip: [update] });
    this.emit({ kind: "send", to, packet, over: "datagram" });
  }

  /**
   * Sends the update to several members at once: an agent that ends may not reach its next tick.
   */
  broadcast(update: MemberUpdate, random: () => number): void {
    const receivers = this.known.table.sample(this.options.leaveFanout, random, isPresent);
    for (const { record } of receivers) this.sendUpdate(record.mesh, update);
  }

  take(): MembershipEffect[] {
    const effects = this.effects;
    this.effects = [];
    return effects;
  }

  private packet(to: string | undefined, membership: MembershipMessage | undefined): MeshPacket {
    const limit = retransmitLimit(
      this.options.retransmitMultiplier,
      this.known.table.presentCount() + 1,
    );
    const accusation = this.accusationOf(to, membership);
    const spent = messageUpdateBytes(membership) + (accusation ? updateBytes(accusation) : 0);
    const fits = accusation !== undefined && spent <= updateBudgetBytes;
    const rumours = this.rumours.take({
      count: this.options.gossipPerPacket - (fits ? 1 : 0),
      bytes: updateBudgetBytes - spent,
      limit,
      except: accusation ? to : undefined,
    });
    const gossip = fits ? [accusation, ...rumours] : rumours;
    const master = this.known.master.record;
    if (master) this.rumours.masterSent(limit);
    // Always the same keys: cheaper than leaving out those without a value.
    return this.readable({
      from: this.self.name,
      membership,
      gossip: gossip.length > 0 ? gossip : undefined,
      master,
    });
  }

  /** Without the fields that the oldest member does not read. */
  private readable(packet: MeshPacket): MeshPacket {
    const version = this.known.table.oldestReader;
    return version === undefined ? packet : packetFor(version, packet);
  }

  /** The accusation against the receiver, if `tellSuspects` requires it. */
  private accusationOf(
    to: string | undefined,
    message: MembershipMessage | undefined,
  ): MemberUpdate | undefined {
    const { tellSuspects } = this.options;
    const isDue = tellSuspects === "in-all-packets" || message?.kind === "ping";
    if (to === undefined || tellSuspects === "never" || !isDue) return undefined;
    return this.known.table.accusationOf(to);
  }
}

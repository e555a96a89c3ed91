import type { BlockedWay } from "../cluster/membership/datagram-watch";
import { isGone } from "../cluster/membership/merge";
import type { Membership, MembershipEffect } from "../cluster/membership/membership";
import type { SelfChange } from "../cluster/membership/self";
import type { Endpoint } from "../model/mesh/endpoint";
import { formatEndpoint } from "../model/mesh/endpoint";
import type { MasterRecord, Member, MemberStatus } from "../model/mesh/member";
import type { ElectionMessage, MeshPacket, MeshPath } from "../model/mesh/mesh-message";
import { packetFor } from "../model/mesh/packet-format";
import { type Clock, type Timer, sleep } from "../ports/clock";
import type { Log } from "../ports/log";
import type { MeshTransport } from "../ports/mesh-transport";

const leaveMs = 300;

export interface MeshListener {
  memberChanged(member: Member, previous: MemberStatus | undefined): void;
  masterAnnounced(master: MasterRecord): void;
  electionMessage(from: string, message: ElectionMessage): void;
}

/** Runs this node's Membership with a network and a clock, and reports what it finds. */
export class Mesh {
  private timer: Timer | undefined;
  private stopped = false;
  private blocked: ReadonlyMap<string, BlockedWay> = new Map();

  constructor(
    private readonly world: { clock: Clock; transport: MeshTransport; log: Log },
    private readonly membership: Membership,
    private readonly self: string,
    private readonly listener: MeshListener,
  ) {}

  start(seeds: () => readonly Endpoint[]): void {
    this.world.transport.onPacket((packet, from, over) => this.receive(packet, from, over));
    this.perform(this.membership.start(seeds, this.world.clock.nowMs()));
  }

  /** Whoever opened the transport closes it. */
  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  announce(master: MasterRecord): void {
    this.perform(this.membership.announce(master, this.world.clock.nowMs()));
  }

  changeSelf(change: SelfChange): void {
    this.perform(this.membership.changeSelf(change, this.world.clock.nowMs()));
  }

  /** Resolves when `left` has been gossiped for a while. */
  leave(): Promise<void> {
    this.perform(this.membership.leave(this.world.clock.nowMs()));
    return sleep(this.world.clock, leaveMs);
  }

  members(): readonly Member[] {
    return this.membership.members();
  }

  member(name: string): Member | undefined {
    return this.membership.member(name);
  }

  /** Members by the direction in which their datagrams are blocked. A new map after each change. */
  get blockedWays(): ReadonlyMap<string, BlockedWay> {
    return this.blocked;
  }

  get master(): MasterRecord | undefined {
    return this.membership.master();
  }

  /** 0: healthy. */
  get healthScore(): number {
    return this.membership.awareness.score;
  }

  get joined(): boolean {
    return this.membership.joined;
  }

  /** Election messages share the mesh's socket, but travel alone and at once. */
  sendElection(to: string, at: Endpoint, message: ElectionMessage): void {
    const version = this.membership.member(to)?.record.version;
    const packet = { from: this.self, election: message };
    this.world.transport.send(at, version === undefined ? packet : packetFor(version, packet));
  }

  private receive(packet: MeshPacket, from: Endpoint, over: MeshPath): void {
    if (this.stopped) return;
    if (packet.election) this.listener.electionMessage(packet.from, packet.election);
    this.perform(this.membership.receive(packet, from, this.world.clock.nowMs(), over));
  }

  private perform(effects: readonly MembershipEffect[]): void {
    if (this.stopped) return;
    for (const effect of effects) this.carryOut(effect);
    this.schedule();
  }

  private carryOut(effect: MembershipEffect): void {
    switch (effect.kind) {
      case "send":
        if (effect.over === "stream") this.world.transport.sendStream(effect.to, effect.packet);
        else this.world.transport.send(effect.to, effect.packet);
        return;
      case "member":
        this.world.log.info("member changed", {
          member: effect.member.record.name,
          status: effect.member.status,
          previous: effect.previous,
          by: effect.by,
          incarnation: effect.member.incarnation,
        });
        if (isGone(effect.member.status)) this.setBlocked(effect.member.record.name, undefined);
        this.listener.memberChanged(effect.member, effect.previous);
        return;
      case "master":
        this.listener.masterAnnounced(effect.master);
        return;
      case "datagrams-blocked":
        this.logDatagrams(effect.record, effect.way);
        return;
      case "datagrams-restored":
        this.logDatagrams(effect.record, undefined);
        return;
      case "conflict":
        this.world.log.error("two nodes have the same name: rename one of them", {
          member: effect.record.name,
          address: effect.record.mesh.address,
          with: effect.with.mesh.address,
        });
    }
  }

  private logDatagrams({ name, mesh }: Member["record"], way: BlockedWay | undefined): void {
    const udp = formatEndpoint(mesh);
    this.setBlocked(name, way);
    if (!way) {
      this.world.log.info(`udp ${udp} gets through again`, { member: name, udp });
      return;
    }
    const what = {
      to: `udp to ${udp} does not get through, udp from there does`,
      from: `udp from ${udp} does not get through (the log of that node says whether udp to it does)`,
    };
    this.world.log.warn(
      `${what[way]}; open it in the firewall: tcp keeps the member alive, but elections and most gossip need udp`,
      { member: name, udp },
    );
  }

  private setBlocked(name: string, way: BlockedWay | undefined): void {
    if (this.blocked.get(name) === way) return;
    const others = [...this.blocked].filter(([other]) => other !== name);
    this.blocked = new Map(way ? [...others, [name, way]] : others);
  }

  private schedule(): void {
    this.timer?.cancel();
    const delayMs = Math.max(0, this.membership.deadlineMs() - this.world.clock.nowMs());
    this.timer = this.world.clock.after(delayMs, () => {
      this.perform(this.membership.tick(this.world.clock.nowMs()));
    });
  }
}

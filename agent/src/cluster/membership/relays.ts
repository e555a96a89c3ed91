import type { Endpoint } from "../../model/mesh/endpoint";
import type { MemberTable } from "./member-table";
import type { MembershipOptions } from "./options";
import type { Outbox } from "./outbox";

/** A member asked this node to ping `target`. */
interface Relay {
  readonly requester: Endpoint;
  readonly requesterSeq: number;
  readonly target: string;
  readonly askedAtMs: number;
  /** When a nack is sent; Infinity once it was. */
  nackAtMs: number;
}

/** Pings under way for others. Requests beyond this number get no answer. */
const maxRelays = 256;

/**
 * Lifeguard, section 3.1: a nack leaves early enough to arrive before the requester's own timeout.
 */
const nackShare = 0.8;

/**
 * Pings members for others. The requester gets a nack after most of the timeout, and an ack
 * whenever it arrives within the requester's probe interval.
 */
export class Relays {
  private readonly bySeq = new Map<number, Relay>();
  private soonestMs = Infinity;

  constructor(
    private readonly options: MembershipOptions,
    private readonly table: MemberTable,
    private readonly outbox: Outbox,
    private readonly nextSeq: () => number,
  ) {}

  ping(
    target: string,
    asked: { readonly by: Endpoint; readonly seq: number; readonly nowMs: number },
  ): void {
    const member = this.table.get(target);
    if (!member || this.bySeq.size >= maxRelays) return;
    const seq = this.nextSeq();
    this.bySeq.set(seq, {
      requester: asked.by,
      requesterSeq: asked.seq,
      target,
      askedAtMs: asked.nowMs,
      nackAtMs: asked.nowMs + nackShare * this.options.probeTimeoutMs,
    });
    this.updateDeadline();
    this.outbox.send({ name: target, at: member.record.mesh }, { kind: "ping", seq, target });
  }

  answered(seq: number, from: string): void {
    const relay = this.bySeq.get(seq);
    if (relay?.target !== from) return;
    this.bySeq.delete(seq);
    this.updateDeadline();
    this.reply(relay, "ack");
  }

  tick(nowMs: number): void {
    if (this.soonestMs > nowMs) return;
    for (const [seq, relay] of this.bySeq) {
      if (relay.nackAtMs <= nowMs) {
        relay.nackAtMs = Infinity;
        this.reply(relay, "nack");
      }
      if (this.forgetAtMs(relay) <= nowMs) this.bySeq.delete(seq);
    }
    this.updateDeadline();
  }

  deadlineMs(): number {
    return this.soonestMs;
  }

  private updateDeadline(): void {
    this.soonestMs = Infinity;
    for (const relay of this.bySeq.values())
      this.soonestMs = Math.min(this.soonestMs, relay.nackAtMs, this.forgetAtMs(relay));
  }

  private forgetAtMs(relay: Relay): number {
    return relay.askedAtMs + this.options.probeIntervalMs;
  }

  private reply(relay: Relay, kind: "ack" | "nack"): void {
    this.outbox.send({ name: undefined, at: relay.requester }, { kind, seq: relay.requesterSeq });
  }
}

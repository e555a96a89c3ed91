import type { Member, MemberRecord } from "../../model/mesh/member";
import type { MemberUpdate } from "../../model/mesh/mesh-message";
import { recordFor, sameRecord } from "../../model/mesh/packet-format";
import { sameEndpoint } from "./merge";

/**
 * The facts that a node changes about itself while it runs: whether it is a voter, and that it
 * restarts.
 */
export type SelfChange = Partial<Pick<MemberRecord, "voter" | "pausing">>;

/** This node as a member. Only this class raises its incarnation, which never falls. */
export class Self {
  private hasLeft = false;
  private changedAtMs = 0;
  private cached: Member | undefined;
  /** The fields that every member reads. */
  private gossiped: MemberRecord;
  /** The oldest version in the mesh; undefined: no member is older than this agent. */
  private reader: string | undefined;

  constructor(
    private own: MemberRecord,
    private incarnation: number,
  ) {
    this.gossiped = own;
  }

  get record(): MemberRecord {
    return this.own;
  }

  get left(): boolean {
    return this.hasLeft;
  }

  /** True where the change must be gossiped. */
  change(change: SelfChange, nowMs: number): boolean {
    const own = { ...this.own, ...change };
    if (this.hasLeft || sameRecord(own, this.own)) return false;
    this.own = own;
    this.gossiped = this.readable();
    this.raise(this.incarnation + 1);
    this.changedAtMs = nowMs;
    return true;
  }

  /**
   * Gossips a newer field only while every member reads it, as any member may pass the record on.
   * Raises the incarnation with each such change, so that all members end with the same record.
   * True where that happened.
   */
  writeFor(reader: string | undefined): boolean {
    if (reader === this.reader || this.hasLeft) return false;
    this.reader = reader;
    const before = this.gossiped;
    this.gossiped = this.readable();
    if (sameRecord(before, this.gossiped)) return false;
    this.raise(this.incarnation + 1);
    return true;
  }

  start(nowMs: number): void {
    this.changedAtMs = nowMs;
    this.cached = undefined;
  }

  leave(nowMs: number): void {
    this.hasLeft = true;
    this.start(nowMs);
  }

  /** The same object until something changes. */
  member(): Member {
    const { own: record, incarnation, changedAtMs } = this;
    const status = this.hasLeft ? "left" : "alive";
    return (this.cached ??= { record, status, incarnation, changedAtMs });
  }

  update(): MemberUpdate {
    const { gossiped: record, incarnation } = this;
    return { status: this.hasLeft ? "left" : "alive", record, incarnation, from: record.name };
  }

  /**
   * Decides how to treat a claim about this node. `refute`: the incarnation is now above the
   * claim's, and `update()` must be gossiped. `outdated`: the claim was refuted before, and its
   * sender missed that.
   */
  answer(claim: MemberUpdate): "ignore" | "outdated" | "refute" | "conflict" {
    if (this.hasLeft) return "ignore";
    if (claim.incarnation < this.incarnation)
      return claim.status === "alive" ? "ignore" : "outdated";
    if (claim.status === "alive") {
      // Another live node has this name: if both raised their incarnations, neither would ever
      // stop. If the claim is about this node's former address, the mesh soon declares that dead,
      // and the next claim can be refuted.
      if (!sameEndpoint(claim.record.mesh, this.own.mesh)) return "conflict";
      const isSame = sameRecord(claim.record, this.gossiped);
      if (claim.incarnation === this.incarnation && isSame) return "ignore";
    }
    this.raise(claim.incarnation + 1);
    return "refute";
  }

  private raise(incarnation: number): void {
    this.incarnation = incarnation;
    this.cached = undefined;
  }

  private readable(): MemberRecord {
    return this.reader === undefined ? this.own : recordFor(this.reader, this.own);
  }
}

import type { Endpoint } from "../../model/mesh/endpoint";
import type { Member } from "../../model/mesh/member";
import type { MemberRecord } from "../../model/mesh/member";
import type { MembershipMessage, MeshPath } from "../../model/mesh/mesh-message";
import type { Awareness } from "./awareness";
import { type BlockedWay, DatagramWatch } from "./datagram-watch";
import type { MemberTable } from "./member-table";
import type { MembershipOptions } from "./options";
import { ProbeOrder } from "./probe-order";

/** The result of a probe: a message, an accusation, or a change of the paths to a member. */
export type ProbeStep =
  | {
      readonly kind: "send";
      readonly name: string;
      readonly at: Endpoint;
      readonly message: MembershipMessage;
      readonly over: MeshPath;
    }
  | {
      readonly kind: "datagrams-blocked";
      readonly record: MemberRecord;
      readonly way: BlockedWay;
    }
  | { readonly kind: "datagrams-restored"; readonly record: MemberRecord }
  | { readonly kind: "accuse"; readonly name: string; readonly incarnation: number };

interface Probe {
  readonly target: Member;
  readonly seq: number;
  /** When relays are asked; Infinity once they were. */
  askRelaysAtMs: number;
  failsAtMs: number;
  /** Members that were asked to ping the target. */
  relays: ReadonlySet<string>;
  /** The relays that have not answered. */
  silent: Set<string>;
  /** The target is alive. The probe goes on only to see by which paths the target answers. */
  answered: boolean;
  streamAnswered: boolean;
}

/** Shared by all probes without relays, which are most; never changed. */
const nobody = new Set<string>();

/** The parts of the membership that the prober uses. */
export interface ProberParts {
  readonly table: MemberTable;
  readonly awareness: Awareness;
  readonly random: () => number;
  readonly nextSeq: () => number;
}

/**
 * SWIM's failure detector (section 3.1 of the paper). It pings one member in each interval. Without
 * an answer in time it asks relays to ping the member; without any answer by the end of the
 * interval it accuses the member. Each result also changes this node's health (see Awareness),
 * which stretches both times.
 */
export class Prober {
  private readonly order: ProbeOrder;
  private probe: Probe | undefined;
  private nextProbeAtMs = Infinity;
  private readonly datagrams = new DatagramWatch();

  constructor(
    private readonly options: MembershipOptions,
    private readonly parts: ProberParts,
  ) {
    this.order = new ProbeOrder(parts.random);
  }

  start(nowMs: number): void {
    this.nextProbeAtMs = nowMs + this.parts.random() * this.options.probeIntervalMs;
  }

  stop(): void {
    this.probe = undefined;
    this.nextProbeAtMs = Infinity;
  }

  add(name: string): void {
    this.order.add(name);
  }

  remove(name: string): void {
    this.order.remove(name);
    this.datagrams.forget(name);
    if (this.probe?.target.record.name === name) this.probe = undefined;
  }

  /** A datagram from the member arrived. */
  heard(name: string): void {
    this.datagrams.heard(name);
  }

  answered(seq: number, from: string, over: MeshPath): ProbeStep[] {
    const probe = this.probe;
    if (probe?.seq !== seq || !mayAnswer(probe, from)) return [];
    if (!probe.answered) this.parts.awareness.adjust(-1);
    probe.answered = true;
    const { record } = probe.target;
    const direct = from === record.name;
    probe.streamAnswered ||= direct && over === "stream";
    const isComplete = direct && over === "datagram";
    if (isComplete || !this.options.streamPing) this.probe = undefined;
    return isComplete && this.datagrams.passed(record.name)
      ? [{ kind: "datagrams-restored", record }]
      : [];
  }

  /** The relay `from` got no answer from the target either. */
  refused(seq: number, from: string): ProbeStep[] {
    const probe = this.probe;
    if (probe?.seq !== seq || !probe.silent.delete(from)) return [];
    if (probe.answered || probe.silent.size > 0) return [];
    return this.options.failOnNacks ? this.end(probe) : [];
  }

  tick(nowMs: number): ProbeStep[] {
    const steps: ProbeStep[] = [];
    const probe = this.probe;
    const endsAtMs = probe?.answered
      ? Math.min(probe.failsAtMs, this.nextProbeAtMs)
      : probe?.failsAtMs;
    if (probe && endsAtMs !== undefined && endsAtMs <= nowMs) steps.push(...this.end(probe));
    else if (probe && probe.askRelaysAtMs <= nowMs) steps.push(...this.askRelays(probe));
    if (this.nextProbeAtMs <= nowMs) {
      this.nextProbeAtMs = nowMs + this.parts.awareness.scale(this.options.probeIntervalMs);
      if (!this.probe) steps.push(...this.begin(nowMs));
    }
    return steps;
  }

  /** This process slept for `lateMs`: the answer may wait in the socket. */
  prolong(lateMs: number, notBeforeMs: number): void {
    if (!this.probe) return;
    this.probe.askRelaysAtMs = Math.max(this.probe.askRelaysAtMs + lateMs, notBeforeMs);
    this.probe.failsAtMs = Math.max(
      this.probe.failsAtMs + lateMs,
      notBeforeMs + this.options.probeTimeoutMs,
    );
  }

  deadlineMs(): number {
    const probe = this.probe;
    return Math.min(
      this.nextProbeAtMs,
      probe?.askRelaysAtMs ?? Infinity,
      probe?.failsAtMs ?? Infinity,
    );
  }

  private begin(nowMs: number): ProbeStep[] {
    const { table, awareness, nextSeq } = this.parts;
    const target = table.get(this.order.next() ?? "");
    if (!target) return [];
    const seq = nextSeq();
    this.probe = {
      target,
      seq,
      askRelaysAtMs: nowMs + awareness.scale(this.options.probeTimeoutMs),
      failsAtMs: nowMs + awareness.scale(this.options.probeIntervalMs),
      relays: nobody,
      silent: nobody,
      answered: false,
      streamAnswered: false,
    };
    return [sendStep(target, { kind: "ping", seq, target: target.record.name }, "datagram")];
  }

  private askRelays(probe: Probe): ProbeStep[] {
    probe.askRelaysAtMs = Infinity;
    const { seq } = probe;
    const target = probe.target.record.name;
    const relays = this.parts.table.sample(
      this.options.indirectProbes,
      this.parts.random,
      ({ record, status }) => status === "alive" && record.name !== target,
    );
    const names = relays.map(({ record }) => record.name);
    probe.relays = new Set(names);
    probe.silent = new Set(names);
    const ping = { kind: "ping", seq, target } as const;
    return [
      // The first ping or its answer may have been lost.
      sendStep(probe.target, ping, "datagram"),
      ...(this.options.streamPing ? [sendStep(probe.target, ping, "stream")] : []),
      ...relays.map((relay) => sendStep(relay, { kind: "ping-req", seq, target }, "datagram")),
    ];
  }

  private end(probe: Probe): ProbeStep[] {
    this.probe = undefined;
    if (!probe.answered) return this.fail(probe);
    const { record } = probe.target;
    const way = probe.streamAnswered ? this.datagrams.missed(record.name) : undefined;
    return way ? [{ kind: "datagrams-blocked", record, way }] : [];
  }

  /** A relay that does not answer at all suggests that this node's own link is broken. */
  private fail(probe: Probe): ProbeStep[] {
    this.parts.awareness.adjust(probe.relays.size === 0 ? 1 : probe.silent.size);
    const { record, incarnation } = probe.target;
    return [{ kind: "accuse", name: record.name, incarnation }];
  }
}

function mayAnswer(probe: Probe, from: string): boolean {
  return from === probe.target.record.name || probe.relays.has(from);
}

function sendStep(member: Member, message: MembershipMessage, over: MeshPath): ProbeStep {
  return { kind: "send", name: member.record.name, at: member.record.mesh, message, over };
}

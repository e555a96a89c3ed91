import type { Membership } from "../../../agent/src/cluster/membership/membership";

/**
 * Makes a member behave like memberlist in Lifeguard's experiments. memberlist has one loop each
 * for probes, gossip and state exchange, and a loop blocks at the first message that it cannot
 * send. So a member accuses at most one other when its messages are held, and one when they are
 * released. Suspicion timers run on. Covey's membership has a single tick that never blocks, so
 * this class blocks its parts.
 */
export class HeldLoops {
  private readonly stuck = new Set<"probe" | "gossip" | "state">();

  constructor(private readonly membership: Membership) {}

  hold(): void {
    const prober = this.membership["prober"];
    const tick = prober.tick.bind(prober);
    const deadlineMs = prober.deadlineMs.bind(prober);
    prober.tick = (nowMs) => {
      if (this.stuck.has("probe")) return [];
      const steps = tick(nowMs);
      if (steps.some(({ kind }) => kind === "send")) this.stuck.add("probe");
      return steps;
    };
    prober.deadlineMs = () => (this.stuck.has("probe") ? Infinity : deadlineMs());

    const schedule = this.membership["schedule"];
    const gossipDue = schedule.gossipDue.bind(schedule);
    const stateDue = schedule.stateDue.bind(schedule);
    // Ticks during a blocked loop are dropped, as by a ticker in Go.
    schedule.gossipDue = (nowMs, pending) => gossipDue(nowMs, pending) && this.isFirst("gossip");
    schedule.stateDue = (nowMs, members) => stateDue(nowMs, members) && this.isFirst("state");
  }

  /**
   * The time of a blocked probe is over at the next tick. The probe still asks relays but waits for
   * none of them, so their silence lowers the member's own health.
   */
  release(): void {
    const prober = this.membership["prober"];
    // The object's own methods hide those of its class.
    for (const name of ["tick", "deadlineMs"]) Reflect.deleteProperty(prober, name);
    const late = this.stuck.has("probe") ? prober["probe"] : undefined;
    if (late)
      prober.tick = (nowMs) => {
        Reflect.deleteProperty(prober, "tick");
        const asked = late.askRelaysAtMs <= nowMs ? prober["askRelays"](late) : [];
        return [...asked, ...prober.tick(nowMs)];
      };
    for (const name of ["gossipDue", "stateDue"])
      Reflect.deleteProperty(this.membership["schedule"], name);
    this.membership["nextTickAtMs"] = undefined;
    this.stuck.clear();
  }

  private isFirst(loop: "gossip" | "state"): boolean {
    const first = !this.stuck.has(loop);
    this.stuck.add(loop);
    return first;
  }
}

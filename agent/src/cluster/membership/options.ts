/** Timing and limits of the mesh. Times are monotonic. */
export interface MembershipOptions {
  /**
   * One member is probed in each interval. A shorter one finds a death sooner, but every node sends
   * 1000 / probeIntervalMs more packets a second and has less time to answer.
   */
  readonly probeIntervalMs: number;
  /**
   * A direct ping that takes longer is repeated through relays. A shorter timeout asks relays more
   * often in vain. 1.8 timeouts must fit into an interval, or the relays' answers arrive too late.
   */
  readonly probeTimeoutMs: number;
  /**
   * How many relays are asked to ping the member. More survive more broken links, and cost a packet
   * each.
   */
  readonly indirectProbes: number;
  /**
   * Ends a probe as soon as all relays say that they got no answer either. This is some tenths of
   * an interval sooner, but a late answer no longer counts.
   */
  readonly failOnNacks: boolean;
  /**
   * Repeats an unanswered ping by stream too. A member whose datagrams are blocked then stays
   * alive, and the block is reported. It costs a connection for each such probe. A node without
   * datagrams is not replaced, though it cannot take part in elections.
   */
  readonly streamPing: boolean;
  /**
   * Lifeguard's S. A node that is unhealthy itself waits up to this many times longer before it
   * accuses. More forgives a slow node more, but that node finds deaths later. 1: off.
   */
  readonly awarenessLevels: number;
  /**
   * Lifeguard's alpha. A suspect with enough accusers has suspicionMultiplier * max(1, log10 n) *
   * probeIntervalMs to refute. A larger value forgives longer pauses, a smaller one declares deaths
   * sooner.
   */
  readonly suspicionMultiplier: number;
  /**
   * Lifeguard's beta. A suspect with one accuser has this many times longer. A larger value
   * protects better from a slow accuser, but a death that few members see is declared later. 1:
   * off.
   */
  readonly suspicionMaxMultiplier: number;
  /**
   * Lifeguard's K: how many further accusers are enough. With more, a real death waits until as
   * many members have probed it.
   */
  readonly suspicionConfirmations: number;
  /**
   * When a member is told that it is suspect or dead, so that it can refute (Lifeguard's buddy
   * system): `in-pings` as published, or `in-all-packets` to it, which costs some bytes.
   */
  readonly tellSuspects: "never" | "in-pings" | "in-all-packets";
  /**
   * Pings a suspect again at half and at three quarters of its shortest time, and corrects members
   * that repeat a refuted accusation. This costs some packets for each suspicion, and prevents
   * false deaths.
   */
  readonly secondChances: boolean;
  /**
   * Each node sends a rumour retransmitMultiplier * ceil(log10(n + 1)) times. More survives more
   * packet loss.
   */
  readonly retransmitMultiplier: number;
  /**
   * The most rumours in one packet, whose bytes are limited too. More spread many changes sooner,
   * fewer keep packets small.
   */
  readonly gossipPerPacket: number;
  /**
   * While there are rumours, `gossipNodes` members get them in each interval. A shorter one spreads
   * them sooner and sends more.
   */
  readonly gossipIntervalMs: number;
  /**
   * With more receivers, rumours need fewer rounds, at a packet each. With fewer, a lost packet
   * delays more.
   */
  readonly gossipNodes: number;
  /**
   * Dead members still get gossip for this time, so that a member that was declared dead by mistake
   * can refute.
   */
  readonly gossipToTheDeadMs: number;
  /**
   * In each interval the node exchanges state with a random live member, and with one that seems
   * dead or is an absent seed. This heals partitions: a shorter interval heals sooner, and sends
   * more. It grows with log2 n above 32 members.
   */
  readonly stateIntervalMs: number;
  /**
   * While a node knows no other member, it asks all seeds at about this interval, with two packets
   * each.
   */
  readonly joinRetryMs: number;
  /**
   * How long dead members and members that left are remembered. A longer time heals longer
   * partitions without seeds.
   */
  readonly deadRetentionMs: number;
  /**
   * A later tick means that this process slept. Packets then wait in the socket, and silence proves
   * nothing: all members get the time slept, and the node counts as less healthy. A smaller value
   * forgives more, but an overloaded node declares deaths later, by at most eight pauses each.
   * Infinity: off.
   */
  readonly stallToleranceMs: number;
  /**
   * A node that hears nobody, and knows three others or more, declares nobody dead for this time. A
   * longer one forgives longer freezes; a node that is cut off shows the others as suspects until
   * then. 0: off.
   */
  readonly deafHoldMs: number;
  /**
   * A member that announced a restart is not declared dead sooner. A longer time forgives slower
   * starts, but a member that does not return is noticed later.
   */
  readonly pauseMs: number;
  /**
   * How many members a leaving node tells directly. With more, packets may get lost without a false
   * suspicion.
   */
  readonly leaveFanout: number;
  /**
   * Further members are not accepted; members that are gone make room first. This limits how much
   * memory somebody with the key can fill.
   */
  readonly maxMembers: number;
  /**
   * State requests that are answered in each gossip interval; others are dropped and repeated. More
   * let many nodes join at once, fewer limit the time in which a seed answers no ping.
   */
  readonly maxStateAnswers: number;
}

/**
 * One site. Ten nodes all know of a death within 5 s. Pauses below 1.5 s and restarts of agents are
 * no deaths.
 */
export const lanMembership: MembershipOptions = {
  probeIntervalMs: 500,
  probeTimeoutMs: 200,
  indirectProbes: 3,
  failOnNacks: true,
  streamPing: true,
  awarenessLevels: 8,
  suspicionMultiplier: 5,
  suspicionMaxMultiplier: 6,
  suspicionConfirmations: 2,
  tellSuspects: "in-all-packets",
  secondChances: true,
  retransmitMultiplier: 4,
  gossipPerPacket: 8,
  gossipIntervalMs: 150,
  gossipNodes: 3,
  gossipToTheDeadMs: 15_000,
  stateIntervalMs: 5000,
  joinRetryMs: 1000,
  deadRetentionMs: 600_000,
  stallToleranceMs: 150,
  deafHoldMs: 45_000,
  pauseMs: 20_000,
  leaveFanout: 16,
  maxMembers: 5000,
  maxStateAnswers: 16,
};

/**
 * One machine: without packet loss, but its nodes share the cores and may pause together. One
 * further accuser is enough, as in memberlist for small clusters.
 */
export const localMembership: MembershipOptions = {
  ...lanMembership,
  probeIntervalMs: 400,
  suspicionMultiplier: 7,
  suspicionConfirmations: 1,
  indirectProbes: 1,
  gossipIntervalMs: 100,
  stateIntervalMs: 2000,
  joinRetryMs: 300,
  deadRetentionMs: 120_000,
  deafHoldMs: 30_000,
};

/**
 * Several sites: round trips of some 100 ms and some packet loss. Ten nodes all know of a death
 * after some 15 s, and within 25 s.
 */
const wanMembership: MembershipOptions = {
  ...lanMembership,
  probeIntervalMs: 2000,
  probeTimeoutMs: 900,
  suspicionMultiplier: 6,
  suspicionConfirmations: 3,
  gossipIntervalMs: 500,
  gossipNodes: 4,
  gossipToTheDeadMs: 60_000,
  stateIntervalMs: 20_000,
  joinRetryMs: 5000,
  deadRetentionMs: 3_600_000,
  stallToleranceMs: 500,
  deafHoldMs: 180_000,
  pauseMs: 30_000,
};

export const membershipPresets = {
  local: localMembership,
  lan: lanMembership,
  wan: wanMembership,
} as const;

import type { MembershipOptions } from "../../../agent/src/cluster/membership/membership";
import { lanMembership } from "../../../agent/src/cluster/membership/options";
import type { Tally } from "./anomalies";

export interface Variant {
  readonly name: string;
  readonly membership: MembershipOptions;
  /** Percent of SWIM's figures, from the tables of the Lifeguard paper (arXiv 1707.00788 v2). */
  readonly published?: Readonly<Tally>;
}

/**
 * memberlist's LAN preset as in the paper (alpha 5), without Lifeguard and Covey's own additions.
 * State goes by stream, as there. Only a packet's size limits its rumours.
 */
const swim: MembershipOptions = {
  ...lanMembership,
  probeIntervalMs: 1000,
  probeTimeoutMs: 500,
  indirectProbes: 3,
  failOnNacks: false,
  streamPing: false,
  awarenessLevels: 1,
  suspicionMultiplier: 5,
  suspicionMaxMultiplier: 1,
  suspicionConfirmations: 3,
  tellSuspects: "never",
  secondChances: false,
  retransmitMultiplier: 4,
  gossipPerPacket: 64,
  gossipIntervalMs: 200,
  gossipNodes: 3,
  gossipToTheDeadMs: 30_000,
  stateIntervalMs: 30_000,
  stallToleranceMs: Infinity,
  deafHoldMs: 0,
};

export const swimVariant: Variant = { name: "SWIM", membership: swim };

export const lifeguardVariant: Variant = {
  name: "Lifeguard",
  membership: {
    ...swim,
    // The paper's score goes up to 8, which stretches the interval to 9 s; memberlist stops at 7.
    awarenessLevels: 9,
    suspicionMaxMultiplier: 6,
    tellSuspects: "in-pings",
  },
  published: { falseDeaths: 1.53, atHealthy: 1.89, messages: 110.59, bytes: 97.97 },
};

/** The options of agents on one site, which probe twice as often as the other variants. */
export const coveyVariant: Variant = { name: "Covey, lan", membership: lanMembership };

export const variants = [swimVariant, lifeguardVariant, coveyVariant];

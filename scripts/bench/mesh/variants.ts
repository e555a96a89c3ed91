import type { MembershipOptions } from "../../../agent/src/cluster/membership/membership";
import { lanMembership } from "../../../agent/src/cluster/membership/options";

/** Percent of SWIM's figures, from the tables of the Lifeguard paper (arXiv 1707.00788 v2). */
interface Published {
  readonly falsePositives: number;
  readonly atHealthy: number;
  readonly messages: number;
  readonly bytes: number;
}

export interface Variant {
  readonly name: string;
  readonly membership: MembershipOptions;
  readonly published?: Published;
  /**
   * A member's behaviour while it cannot send. Default: `held`, as in memberlist. See HeldLoops.
   */
  readonly loops?: "held" | "running";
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

/** The paper's score goes up to 8, which stretches the interval to 9 s; memberlist stops at 7. */
const localHealth = { awarenessLevels: 9 };
const dynamicSuspicion = { suspicionMaxMultiplier: 6 };
const buddySystem = { tellSuspects: "in-pings" } as const;

export const swimVariant: Variant = {
  name: "SWIM",
  membership: swim,
  published: { falsePositives: 100, atHealthy: 100, messages: 100, bytes: 100 },
};

export const lifeguardVariant: Variant = {
  name: "Lifeguard",
  membership: { ...swim, ...localHealth, ...dynamicSuspicion, ...buddySystem },
  published: { falsePositives: 1.53, atHealthy: 1.89, messages: 110.59, bytes: 97.97 },
};

/** Lifeguard's three parts and Covey's two own, with the paper's timing. */
export const allVariant: Variant = {
  name: "All",
  membership: {
    ...lifeguardVariant.membership,
    stallToleranceMs: lanMembership.stallToleranceMs,
    deafHoldMs: lanMembership.deafHoldMs,
  },
};

/** The options of agents on one site, which probe twice as often as the other variants. */
export const coveyVariant: Variant = { name: "Covey, lan", membership: lanMembership };

export const variants: readonly Variant[] = [
  swimVariant,
  {
    name: "LHA-Probe",
    membership: { ...swim, ...localHealth },
    published: { falsePositives: 67.72, atHealthy: 32.88, messages: 98.46, bytes: 90.03 },
  },
  {
    name: "LHA-Suspicion",
    membership: { ...swim, ...dynamicSuspicion },
    published: { falsePositives: 3, atHealthy: 6.71, messages: 111.31, bytes: 106.52 },
  },
  {
    name: "Buddy System",
    membership: { ...swim, ...buddySystem },
    published: { falsePositives: 94.08, atHealthy: 44.57, messages: 100.07, bytes: 99.01 },
  },
  lifeguardVariant,
  allVariant,
  coveyVariant,
  // An agent never waits for a message to leave, so it goes on accusing.
  { name: "Covey, loops running", membership: lanMembership, loops: "running" },
];

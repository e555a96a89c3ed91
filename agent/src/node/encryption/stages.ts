/** When a node takes the next step. No step breaks a path that another node still uses. */
import type { Stage } from "../../model/node/encryption";

export interface PeerProgress {
  readonly name: string;
  /** undefined: its agent is down, or has not answered this agent yet. */
  readonly stage: Stage | undefined;
  /** A probe of full size has reached it. */
  readonly isReached: boolean;
  /** It has applied this node's announcement. */
  readonly isTold: boolean;
  /** It is dead, and has never announced encryption. */
  readonly hasMissed: boolean;
}

interface Step {
  readonly to: Stage;
  /** Must hold for all peers. */
  readonly needs: (peer: PeerProgress) => boolean;
}

const isAt =
  (...stages: readonly (Stage | undefined)[]) =>
  ({ stage }: Pick<PeerProgress, "stage">): boolean =>
    stages.includes(stage);

/** A node that has missed the switch keeps its plain paths, so only the seal waits for it. */
const steps: Partial<Record<Stage, Step>> = {
  prepared: { to: "ready", needs: (peer) => peer.hasMissed || peer.isReached },
  ready: {
    to: "routing",
    needs: (peer) => peer.hasMissed || isAt("ready", "routing", "sealed")(peer),
  },
  routing: { to: "sealed", needs: isAt("routing", "sealed") },
  unsealed: { to: "unrouted", needs: isAt("unsealed", "unrouted", "off") },
  // A node that is off calls nobody, so it must have told its last stage before.
  unrouted: { to: "off", needs: (peer) => peer.isTold && isAt("unrouted", "off")(peer) },
};

const routes = isAt("routing", "sealed", "unsealed");

/** Only the configuration turns a node around. Silence and other nodes never do. */
export function firstStage(stored: Stage, isWanted: boolean): Stage {
  if (!routes({ stage: stored })) return isWanted ? "prepared" : "unrouted";
  if (!isWanted) return "unsealed";
  return stored === "sealed" ? stored : "routing";
}

/** @param areAll the master has confirmed that the cluster has no other nodes */
export function nextStage(stage: Stage, peers: readonly PeerProgress[], areAll: boolean): Stage {
  // These two follow a single peer, which has seen that all nodes are far enough.
  if (isAt("prepared", "ready", "routing")({ stage }) && peers.some(isAt("sealed")))
    return "sealed";
  if (stage === "ready" && peers.some(routes)) return "routing";
  const step = steps[stage];
  return step && areAll && peers.every(step.needs) ? step.to : stage;
}

/** The cluster network needs that, because answers to a node's own address take the nodes' routes. */
export function routesAmongLiving(stage: Stage, peers: readonly PeerProgress[]): boolean {
  if (stage === "sealed") return true;
  return stage === "routing" && peers.every((peer) => peer.hasMissed || routes(peer));
}

export function waitsFor(stage: Stage, peers: readonly PeerProgress[]): string[] {
  return peers.filter((peer) => steps[stage]?.needs(peer) === false).map(({ name }) => name);
}

/** A sealed node routes even a peer without a key into the tunnel, where its packets are dropped. */
export function routesTo(own: Stage, peer: Stage): boolean {
  // Both ends decide alike, so their path is symmetric even if one cannot take its next step.
  const ends = [{ stage: own }, { stage: peer }];
  return (
    own === "sealed" ||
    (ends.some(routes) && ends.every((end) => end.stage === "ready" || routes(end)))
  );
}

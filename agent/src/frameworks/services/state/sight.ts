/** A decision reads the state through these types. Their methods change nothing and wait for nothing. */
import type { Supply } from "../../../contract/index";
import type { ServiceSpec } from "../../../model/service";
import type { KeptRoom } from "../../../model/sharing/room-want";
import type { Instant } from "../../../ports/framework";
import type { KnownNodes } from "../../kit/nodes";
import type { Volumes } from "../../kit/volume-places";
import type { Instance } from "./instance";
import type { InstanceCounts } from "./instance-counts";
import type { Stops } from "./stops";
import type { ServiceState } from "./service-state";

/** One service at one moment. */
export interface Sight {
  readonly service: ServiceState;
  /** Its instances. */
  readonly counts: InstanceCounts;
  readonly cluster: Cluster;
  readonly at: Instant;
}

/** The part of a sight that decides where an instance goes. */
export interface PlacingSight extends Omit<Sight, "cluster"> {
  readonly cluster: Pick<Cluster, "volumes" | "instances"> & {
    readonly nodes: Pick<KnownNodes, "facts">;
  };
}

export interface Cluster {
  /** false: the definitions come from a copy that may be old, because the store has not answered. */
  readonly isCertain: boolean;
  readonly services: ReadonlyMap<string, ServiceState>;
  /** The services that ask for offers. */
  readonly seeking: ReadonlySet<string>;
  /** By service: the members that are being asked to stop. */
  readonly stops: ReadonlyMap<string, Readonly<Stops>>;
  readonly nodes: Pick<
    KnownNodes,
    "fit" | "draining" | "reprieved" | "lastSeen" | "deadlineMsOf" | "facts"
  >;
  readonly volumes: Volumes;
  readonly keptRooms: { of(service: string, nowMs: number): readonly KeptRoom[] };
  readonly versions: VersionsKnown;
  /** undefined: the scheduler runs outside the master, and knows only its offers. */
  readonly master: MasterKnown | undefined;
  counts(service: string): InstanceCounts;
  /** The instances of all services. */
  instances(): Iterable<Instance>;
}

/** The master answers these questions about the versions of services. */
export interface VersionsKnown {
  /** The definition has been judged, and is kept as good. */
  isGood(spec: ServiceSpec): boolean;
  /** Whether a version may replace all instances, after it was tried out or because somebody said so. */
  isPromoted(service: string, version: string): boolean;
  /** undefined: no version of the service is known to be good. */
  lastGood(service: string): string | undefined;
  /** Whether the last good version wanted at least as many instances. */
  hadAll(spec: ServiceSpec): boolean;
}

export const noVersions: VersionsKnown = {
  isGood: () => false,
  isPromoted: () => true,
  lastGood: () => undefined,
  hadAll: () => false,
};

/** The nodes that have the Docker volumes of each service (see `reconcile/homes.ts`). */
export interface HomesKnown {
  /** false: earlier masters may have known further ones. */
  readonly areRead: boolean;
  of(service: string): readonly string[];
}

/** The master answers these questions about nodes and their room, which offers cannot. */
export interface MasterKnown {
  /** Whether the master answers the request `self-test`. */
  readonly hasSelfTests: boolean;
  /** Whether the master answers the request `folders`. */
  readonly asksFolders: boolean;
  readonly homes: HomesKnown;
  /** The draining nodes to which DNS may still lead the visitors of this load balancer. */
  leavingDns?(spec: ServiceSpec): readonly string[];
  supply(): Supply;
  /** The supply if all tasks that yield, or are above a `min`, gave way to this service. */
  declaredSupply(service: string): Supply;
  /** Whether the pool preempts tasks, or could, so that the service's next instance gets a place. */
  isRoomComing(sight: Sight): boolean;
}

export function sightOf(cluster: Cluster, service: ServiceState, at: Instant): Sight {
  return { service, counts: cluster.counts(service.spec.name), cluster, at };
}

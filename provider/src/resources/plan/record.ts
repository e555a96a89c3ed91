/**
 * Terraform plans each resource alone and in any order, so no resource sees the others. The record
 * is the provider's only memory of a plan. Its entries are keyed by cluster, type and name, because
 * one stack may have several clusters with equal names in them.
 */
import type { Claim, MemberView, OwnersView, StatusView, VolumeView } from "@covey/agent/contract";
import type { NodeTarget } from "../../connection";
import { accessOf, isSameAccess } from "../cluster-client";
import type { AccessKey } from "../keys/access-key";
import { accessKeyOf, decodeJoinKey } from "../keys/join-key";
import { type Planned, plannedOf } from "../replacements/planned";

/** A resource that the program declares. `prior` undefined: the plan creates it. */
export interface Declared extends Planned {
  readonly prior: Planned | undefined;
}

/** What Terraform has planned so far. */
export interface PlanPart {
  readonly destroyed: readonly Planned[];
  readonly declared: readonly Declared[];
}

/** A node with encryption, for the trial of the tunnel's port. */
export interface TunnelEnd {
  readonly name: string;
  readonly address: string;
  readonly target: NodeTarget;
  /** A trial may take the port on its machine, and none has yet. */
  isUntried: boolean;
  trial?: Promise<unknown>;
}

export interface ClusterNow {
  readonly members: readonly Pick<MemberView, "name" | "address" | "status">[];
  readonly volumes: readonly VolumeView[];
}

/** The servers that one plan takes from a cluster. */
export interface LostServers extends ClusterNow {
  readonly voters: readonly string[];
  /** Nodes that stay in the program, and get a server that does not exist yet. */
  readonly replaced: Set<string>;
  /** Nodes that are installed anew in a known place. Their former server may stay. */
  readonly moved: Set<string>;
  /** Nodes that leave the program together with their server. */
  readonly removed: Set<string>;
}

/** The part of a plan that is in one cluster. */
export class ClusterPlan implements PlanPart {
  readonly destroyed: Planned[] = [];
  readonly declared: Declared[] = [];
  /** The services that do not fit into the cluster as it is. */
  readonly withoutPlace = new Set<string>();
  /** How many things this apply is creating or updating at present. */
  writes = 0;
  /** The summaries of the findings that were reported. */
  readonly said = new Set<string>();
  /** The cluster's answer to the question which stack owns what. */
  owners: Promise<OwnersView> | undefined;
  /** The cluster's status, if a resource has asked for it. */
  status: Promise<StatusView | undefined> | undefined;
  /** The cluster's things by name, for each kind that a refresh has asked for. */
  readonly lists = new Map<object, Promise<ReadonlyMap<string, unknown>>>();
  /** The APIs of the nodes whose refresh has begun. */
  readonly readApis = new Set<string>();
  /** By domain and path: the service that this plan has given it to. */
  readonly claims = new Map<string, Claim>();
  /** The domains of each service that this apply is removing. */
  readonly removing = new Map<string, readonly Claim[]>();
  /** The things that this apply has begun to create, as `KIND/NAME`. */
  readonly created = new Set<string>();
  /** Absent until the plan moves a node, or takes a server away. */
  lostServers: LostServers | undefined;
  /** By the node's name, in the order of the plan. */
  readonly tunnelEnds = new Map<string, TunnelEnd>();
  readonly #byName = new Map<string, Declared[]>();

  declare(one: Declared): void {
    this.declared.push(one);
    if (one.name !== undefined)
      this.#byName.set(`${one.type}/${one.name}`, [...this.named(one.type, one.name), one]);
  }

  /** There may be several in the part for unknown keys, which can stand for several clusters. */
  named(type: string, name: string): readonly Declared[] {
    return this.#byName.get(`${type}/${name}`) ?? [];
  }

  find(type: string, name: string): Declared | undefined {
    return this.named(type, name).at(-1);
  }
}

/** The signs by which `LostState` tells a lost state from a first deploy. */
interface StateSigns {
  /** Terraform has shown a resource with a state. */
  hasResources: boolean;
  /** The clusters that Terraform has shown with a state. A replacement is planned like a creation. */
  readonly storedClusters: Set<string>;
  readonly newClusters: Set<string>;
  /** Apart from the plan's `isRefused`, because the advice of another refusal is wrong for a lost state. */
  isRefused: boolean;
}

export class PlanRecord implements PlanPart {
  readonly destroyed: Planned[] = [];
  readonly declared: Declared[] = [];
  /** For keys that are known only in the apply: of a new cluster, or of one that gets new secrets or voters. */
  readonly unknown = new ClusterPlan();
  /** The node with encryption on each machine. Nodes of several clusters compete for one machine. */
  readonly encryptedMachines = new Map<string, string>();
  /** One refusal is enough, because a moved cluster would have one for each of its resources. */
  isRefused = false;
  /** This process has begun to install a node. Terraform plans each later node again before its apply. */
  isInstalling = false;
  readonly state: StateSigns = {
    hasResources: false,
    storedClusters: new Set(),
    newClusters: new Set(),
    isRefused: false,
  };
  /** By the text of a key. A cluster has several keys. */
  readonly #clusters = new Map<string, { access: AccessKey; plan: ClusterPlan }>();

  destroy(former: Planned): void {
    this.destroyed.push(former);
    this.around(former).destroyed.push(former);
  }

  /** A resource whose key changes is in the parts of both keys. */
  declare(one: Declared): void {
    this.declared.push(one);
    for (const part of new Set([this.around(one), this.home(one)])) part.declare(one);
  }

  /** The part for the cluster in which the resource has been until this plan. */
  home(one: Planned & Partial<Declared>): ClusterPlan {
    return this.around(one.prior ?? one);
  }

  /** The part of the plan that is in the resource's cluster. */
  around({ type, model }: Planned): ClusterPlan {
    if (type === "covey_node")
      return this.#partOf(model["cluster"], (text) => accessKeyOf(decodeJoinKey(text)));
    return this.in(model[type === "covey_cluster" ? "access_key" : "cluster"]);
  }

  /** The part for a node's cluster. undefined: its key is not known, and may be that of several clusters. */
  ofNode(model: Planned["model"]): ClusterPlan | undefined {
    const part = this.around(plannedOf("covey_node", model));
    if (part !== this.unknown) return part;
    // A cluster is planned before its nodes.
    const clusters = part.declared.filter(({ type }) => type === "covey_cluster");
    return new Set(clusters.map(({ name }) => name)).size === 1 ? part : undefined;
  }

  /** @param key the attribute `cluster` of a service or a similar resource */
  in(key: unknown): ClusterPlan {
    return this.#partOf(key, accessOf);
  }

  #partOf(key: unknown, decode: (text: string) => AccessKey): ClusterPlan {
    if (typeof key !== "string") return this.unknown;
    const known = this.#clusters.get(key);
    if (known) return known.plan;
    const access = orNothing(() => decode(key));
    if (!access) return this.unknown;
    const same = [...this.#clusters.values()].find((one) => isSameAccess(one.access, access));
    const plan = same?.plan ?? new ClusterPlan();
    this.#clusters.set(key, { access, plan });
    return plan;
  }
}

/** The resource itself reports an invalid key. */
function orNothing(decode: () => AccessKey): AccessKey | undefined {
  try {
    return decode();
  } catch {
    return undefined;
  }
}

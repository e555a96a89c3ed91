import type { Claimant, Filter, Framework } from "./claimant";
import { Deadlines } from "./deadlines";
import type { ScalarKind, Scalars } from "./quantity/scalars";
import { addScaled, zeroScalars } from "./quantity/scalars";
import { Roles } from "./roles";
import { FairTree } from "./sorter/fair-tree";
import type { SupplyNode } from "./supply-node";
import { isOfferable, unreserved } from "./supply-node";

export interface AllocatorOptions {
  /**
   * The master's region. Machines of other regions go to region-aware frameworks only. undefined:
   * regions do not matter.
   */
  readonly region: string | undefined;
  /** Scalars that do not count for shares because they are scarce, such as gpus (MESOS-5377). */
  readonly fairShareExcluded: readonly ScalarKind[];
}

/**
 * A call that contradicts the allocator's state. The caller made a mistake, and nothing was
 * changed.
 */
export class AllocationError extends Error {
  override readonly name = "AllocationError";
}

/** The start or end of a node's unavailability. */
export interface Edge {
  readonly kind: "edge";
  readonly node: SupplyNode;
}

/** Everything the allocator knows. Changes that may affect the next cycle are marked here. */
export class AllocatorState {
  readonly tree: FairTree;
  readonly roles: Roles;
  readonly nodes = new Map<string, SupplyNode>();
  readonly frameworks = new Map<string, Framework>();
  /** By leaf of the fair tree. */
  readonly claimants: (Claimant | undefined)[] = [];
  /** Nodes to look at in the next cycle. */
  readonly candidates = new Set<SupplyNode>();
  /**
   * Nodes that were not given away completely because of a guarantee or limit. The next cycle looks
   * at them again if that may have eased.
   */
  readonly heldBack = new Set<SupplyNode>();
  /**
   * Somebody wants offers who did not before, or wants different ones, so every node is a
   * candidate.
   */
  allNodes = false;
  limitsEased = false;
  /** Nodes that are or will be out of service. */
  readonly unavailable = new Set<SupplyNode>();
  /** Unreserved free resources on nodes that can be offered. */
  readonly available: Scalars = zeroScalars();
  readonly deadlines = new Deadlines<Filter | Edge>();
  filterCount = 0;
  /** The number of frameworks with a minimum of their own. */
  ownMinimums = 0;
  serial = 0;

  constructor(readonly options: AllocatorOptions) {
    this.tree = new FairTree(options.fairShareExcluded);
    this.roles = new Roles(this.tree);
  }

  /**
   * Call this for every change to a node. `change` may affect what is free and whether the node is
   * offered.
   */
  touch(node: SupplyNode, change: () => void): void {
    if (isOfferable(node)) addScaled(this.available, unreserved(node).scalars, -1);
    change();
    if (isOfferable(node)) addScaled(this.available, unreserved(node).scalars, 1);
    this.candidates.add(node);
    this.limitsEased = true;
  }

  /** Whether a cycle has any node to look at. After most events it has none. */
  hasCandidates(): boolean {
    if (this.allNodes || this.candidates.size > 0) return true;
    return this.limitsEased && this.heldBack.size > 0;
  }

  node(name: string): SupplyNode {
    const node = this.nodes.get(name);
    if (!node) throw new AllocationError(`no node '${name}'`);
    return node;
  }

  framework(name: string): Framework {
    const framework = this.frameworks.get(name);
    if (!framework) throw new AllocationError(`no framework '${name}'`);
    return framework;
  }

  claimant(framework: string, role: string): Claimant {
    const claimant = this.framework(framework).claimants.get(role);
    if (!claimant) throw new AllocationError(`framework '${framework}' is not in role '${role}'`);
    return claimant;
  }
}

import { Construct } from "./engine";
import { Role as RoleResource } from "./generated/role";
import type { RoleGuarantee } from "./generated/role";
import { checked, isLate } from "./late";
import { readable } from "./literal";
import type { Node } from "./node";
import { dependOn } from "./depend-on";
import type { Size } from "./size";

/** Amounts for a guarantee or a limit. A missing amount means no guarantee or no limit. */
export interface RoleAmounts {
  /** Processors. @default none */
  readonly cpus?: number;
  /** Memory. @default none */
  readonly memory?: Size;
  /** Disk space. @default none */
  readonly disk?: Size;
  /** Whole GPUs. @default none */
  readonly gpus?: number;
}

export interface RoleProps {
  /** The role's share relative to other roles that want the same resources. @default 1 */
  readonly weight?: number;
  /** Resources that are always kept free for the role and the roles below it. @default none */
  readonly guarantee?: RoleAmounts;
  /** The most that the role is offered. @default no limit */
  readonly limit?: RoleAmounts;
}

export interface RoleConfig extends RoleProps {
  readonly name: string;
  /** Access to the cluster's API. */
  readonly accessKey: string;
}

/**
 * Sets how a role, a path such as `eng/web`, shares the cluster with others. Made by
 * `Cluster.addRole`.
 */
export class Role extends Construct {
  readonly name: string;
  readonly weight: number;
  readonly guarantee: RoleAmounts;
  readonly limit: RoleAmounts;
  readonly resource: RoleResource;

  /**
   * @throws RangeError if the weight is not above zero, an amount is negative, or a limit is below
   * its guarantee
   */
  constructor(scope: Construct, id: string, config: RoleConfig) {
    super(scope, id);
    this.name = config.name;
    this.weight = config.weight ?? 1;
    this.guarantee = { ...config.guarantee };
    this.limit = { ...config.limit };
    checked(
      this.weight,
      (weight) => weight > 0,
      () => new RangeError(`role '${this.name}': weight is ${this.weight}, must be above zero`),
    );
    const guarantee = amountsOf(this.name, "guarantee", this.guarantee);
    const limit = amountsOf(this.name, "limit", this.limit);
    checkLimit(this.name, guarantee, limit);
    const role = {
      name: this.name,
      cluster: config.accessKey,
      weight: this.weight,
      ...(Object.keys(guarantee).length > 0 && { guarantee }),
      ...(Object.keys(limit).length > 0 && { limit }),
    };
    this.resource = new RoleResource(this, "resource", readable(`role '${this.name}'`, role));
  }

  /** Deploys the role after `node`, and destroys it before. */
  dependOn(node: Node): void {
    dependOn(this.resource, node);
  }
}

type Amounts = Partial<Record<keyof RoleGuarantee, number>>;

function amountsOf(role: string, what: string, amounts: RoleAmounts): Amounts {
  const all = {
    cpus: amounts.cpus,
    memoryMib: amounts.memory?.toMebibytes(),
    diskMib: amounts.disk?.toMebibytes(),
    gpus: amounts.gpus,
  };
  const said = Object.entries(all).filter(([, amount]) => amount !== undefined);
  for (const [kind, amount = 0] of said)
    checked(
      amount,
      () => amount >= 0,
      () => new RangeError(`role '${role}': ${what}.${kind} is ${amount}, must be 0 or more`),
    );
  return Object.fromEntries(said);
}

function checkLimit(role: string, guarantee: Amounts, limit: Amounts): void {
  for (const [kind, most = 0] of Object.entries(limit)) {
    const least = guarantee[kind as keyof Amounts] ?? 0;
    if (!isLate(least) && !isLate(most) && least > most)
      throw new RangeError(
        `role '${role}': limit.${kind} is ${most}, but guarantee.${kind} is ${least}; raise the limit or lower the guarantee`,
      );
  }
}

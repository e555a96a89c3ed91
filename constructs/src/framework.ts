import { Construct } from "./engine";
import { Framework as FrameworkResource } from "./generated/framework";
import { dependOn } from "./depend-on";
import { given } from "./given";
import { checked, isLate, listOf } from "./late";
import { readable } from "./literal";
import type { Node, NodeReservation } from "./node";
import type { RoleProps } from "./role";
import type { Written } from "./written";

export interface FrameworkProps {
  /**
   * Roles in which the framework may register, including the roles below them.
   * @default a role with the framework's name
   */
  readonly roles?: readonly string[];
  /**
   * How the framework's only role shares the cluster, as for `addRole`.
   * @default weight 1 and no quota
   */
  readonly share?: RoleProps;
  /**
   * Its tasks may use the node's network, paths and devices, which equals root on the nodes. Tasks of
   * Mesos' frameworks use the node's network unless they ask for a bridge.
   * @default false
   */
  readonly mayEscape?: boolean;
  /** Calls per second to each agent. Further calls wait. @default no limit */
  readonly callsPerSecond?: number;
  /**
   * Image with `/bin/sh` for commands that the framework launches without an image.
   * @default the cluster's
   */
  readonly commandImage?: string;
}

export interface FrameworkConfig extends FrameworkProps {
  readonly name: string;
  /** Access to the cluster's API. */
  readonly accessKey: string;
}

/** An external scheduler with its principal and token. Made by `Cluster.addFramework`. */
export class Framework extends Construct {
  /** Name of the principal that the framework connects as. */
  readonly name: string;
  readonly roles: readonly string[];
  readonly resource: FrameworkResource;

  /** @throws RangeError if it has no role, or `callsPerSecond` is not above zero */
  constructor(scope: Construct, id: string, config: FrameworkConfig) {
    super(scope, id);
    this.name = config.name;
    this.roles = listOf("roles", config.roles ?? [this.name]);
    const { callsPerSecond } = config;
    if (this.roles.length === 0)
      throw new RangeError(`framework '${this.name}': roles is empty, at least one is needed`);
    checked(
      callsPerSecond,
      (rate) => rate === undefined || rate > 0,
      () =>
        new RangeError(
          `framework '${this.name}': callsPerSecond is ${callsPerSecond}, must be above zero`,
        ),
    );
    const framework = {
      name: this.name,
      cluster: config.accessKey,
      roles: listOf("roles", this.roles),
      ...(callsPerSecond !== undefined && { rate: { callsPerSecond } }),
      ...given(config, "commandImage", "mayEscape"),
    };
    this.resource = new FrameworkResource(
      this,
      "resource",
      readable(`framework '${this.name}'`, framework),
    );
  }

  /** Token for `/api/v1/scheduler`. Sensitive, and known after the deploy. */
  get token(): string {
    return this.resource.token;
  }

  /** @throws Error if the framework has several roles */
  onlyRole(wayOut: string): string {
    if (isLate(this.roles))
      throw new Error(`framework '${this.name}': its roles are not known yet, so ${wayOut}`);
    const [role = "", ...others] = this.roles;
    if (others.length === 0) return role;
    throw new Error(`framework '${this.name}' has ${this.roles.length} roles: ${wayOut}`);
  }

  /**
   * Reserves resources of a node for the framework, whether it runs or not.
   * @throws Error if it has several roles, or the node already has a reservation for its role
   */
  reserveOn<Text extends string>(node: Node, part: Written<NodeReservation, Text>): void {
    node.reserve(this.onlyRole("choose one with node.reserve(role, part)"), part);
  }

  /** Deploys the framework after `node`, and destroys it before. */
  dependOn(node: Node): void {
    dependOn(this.resource, node);
  }
}

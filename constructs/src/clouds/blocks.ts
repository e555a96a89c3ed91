import { Construct, TerraformDataSource, TerraformLocal, TerraformResource } from "../engine";

/** With the names of Terraform's documentation. */
type Attributes = Readonly<Record<string, unknown>>;

/** The plan fails with the message unless Terraform's expression holds. */
export function condition(expression: string, message: string): Attributes {
  return { postcondition: [{ condition: `\${${expression}}`, error_message: message }] };
}

/**
 * Writes Terraform's blocks for one cluster, so that users need no generated classes for a cloud.
 * Their names follow from the cluster's name and not from its path, so moving the cluster in the
 * program replaces no server.
 */
export class Blocks extends Construct {
  constructor(
    scope: Construct,
    readonly cluster: string,
  ) {
    // A node's id is its name, which has no underscore.
    super(scope, "cluster_servers");
  }

  /** The name that a block with this suffix has in Terraform's addresses. */
  nameOf(suffix: string | number): string {
    return `${this.cluster}_${suffix}`;
  }

  resource(type: string, suffix: string | number, attributes: Attributes): TerraformResource {
    const config = { terraformResourceType: type };
    return this.fill(new TerraformResource(this, `${type}.${suffix}`, config), suffix, attributes);
  }

  /** A resource that Terraform never updates or replaces (decision 133). */
  fixed(type: string, suffix: string | number, attributes: Attributes): TerraformResource {
    const resource = this.resource(type, suffix, attributes);
    resource.addOverride("lifecycle.ignore_changes", "all");
    return resource;
  }

  /** @returns its address, for expressions */
  data(type: string, suffix: string, attributes: Attributes): string {
    const config = { terraformResourceType: type };
    this.fill(new TerraformDataSource(this, `data.${type}.${suffix}`, config), suffix, attributes);
    return `data.${type}.${this.nameOf(suffix)}`;
  }

  /** @returns its address, for expressions */
  local(suffix: string, value: unknown): string {
    new TerraformLocal(this, `local.${suffix}`, value).overrideLogicalId(this.nameOf(suffix));
    return `local.${this.nameOf(suffix)}`;
  }

  private fill<Block extends Pick<TerraformResource, "addOverride" | "overrideLogicalId">>(
    block: Block,
    suffix: string | number,
    attributes: Attributes,
  ): Block {
    block.overrideLogicalId(this.nameOf(suffix));
    for (const [name, value] of Object.entries(attributes)) block.addOverride(name, value);
    return block;
  }
}

// @ts-nocheck
// Generated from the provider's schema by scripts/generate-constructs.ts; `npm run generate` makes it anew.
// generated from terraform resource schema

import type { Construct } from '../../engine';
import * as cdktf from '../../engine';

// Configuration

export interface CoveyProviderConfig {
  /**
  * The `access_key` of a cluster, used to import services; or a key from `covey principals key`, which also serves all resources whose `cluster` is just the cluster's name. Default: COVEY_ACCESS_KEY.
  */
  readonly accessKey?: string;
  /**
  * An attribute of each machine that this configuration creates, such as its address. Terraform then removes no node before all new machines exist. The provider does not read the values. `addServers` sets it.
  */
  readonly after?: string[];
  /**
  * The service of each domain in this configuration, as `{ "example.org/blog" = "blog" }`. Terraform may remove a renamed service long before it shows the provider the new one. With this, the old one serves until then. Covey's constructs set it.
  */
  readonly domains?: { [key: string]: string };
  /**
  * The Docker engine that runs the nodes' containers, in the form of `docker.host`. Set it if this machine has no route to the containers' addresses: the provider then reaches the agents from within the containers. Default: COVEY_THROUGH; without it, directly.
  */
  readonly through?: string;
  /**
  * Alias name
  */
  readonly alias?: string;
}

/**
* Represents a covey
*/
export class CoveyProvider extends cdktf.TerraformProvider {

  // =================
  // STATIC PROPERTIES
  // =================
  public static readonly tfResourceType = "covey";

  // ==============
  // STATIC Methods
  // ==============
  /**
  * Generates CDKTF code for importing a CoveyProvider resource upon running "cdktf plan <stack-name>"
  * @param scope The scope in which to define this construct
  * @param importToId The construct id used in the generated config for the CoveyProvider to import
  * @param importFromId The id of the existing CoveyProvider that should be imported. Refer to the import section in the documentation of this resource for the id to use
  * @param provider? Optional instance of the provider where the CoveyProvider to import is found
  */
  public static generateConfigForImport(scope: Construct, importToId: string, importFromId: string, provider?: cdktf.TerraformProvider): cdktf.ImportableResource {
        return new cdktf.ImportableResource(scope, importToId, { terraformResourceType: "covey", importId: importFromId, provider });
      }

  // ===========
  // INITIALIZER
  // ===========

  /**
  * Create a new covey Resource
  *
  * @param scope The scope in which to define this construct
  * @param id The scoped construct ID. Must be unique amongst siblings in the same scope
  * @param options CoveyProviderConfig = {}
  */
  public constructor(scope: Construct, id: string, config: CoveyProviderConfig = {}) {
    super(scope, id, {
      terraformResourceType: 'covey',
      terraformGeneratorMetadata: {
        providerName: 'covey',
        providerVersion: '0.6.0',
        providerVersionConstraint: '0.6.0'
      },
      terraformProviderSource: 'registry.terraform.io/covey/covey'
    });
    this._accessKey = config.accessKey;
    this._after = config.after;
    this._domains = config.domains;
    this._through = config.through;
    this._alias = config.alias;
  }

  // ==========
  // ATTRIBUTES
  // ==========

  // access_key - computed: false, optional: true, required: false
  private _accessKey?: string;
  public get accessKey() {
    return this._accessKey;
  }
  public set accessKey(value: string | undefined) {
    this._accessKey = value;
  }
  public resetAccessKey() {
    this._accessKey = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get accessKeyInput() {
    return this._accessKey;
  }

  // after - computed: false, optional: true, required: false
  private _after?: string[];
  public get after() {
    return this._after;
  }
  public set after(value: string[] | undefined) {
    this._after = value;
  }
  public resetAfter() {
    this._after = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get afterInput() {
    return this._after;
  }

  // domains - computed: false, optional: true, required: false
  private _domains?: { [key: string]: string };
  public get domains() {
    return this._domains;
  }
  public set domains(value: { [key: string]: string } | undefined) {
    this._domains = value;
  }
  public resetDomains() {
    this._domains = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get domainsInput() {
    return this._domains;
  }

  // through - computed: false, optional: true, required: false
  private _through?: string;
  public get through() {
    return this._through;
  }
  public set through(value: string | undefined) {
    this._through = value;
  }
  public resetThrough() {
    this._through = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get throughInput() {
    return this._through;
  }

  // alias - computed: false, optional: true, required: false
  private _alias?: string;
  public get alias() {
    return this._alias;
  }
  public set alias(value: string | undefined) {
    this._alias = value;
  }
  public resetAlias() {
    this._alias = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get aliasInput() {
    return this._alias;
  }

  // =========
  // SYNTHESIS
  // =========

  protected synthesizeAttributes(): { [name: string]: any } {
    return {
      access_key: cdktf.stringToTerraform(this._accessKey),
      after: cdktf.listMapper(cdktf.stringToTerraform, false)(this._after),
      domains: cdktf.hashMapper(cdktf.stringToTerraform)(this._domains),
      through: cdktf.stringToTerraform(this._through),
      alias: cdktf.stringToTerraform(this._alias),
    };
  }

  protected synthesizeHclAttributes(): { [name: string]: any } {
    const attrs = {
      access_key: {
        value: cdktf.stringToHclTerraform(this._accessKey),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      after: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._after),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      domains: {
        value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(this._domains),
        isBlock: false,
        type: "map",
        storageClassType: "stringMap",
      },
      through: {
        value: cdktf.stringToHclTerraform(this._through),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      alias: {
        value: cdktf.stringToHclTerraform(this._alias),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
    };

    // remove undefined attributes
    return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined ))
  }
}

// @ts-nocheck
// Generated from the provider's schema by scripts/generate-constructs.ts; `npm run generate` makes it anew.
// generated from terraform resource schema

import type { Construct } from '../../engine';
import * as cdktf from '../../engine';

// Configuration

export interface ClusterConfig extends cdktf.TerraformMetaArguments {
  /**
  * Image with `/bin/sh` for commands that frameworks launch without an image, as those for Mesos do. The `command_image` of a `covey_framework` takes precedence. Without either, such commands are refused.
  */
  readonly commandImage?: string;
  /**
  * The Consul that keeps the service catalogue and the desired state.
  */
  readonly consul?: ClusterConsul;
  /**
  * Consul's datacenter.
  */
  readonly datacenter?: string;
  /**
  * The distance between the nodes: `"local"` (one machine, or a site with few nodes), `"lan"` (one site), `"wan"` (several sites). With more distance, the cluster waits longer before it declares a silent node dead. Default: `"lan"` for a node with `ssh`, else `"local"`. Set it if the cluster has both kinds.
  */
  readonly mesh?: string;
  /**
  * The cluster's name, part of every node's and service's `id`.
  */
  readonly name: string;
  /**
  * A higher number replaces the token, the authority and the keys of the mesh and of a managed Consul. Agents restart, and tasks keep running. A lower number is refused.
  */
  readonly secretsVersion?: number;
  /**
  * The nodes that elect the master, as a map of names to IPv4 addresses or DNS names: 1, 3, 5 or 7 of them. Each has a `covey_node` of the same name. Voters change in place, one at a time, if a majority of them stays; otherwise the plan is refused.
  */
  readonly voters: { [key: string]: string };
}
export interface ClusterConsul {
  /**
  * External: URL of the Consul agent, as each node reaches it.
  */
  readonly address?: string;
  /**
  * External, over https: the authority that signed Consul's certificate, PEM. Default: the system's authorities.
  */
  readonly ca?: string;
  /**
  * External, over https: client certificate for Consul, PEM.
  */
  readonly cert?: string;
  /**
  * External: address of Consul's DNS on port 53. Containers use it as their resolver.
  */
  readonly dns?: string;
  /**
  * External: the private key of `cert`, PEM.
  */
  readonly key?: string;
  /**
  * `"managed"`: the agents run Consul themselves, with a server on each voter. `"external"`: the cluster uses an existing Consul.
  */
  readonly mode?: string;
  /**
  * External: ACL token for Consul.
  */
  readonly token?: string;
}

export function clusterConsulToTerraform(struct?: ClusterConsul | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    address: cdktf.stringToTerraform(struct!.address),
    ca: cdktf.stringToTerraform(struct!.ca),
    cert: cdktf.stringToTerraform(struct!.cert),
    dns: cdktf.stringToTerraform(struct!.dns),
    key: cdktf.stringToTerraform(struct!.key),
    mode: cdktf.stringToTerraform(struct!.mode),
    token: cdktf.stringToTerraform(struct!.token),
  }
}


export function clusterConsulToHclTerraform(struct?: ClusterConsul | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    address: {
      value: cdktf.stringToHclTerraform(struct!.address),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    ca: {
      value: cdktf.stringToHclTerraform(struct!.ca),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    cert: {
      value: cdktf.stringToHclTerraform(struct!.cert),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    dns: {
      value: cdktf.stringToHclTerraform(struct!.dns),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    key: {
      value: cdktf.stringToHclTerraform(struct!.key),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    mode: {
      value: cdktf.stringToHclTerraform(struct!.mode),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    token: {
      value: cdktf.stringToHclTerraform(struct!.token),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ClusterConsulOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ClusterConsul | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._address !== undefined) {
      hasAnyValues = true;
      internalValueResult.address = this._address;
    }
    if (this._ca !== undefined) {
      hasAnyValues = true;
      internalValueResult.ca = this._ca;
    }
    if (this._cert !== undefined) {
      hasAnyValues = true;
      internalValueResult.cert = this._cert;
    }
    if (this._dns !== undefined) {
      hasAnyValues = true;
      internalValueResult.dns = this._dns;
    }
    if (this._key !== undefined) {
      hasAnyValues = true;
      internalValueResult.key = this._key;
    }
    if (this._mode !== undefined) {
      hasAnyValues = true;
      internalValueResult.mode = this._mode;
    }
    if (this._token !== undefined) {
      hasAnyValues = true;
      internalValueResult.token = this._token;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ClusterConsul | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._address = undefined;
      this._ca = undefined;
      this._cert = undefined;
      this._dns = undefined;
      this._key = undefined;
      this._mode = undefined;
      this._token = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._address = value.address;
      this._ca = value.ca;
      this._cert = value.cert;
      this._dns = value.dns;
      this._key = value.key;
      this._mode = value.mode;
      this._token = value.token;
    }
  }

  // address - computed: true, optional: true, required: false
  private _address?: string;
  public get address() {
    return this.getStringAttribute('address');
  }
  public set address(value: string) {
    this._address = value;
  }
  public resetAddress() {
    this._address = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get addressInput() {
    return this._address;
  }

  // ca - computed: true, optional: true, required: false
  private _ca?: string;
  public get ca() {
    return this.getStringAttribute('ca');
  }
  public set ca(value: string) {
    this._ca = value;
  }
  public resetCa() {
    this._ca = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get caInput() {
    return this._ca;
  }

  // cert - computed: true, optional: true, required: false
  private _cert?: string;
  public get cert() {
    return this.getStringAttribute('cert');
  }
  public set cert(value: string) {
    this._cert = value;
  }
  public resetCert() {
    this._cert = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get certInput() {
    return this._cert;
  }

  // dns - computed: true, optional: true, required: false
  private _dns?: string;
  public get dns() {
    return this.getStringAttribute('dns');
  }
  public set dns(value: string) {
    this._dns = value;
  }
  public resetDns() {
    this._dns = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get dnsInput() {
    return this._dns;
  }

  // key - computed: true, optional: true, required: false
  private _key?: string;
  public get key() {
    return this.getStringAttribute('key');
  }
  public set key(value: string) {
    this._key = value;
  }
  public resetKey() {
    this._key = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get keyInput() {
    return this._key;
  }

  // mode - computed: true, optional: true, required: false
  private _mode?: string;
  public get mode() {
    return this.getStringAttribute('mode');
  }
  public set mode(value: string) {
    this._mode = value;
  }
  public resetMode() {
    this._mode = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get modeInput() {
    return this._mode;
  }

  // token - computed: true, optional: true, required: false
  private _token?: string;
  public get token() {
    return this.getStringAttribute('token');
  }
  public set token(value: string) {
    this._token = value;
  }
  public resetToken() {
    this._token = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get tokenInput() {
    return this._token;
  }
}

/**
* Represents a covey_cluster
*/
export class Cluster extends cdktf.TerraformResource {

  // =================
  // STATIC PROPERTIES
  // =================
  public static readonly tfResourceType = "covey_cluster";

  // ==============
  // STATIC Methods
  // ==============
  /**
  * Generates CDKTF code for importing a Cluster resource upon running "cdktf plan <stack-name>"
  * @param scope The scope in which to define this construct
  * @param importToId The construct id used in the generated config for the Cluster to import
  * @param importFromId The id of the existing Cluster that should be imported. Refer to the import section in the documentation of this resource for the id to use
  * @param provider? Optional instance of the provider where the Cluster to import is found
  */
  public static generateConfigForImport(scope: Construct, importToId: string, importFromId: string, provider?: cdktf.TerraformProvider): cdktf.ImportableResource {
        return new cdktf.ImportableResource(scope, importToId, { terraformResourceType: "covey_cluster", importId: importFromId, provider });
      }

  // ===========
  // INITIALIZER
  // ===========

  /**
  * Create a new covey_cluster Resource
  *
  * @param scope The scope in which to define this construct
  * @param id The scoped construct ID. Must be unique amongst siblings in the same scope
  * @param options ClusterConfig
  */
  public constructor(scope: Construct, id: string, config: ClusterConfig) {
    super(scope, id, {
      terraformResourceType: 'covey_cluster',
      terraformGeneratorMetadata: {
        providerName: 'covey',
        providerVersion: '0.6.0',
        providerVersionConstraint: '0.6.0'
      },
      provider: config.provider,
      dependsOn: config.dependsOn,
      count: config.count,
      lifecycle: config.lifecycle,
      provisioners: config.provisioners,
      connection: config.connection,
      forEach: config.forEach
    });
    this._commandImage = config.commandImage;
    this._consul.internalValue = config.consul;
    this._datacenter = config.datacenter;
    this._mesh = config.mesh;
    this._name = config.name;
    this._secretsVersion = config.secretsVersion;
    this._voters = config.voters;
  }

  // ==========
  // ATTRIBUTES
  // ==========

  // access_key - computed: true, optional: false, required: false
  public get accessKey() {
    return this.getStringAttribute('access_key');
  }

  // ca_certificate - computed: true, optional: false, required: false
  public get caCertificate() {
    return this.getStringAttribute('ca_certificate');
  }

  // ca_private_key - computed: true, optional: false, required: false
  public get caPrivateKey() {
    return this.getStringAttribute('ca_private_key');
  }

  // command_image - computed: false, optional: true, required: false
  private _commandImage?: string;
  public get commandImage() {
    return this.getStringAttribute('command_image');
  }
  public set commandImage(value: string) {
    this._commandImage = value;
  }
  public resetCommandImage() {
    this._commandImage = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get commandImageInput() {
    return this._commandImage;
  }

  // consul - computed: true, optional: true, required: false
  private _consul = new ClusterConsulOutputReference(this, "consul");
  public get consul() {
    return this._consul;
  }
  public putConsul(value: ClusterConsul) {
    this._consul.internalValue = value;
  }
  public resetConsul() {
    this._consul.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get consulInput() {
    return this._consul.internalValue;
  }

  // datacenter - computed: true, optional: true, required: false
  private _datacenter?: string;
  public get datacenter() {
    return this.getStringAttribute('datacenter');
  }
  public set datacenter(value: string) {
    this._datacenter = value;
  }
  public resetDatacenter() {
    this._datacenter = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get datacenterInput() {
    return this._datacenter;
  }

  // endpoints - computed: true, optional: false, required: false
  public get endpoints() {
    return this.getListAttribute('endpoints');
  }

  // gossip_key - computed: true, optional: false, required: false
  public get gossipKey() {
    return this.getStringAttribute('gossip_key');
  }

  // id - computed: true, optional: false, required: false
  public get id() {
    return this.getStringAttribute('id');
  }

  // join_key - computed: true, optional: false, required: false
  public get joinKey() {
    return this.getStringAttribute('join_key');
  }

  // mesh - computed: false, optional: true, required: false
  private _mesh?: string;
  public get mesh() {
    return this.getStringAttribute('mesh');
  }
  public set mesh(value: string) {
    this._mesh = value;
  }
  public resetMesh() {
    this._mesh = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get meshInput() {
    return this._mesh;
  }

  // name - computed: false, optional: false, required: true
  private _name?: string;
  public get name() {
    return this.getStringAttribute('name');
  }
  public set name(value: string) {
    this._name = value;
  }
  // Temporarily expose input value. Use with caution.
  public get nameInput() {
    return this._name;
  }

  // password_seed - computed: true, optional: false, required: false
  public get passwordSeed() {
    return this.getStringAttribute('password_seed');
  }

  // secrets_version - computed: true, optional: true, required: false
  private _secretsVersion?: number;
  public get secretsVersion() {
    return this.getNumberAttribute('secrets_version');
  }
  public set secretsVersion(value: number) {
    this._secretsVersion = value;
  }
  public resetSecretsVersion() {
    this._secretsVersion = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get secretsVersionInput() {
    return this._secretsVersion;
  }

  // seed - computed: true, optional: false, required: false
  public get seed() {
    return this.getStringAttribute('seed');
  }

  // token - computed: true, optional: false, required: false
  public get token() {
    return this.getStringAttribute('token');
  }

  // voters - computed: false, optional: false, required: true
  private _voters?: { [key: string]: string };
  public get voters() {
    return this.getStringMapAttribute('voters');
  }
  public set voters(value: { [key: string]: string }) {
    this._voters = value;
  }
  // Temporarily expose input value. Use with caution.
  public get votersInput() {
    return this._voters;
  }

  // =========
  // SYNTHESIS
  // =========

  protected synthesizeAttributes(): { [name: string]: any } {
    return {
      command_image: cdktf.stringToTerraform(this._commandImage),
      consul: clusterConsulToTerraform(this._consul.internalValue),
      datacenter: cdktf.stringToTerraform(this._datacenter),
      mesh: cdktf.stringToTerraform(this._mesh),
      name: cdktf.stringToTerraform(this._name),
      secrets_version: cdktf.numberToTerraform(this._secretsVersion),
      voters: cdktf.hashMapper(cdktf.stringToTerraform)(this._voters),
    };
  }

  protected synthesizeHclAttributes(): { [name: string]: any } {
    const attrs = {
      command_image: {
        value: cdktf.stringToHclTerraform(this._commandImage),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      consul: {
        value: clusterConsulToHclTerraform(this._consul.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ClusterConsul",
      },
      datacenter: {
        value: cdktf.stringToHclTerraform(this._datacenter),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      mesh: {
        value: cdktf.stringToHclTerraform(this._mesh),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      name: {
        value: cdktf.stringToHclTerraform(this._name),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      secrets_version: {
        value: cdktf.numberToHclTerraform(this._secretsVersion),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      voters: {
        value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(this._voters),
        isBlock: false,
        type: "map",
        storageClassType: "stringMap",
      },
    };

    // remove undefined attributes
    return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined ))
  }
}

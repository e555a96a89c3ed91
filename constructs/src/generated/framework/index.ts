// @ts-nocheck
// Generated from the provider's schema by scripts/generate-constructs.ts; `npm run generate` makes it anew.
// generated from terraform resource schema

import type { Construct } from '../../engine';
import * as cdktf from '../../engine';

// Configuration

export interface FrameworkConfig extends cdktf.TerraformMetaArguments {
  /**
  * The cluster's `access_key`.
  */
  readonly cluster: string;
  /**
  * Image with `/bin/sh` for commands that the framework launches without an image, as frameworks for Mesos do. Default: the cluster's `command_image`; without either, such commands are refused.
  */
  readonly commandImage?: string;
  /**
  * Its tasks may use the node's network, paths and devices, which equals root on the nodes. Tasks of Mesos' frameworks use the node's network unless they ask for a bridge.
  */
  readonly mayEscape?: boolean | cdktf.IResolvable;
  /**
  * Name of the principal that the framework connects as.
  */
  readonly name: string;
  /**
  * Limits the framework's calls. Default: no limit.
  */
  readonly rate?: FrameworkRate;
  /**
  * Roles in which the framework may register, launch tasks, reserve resources and see what runs, including the roles below them.
  */
  readonly roles: string[];
  /**
  * A different number gives the framework a new token and revokes the old one.
  */
  readonly tokenVersion?: number;
}
export interface FrameworkRate {
  /**
  * Calls per second to each agent. Further calls wait.
  */
  readonly callsPerSecond: number;
  /**
  * How many calls may wait. Further calls are refused.
  */
  readonly queue?: number;
}

export function frameworkRateToTerraform(struct?: FrameworkRate | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    calls_per_second: cdktf.numberToTerraform(struct!.callsPerSecond),
    queue: cdktf.numberToTerraform(struct!.queue),
  }
}


export function frameworkRateToHclTerraform(struct?: FrameworkRate | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    calls_per_second: {
      value: cdktf.numberToHclTerraform(struct!.callsPerSecond),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    queue: {
      value: cdktf.numberToHclTerraform(struct!.queue),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class FrameworkRateOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): FrameworkRate | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._callsPerSecond !== undefined) {
      hasAnyValues = true;
      internalValueResult.callsPerSecond = this._callsPerSecond;
    }
    if (this._queue !== undefined) {
      hasAnyValues = true;
      internalValueResult.queue = this._queue;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: FrameworkRate | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._callsPerSecond = undefined;
      this._queue = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._callsPerSecond = value.callsPerSecond;
      this._queue = value.queue;
    }
  }

  // calls_per_second - computed: false, optional: false, required: true
  private _callsPerSecond?: number;
  public get callsPerSecond() {
    return this.getNumberAttribute('calls_per_second');
  }
  public set callsPerSecond(value: number) {
    this._callsPerSecond = value;
  }
  // Temporarily expose input value. Use with caution.
  public get callsPerSecondInput() {
    return this._callsPerSecond;
  }

  // queue - computed: true, optional: true, required: false
  private _queue?: number;
  public get queue() {
    return this.getNumberAttribute('queue');
  }
  public set queue(value: number) {
    this._queue = value;
  }
  public resetQueue() {
    this._queue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get queueInput() {
    return this._queue;
  }
}

/**
* Represents a covey_framework
*/
export class Framework extends cdktf.TerraformResource {

  // =================
  // STATIC PROPERTIES
  // =================
  public static readonly tfResourceType = "covey_framework";

  // ==============
  // STATIC Methods
  // ==============
  /**
  * Generates CDKTF code for importing a Framework resource upon running "cdktf plan <stack-name>"
  * @param scope The scope in which to define this construct
  * @param importToId The construct id used in the generated config for the Framework to import
  * @param importFromId The id of the existing Framework that should be imported. Refer to the import section in the documentation of this resource for the id to use
  * @param provider? Optional instance of the provider where the Framework to import is found
  */
  public static generateConfigForImport(scope: Construct, importToId: string, importFromId: string, provider?: cdktf.TerraformProvider): cdktf.ImportableResource {
        return new cdktf.ImportableResource(scope, importToId, { terraformResourceType: "covey_framework", importId: importFromId, provider });
      }

  // ===========
  // INITIALIZER
  // ===========

  /**
  * Create a new covey_framework Resource
  *
  * @param scope The scope in which to define this construct
  * @param id The scoped construct ID. Must be unique amongst siblings in the same scope
  * @param options FrameworkConfig
  */
  public constructor(scope: Construct, id: string, config: FrameworkConfig) {
    super(scope, id, {
      terraformResourceType: 'covey_framework',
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
    this._cluster = config.cluster;
    this._commandImage = config.commandImage;
    this._mayEscape = config.mayEscape;
    this._name = config.name;
    this._rate.internalValue = config.rate;
    this._roles = config.roles;
    this._tokenVersion = config.tokenVersion;
  }

  // ==========
  // ATTRIBUTES
  // ==========

  // cluster - computed: false, optional: false, required: true
  private _cluster?: string;
  public get cluster() {
    return this.getStringAttribute('cluster');
  }
  public set cluster(value: string) {
    this._cluster = value;
  }
  // Temporarily expose input value. Use with caution.
  public get clusterInput() {
    return this._cluster;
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

  // id - computed: true, optional: false, required: false
  public get id() {
    return this.getStringAttribute('id');
  }

  // may_escape - computed: true, optional: true, required: false
  private _mayEscape?: boolean | cdktf.IResolvable;
  public get mayEscape() {
    return this.getBooleanAttribute('may_escape');
  }
  public set mayEscape(value: boolean | cdktf.IResolvable) {
    this._mayEscape = value;
  }
  public resetMayEscape() {
    this._mayEscape = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get mayEscapeInput() {
    return this._mayEscape;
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

  // rate - computed: false, optional: true, required: false
  private _rate = new FrameworkRateOutputReference(this, "rate");
  public get rate() {
    return this._rate;
  }
  public putRate(value: FrameworkRate) {
    this._rate.internalValue = value;
  }
  public resetRate() {
    this._rate.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get rateInput() {
    return this._rate.internalValue;
  }

  // roles - computed: false, optional: false, required: true
  private _roles?: string[];
  public get roles() {
    return this.getListAttribute('roles');
  }
  public set roles(value: string[]) {
    this._roles = value;
  }
  // Temporarily expose input value. Use with caution.
  public get rolesInput() {
    return this._roles;
  }

  // token - computed: true, optional: false, required: false
  public get token() {
    return this.getStringAttribute('token');
  }

  // token_version - computed: true, optional: true, required: false
  private _tokenVersion?: number;
  public get tokenVersion() {
    return this.getNumberAttribute('token_version');
  }
  public set tokenVersion(value: number) {
    this._tokenVersion = value;
  }
  public resetTokenVersion() {
    this._tokenVersion = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get tokenVersionInput() {
    return this._tokenVersion;
  }

  // =========
  // SYNTHESIS
  // =========

  protected synthesizeAttributes(): { [name: string]: any } {
    return {
      cluster: cdktf.stringToTerraform(this._cluster),
      command_image: cdktf.stringToTerraform(this._commandImage),
      may_escape: cdktf.booleanToTerraform(this._mayEscape),
      name: cdktf.stringToTerraform(this._name),
      rate: frameworkRateToTerraform(this._rate.internalValue),
      roles: cdktf.listMapper(cdktf.stringToTerraform, false)(this._roles),
      token_version: cdktf.numberToTerraform(this._tokenVersion),
    };
  }

  protected synthesizeHclAttributes(): { [name: string]: any } {
    const attrs = {
      cluster: {
        value: cdktf.stringToHclTerraform(this._cluster),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      command_image: {
        value: cdktf.stringToHclTerraform(this._commandImage),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      may_escape: {
        value: cdktf.booleanToHclTerraform(this._mayEscape),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      name: {
        value: cdktf.stringToHclTerraform(this._name),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      rate: {
        value: frameworkRateToHclTerraform(this._rate.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "FrameworkRate",
      },
      roles: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._roles),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      token_version: {
        value: cdktf.numberToHclTerraform(this._tokenVersion),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
    };

    // remove undefined attributes
    return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined ))
  }
}

// @ts-nocheck
// Generated from the provider's schema by scripts/generate-constructs.ts; `npm run generate` makes it anew.
// generated from terraform resource schema

import type { Construct } from '../../engine';
import * as cdktf from '../../engine';

// Configuration

export interface JobConfig extends cdktf.TerraformMetaArguments {
  /**
  * Names of other jobs. This job runs once for each round in which all of them succeed, and stands for the time of the run that began the round. If they do not descend from one job, it runs once whenever all of them have succeeded since its last run.
  */
  readonly after?: string[];
  /**
  * Files that a node fetches before an instance starts.
  */
  readonly artifacts?: JobArtifacts[] | cdktf.IResolvable;
  /**
  * With `run_on_deploy`: the apply backs these volumes up before the run, and again after it. Those backups prune nothing.
  */
  readonly backsUp?: string[];
  /**
  * The name of a job that must succeed before this one is created or gets another container, as for a database's migration. Until then the former definition stays and runs. Jobs and services that name the same job share one run for a release.
  */
  readonly beforeUpdate?: string;
  /**
  * Isolated containers may reach the metadata service of the node's cloud, and so use the machine's role.
  */
  readonly cloudMetadata?: boolean | cdktf.IResolvable;
  /**
  * The cluster's `access_key`.
  */
  readonly cluster: string;
  /**
  * Replaces the image's command, as a list of words.
  */
  readonly command?: string[];
  /**
  * Which nodes may run the job.
  */
  readonly constraints?: JobConstraints[] | cdktf.IResolvable;
  /**
  * Options for Docker alone. Each has a default.
  */
  readonly container?: JobContainer;
  /**
  * Processors that are reserved for one instance; fractions are allowed. It may also use what others leave idle.
  */
  readonly cpus?: number;
  /**
  * Environment variables of the process.
  */
  readonly env?: { [key: string]: string };
  /**
  * Each run has one container on every node that meets the constraints.
  */
  readonly everywhere?: boolean | cdktf.IResolvable;
  /**
  * Text files in the container, such as its configuration or a script. A changed file replaces the instances.
  */
  readonly files?: JobFiles[] | cdktf.IResolvable;
  /**
  * Whole GPUs for one instance, which it does not share.
  */
  readonly gpus?: number;
  /**
  * The image, as in `docker pull`. Each node pulls it as `pull` says.
  */
  readonly image: string;
  /**
  * `false`: the containers reach everything in the cluster, whatever its `isolation`. Only containers with the network `"cluster"` are ever isolated.
  */
  readonly isolated?: boolean | cdktf.IResolvable;
  /**
  * How much is remembered of ended runs.
  */
  readonly keep?: JobKeep;
  /**
  * Time between the signal to end (TERM) and the one that kills (KILL).
  */
  readonly killGraceMs?: number;
  /**
  * Docker labels of the containers, for log shippers and other tools on the nodes.
  */
  readonly labels?: { [key: string]: string };
  /**
  * A host's name to a service's name. In the container, `NAME:CONTAINER_PORT` reaches a healthy instance of that service on any node.
  */
  readonly links?: { [key: string]: string };
  /**
  * The job may run twice for the same time. If its node is lost, it starts anew elsewhere at once. Otherwise the run waits until the node is back or is declared gone.
  */
  readonly mayRepeat?: boolean | cdktf.IResolvable;
  /**
  * An instance may exceed its reserved memory up to this limit while its node has memory to spare. A process that takes more is killed. Default: 1024, or the reserved memory if that is more.
  */
  readonly memoryLimitMib?: number;
  /**
  * Memory that is reserved for one instance: its share. If its node runs short, the instance that is farthest beyond its share ends.
  */
  readonly memoryMib?: number;
  /**
  * What happens to times that passed while no master could start the job. `"latest"`: it runs once, for the last of them. `"all"`: it runs for each, one after the other, 100 at most. `"none"`: a time that is more than a minute past is skipped.
  */
  readonly missed?: string;
  /**
  * Times that passed longer ago are skipped. Default: no limit.
  */
  readonly missedWithinMs?: number;
  /**
  * The job's name: 1 to 63 of a-z, 0-9 and '-'.
  */
  readonly name: string;
  /**
  * `"bridge"`: ports are published on the node. `"cluster"`: the same, and the container has an address on the cluster network, so links reach all its ports. `"host"`: the container uses the node's own network.
  */
  readonly network?: string;
  /**
  * Who is told about trouble.
  */
  readonly notify?: JobNotify;
  /**
  * What happens when a run is due while the previous one still runs. `"skip"`: the new run is skipped. `"queue"`: it waits. `"replace"`: the previous run is stopped first. `"allow"`: both run.
  */
  readonly overlap?: string;
  /**
  * Each run has this many containers. Each finds its number, from 0, in `COVEY_JOB_INDEX`. Default: 1.
  */
  readonly parallel?: number;
  /**
  * Ports that the container publishes.
  */
  readonly ports?: JobPorts[] | cdktf.IResolvable;
  /**
  * Stands in a plan for Covey's own programs, which the constructs mark as sensitive so that Terraform does not print them. A change restarts nothing.
  */
  readonly programDigest?: string;
  /**
  * `"missing"`: a node pulls the image if it lacks it. `"always"`: a node asks the registry at each start of an instance, which fails if the registry does not answer.
  */
  readonly pull?: string;
  /**
  * The account with which nodes pull the image.
  */
  readonly registryAuth?: JobRegistryAuth;
  /**
  * How often a failed attempt is repeated. Default: 0.
  */
  readonly retries?: number;
  /**
  * The pause before the first retry. Each further pause is twice as long, an hour at most. Default: 10000.
  */
  readonly retryDelayMs?: number;
  /**
  * An apply that creates or changes the job also runs it, and fails unless the run succeeds within an hour, or within `timeout_ms` if that is longer. Resources that depend on the job wait for the run.
  */
  readonly runOnDeploy?: boolean | cdktf.IResolvable;
  /**
  * When it runs: five cron fields such as `0 2 * * *`, a name such as `@daily`, or an ISO 8601 repeat such as `R/2026-01-01T02:00:00Z/PT24H`. Without `schedule` and `after` it runs on request.
  */
  readonly schedule?: string;
  /**
  * The stage, app or preview that it belongs to. The command line and the console filter by it.
  */
  readonly scope?: string;
  /**
  * Who owns the files of `secrets`, and who in the container may read them. Other containers never can.
  */
  readonly secretAccess?: JobSecretAccess;
  /**
  * Names of `secrets` that also become environment variables. Docker keeps those on the node's disk, and `docker inspect` shows them.
  */
  readonly secretEnv?: string[];
  /**
  * Name to value. Each instance finds a secret as the file `/run/secrets/NAME`; it is in no label and, unless it is made a variable, on no disk of the node. A changed secret replaces the instances.
  */
  readonly secrets?: { [key: string]: string };
  /**
  * The scopes or stacks of other owners that may name it, as in a link or a mount. `pr-*` stands for all that begin so. Default: none.
  */
  readonly sharedWith?: string[];
  /**
  * The name of its stack, if another stack has the cluster. Without `scope`, isolation keeps it with the others of this name.
  */
  readonly stack?: string;
  /**
  * A run that waits this long for a node or a volume, while none of its containers runs, has failed. Default: 24 hours, or until the schedule's next time if that would be skipped or would replace the run, but 30 seconds at least.
  */
  readonly startWithinMs?: number;
  /**
  * `false` excuses it from the promise that the cluster survives the death of any one server. Default: true.
  */
  readonly survives?: boolean | cdktf.IResolvable;
  /**
  * The IANA time zone of the schedule, such as `Europe/Berlin`. Default: `UTC`.
  */
  readonly timeZone?: string;
  /**
  * An attempt that runs longer is stopped and has failed. Default: no limit.
  */
  readonly timeoutMs?: number;
  /**
  * How long the operations wait before they fail.
  */
  readonly timeouts?: JobTimeouts;
  /**
  * Volumes of the cluster. The container runs on their node. An update ends an instance before it starts the next.
  */
  readonly volumes?: JobVolumes[] | cdktf.IResolvable;
  /**
  * For a job that may repeat: attempts use spare capacity and can be preempted. They then start again, which costs no retry.
  */
  readonly yields?: boolean | cdktf.IResolvable;
}
export interface JobArtifacts {
  /**
  * The file is a tar archive of any compression, or a zip archive, and its content goes to `path`.
  */
  readonly extract?: boolean | cdktf.IResolvable;
  /**
  * Permissions of a file that is not extracted, octal.
  */
  readonly mode?: string;
  /**
  * The path in the container, read-only.
  */
  readonly path: string;
  /**
  * The digest of the file as it is downloaded (`sha256sum FILE`). A node that has the file already does not fetch it again. With `"none"`, nothing is checked, and a node keeps the file that the URL gave first.
  */
  readonly sha256: string;
  /**
  * Where the node fetches it, by http or https. Redirects are followed.
  */
  readonly url: string;
}

export function jobArtifactsToTerraform(struct?: JobArtifacts | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    extract: cdktf.booleanToTerraform(struct!.extract),
    mode: cdktf.stringToTerraform(struct!.mode),
    path: cdktf.stringToTerraform(struct!.path),
    sha256: cdktf.stringToTerraform(struct!.sha256),
    url: cdktf.stringToTerraform(struct!.url),
  }
}


export function jobArtifactsToHclTerraform(struct?: JobArtifacts | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    extract: {
      value: cdktf.booleanToHclTerraform(struct!.extract),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    mode: {
      value: cdktf.stringToHclTerraform(struct!.mode),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    path: {
      value: cdktf.stringToHclTerraform(struct!.path),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    sha256: {
      value: cdktf.stringToHclTerraform(struct!.sha256),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    url: {
      value: cdktf.stringToHclTerraform(struct!.url),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobArtifactsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param complexObjectIndex the index of this item in the list
  * @param complexObjectIsFromSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string, complexObjectIndex: number, complexObjectIsFromSet: boolean) {
    super(terraformResource, terraformAttribute, complexObjectIsFromSet, complexObjectIndex);
  }

  public get internalValue(): JobArtifacts | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._extract !== undefined) {
      hasAnyValues = true;
      internalValueResult.extract = this._extract;
    }
    if (this._mode !== undefined) {
      hasAnyValues = true;
      internalValueResult.mode = this._mode;
    }
    if (this._path !== undefined) {
      hasAnyValues = true;
      internalValueResult.path = this._path;
    }
    if (this._sha256 !== undefined) {
      hasAnyValues = true;
      internalValueResult.sha256 = this._sha256;
    }
    if (this._url !== undefined) {
      hasAnyValues = true;
      internalValueResult.url = this._url;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobArtifacts | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._extract = undefined;
      this._mode = undefined;
      this._path = undefined;
      this._sha256 = undefined;
      this._url = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._extract = value.extract;
      this._mode = value.mode;
      this._path = value.path;
      this._sha256 = value.sha256;
      this._url = value.url;
    }
  }

  // extract - computed: true, optional: true, required: false
  private _extract?: boolean | cdktf.IResolvable;
  public get extract() {
    return this.getBooleanAttribute('extract');
  }
  public set extract(value: boolean | cdktf.IResolvable) {
    this._extract = value;
  }
  public resetExtract() {
    this._extract = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get extractInput() {
    return this._extract;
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

  // path - computed: false, optional: false, required: true
  private _path?: string;
  public get path() {
    return this.getStringAttribute('path');
  }
  public set path(value: string) {
    this._path = value;
  }
  // Temporarily expose input value. Use with caution.
  public get pathInput() {
    return this._path;
  }

  // sha256 - computed: false, optional: false, required: true
  private _sha256?: string;
  public get sha256() {
    return this.getStringAttribute('sha256');
  }
  public set sha256(value: string) {
    this._sha256 = value;
  }
  // Temporarily expose input value. Use with caution.
  public get sha256Input() {
    return this._sha256;
  }

  // url - computed: false, optional: false, required: true
  private _url?: string;
  public get url() {
    return this.getStringAttribute('url');
  }
  public set url(value: string) {
    this._url = value;
  }
  // Temporarily expose input value. Use with caution.
  public get urlInput() {
    return this._url;
  }
}

export class JobArtifactsList extends cdktf.ComplexList {
  public internalValue? : JobArtifacts[] | cdktf.IResolvable

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param wrapsSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  constructor(protected terraformResource: cdktf.IInterpolatingParent, protected terraformAttribute: string, protected wrapsSet: boolean) {
    super(terraformResource, terraformAttribute, wrapsSet)
  }

  /**
  * @param index the index of the item to return
  */
  public get(index: number): JobArtifactsOutputReference {
    return new JobArtifactsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface JobConstraints {
  /**
  * A node's attribute, or `node` for the node itself.
  */
  readonly attribute: string;
  /**
  * The same operators as Marathon's.
  */
  readonly operator: string;
  /**
  * What the operator needs: a regular expression for `LIKE` and `UNLIKE`, a number for `MAX_PER` and `GROUP_BY`, a value for `CLUSTER`.
  */
  readonly value?: string;
}

export function jobConstraintsToTerraform(struct?: JobConstraints | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    attribute: cdktf.stringToTerraform(struct!.attribute),
    operator: cdktf.stringToTerraform(struct!.operator),
    value: cdktf.stringToTerraform(struct!.value),
  }
}


export function jobConstraintsToHclTerraform(struct?: JobConstraints | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    attribute: {
      value: cdktf.stringToHclTerraform(struct!.attribute),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    operator: {
      value: cdktf.stringToHclTerraform(struct!.operator),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    value: {
      value: cdktf.stringToHclTerraform(struct!.value),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobConstraintsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param complexObjectIndex the index of this item in the list
  * @param complexObjectIsFromSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string, complexObjectIndex: number, complexObjectIsFromSet: boolean) {
    super(terraformResource, terraformAttribute, complexObjectIsFromSet, complexObjectIndex);
  }

  public get internalValue(): JobConstraints | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._attribute !== undefined) {
      hasAnyValues = true;
      internalValueResult.attribute = this._attribute;
    }
    if (this._operator !== undefined) {
      hasAnyValues = true;
      internalValueResult.operator = this._operator;
    }
    if (this._value !== undefined) {
      hasAnyValues = true;
      internalValueResult.value = this._value;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobConstraints | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._attribute = undefined;
      this._operator = undefined;
      this._value = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._attribute = value.attribute;
      this._operator = value.operator;
      this._value = value.value;
    }
  }

  // attribute - computed: false, optional: false, required: true
  private _attribute?: string;
  public get attribute() {
    return this.getStringAttribute('attribute');
  }
  public set attribute(value: string) {
    this._attribute = value;
  }
  // Temporarily expose input value. Use with caution.
  public get attributeInput() {
    return this._attribute;
  }

  // operator - computed: false, optional: false, required: true
  private _operator?: string;
  public get operator() {
    return this.getStringAttribute('operator');
  }
  public set operator(value: string) {
    this._operator = value;
  }
  // Temporarily expose input value. Use with caution.
  public get operatorInput() {
    return this._operator;
  }

  // value - computed: false, optional: true, required: false
  private _value?: string;
  public get value() {
    return this.getStringAttribute('value');
  }
  public set value(value: string) {
    this._value = value;
  }
  public resetValue() {
    this._value = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get valueInput() {
    return this._value;
  }
}

export class JobConstraintsList extends cdktf.ComplexList {
  public internalValue? : JobConstraints[] | cdktf.IResolvable

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param wrapsSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  constructor(protected terraformResource: cdktf.IInterpolatingParent, protected terraformAttribute: string, protected wrapsSet: boolean) {
    super(terraformResource, terraformAttribute, wrapsSet)
  }

  /**
  * @param index the index of the item to return
  */
  public get(index: number): JobConstraintsOutputReference {
    return new JobConstraintsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface JobContainerLogDriver {
  /**
  * The driver's name in Docker.
  */
  readonly name: string;
  /**
  * What the driver needs, such as `syslog-address`.
  */
  readonly options?: { [key: string]: string };
}

export function jobContainerLogDriverToTerraform(struct?: JobContainerLogDriver | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    name: cdktf.stringToTerraform(struct!.name),
    options: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.options),
  }
}


export function jobContainerLogDriverToHclTerraform(struct?: JobContainerLogDriver | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    name: {
      value: cdktf.stringToHclTerraform(struct!.name),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    options: {
      value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(struct!.options),
      isBlock: false,
      type: "map",
      storageClassType: "stringMap",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobContainerLogDriverOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): JobContainerLogDriver | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._name !== undefined) {
      hasAnyValues = true;
      internalValueResult.name = this._name;
    }
    if (this._options !== undefined) {
      hasAnyValues = true;
      internalValueResult.options = this._options;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobContainerLogDriver | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._name = undefined;
      this._options = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._name = value.name;
      this._options = value.options;
    }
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

  // options - computed: false, optional: true, required: false
  private _options?: { [key: string]: string };
  public get options() {
    return this.getStringMapAttribute('options');
  }
  public set options(value: { [key: string]: string }) {
    this._options = value;
  }
  public resetOptions() {
    this._options = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get optionsInput() {
    return this._options;
  }
}
export interface JobContainerLogs {
  /**
  * Number of files.
  */
  readonly maxFiles: number;
  /**
  * Size of one file.
  */
  readonly maxSizeMib: number;
}

export function jobContainerLogsToTerraform(struct?: JobContainerLogs | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    max_files: cdktf.numberToTerraform(struct!.maxFiles),
    max_size_mib: cdktf.numberToTerraform(struct!.maxSizeMib),
  }
}


export function jobContainerLogsToHclTerraform(struct?: JobContainerLogs | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    max_files: {
      value: cdktf.numberToHclTerraform(struct!.maxFiles),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    max_size_mib: {
      value: cdktf.numberToHclTerraform(struct!.maxSizeMib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobContainerLogsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): JobContainerLogs | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._maxFiles !== undefined) {
      hasAnyValues = true;
      internalValueResult.maxFiles = this._maxFiles;
    }
    if (this._maxSizeMib !== undefined) {
      hasAnyValues = true;
      internalValueResult.maxSizeMib = this._maxSizeMib;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobContainerLogs | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._maxFiles = undefined;
      this._maxSizeMib = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._maxFiles = value.maxFiles;
      this._maxSizeMib = value.maxSizeMib;
    }
  }

  // max_files - computed: false, optional: false, required: true
  private _maxFiles?: number;
  public get maxFiles() {
    return this.getNumberAttribute('max_files');
  }
  public set maxFiles(value: number) {
    this._maxFiles = value;
  }
  // Temporarily expose input value. Use with caution.
  public get maxFilesInput() {
    return this._maxFiles;
  }

  // max_size_mib - computed: false, optional: false, required: true
  private _maxSizeMib?: number;
  public get maxSizeMib() {
    return this.getNumberAttribute('max_size_mib');
  }
  public set maxSizeMib(value: number) {
    this._maxSizeMib = value;
  }
  // Temporarily expose input value. Use with caution.
  public get maxSizeMibInput() {
    return this._maxSizeMib;
  }
}
export interface JobContainerTmpfs {
  /**
  * Mount options, such as `exec` or `uid=1000`. Docker's `noexec`, `nosuid` and `nodev` hold unless their opposite is listed.
  */
  readonly options?: string[];
  /**
  * The path in the container.
  */
  readonly path: string;
  /**
  * Its size; what it holds counts as the instance's memory.
  */
  readonly sizeMib: number;
}

export function jobContainerTmpfsToTerraform(struct?: JobContainerTmpfs | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    options: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.options),
    path: cdktf.stringToTerraform(struct!.path),
    size_mib: cdktf.numberToTerraform(struct!.sizeMib),
  }
}


export function jobContainerTmpfsToHclTerraform(struct?: JobContainerTmpfs | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    options: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.options),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    path: {
      value: cdktf.stringToHclTerraform(struct!.path),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    size_mib: {
      value: cdktf.numberToHclTerraform(struct!.sizeMib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobContainerTmpfsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param complexObjectIndex the index of this item in the list
  * @param complexObjectIsFromSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string, complexObjectIndex: number, complexObjectIsFromSet: boolean) {
    super(terraformResource, terraformAttribute, complexObjectIsFromSet, complexObjectIndex);
  }

  public get internalValue(): JobContainerTmpfs | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._options !== undefined) {
      hasAnyValues = true;
      internalValueResult.options = this._options;
    }
    if (this._path !== undefined) {
      hasAnyValues = true;
      internalValueResult.path = this._path;
    }
    if (this._sizeMib !== undefined) {
      hasAnyValues = true;
      internalValueResult.sizeMib = this._sizeMib;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobContainerTmpfs | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._options = undefined;
      this._path = undefined;
      this._sizeMib = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._options = value.options;
      this._path = value.path;
      this._sizeMib = value.sizeMib;
    }
  }

  // options - computed: false, optional: true, required: false
  private _options?: string[];
  public get options() {
    return this.getListAttribute('options');
  }
  public set options(value: string[]) {
    this._options = value;
  }
  public resetOptions() {
    this._options = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get optionsInput() {
    return this._options;
  }

  // path - computed: false, optional: false, required: true
  private _path?: string;
  public get path() {
    return this.getStringAttribute('path');
  }
  public set path(value: string) {
    this._path = value;
  }
  // Temporarily expose input value. Use with caution.
  public get pathInput() {
    return this._path;
  }

  // size_mib - computed: false, optional: false, required: true
  private _sizeMib?: number;
  public get sizeMib() {
    return this.getNumberAttribute('size_mib');
  }
  public set sizeMib(value: number) {
    this._sizeMib = value;
  }
  // Temporarily expose input value. Use with caution.
  public get sizeMibInput() {
    return this._sizeMib;
  }
}

export class JobContainerTmpfsList extends cdktf.ComplexList {
  public internalValue? : JobContainerTmpfs[] | cdktf.IResolvable

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param wrapsSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  constructor(protected terraformResource: cdktf.IInterpolatingParent, protected terraformAttribute: string, protected wrapsSet: boolean) {
    super(terraformResource, terraformAttribute, wrapsSet)
  }

  /**
  * @param index the index of the item to return
  */
  public get(index: number): JobContainerTmpfsOutputReference {
    return new JobContainerTmpfsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface JobContainerUlimits {
  /**
  * How far the process may raise it; -1 means unlimited.
  */
  readonly hard: number;
  /**
  * Which limit.
  */
  readonly name: string;
  /**
  * The limit at the start; -1 means unlimited.
  */
  readonly soft: number;
}

export function jobContainerUlimitsToTerraform(struct?: JobContainerUlimits | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    hard: cdktf.numberToTerraform(struct!.hard),
    name: cdktf.stringToTerraform(struct!.name),
    soft: cdktf.numberToTerraform(struct!.soft),
  }
}


export function jobContainerUlimitsToHclTerraform(struct?: JobContainerUlimits | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    hard: {
      value: cdktf.numberToHclTerraform(struct!.hard),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    name: {
      value: cdktf.stringToHclTerraform(struct!.name),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    soft: {
      value: cdktf.numberToHclTerraform(struct!.soft),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobContainerUlimitsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param complexObjectIndex the index of this item in the list
  * @param complexObjectIsFromSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string, complexObjectIndex: number, complexObjectIsFromSet: boolean) {
    super(terraformResource, terraformAttribute, complexObjectIsFromSet, complexObjectIndex);
  }

  public get internalValue(): JobContainerUlimits | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._hard !== undefined) {
      hasAnyValues = true;
      internalValueResult.hard = this._hard;
    }
    if (this._name !== undefined) {
      hasAnyValues = true;
      internalValueResult.name = this._name;
    }
    if (this._soft !== undefined) {
      hasAnyValues = true;
      internalValueResult.soft = this._soft;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobContainerUlimits | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._hard = undefined;
      this._name = undefined;
      this._soft = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._hard = value.hard;
      this._name = value.name;
      this._soft = value.soft;
    }
  }

  // hard - computed: false, optional: false, required: true
  private _hard?: number;
  public get hard() {
    return this.getNumberAttribute('hard');
  }
  public set hard(value: number) {
    this._hard = value;
  }
  // Temporarily expose input value. Use with caution.
  public get hardInput() {
    return this._hard;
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

  // soft - computed: false, optional: false, required: true
  private _soft?: number;
  public get soft() {
    return this.getNumberAttribute('soft');
  }
  public set soft(value: number) {
    this._soft = value;
  }
  // Temporarily expose input value. Use with caution.
  public get softInput() {
    return this._soft;
  }
}

export class JobContainerUlimitsList extends cdktf.ComplexList {
  public internalValue? : JobContainerUlimits[] | cdktf.IResolvable

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param wrapsSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  constructor(protected terraformResource: cdktf.IInterpolatingParent, protected terraformAttribute: string, protected wrapsSet: boolean) {
    super(terraformResource, terraformAttribute, wrapsSet)
  }

  /**
  * @param index the index of the item to return
  */
  public get(index: number): JobContainerUlimitsOutputReference {
    return new JobContainerUlimitsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface JobContainerVolumes {
  /**
  * The container can only read it.
  */
  readonly readOnly?: boolean | cdktf.IResolvable;
  /**
  * A path of the node, which must exist, or the name of a Docker volume, which is made where it is missing and never removed.
  */
  readonly source: string;
  /**
  * The path in the container.
  */
  readonly target: string;
}

export function jobContainerVolumesToTerraform(struct?: JobContainerVolumes | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    read_only: cdktf.booleanToTerraform(struct!.readOnly),
    source: cdktf.stringToTerraform(struct!.source),
    target: cdktf.stringToTerraform(struct!.target),
  }
}


export function jobContainerVolumesToHclTerraform(struct?: JobContainerVolumes | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    read_only: {
      value: cdktf.booleanToHclTerraform(struct!.readOnly),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    source: {
      value: cdktf.stringToHclTerraform(struct!.source),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    target: {
      value: cdktf.stringToHclTerraform(struct!.target),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobContainerVolumesOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param complexObjectIndex the index of this item in the list
  * @param complexObjectIsFromSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string, complexObjectIndex: number, complexObjectIsFromSet: boolean) {
    super(terraformResource, terraformAttribute, complexObjectIsFromSet, complexObjectIndex);
  }

  public get internalValue(): JobContainerVolumes | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._readOnly !== undefined) {
      hasAnyValues = true;
      internalValueResult.readOnly = this._readOnly;
    }
    if (this._source !== undefined) {
      hasAnyValues = true;
      internalValueResult.source = this._source;
    }
    if (this._target !== undefined) {
      hasAnyValues = true;
      internalValueResult.target = this._target;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobContainerVolumes | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._readOnly = undefined;
      this._source = undefined;
      this._target = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._readOnly = value.readOnly;
      this._source = value.source;
      this._target = value.target;
    }
  }

  // read_only - computed: true, optional: true, required: false
  private _readOnly?: boolean | cdktf.IResolvable;
  public get readOnly() {
    return this.getBooleanAttribute('read_only');
  }
  public set readOnly(value: boolean | cdktf.IResolvable) {
    this._readOnly = value;
  }
  public resetReadOnly() {
    this._readOnly = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get readOnlyInput() {
    return this._readOnly;
  }

  // source - computed: false, optional: false, required: true
  private _source?: string;
  public get source() {
    return this.getStringAttribute('source');
  }
  public set source(value: string) {
    this._source = value;
  }
  // Temporarily expose input value. Use with caution.
  public get sourceInput() {
    return this._source;
  }

  // target - computed: false, optional: false, required: true
  private _target?: string;
  public get target() {
    return this.getStringAttribute('target');
  }
  public set target(value: string) {
    this._target = value;
  }
  // Temporarily expose input value. Use with caution.
  public get targetInput() {
    return this._target;
  }
}

export class JobContainerVolumesList extends cdktf.ComplexList {
  public internalValue? : JobContainerVolumes[] | cdktf.IResolvable

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param wrapsSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  constructor(protected terraformResource: cdktf.IInterpolatingParent, protected terraformAttribute: string, protected wrapsSet: boolean) {
    super(terraformResource, terraformAttribute, wrapsSet)
  }

  /**
  * @param index the index of the item to return
  */
  public get(index: number): JobContainerVolumesOutputReference {
    return new JobContainerVolumesOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface JobContainer {
  /**
  * Names that lead to the container's own address, at any port. Only this container sees them.
  */
  readonly aliases?: string[];
  /**
  * Further capabilities, such as `NET_ADMIN`, or `ALL`. A container has Docker's defaults without `NET_RAW`.
  */
  readonly capAdd?: string[];
  /**
  * Capabilities to take away, or `ALL`.
  */
  readonly capDrop?: string[];
  /**
  * `true` holds it to its `cpus`, even while processors are idle. Otherwise it may use the idle ones; when all are busy, each container gets its share. Default: false.
  */
  readonly cpuHardLimit?: boolean | cdktf.IResolvable;
  /**
  * Devices of the node, under the same path.
  */
  readonly devices?: string[];
  /**
  * Domains in which names are looked up before `service.consul`.
  */
  readonly dnsSearch?: string[];
  /**
  * Replaces the image's entrypoint; `command` follows it.
  */
  readonly entrypoint?: string[];
  /**
  * Names and their IP addresses, for `/etc/hosts`; `host-gateway` stands for the node.
  */
  readonly extraHosts?: { [key: string]: string };
  /**
  * Default: a random one for each instance.
  */
  readonly hostname?: string;
  /**
  * Runs Docker's init as process 1, which passes signals on and reaps. Default: true, except where the image brings an init of its own.
  */
  readonly init?: boolean | cdktf.IResolvable;
  /**
  * Where Docker sends the output, instead of a file. `covey logs` reads a copy that Docker keeps.
  */
  readonly logDriver?: JobContainerLogDriver;
  /**
  * How much output is kept. Default: 3 files of 10 MiB. With a log driver that sends it away, Docker always keeps 5 files of 20 MB.
  */
  readonly logs?: JobContainerLogs;
  /**
  * Sets `HOST`, `PORT` and `PORT_<container port>` behind a bridge too, as Marathon does. They name the node's address and ports, on which the process cannot listen.
  */
  readonly marathonVariables?: boolean | cdktf.IResolvable;
  /**
  * A Docker network that exists on every node, instead of the usual one. With `none`, the container has only its loopback interface.
  */
  readonly network?: string;
  /**
  * The most processes and threads. Default: 4096.
  */
  readonly pidsLimit?: number;
  /**
  * Makes the image's files read-only; `tmpfs` and `volumes` stay writable.
  */
  readonly readOnlyRoot?: boolean | cdktf.IResolvable;
  /**
  * The runtime with which Docker starts the container, such as `runsc`. The node must have it. Default: Docker's.
  */
  readonly runtime?: string;
  /**
  * Size of `/dev/shm`. Default: 64.
  */
  readonly shmMib?: number;
  /**
  * The signal that asks the process to end, such as `INT`. Default: the image's, or `TERM`.
  */
  readonly stopSignal?: string;
  /**
  * Kernel parameters of the container, such as `net.core.somaxconn`. On the node's network, Docker refuses those of `net`.
  */
  readonly sysctls?: { [key: string]: string };
  /**
  * Directories in memory.
  */
  readonly tmpfs?: JobContainerTmpfs[] | cdktf.IResolvable;
  /**
  * Limits that the kernel sets for one process (`ulimit`).
  */
  readonly ulimits?: JobContainerUlimits[] | cdktf.IResolvable;
  /**
  * The user that runs the process, `USER` or `USER:GROUP`, by name or number.
  */
  readonly user?: string;
  /**
  * Paths and Docker volumes of the node, mounted in the container.
  */
  readonly volumes?: JobContainerVolumes[] | cdktf.IResolvable;
  /**
  * The directory in which the process starts. Default: the image's.
  */
  readonly workdir?: string;
}

export function jobContainerToTerraform(struct?: JobContainer | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    aliases: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.aliases),
    cap_add: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.capAdd),
    cap_drop: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.capDrop),
    cpu_hard_limit: cdktf.booleanToTerraform(struct!.cpuHardLimit),
    devices: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.devices),
    dns_search: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.dnsSearch),
    entrypoint: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.entrypoint),
    extra_hosts: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.extraHosts),
    hostname: cdktf.stringToTerraform(struct!.hostname),
    init: cdktf.booleanToTerraform(struct!.init),
    log_driver: jobContainerLogDriverToTerraform(struct!.logDriver),
    logs: jobContainerLogsToTerraform(struct!.logs),
    marathon_variables: cdktf.booleanToTerraform(struct!.marathonVariables),
    network: cdktf.stringToTerraform(struct!.network),
    pids_limit: cdktf.numberToTerraform(struct!.pidsLimit),
    read_only_root: cdktf.booleanToTerraform(struct!.readOnlyRoot),
    runtime: cdktf.stringToTerraform(struct!.runtime),
    shm_mib: cdktf.numberToTerraform(struct!.shmMib),
    stop_signal: cdktf.stringToTerraform(struct!.stopSignal),
    sysctls: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.sysctls),
    tmpfs: cdktf.listMapper(jobContainerTmpfsToTerraform, false)(struct!.tmpfs),
    ulimits: cdktf.listMapper(jobContainerUlimitsToTerraform, false)(struct!.ulimits),
    user: cdktf.stringToTerraform(struct!.user),
    volumes: cdktf.listMapper(jobContainerVolumesToTerraform, false)(struct!.volumes),
    workdir: cdktf.stringToTerraform(struct!.workdir),
  }
}


export function jobContainerToHclTerraform(struct?: JobContainer | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    aliases: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.aliases),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    cap_add: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.capAdd),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    cap_drop: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.capDrop),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    cpu_hard_limit: {
      value: cdktf.booleanToHclTerraform(struct!.cpuHardLimit),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    devices: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.devices),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    dns_search: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.dnsSearch),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    entrypoint: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.entrypoint),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    extra_hosts: {
      value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(struct!.extraHosts),
      isBlock: false,
      type: "map",
      storageClassType: "stringMap",
    },
    hostname: {
      value: cdktf.stringToHclTerraform(struct!.hostname),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    init: {
      value: cdktf.booleanToHclTerraform(struct!.init),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    log_driver: {
      value: jobContainerLogDriverToHclTerraform(struct!.logDriver),
      isBlock: true,
      type: "struct",
      storageClassType: "JobContainerLogDriver",
    },
    logs: {
      value: jobContainerLogsToHclTerraform(struct!.logs),
      isBlock: true,
      type: "struct",
      storageClassType: "JobContainerLogs",
    },
    marathon_variables: {
      value: cdktf.booleanToHclTerraform(struct!.marathonVariables),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    network: {
      value: cdktf.stringToHclTerraform(struct!.network),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    pids_limit: {
      value: cdktf.numberToHclTerraform(struct!.pidsLimit),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    read_only_root: {
      value: cdktf.booleanToHclTerraform(struct!.readOnlyRoot),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    runtime: {
      value: cdktf.stringToHclTerraform(struct!.runtime),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    shm_mib: {
      value: cdktf.numberToHclTerraform(struct!.shmMib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    stop_signal: {
      value: cdktf.stringToHclTerraform(struct!.stopSignal),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    sysctls: {
      value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(struct!.sysctls),
      isBlock: false,
      type: "map",
      storageClassType: "stringMap",
    },
    tmpfs: {
      value: cdktf.listMapperHcl(jobContainerTmpfsToHclTerraform, false)(struct!.tmpfs),
      isBlock: true,
      type: "list",
      storageClassType: "JobContainerTmpfsList",
    },
    ulimits: {
      value: cdktf.listMapperHcl(jobContainerUlimitsToHclTerraform, false)(struct!.ulimits),
      isBlock: true,
      type: "list",
      storageClassType: "JobContainerUlimitsList",
    },
    user: {
      value: cdktf.stringToHclTerraform(struct!.user),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    volumes: {
      value: cdktf.listMapperHcl(jobContainerVolumesToHclTerraform, false)(struct!.volumes),
      isBlock: true,
      type: "list",
      storageClassType: "JobContainerVolumesList",
    },
    workdir: {
      value: cdktf.stringToHclTerraform(struct!.workdir),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobContainerOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): JobContainer | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._aliases !== undefined) {
      hasAnyValues = true;
      internalValueResult.aliases = this._aliases;
    }
    if (this._capAdd !== undefined) {
      hasAnyValues = true;
      internalValueResult.capAdd = this._capAdd;
    }
    if (this._capDrop !== undefined) {
      hasAnyValues = true;
      internalValueResult.capDrop = this._capDrop;
    }
    if (this._cpuHardLimit !== undefined) {
      hasAnyValues = true;
      internalValueResult.cpuHardLimit = this._cpuHardLimit;
    }
    if (this._devices !== undefined) {
      hasAnyValues = true;
      internalValueResult.devices = this._devices;
    }
    if (this._dnsSearch !== undefined) {
      hasAnyValues = true;
      internalValueResult.dnsSearch = this._dnsSearch;
    }
    if (this._entrypoint !== undefined) {
      hasAnyValues = true;
      internalValueResult.entrypoint = this._entrypoint;
    }
    if (this._extraHosts !== undefined) {
      hasAnyValues = true;
      internalValueResult.extraHosts = this._extraHosts;
    }
    if (this._hostname !== undefined) {
      hasAnyValues = true;
      internalValueResult.hostname = this._hostname;
    }
    if (this._init !== undefined) {
      hasAnyValues = true;
      internalValueResult.init = this._init;
    }
    if (this._logDriver?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.logDriver = this._logDriver?.internalValue;
    }
    if (this._logs?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.logs = this._logs?.internalValue;
    }
    if (this._marathonVariables !== undefined) {
      hasAnyValues = true;
      internalValueResult.marathonVariables = this._marathonVariables;
    }
    if (this._network !== undefined) {
      hasAnyValues = true;
      internalValueResult.network = this._network;
    }
    if (this._pidsLimit !== undefined) {
      hasAnyValues = true;
      internalValueResult.pidsLimit = this._pidsLimit;
    }
    if (this._readOnlyRoot !== undefined) {
      hasAnyValues = true;
      internalValueResult.readOnlyRoot = this._readOnlyRoot;
    }
    if (this._runtime !== undefined) {
      hasAnyValues = true;
      internalValueResult.runtime = this._runtime;
    }
    if (this._shmMib !== undefined) {
      hasAnyValues = true;
      internalValueResult.shmMib = this._shmMib;
    }
    if (this._stopSignal !== undefined) {
      hasAnyValues = true;
      internalValueResult.stopSignal = this._stopSignal;
    }
    if (this._sysctls !== undefined) {
      hasAnyValues = true;
      internalValueResult.sysctls = this._sysctls;
    }
    if (this._tmpfs?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.tmpfs = this._tmpfs?.internalValue;
    }
    if (this._ulimits?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.ulimits = this._ulimits?.internalValue;
    }
    if (this._user !== undefined) {
      hasAnyValues = true;
      internalValueResult.user = this._user;
    }
    if (this._volumes?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.volumes = this._volumes?.internalValue;
    }
    if (this._workdir !== undefined) {
      hasAnyValues = true;
      internalValueResult.workdir = this._workdir;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobContainer | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._aliases = undefined;
      this._capAdd = undefined;
      this._capDrop = undefined;
      this._cpuHardLimit = undefined;
      this._devices = undefined;
      this._dnsSearch = undefined;
      this._entrypoint = undefined;
      this._extraHosts = undefined;
      this._hostname = undefined;
      this._init = undefined;
      this._logDriver.internalValue = undefined;
      this._logs.internalValue = undefined;
      this._marathonVariables = undefined;
      this._network = undefined;
      this._pidsLimit = undefined;
      this._readOnlyRoot = undefined;
      this._runtime = undefined;
      this._shmMib = undefined;
      this._stopSignal = undefined;
      this._sysctls = undefined;
      this._tmpfs.internalValue = undefined;
      this._ulimits.internalValue = undefined;
      this._user = undefined;
      this._volumes.internalValue = undefined;
      this._workdir = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._aliases = value.aliases;
      this._capAdd = value.capAdd;
      this._capDrop = value.capDrop;
      this._cpuHardLimit = value.cpuHardLimit;
      this._devices = value.devices;
      this._dnsSearch = value.dnsSearch;
      this._entrypoint = value.entrypoint;
      this._extraHosts = value.extraHosts;
      this._hostname = value.hostname;
      this._init = value.init;
      this._logDriver.internalValue = value.logDriver;
      this._logs.internalValue = value.logs;
      this._marathonVariables = value.marathonVariables;
      this._network = value.network;
      this._pidsLimit = value.pidsLimit;
      this._readOnlyRoot = value.readOnlyRoot;
      this._runtime = value.runtime;
      this._shmMib = value.shmMib;
      this._stopSignal = value.stopSignal;
      this._sysctls = value.sysctls;
      this._tmpfs.internalValue = value.tmpfs;
      this._ulimits.internalValue = value.ulimits;
      this._user = value.user;
      this._volumes.internalValue = value.volumes;
      this._workdir = value.workdir;
    }
  }

  // aliases - computed: false, optional: true, required: false
  private _aliases?: string[];
  public get aliases() {
    return this.getListAttribute('aliases');
  }
  public set aliases(value: string[]) {
    this._aliases = value;
  }
  public resetAliases() {
    this._aliases = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get aliasesInput() {
    return this._aliases;
  }

  // cap_add - computed: false, optional: true, required: false
  private _capAdd?: string[];
  public get capAdd() {
    return this.getListAttribute('cap_add');
  }
  public set capAdd(value: string[]) {
    this._capAdd = value;
  }
  public resetCapAdd() {
    this._capAdd = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get capAddInput() {
    return this._capAdd;
  }

  // cap_drop - computed: false, optional: true, required: false
  private _capDrop?: string[];
  public get capDrop() {
    return this.getListAttribute('cap_drop');
  }
  public set capDrop(value: string[]) {
    this._capDrop = value;
  }
  public resetCapDrop() {
    this._capDrop = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get capDropInput() {
    return this._capDrop;
  }

  // cpu_hard_limit - computed: false, optional: true, required: false
  private _cpuHardLimit?: boolean | cdktf.IResolvable;
  public get cpuHardLimit() {
    return this.getBooleanAttribute('cpu_hard_limit');
  }
  public set cpuHardLimit(value: boolean | cdktf.IResolvable) {
    this._cpuHardLimit = value;
  }
  public resetCpuHardLimit() {
    this._cpuHardLimit = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get cpuHardLimitInput() {
    return this._cpuHardLimit;
  }

  // devices - computed: false, optional: true, required: false
  private _devices?: string[];
  public get devices() {
    return this.getListAttribute('devices');
  }
  public set devices(value: string[]) {
    this._devices = value;
  }
  public resetDevices() {
    this._devices = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get devicesInput() {
    return this._devices;
  }

  // dns_search - computed: false, optional: true, required: false
  private _dnsSearch?: string[];
  public get dnsSearch() {
    return this.getListAttribute('dns_search');
  }
  public set dnsSearch(value: string[]) {
    this._dnsSearch = value;
  }
  public resetDnsSearch() {
    this._dnsSearch = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get dnsSearchInput() {
    return this._dnsSearch;
  }

  // entrypoint - computed: false, optional: true, required: false
  private _entrypoint?: string[];
  public get entrypoint() {
    return this.getListAttribute('entrypoint');
  }
  public set entrypoint(value: string[]) {
    this._entrypoint = value;
  }
  public resetEntrypoint() {
    this._entrypoint = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get entrypointInput() {
    return this._entrypoint;
  }

  // extra_hosts - computed: false, optional: true, required: false
  private _extraHosts?: { [key: string]: string };
  public get extraHosts() {
    return this.getStringMapAttribute('extra_hosts');
  }
  public set extraHosts(value: { [key: string]: string }) {
    this._extraHosts = value;
  }
  public resetExtraHosts() {
    this._extraHosts = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get extraHostsInput() {
    return this._extraHosts;
  }

  // hostname - computed: false, optional: true, required: false
  private _hostname?: string;
  public get hostname() {
    return this.getStringAttribute('hostname');
  }
  public set hostname(value: string) {
    this._hostname = value;
  }
  public resetHostname() {
    this._hostname = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get hostnameInput() {
    return this._hostname;
  }

  // init - computed: false, optional: true, required: false
  private _init?: boolean | cdktf.IResolvable;
  public get init() {
    return this.getBooleanAttribute('init');
  }
  public set init(value: boolean | cdktf.IResolvable) {
    this._init = value;
  }
  public resetInit() {
    this._init = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get initInput() {
    return this._init;
  }

  // log_driver - computed: false, optional: true, required: false
  private _logDriver = new JobContainerLogDriverOutputReference(this, "log_driver");
  public get logDriver() {
    return this._logDriver;
  }
  public putLogDriver(value: JobContainerLogDriver) {
    this._logDriver.internalValue = value;
  }
  public resetLogDriver() {
    this._logDriver.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get logDriverInput() {
    return this._logDriver.internalValue;
  }

  // logs - computed: false, optional: true, required: false
  private _logs = new JobContainerLogsOutputReference(this, "logs");
  public get logs() {
    return this._logs;
  }
  public putLogs(value: JobContainerLogs) {
    this._logs.internalValue = value;
  }
  public resetLogs() {
    this._logs.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get logsInput() {
    return this._logs.internalValue;
  }

  // marathon_variables - computed: false, optional: true, required: false
  private _marathonVariables?: boolean | cdktf.IResolvable;
  public get marathonVariables() {
    return this.getBooleanAttribute('marathon_variables');
  }
  public set marathonVariables(value: boolean | cdktf.IResolvable) {
    this._marathonVariables = value;
  }
  public resetMarathonVariables() {
    this._marathonVariables = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get marathonVariablesInput() {
    return this._marathonVariables;
  }

  // network - computed: false, optional: true, required: false
  private _network?: string;
  public get network() {
    return this.getStringAttribute('network');
  }
  public set network(value: string) {
    this._network = value;
  }
  public resetNetwork() {
    this._network = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get networkInput() {
    return this._network;
  }

  // pids_limit - computed: false, optional: true, required: false
  private _pidsLimit?: number;
  public get pidsLimit() {
    return this.getNumberAttribute('pids_limit');
  }
  public set pidsLimit(value: number) {
    this._pidsLimit = value;
  }
  public resetPidsLimit() {
    this._pidsLimit = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get pidsLimitInput() {
    return this._pidsLimit;
  }

  // read_only_root - computed: false, optional: true, required: false
  private _readOnlyRoot?: boolean | cdktf.IResolvable;
  public get readOnlyRoot() {
    return this.getBooleanAttribute('read_only_root');
  }
  public set readOnlyRoot(value: boolean | cdktf.IResolvable) {
    this._readOnlyRoot = value;
  }
  public resetReadOnlyRoot() {
    this._readOnlyRoot = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get readOnlyRootInput() {
    return this._readOnlyRoot;
  }

  // runtime - computed: false, optional: true, required: false
  private _runtime?: string;
  public get runtime() {
    return this.getStringAttribute('runtime');
  }
  public set runtime(value: string) {
    this._runtime = value;
  }
  public resetRuntime() {
    this._runtime = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get runtimeInput() {
    return this._runtime;
  }

  // shm_mib - computed: false, optional: true, required: false
  private _shmMib?: number;
  public get shmMib() {
    return this.getNumberAttribute('shm_mib');
  }
  public set shmMib(value: number) {
    this._shmMib = value;
  }
  public resetShmMib() {
    this._shmMib = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get shmMibInput() {
    return this._shmMib;
  }

  // stop_signal - computed: false, optional: true, required: false
  private _stopSignal?: string;
  public get stopSignal() {
    return this.getStringAttribute('stop_signal');
  }
  public set stopSignal(value: string) {
    this._stopSignal = value;
  }
  public resetStopSignal() {
    this._stopSignal = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get stopSignalInput() {
    return this._stopSignal;
  }

  // sysctls - computed: false, optional: true, required: false
  private _sysctls?: { [key: string]: string };
  public get sysctls() {
    return this.getStringMapAttribute('sysctls');
  }
  public set sysctls(value: { [key: string]: string }) {
    this._sysctls = value;
  }
  public resetSysctls() {
    this._sysctls = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get sysctlsInput() {
    return this._sysctls;
  }

  // tmpfs - computed: false, optional: true, required: false
  private _tmpfs = new JobContainerTmpfsList(this, "tmpfs", false);
  public get tmpfs() {
    return this._tmpfs;
  }
  public putTmpfs(value: JobContainerTmpfs[] | cdktf.IResolvable) {
    this._tmpfs.internalValue = value;
  }
  public resetTmpfs() {
    this._tmpfs.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get tmpfsInput() {
    return this._tmpfs.internalValue;
  }

  // ulimits - computed: false, optional: true, required: false
  private _ulimits = new JobContainerUlimitsList(this, "ulimits", false);
  public get ulimits() {
    return this._ulimits;
  }
  public putUlimits(value: JobContainerUlimits[] | cdktf.IResolvable) {
    this._ulimits.internalValue = value;
  }
  public resetUlimits() {
    this._ulimits.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get ulimitsInput() {
    return this._ulimits.internalValue;
  }

  // user - computed: false, optional: true, required: false
  private _user?: string;
  public get user() {
    return this.getStringAttribute('user');
  }
  public set user(value: string) {
    this._user = value;
  }
  public resetUser() {
    this._user = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get userInput() {
    return this._user;
  }

  // volumes - computed: false, optional: true, required: false
  private _volumes = new JobContainerVolumesList(this, "volumes", false);
  public get volumes() {
    return this._volumes;
  }
  public putVolumes(value: JobContainerVolumes[] | cdktf.IResolvable) {
    this._volumes.internalValue = value;
  }
  public resetVolumes() {
    this._volumes.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get volumesInput() {
    return this._volumes.internalValue;
  }

  // workdir - computed: false, optional: true, required: false
  private _workdir?: string;
  public get workdir() {
    return this.getStringAttribute('workdir');
  }
  public set workdir(value: string) {
    this._workdir = value;
  }
  public resetWorkdir() {
    this._workdir = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get workdirInput() {
    return this._workdir;
  }
}
export interface JobFiles {
  /**
  * `text` is in Base64, as `filebase64` returns it. This keeps text that Terraform would normalize, such as a letter with a separate accent.
  */
  readonly base64?: boolean | cdktf.IResolvable;
  /**
  * Permissions, octal. The file belongs to the container's user.
  */
  readonly mode?: string;
  /**
  * The path in the container, read-only. Missing directories are made.
  */
  readonly path: string;
  /**
  * The content. Whoever may read the service or job can read it.
  */
  readonly text: string;
}

export function jobFilesToTerraform(struct?: JobFiles | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    base64: cdktf.booleanToTerraform(struct!.base64),
    mode: cdktf.stringToTerraform(struct!.mode),
    path: cdktf.stringToTerraform(struct!.path),
    text: cdktf.stringToTerraform(struct!.text),
  }
}


export function jobFilesToHclTerraform(struct?: JobFiles | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    base64: {
      value: cdktf.booleanToHclTerraform(struct!.base64),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    mode: {
      value: cdktf.stringToHclTerraform(struct!.mode),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    path: {
      value: cdktf.stringToHclTerraform(struct!.path),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    text: {
      value: cdktf.stringToHclTerraform(struct!.text),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobFilesOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param complexObjectIndex the index of this item in the list
  * @param complexObjectIsFromSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string, complexObjectIndex: number, complexObjectIsFromSet: boolean) {
    super(terraformResource, terraformAttribute, complexObjectIsFromSet, complexObjectIndex);
  }

  public get internalValue(): JobFiles | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._base64 !== undefined) {
      hasAnyValues = true;
      internalValueResult.base64 = this._base64;
    }
    if (this._mode !== undefined) {
      hasAnyValues = true;
      internalValueResult.mode = this._mode;
    }
    if (this._path !== undefined) {
      hasAnyValues = true;
      internalValueResult.path = this._path;
    }
    if (this._text !== undefined) {
      hasAnyValues = true;
      internalValueResult.text = this._text;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobFiles | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._base64 = undefined;
      this._mode = undefined;
      this._path = undefined;
      this._text = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._base64 = value.base64;
      this._mode = value.mode;
      this._path = value.path;
      this._text = value.text;
    }
  }

  // base64 - computed: false, optional: true, required: false
  private _base64?: boolean | cdktf.IResolvable;
  public get base64() {
    return this.getBooleanAttribute('base64');
  }
  public set base64(value: boolean | cdktf.IResolvable) {
    this._base64 = value;
  }
  public resetBase64() {
    this._base64 = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get base64Input() {
    return this._base64;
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

  // path - computed: false, optional: false, required: true
  private _path?: string;
  public get path() {
    return this.getStringAttribute('path');
  }
  public set path(value: string) {
    this._path = value;
  }
  // Temporarily expose input value. Use with caution.
  public get pathInput() {
    return this._path;
  }

  // text - computed: false, optional: false, required: true
  private _text?: string;
  public get text() {
    return this.getStringAttribute('text');
  }
  public set text(value: string) {
    this._text = value;
  }
  // Temporarily expose input value. Use with caution.
  public get textInput() {
    return this._text;
  }
}

export class JobFilesList extends cdktf.ComplexList {
  public internalValue? : JobFiles[] | cdktf.IResolvable

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param wrapsSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  constructor(protected terraformResource: cdktf.IInterpolatingParent, protected terraformAttribute: string, protected wrapsSet: boolean) {
    super(terraformResource, terraformAttribute, wrapsSet)
  }

  /**
  * @param index the index of the item to return
  */
  public get(index: number): JobFilesOutputReference {
    return new JobFilesOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface JobKeep {
  /**
  * How much of the end of each attempt's output is copied to two other nodes, where it outlives the container and its node. 0 copies none.
  */
  readonly outputKib?: number;
  /**
  * How many ended runs are remembered, with their output.
  */
  readonly runs?: number;
}

export function jobKeepToTerraform(struct?: JobKeep | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    output_kib: cdktf.numberToTerraform(struct!.outputKib),
    runs: cdktf.numberToTerraform(struct!.runs),
  }
}


export function jobKeepToHclTerraform(struct?: JobKeep | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    output_kib: {
      value: cdktf.numberToHclTerraform(struct!.outputKib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    runs: {
      value: cdktf.numberToHclTerraform(struct!.runs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobKeepOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): JobKeep | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._outputKib !== undefined) {
      hasAnyValues = true;
      internalValueResult.outputKib = this._outputKib;
    }
    if (this._runs !== undefined) {
      hasAnyValues = true;
      internalValueResult.runs = this._runs;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobKeep | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._outputKib = undefined;
      this._runs = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._outputKib = value.outputKib;
      this._runs = value.runs;
    }
  }

  // output_kib - computed: true, optional: true, required: false
  private _outputKib?: number;
  public get outputKib() {
    return this.getNumberAttribute('output_kib');
  }
  public set outputKib(value: number) {
    this._outputKib = value;
  }
  public resetOutputKib() {
    this._outputKib = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get outputKibInput() {
    return this._outputKib;
  }

  // runs - computed: true, optional: true, required: false
  private _runs?: number;
  public get runs() {
    return this.getNumberAttribute('runs');
  }
  public set runs(value: number) {
    this._runs = value;
  }
  public resetRuns() {
    this._runs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get runsInput() {
    return this._runs;
  }
}
export interface JobNotify {
  /**
  * A run is late if it has not succeeded this long after its time. Default: no run is late.
  */
  readonly lateAfterMs?: number;
  /**
  * The master sends a POST request with JSON there when a run fails, when one is late, and when the job succeeds again. Webhooks of Slack, Discord, Teams and Google Chat take it.
  */
  readonly url: string;
}

export function jobNotifyToTerraform(struct?: JobNotify | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    late_after_ms: cdktf.numberToTerraform(struct!.lateAfterMs),
    url: cdktf.stringToTerraform(struct!.url),
  }
}


export function jobNotifyToHclTerraform(struct?: JobNotify | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    late_after_ms: {
      value: cdktf.numberToHclTerraform(struct!.lateAfterMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    url: {
      value: cdktf.stringToHclTerraform(struct!.url),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobNotifyOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): JobNotify | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._lateAfterMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.lateAfterMs = this._lateAfterMs;
    }
    if (this._url !== undefined) {
      hasAnyValues = true;
      internalValueResult.url = this._url;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobNotify | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._lateAfterMs = undefined;
      this._url = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._lateAfterMs = value.lateAfterMs;
      this._url = value.url;
    }
  }

  // late_after_ms - computed: false, optional: true, required: false
  private _lateAfterMs?: number;
  public get lateAfterMs() {
    return this.getNumberAttribute('late_after_ms');
  }
  public set lateAfterMs(value: number) {
    this._lateAfterMs = value;
  }
  public resetLateAfterMs() {
    this._lateAfterMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get lateAfterMsInput() {
    return this._lateAfterMs;
  }

  // url - computed: false, optional: false, required: true
  private _url?: string;
  public get url() {
    return this.getStringAttribute('url');
  }
  public set url(value: string) {
    this._url = value;
  }
  // Temporarily expose input value. Use with caution.
  public get urlInput() {
    return this._url;
  }
}
export interface JobPorts {
  /**
  * Where the process listens. 0, with `network = "host"`: one of the node's range, which the process finds in `PORT_NAME`.
  */
  readonly containerPort: number;
  /**
  * The port on the node, such as 80. A node then runs at most one instance. Default: one of the node's range, a different one for each instance.
  */
  readonly hostPort?: number;
  /**
  * Health checks and DNS SRV records use this name. Each port has one of its own.
  */
  readonly name: string;
  /**
  * What is published.
  */
  readonly protocol?: string;
  /**
  * The nodes' firewall leaves this port open to every machine.
  */
  readonly public?: boolean | cdktf.IResolvable;
}

export function jobPortsToTerraform(struct?: JobPorts | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    container_port: cdktf.numberToTerraform(struct!.containerPort),
    host_port: cdktf.numberToTerraform(struct!.hostPort),
    name: cdktf.stringToTerraform(struct!.name),
    protocol: cdktf.stringToTerraform(struct!.protocol),
    public: cdktf.booleanToTerraform(struct!.public),
  }
}


export function jobPortsToHclTerraform(struct?: JobPorts | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    container_port: {
      value: cdktf.numberToHclTerraform(struct!.containerPort),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    host_port: {
      value: cdktf.numberToHclTerraform(struct!.hostPort),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    name: {
      value: cdktf.stringToHclTerraform(struct!.name),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    protocol: {
      value: cdktf.stringToHclTerraform(struct!.protocol),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    public: {
      value: cdktf.booleanToHclTerraform(struct!.public),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobPortsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param complexObjectIndex the index of this item in the list
  * @param complexObjectIsFromSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string, complexObjectIndex: number, complexObjectIsFromSet: boolean) {
    super(terraformResource, terraformAttribute, complexObjectIsFromSet, complexObjectIndex);
  }

  public get internalValue(): JobPorts | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._containerPort !== undefined) {
      hasAnyValues = true;
      internalValueResult.containerPort = this._containerPort;
    }
    if (this._hostPort !== undefined) {
      hasAnyValues = true;
      internalValueResult.hostPort = this._hostPort;
    }
    if (this._name !== undefined) {
      hasAnyValues = true;
      internalValueResult.name = this._name;
    }
    if (this._protocol !== undefined) {
      hasAnyValues = true;
      internalValueResult.protocol = this._protocol;
    }
    if (this._public !== undefined) {
      hasAnyValues = true;
      internalValueResult.public = this._public;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobPorts | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._containerPort = undefined;
      this._hostPort = undefined;
      this._name = undefined;
      this._protocol = undefined;
      this._public = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._containerPort = value.containerPort;
      this._hostPort = value.hostPort;
      this._name = value.name;
      this._protocol = value.protocol;
      this._public = value.public;
    }
  }

  // container_port - computed: false, optional: false, required: true
  private _containerPort?: number;
  public get containerPort() {
    return this.getNumberAttribute('container_port');
  }
  public set containerPort(value: number) {
    this._containerPort = value;
  }
  // Temporarily expose input value. Use with caution.
  public get containerPortInput() {
    return this._containerPort;
  }

  // host_port - computed: false, optional: true, required: false
  private _hostPort?: number;
  public get hostPort() {
    return this.getNumberAttribute('host_port');
  }
  public set hostPort(value: number) {
    this._hostPort = value;
  }
  public resetHostPort() {
    this._hostPort = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get hostPortInput() {
    return this._hostPort;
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

  // protocol - computed: true, optional: true, required: false
  private _protocol?: string;
  public get protocol() {
    return this.getStringAttribute('protocol');
  }
  public set protocol(value: string) {
    this._protocol = value;
  }
  public resetProtocol() {
    this._protocol = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get protocolInput() {
    return this._protocol;
  }

  // public - computed: false, optional: true, required: false
  private _public?: boolean | cdktf.IResolvable;
  public get public() {
    return this.getBooleanAttribute('public');
  }
  public set public(value: boolean | cdktf.IResolvable) {
    this._public = value;
  }
  public resetPublic() {
    this._public = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get publicInput() {
    return this._public;
  }
}

export class JobPortsList extends cdktf.ComplexList {
  public internalValue? : JobPorts[] | cdktf.IResolvable

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param wrapsSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  constructor(protected terraformResource: cdktf.IInterpolatingParent, protected terraformAttribute: string, protected wrapsSet: boolean) {
    super(terraformResource, terraformAttribute, wrapsSet)
  }

  /**
  * @param index the index of the item to return
  */
  public get(index: number): JobPortsOutputReference {
    return new JobPortsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface JobRegistryAuth {
  /**
  * The password, or a token.
  */
  readonly password: string;
  /**
  * The registry's user.
  */
  readonly username: string;
}

export function jobRegistryAuthToTerraform(struct?: JobRegistryAuth | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    password: cdktf.stringToTerraform(struct!.password),
    username: cdktf.stringToTerraform(struct!.username),
  }
}


export function jobRegistryAuthToHclTerraform(struct?: JobRegistryAuth | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    password: {
      value: cdktf.stringToHclTerraform(struct!.password),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    username: {
      value: cdktf.stringToHclTerraform(struct!.username),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobRegistryAuthOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): JobRegistryAuth | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._password !== undefined) {
      hasAnyValues = true;
      internalValueResult.password = this._password;
    }
    if (this._username !== undefined) {
      hasAnyValues = true;
      internalValueResult.username = this._username;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobRegistryAuth | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._password = undefined;
      this._username = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._password = value.password;
      this._username = value.username;
    }
  }

  // password - computed: false, optional: false, required: true
  private _password?: string;
  public get password() {
    return this.getStringAttribute('password');
  }
  public set password(value: string) {
    this._password = value;
  }
  // Temporarily expose input value. Use with caution.
  public get passwordInput() {
    return this._password;
  }

  // username - computed: false, optional: false, required: true
  private _username?: string;
  public get username() {
    return this.getStringAttribute('username');
  }
  public set username(value: string) {
    this._username = value;
  }
  // Temporarily expose input value. Use with caution.
  public get usernameInput() {
    return this._username;
  }
}
export interface JobSecretAccess {
  /**
  * Octal. Default: `444` if the files belong to root, which often starts a server of another user; otherwise `400`.
  */
  readonly mode?: string;
  /**
  * A user of the image, by name or number. Default: the container's user.
  */
  readonly owner?: string;
}

export function jobSecretAccessToTerraform(struct?: JobSecretAccess | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    mode: cdktf.stringToTerraform(struct!.mode),
    owner: cdktf.stringToTerraform(struct!.owner),
  }
}


export function jobSecretAccessToHclTerraform(struct?: JobSecretAccess | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    mode: {
      value: cdktf.stringToHclTerraform(struct!.mode),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    owner: {
      value: cdktf.stringToHclTerraform(struct!.owner),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobSecretAccessOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): JobSecretAccess | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._mode !== undefined) {
      hasAnyValues = true;
      internalValueResult.mode = this._mode;
    }
    if (this._owner !== undefined) {
      hasAnyValues = true;
      internalValueResult.owner = this._owner;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobSecretAccess | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._mode = undefined;
      this._owner = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._mode = value.mode;
      this._owner = value.owner;
    }
  }

  // mode - computed: false, optional: true, required: false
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

  // owner - computed: false, optional: true, required: false
  private _owner?: string;
  public get owner() {
    return this.getStringAttribute('owner');
  }
  public set owner(value: string) {
    this._owner = value;
  }
  public resetOwner() {
    this._owner = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get ownerInput() {
    return this._owner;
  }
}
export interface JobTimeouts {
  /**
  * How long delete may take, such as "90s" or "5m". Default "5m".
  */
  readonly delete?: string;
}

export function jobTimeoutsToTerraform(struct?: JobTimeouts | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    delete: cdktf.stringToTerraform(struct!.delete),
  }
}


export function jobTimeoutsToHclTerraform(struct?: JobTimeouts | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    delete: {
      value: cdktf.stringToHclTerraform(struct!.delete),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobTimeoutsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): JobTimeouts | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._delete !== undefined) {
      hasAnyValues = true;
      internalValueResult.delete = this._delete;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobTimeouts | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._delete = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._delete = value.delete;
    }
  }

  // delete - computed: false, optional: true, required: false
  private _delete?: string;
  public get delete() {
    return this.getStringAttribute('delete');
  }
  public set delete(value: string) {
    this._delete = value;
  }
  public resetDelete() {
    this._delete = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get deleteInput() {
    return this._delete;
  }
}
export interface JobVolumes {
  /**
  * An empty volume or subpath first gets the image's files at `target`, with their owners and modes.
  */
  readonly copyFromImage?: boolean | cdktf.IResolvable;
  /**
  * The container can only read it.
  */
  readonly readOnly?: boolean | cdktf.IResolvable;
  /**
  * The container reads a snapshot that is taken for it, while another task may use the volume.
  */
  readonly snapshot?: boolean | cdktf.IResolvable;
  /**
  * Mounts only this folder or file of the volume. If it is missing, it becomes an empty folder.
  */
  readonly subpath?: string;
  /**
  * The path in the container.
  */
  readonly target: string;
  /**
  * The name of a `covey_volume`.
  */
  readonly volume: string;
}

export function jobVolumesToTerraform(struct?: JobVolumes | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    copy_from_image: cdktf.booleanToTerraform(struct!.copyFromImage),
    read_only: cdktf.booleanToTerraform(struct!.readOnly),
    snapshot: cdktf.booleanToTerraform(struct!.snapshot),
    subpath: cdktf.stringToTerraform(struct!.subpath),
    target: cdktf.stringToTerraform(struct!.target),
    volume: cdktf.stringToTerraform(struct!.volume),
  }
}


export function jobVolumesToHclTerraform(struct?: JobVolumes | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    copy_from_image: {
      value: cdktf.booleanToHclTerraform(struct!.copyFromImage),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    read_only: {
      value: cdktf.booleanToHclTerraform(struct!.readOnly),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    snapshot: {
      value: cdktf.booleanToHclTerraform(struct!.snapshot),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    subpath: {
      value: cdktf.stringToHclTerraform(struct!.subpath),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    target: {
      value: cdktf.stringToHclTerraform(struct!.target),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    volume: {
      value: cdktf.stringToHclTerraform(struct!.volume),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class JobVolumesOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param complexObjectIndex the index of this item in the list
  * @param complexObjectIsFromSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string, complexObjectIndex: number, complexObjectIsFromSet: boolean) {
    super(terraformResource, terraformAttribute, complexObjectIsFromSet, complexObjectIndex);
  }

  public get internalValue(): JobVolumes | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._copyFromImage !== undefined) {
      hasAnyValues = true;
      internalValueResult.copyFromImage = this._copyFromImage;
    }
    if (this._readOnly !== undefined) {
      hasAnyValues = true;
      internalValueResult.readOnly = this._readOnly;
    }
    if (this._snapshot !== undefined) {
      hasAnyValues = true;
      internalValueResult.snapshot = this._snapshot;
    }
    if (this._subpath !== undefined) {
      hasAnyValues = true;
      internalValueResult.subpath = this._subpath;
    }
    if (this._target !== undefined) {
      hasAnyValues = true;
      internalValueResult.target = this._target;
    }
    if (this._volume !== undefined) {
      hasAnyValues = true;
      internalValueResult.volume = this._volume;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: JobVolumes | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._copyFromImage = undefined;
      this._readOnly = undefined;
      this._snapshot = undefined;
      this._subpath = undefined;
      this._target = undefined;
      this._volume = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._copyFromImage = value.copyFromImage;
      this._readOnly = value.readOnly;
      this._snapshot = value.snapshot;
      this._subpath = value.subpath;
      this._target = value.target;
      this._volume = value.volume;
    }
  }

  // copy_from_image - computed: false, optional: true, required: false
  private _copyFromImage?: boolean | cdktf.IResolvable;
  public get copyFromImage() {
    return this.getBooleanAttribute('copy_from_image');
  }
  public set copyFromImage(value: boolean | cdktf.IResolvable) {
    this._copyFromImage = value;
  }
  public resetCopyFromImage() {
    this._copyFromImage = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get copyFromImageInput() {
    return this._copyFromImage;
  }

  // read_only - computed: false, optional: true, required: false
  private _readOnly?: boolean | cdktf.IResolvable;
  public get readOnly() {
    return this.getBooleanAttribute('read_only');
  }
  public set readOnly(value: boolean | cdktf.IResolvable) {
    this._readOnly = value;
  }
  public resetReadOnly() {
    this._readOnly = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get readOnlyInput() {
    return this._readOnly;
  }

  // snapshot - computed: false, optional: true, required: false
  private _snapshot?: boolean | cdktf.IResolvable;
  public get snapshot() {
    return this.getBooleanAttribute('snapshot');
  }
  public set snapshot(value: boolean | cdktf.IResolvable) {
    this._snapshot = value;
  }
  public resetSnapshot() {
    this._snapshot = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get snapshotInput() {
    return this._snapshot;
  }

  // subpath - computed: false, optional: true, required: false
  private _subpath?: string;
  public get subpath() {
    return this.getStringAttribute('subpath');
  }
  public set subpath(value: string) {
    this._subpath = value;
  }
  public resetSubpath() {
    this._subpath = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get subpathInput() {
    return this._subpath;
  }

  // target - computed: false, optional: false, required: true
  private _target?: string;
  public get target() {
    return this.getStringAttribute('target');
  }
  public set target(value: string) {
    this._target = value;
  }
  // Temporarily expose input value. Use with caution.
  public get targetInput() {
    return this._target;
  }

  // volume - computed: false, optional: false, required: true
  private _volume?: string;
  public get volume() {
    return this.getStringAttribute('volume');
  }
  public set volume(value: string) {
    this._volume = value;
  }
  // Temporarily expose input value. Use with caution.
  public get volumeInput() {
    return this._volume;
  }
}

export class JobVolumesList extends cdktf.ComplexList {
  public internalValue? : JobVolumes[] | cdktf.IResolvable

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param wrapsSet whether the list is wrapping a set (will add tolist() to be able to access an item via an index)
  */
  constructor(protected terraformResource: cdktf.IInterpolatingParent, protected terraformAttribute: string, protected wrapsSet: boolean) {
    super(terraformResource, terraformAttribute, wrapsSet)
  }

  /**
  * @param index the index of the item to return
  */
  public get(index: number): JobVolumesOutputReference {
    return new JobVolumesOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}

/**
* Represents a covey_job
*/
export class Job extends cdktf.TerraformResource {

  // =================
  // STATIC PROPERTIES
  // =================
  public static readonly tfResourceType = "covey_job";

  // ==============
  // STATIC Methods
  // ==============
  /**
  * Generates CDKTF code for importing a Job resource upon running "cdktf plan <stack-name>"
  * @param scope The scope in which to define this construct
  * @param importToId The construct id used in the generated config for the Job to import
  * @param importFromId The id of the existing Job that should be imported. Refer to the import section in the documentation of this resource for the id to use
  * @param provider? Optional instance of the provider where the Job to import is found
  */
  public static generateConfigForImport(scope: Construct, importToId: string, importFromId: string, provider?: cdktf.TerraformProvider): cdktf.ImportableResource {
        return new cdktf.ImportableResource(scope, importToId, { terraformResourceType: "covey_job", importId: importFromId, provider });
      }

  // ===========
  // INITIALIZER
  // ===========

  /**
  * Create a new covey_job Resource
  *
  * @param scope The scope in which to define this construct
  * @param id The scoped construct ID. Must be unique amongst siblings in the same scope
  * @param options JobConfig
  */
  public constructor(scope: Construct, id: string, config: JobConfig) {
    super(scope, id, {
      terraformResourceType: 'covey_job',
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
    this._after = config.after;
    this._artifacts.internalValue = config.artifacts;
    this._backsUp = config.backsUp;
    this._beforeUpdate = config.beforeUpdate;
    this._cloudMetadata = config.cloudMetadata;
    this._cluster = config.cluster;
    this._command = config.command;
    this._constraints.internalValue = config.constraints;
    this._container.internalValue = config.container;
    this._cpus = config.cpus;
    this._env = config.env;
    this._everywhere = config.everywhere;
    this._files.internalValue = config.files;
    this._gpus = config.gpus;
    this._image = config.image;
    this._isolated = config.isolated;
    this._keep.internalValue = config.keep;
    this._killGraceMs = config.killGraceMs;
    this._labels = config.labels;
    this._links = config.links;
    this._mayRepeat = config.mayRepeat;
    this._memoryLimitMib = config.memoryLimitMib;
    this._memoryMib = config.memoryMib;
    this._missed = config.missed;
    this._missedWithinMs = config.missedWithinMs;
    this._name = config.name;
    this._network = config.network;
    this._notify.internalValue = config.notify;
    this._overlap = config.overlap;
    this._parallel = config.parallel;
    this._ports.internalValue = config.ports;
    this._programDigest = config.programDigest;
    this._pull = config.pull;
    this._registryAuth.internalValue = config.registryAuth;
    this._retries = config.retries;
    this._retryDelayMs = config.retryDelayMs;
    this._runOnDeploy = config.runOnDeploy;
    this._schedule = config.schedule;
    this._scope = config.scope;
    this._secretAccess.internalValue = config.secretAccess;
    this._secretEnv = config.secretEnv;
    this._secrets = config.secrets;
    this._sharedWith = config.sharedWith;
    this._stack = config.stack;
    this._startWithinMs = config.startWithinMs;
    this._survives = config.survives;
    this._timeZone = config.timeZone;
    this._timeoutMs = config.timeoutMs;
    this._timeouts.internalValue = config.timeouts;
    this._volumes.internalValue = config.volumes;
    this._yields = config.yields;
  }

  // ==========
  // ATTRIBUTES
  // ==========

  // after - computed: false, optional: true, required: false
  private _after?: string[];
  public get after() {
    return this.getListAttribute('after');
  }
  public set after(value: string[]) {
    this._after = value;
  }
  public resetAfter() {
    this._after = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get afterInput() {
    return this._after;
  }

  // artifacts - computed: false, optional: true, required: false
  private _artifacts = new JobArtifactsList(this, "artifacts", false);
  public get artifacts() {
    return this._artifacts;
  }
  public putArtifacts(value: JobArtifacts[] | cdktf.IResolvable) {
    this._artifacts.internalValue = value;
  }
  public resetArtifacts() {
    this._artifacts.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get artifactsInput() {
    return this._artifacts.internalValue;
  }

  // backs_up - computed: false, optional: true, required: false
  private _backsUp?: string[];
  public get backsUp() {
    return this.getListAttribute('backs_up');
  }
  public set backsUp(value: string[]) {
    this._backsUp = value;
  }
  public resetBacksUp() {
    this._backsUp = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get backsUpInput() {
    return this._backsUp;
  }

  // before_update - computed: false, optional: true, required: false
  private _beforeUpdate?: string;
  public get beforeUpdate() {
    return this.getStringAttribute('before_update');
  }
  public set beforeUpdate(value: string) {
    this._beforeUpdate = value;
  }
  public resetBeforeUpdate() {
    this._beforeUpdate = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get beforeUpdateInput() {
    return this._beforeUpdate;
  }

  // cloud_metadata - computed: false, optional: true, required: false
  private _cloudMetadata?: boolean | cdktf.IResolvable;
  public get cloudMetadata() {
    return this.getBooleanAttribute('cloud_metadata');
  }
  public set cloudMetadata(value: boolean | cdktf.IResolvable) {
    this._cloudMetadata = value;
  }
  public resetCloudMetadata() {
    this._cloudMetadata = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get cloudMetadataInput() {
    return this._cloudMetadata;
  }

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

  // command - computed: false, optional: true, required: false
  private _command?: string[];
  public get command() {
    return this.getListAttribute('command');
  }
  public set command(value: string[]) {
    this._command = value;
  }
  public resetCommand() {
    this._command = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get commandInput() {
    return this._command;
  }

  // constraints - computed: false, optional: true, required: false
  private _constraints = new JobConstraintsList(this, "constraints", false);
  public get constraints() {
    return this._constraints;
  }
  public putConstraints(value: JobConstraints[] | cdktf.IResolvable) {
    this._constraints.internalValue = value;
  }
  public resetConstraints() {
    this._constraints.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get constraintsInput() {
    return this._constraints.internalValue;
  }

  // container - computed: false, optional: true, required: false
  private _container = new JobContainerOutputReference(this, "container");
  public get container() {
    return this._container;
  }
  public putContainer(value: JobContainer) {
    this._container.internalValue = value;
  }
  public resetContainer() {
    this._container.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get containerInput() {
    return this._container.internalValue;
  }

  // cpus - computed: true, optional: true, required: false
  private _cpus?: number;
  public get cpus() {
    return this.getNumberAttribute('cpus');
  }
  public set cpus(value: number) {
    this._cpus = value;
  }
  public resetCpus() {
    this._cpus = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get cpusInput() {
    return this._cpus;
  }

  // env - computed: false, optional: true, required: false
  private _env?: { [key: string]: string };
  public get env() {
    return this.getStringMapAttribute('env');
  }
  public set env(value: { [key: string]: string }) {
    this._env = value;
  }
  public resetEnv() {
    this._env = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get envInput() {
    return this._env;
  }

  // everywhere - computed: false, optional: true, required: false
  private _everywhere?: boolean | cdktf.IResolvable;
  public get everywhere() {
    return this.getBooleanAttribute('everywhere');
  }
  public set everywhere(value: boolean | cdktf.IResolvable) {
    this._everywhere = value;
  }
  public resetEverywhere() {
    this._everywhere = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get everywhereInput() {
    return this._everywhere;
  }

  // files - computed: false, optional: true, required: false
  private _files = new JobFilesList(this, "files", false);
  public get files() {
    return this._files;
  }
  public putFiles(value: JobFiles[] | cdktf.IResolvable) {
    this._files.internalValue = value;
  }
  public resetFiles() {
    this._files.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get filesInput() {
    return this._files.internalValue;
  }

  // gpus - computed: true, optional: true, required: false
  private _gpus?: number;
  public get gpus() {
    return this.getNumberAttribute('gpus');
  }
  public set gpus(value: number) {
    this._gpus = value;
  }
  public resetGpus() {
    this._gpus = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get gpusInput() {
    return this._gpus;
  }

  // id - computed: true, optional: false, required: false
  public get id() {
    return this.getStringAttribute('id');
  }

  // image - computed: false, optional: false, required: true
  private _image?: string;
  public get image() {
    return this.getStringAttribute('image');
  }
  public set image(value: string) {
    this._image = value;
  }
  // Temporarily expose input value. Use with caution.
  public get imageInput() {
    return this._image;
  }

  // isolated - computed: false, optional: true, required: false
  private _isolated?: boolean | cdktf.IResolvable;
  public get isolated() {
    return this.getBooleanAttribute('isolated');
  }
  public set isolated(value: boolean | cdktf.IResolvable) {
    this._isolated = value;
  }
  public resetIsolated() {
    this._isolated = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get isolatedInput() {
    return this._isolated;
  }

  // keep - computed: false, optional: true, required: false
  private _keep = new JobKeepOutputReference(this, "keep");
  public get keep() {
    return this._keep;
  }
  public putKeep(value: JobKeep) {
    this._keep.internalValue = value;
  }
  public resetKeep() {
    this._keep.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get keepInput() {
    return this._keep.internalValue;
  }

  // kill_grace_ms - computed: true, optional: true, required: false
  private _killGraceMs?: number;
  public get killGraceMs() {
    return this.getNumberAttribute('kill_grace_ms');
  }
  public set killGraceMs(value: number) {
    this._killGraceMs = value;
  }
  public resetKillGraceMs() {
    this._killGraceMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get killGraceMsInput() {
    return this._killGraceMs;
  }

  // labels - computed: false, optional: true, required: false
  private _labels?: { [key: string]: string };
  public get labels() {
    return this.getStringMapAttribute('labels');
  }
  public set labels(value: { [key: string]: string }) {
    this._labels = value;
  }
  public resetLabels() {
    this._labels = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get labelsInput() {
    return this._labels;
  }

  // links - computed: false, optional: true, required: false
  private _links?: { [key: string]: string };
  public get links() {
    return this.getStringMapAttribute('links');
  }
  public set links(value: { [key: string]: string }) {
    this._links = value;
  }
  public resetLinks() {
    this._links = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get linksInput() {
    return this._links;
  }

  // may_repeat - computed: false, optional: true, required: false
  private _mayRepeat?: boolean | cdktf.IResolvable;
  public get mayRepeat() {
    return this.getBooleanAttribute('may_repeat');
  }
  public set mayRepeat(value: boolean | cdktf.IResolvable) {
    this._mayRepeat = value;
  }
  public resetMayRepeat() {
    this._mayRepeat = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get mayRepeatInput() {
    return this._mayRepeat;
  }

  // memory_limit_mib - computed: false, optional: true, required: false
  private _memoryLimitMib?: number;
  public get memoryLimitMib() {
    return this.getNumberAttribute('memory_limit_mib');
  }
  public set memoryLimitMib(value: number) {
    this._memoryLimitMib = value;
  }
  public resetMemoryLimitMib() {
    this._memoryLimitMib = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get memoryLimitMibInput() {
    return this._memoryLimitMib;
  }

  // memory_mib - computed: true, optional: true, required: false
  private _memoryMib?: number;
  public get memoryMib() {
    return this.getNumberAttribute('memory_mib');
  }
  public set memoryMib(value: number) {
    this._memoryMib = value;
  }
  public resetMemoryMib() {
    this._memoryMib = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get memoryMibInput() {
    return this._memoryMib;
  }

  // missed - computed: true, optional: true, required: false
  private _missed?: string;
  public get missed() {
    return this.getStringAttribute('missed');
  }
  public set missed(value: string) {
    this._missed = value;
  }
  public resetMissed() {
    this._missed = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get missedInput() {
    return this._missed;
  }

  // missed_within_ms - computed: false, optional: true, required: false
  private _missedWithinMs?: number;
  public get missedWithinMs() {
    return this.getNumberAttribute('missed_within_ms');
  }
  public set missedWithinMs(value: number) {
    this._missedWithinMs = value;
  }
  public resetMissedWithinMs() {
    this._missedWithinMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get missedWithinMsInput() {
    return this._missedWithinMs;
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

  // network - computed: true, optional: true, required: false
  private _network?: string;
  public get network() {
    return this.getStringAttribute('network');
  }
  public set network(value: string) {
    this._network = value;
  }
  public resetNetwork() {
    this._network = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get networkInput() {
    return this._network;
  }

  // next_runs - computed: true, optional: false, required: false
  public get nextRuns() {
    return this.getListAttribute('next_runs');
  }

  // notify - computed: false, optional: true, required: false
  private _notify = new JobNotifyOutputReference(this, "notify");
  public get notify() {
    return this._notify;
  }
  public putNotify(value: JobNotify) {
    this._notify.internalValue = value;
  }
  public resetNotify() {
    this._notify.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get notifyInput() {
    return this._notify.internalValue;
  }

  // overlap - computed: true, optional: true, required: false
  private _overlap?: string;
  public get overlap() {
    return this.getStringAttribute('overlap');
  }
  public set overlap(value: string) {
    this._overlap = value;
  }
  public resetOverlap() {
    this._overlap = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get overlapInput() {
    return this._overlap;
  }

  // parallel - computed: false, optional: true, required: false
  private _parallel?: number;
  public get parallel() {
    return this.getNumberAttribute('parallel');
  }
  public set parallel(value: number) {
    this._parallel = value;
  }
  public resetParallel() {
    this._parallel = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get parallelInput() {
    return this._parallel;
  }

  // ports - computed: false, optional: true, required: false
  private _ports = new JobPortsList(this, "ports", false);
  public get ports() {
    return this._ports;
  }
  public putPorts(value: JobPorts[] | cdktf.IResolvable) {
    this._ports.internalValue = value;
  }
  public resetPorts() {
    this._ports.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get portsInput() {
    return this._ports.internalValue;
  }

  // program_digest - computed: false, optional: true, required: false
  private _programDigest?: string;
  public get programDigest() {
    return this.getStringAttribute('program_digest');
  }
  public set programDigest(value: string) {
    this._programDigest = value;
  }
  public resetProgramDigest() {
    this._programDigest = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get programDigestInput() {
    return this._programDigest;
  }

  // pull - computed: true, optional: true, required: false
  private _pull?: string;
  public get pull() {
    return this.getStringAttribute('pull');
  }
  public set pull(value: string) {
    this._pull = value;
  }
  public resetPull() {
    this._pull = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get pullInput() {
    return this._pull;
  }

  // registry_auth - computed: false, optional: true, required: false
  private _registryAuth = new JobRegistryAuthOutputReference(this, "registry_auth");
  public get registryAuth() {
    return this._registryAuth;
  }
  public putRegistryAuth(value: JobRegistryAuth) {
    this._registryAuth.internalValue = value;
  }
  public resetRegistryAuth() {
    this._registryAuth.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get registryAuthInput() {
    return this._registryAuth.internalValue;
  }

  // retries - computed: false, optional: true, required: false
  private _retries?: number;
  public get retries() {
    return this.getNumberAttribute('retries');
  }
  public set retries(value: number) {
    this._retries = value;
  }
  public resetRetries() {
    this._retries = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get retriesInput() {
    return this._retries;
  }

  // retry_delay_ms - computed: false, optional: true, required: false
  private _retryDelayMs?: number;
  public get retryDelayMs() {
    return this.getNumberAttribute('retry_delay_ms');
  }
  public set retryDelayMs(value: number) {
    this._retryDelayMs = value;
  }
  public resetRetryDelayMs() {
    this._retryDelayMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get retryDelayMsInput() {
    return this._retryDelayMs;
  }

  // run_on_deploy - computed: false, optional: true, required: false
  private _runOnDeploy?: boolean | cdktf.IResolvable;
  public get runOnDeploy() {
    return this.getBooleanAttribute('run_on_deploy');
  }
  public set runOnDeploy(value: boolean | cdktf.IResolvable) {
    this._runOnDeploy = value;
  }
  public resetRunOnDeploy() {
    this._runOnDeploy = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get runOnDeployInput() {
    return this._runOnDeploy;
  }

  // schedule - computed: false, optional: true, required: false
  private _schedule?: string;
  public get schedule() {
    return this.getStringAttribute('schedule');
  }
  public set schedule(value: string) {
    this._schedule = value;
  }
  public resetSchedule() {
    this._schedule = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get scheduleInput() {
    return this._schedule;
  }

  // schedule_in_words - computed: true, optional: false, required: false
  public get scheduleInWords() {
    return this.getStringAttribute('schedule_in_words');
  }

  // scope - computed: false, optional: true, required: false
  private _scope?: string;
  public get scope() {
    return this.getStringAttribute('scope');
  }
  public set scope(value: string) {
    this._scope = value;
  }
  public resetScope() {
    this._scope = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get scopeInput() {
    return this._scope;
  }

  // secret_access - computed: false, optional: true, required: false
  private _secretAccess = new JobSecretAccessOutputReference(this, "secret_access");
  public get secretAccess() {
    return this._secretAccess;
  }
  public putSecretAccess(value: JobSecretAccess) {
    this._secretAccess.internalValue = value;
  }
  public resetSecretAccess() {
    this._secretAccess.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get secretAccessInput() {
    return this._secretAccess.internalValue;
  }

  // secret_env - computed: false, optional: true, required: false
  private _secretEnv?: string[];
  public get secretEnv() {
    return this.getListAttribute('secret_env');
  }
  public set secretEnv(value: string[]) {
    this._secretEnv = value;
  }
  public resetSecretEnv() {
    this._secretEnv = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get secretEnvInput() {
    return this._secretEnv;
  }

  // secrets - computed: false, optional: true, required: false
  private _secrets?: { [key: string]: string };
  public get secrets() {
    return this.getStringMapAttribute('secrets');
  }
  public set secrets(value: { [key: string]: string }) {
    this._secrets = value;
  }
  public resetSecrets() {
    this._secrets = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get secretsInput() {
    return this._secrets;
  }

  // shared_with - computed: false, optional: true, required: false
  private _sharedWith?: string[];
  public get sharedWith() {
    return this.getListAttribute('shared_with');
  }
  public set sharedWith(value: string[]) {
    this._sharedWith = value;
  }
  public resetSharedWith() {
    this._sharedWith = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get sharedWithInput() {
    return this._sharedWith;
  }

  // stack - computed: false, optional: true, required: false
  private _stack?: string;
  public get stack() {
    return this.getStringAttribute('stack');
  }
  public set stack(value: string) {
    this._stack = value;
  }
  public resetStack() {
    this._stack = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get stackInput() {
    return this._stack;
  }

  // start_within_ms - computed: false, optional: true, required: false
  private _startWithinMs?: number;
  public get startWithinMs() {
    return this.getNumberAttribute('start_within_ms');
  }
  public set startWithinMs(value: number) {
    this._startWithinMs = value;
  }
  public resetStartWithinMs() {
    this._startWithinMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get startWithinMsInput() {
    return this._startWithinMs;
  }

  // survives - computed: false, optional: true, required: false
  private _survives?: boolean | cdktf.IResolvable;
  public get survives() {
    return this.getBooleanAttribute('survives');
  }
  public set survives(value: boolean | cdktf.IResolvable) {
    this._survives = value;
  }
  public resetSurvives() {
    this._survives = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get survivesInput() {
    return this._survives;
  }

  // time_zone - computed: false, optional: true, required: false
  private _timeZone?: string;
  public get timeZone() {
    return this.getStringAttribute('time_zone');
  }
  public set timeZone(value: string) {
    this._timeZone = value;
  }
  public resetTimeZone() {
    this._timeZone = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get timeZoneInput() {
    return this._timeZone;
  }

  // timeout_ms - computed: false, optional: true, required: false
  private _timeoutMs?: number;
  public get timeoutMs() {
    return this.getNumberAttribute('timeout_ms');
  }
  public set timeoutMs(value: number) {
    this._timeoutMs = value;
  }
  public resetTimeoutMs() {
    this._timeoutMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get timeoutMsInput() {
    return this._timeoutMs;
  }

  // timeouts - computed: false, optional: true, required: false
  private _timeouts = new JobTimeoutsOutputReference(this, "timeouts");
  public get timeouts() {
    return this._timeouts;
  }
  public putTimeouts(value: JobTimeouts) {
    this._timeouts.internalValue = value;
  }
  public resetTimeouts() {
    this._timeouts.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get timeoutsInput() {
    return this._timeouts.internalValue;
  }

  // volumes - computed: false, optional: true, required: false
  private _volumes = new JobVolumesList(this, "volumes", false);
  public get volumes() {
    return this._volumes;
  }
  public putVolumes(value: JobVolumes[] | cdktf.IResolvable) {
    this._volumes.internalValue = value;
  }
  public resetVolumes() {
    this._volumes.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get volumesInput() {
    return this._volumes.internalValue;
  }

  // yields - computed: false, optional: true, required: false
  private _yields?: boolean | cdktf.IResolvable;
  public get yields() {
    return this.getBooleanAttribute('yields');
  }
  public set yields(value: boolean | cdktf.IResolvable) {
    this._yields = value;
  }
  public resetYields() {
    this._yields = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get yieldsInput() {
    return this._yields;
  }

  // =========
  // SYNTHESIS
  // =========

  protected synthesizeAttributes(): { [name: string]: any } {
    return {
      after: cdktf.listMapper(cdktf.stringToTerraform, false)(this._after),
      artifacts: cdktf.listMapper(jobArtifactsToTerraform, false)(this._artifacts.internalValue),
      backs_up: cdktf.listMapper(cdktf.stringToTerraform, false)(this._backsUp),
      before_update: cdktf.stringToTerraform(this._beforeUpdate),
      cloud_metadata: cdktf.booleanToTerraform(this._cloudMetadata),
      cluster: cdktf.stringToTerraform(this._cluster),
      command: cdktf.listMapper(cdktf.stringToTerraform, false)(this._command),
      constraints: cdktf.listMapper(jobConstraintsToTerraform, false)(this._constraints.internalValue),
      container: jobContainerToTerraform(this._container.internalValue),
      cpus: cdktf.numberToTerraform(this._cpus),
      env: cdktf.hashMapper(cdktf.stringToTerraform)(this._env),
      everywhere: cdktf.booleanToTerraform(this._everywhere),
      files: cdktf.listMapper(jobFilesToTerraform, false)(this._files.internalValue),
      gpus: cdktf.numberToTerraform(this._gpus),
      image: cdktf.stringToTerraform(this._image),
      isolated: cdktf.booleanToTerraform(this._isolated),
      keep: jobKeepToTerraform(this._keep.internalValue),
      kill_grace_ms: cdktf.numberToTerraform(this._killGraceMs),
      labels: cdktf.hashMapper(cdktf.stringToTerraform)(this._labels),
      links: cdktf.hashMapper(cdktf.stringToTerraform)(this._links),
      may_repeat: cdktf.booleanToTerraform(this._mayRepeat),
      memory_limit_mib: cdktf.numberToTerraform(this._memoryLimitMib),
      memory_mib: cdktf.numberToTerraform(this._memoryMib),
      missed: cdktf.stringToTerraform(this._missed),
      missed_within_ms: cdktf.numberToTerraform(this._missedWithinMs),
      name: cdktf.stringToTerraform(this._name),
      network: cdktf.stringToTerraform(this._network),
      notify: jobNotifyToTerraform(this._notify.internalValue),
      overlap: cdktf.stringToTerraform(this._overlap),
      parallel: cdktf.numberToTerraform(this._parallel),
      ports: cdktf.listMapper(jobPortsToTerraform, false)(this._ports.internalValue),
      program_digest: cdktf.stringToTerraform(this._programDigest),
      pull: cdktf.stringToTerraform(this._pull),
      registry_auth: jobRegistryAuthToTerraform(this._registryAuth.internalValue),
      retries: cdktf.numberToTerraform(this._retries),
      retry_delay_ms: cdktf.numberToTerraform(this._retryDelayMs),
      run_on_deploy: cdktf.booleanToTerraform(this._runOnDeploy),
      schedule: cdktf.stringToTerraform(this._schedule),
      scope: cdktf.stringToTerraform(this._scope),
      secret_access: jobSecretAccessToTerraform(this._secretAccess.internalValue),
      secret_env: cdktf.listMapper(cdktf.stringToTerraform, false)(this._secretEnv),
      secrets: cdktf.hashMapper(cdktf.stringToTerraform)(this._secrets),
      shared_with: cdktf.listMapper(cdktf.stringToTerraform, false)(this._sharedWith),
      stack: cdktf.stringToTerraform(this._stack),
      start_within_ms: cdktf.numberToTerraform(this._startWithinMs),
      survives: cdktf.booleanToTerraform(this._survives),
      time_zone: cdktf.stringToTerraform(this._timeZone),
      timeout_ms: cdktf.numberToTerraform(this._timeoutMs),
      timeouts: jobTimeoutsToTerraform(this._timeouts.internalValue),
      volumes: cdktf.listMapper(jobVolumesToTerraform, false)(this._volumes.internalValue),
      yields: cdktf.booleanToTerraform(this._yields),
    };
  }

  protected synthesizeHclAttributes(): { [name: string]: any } {
    const attrs = {
      after: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._after),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      artifacts: {
        value: cdktf.listMapperHcl(jobArtifactsToHclTerraform, false)(this._artifacts.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "JobArtifactsList",
      },
      backs_up: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._backsUp),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      before_update: {
        value: cdktf.stringToHclTerraform(this._beforeUpdate),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      cloud_metadata: {
        value: cdktf.booleanToHclTerraform(this._cloudMetadata),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      cluster: {
        value: cdktf.stringToHclTerraform(this._cluster),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      command: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._command),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      constraints: {
        value: cdktf.listMapperHcl(jobConstraintsToHclTerraform, false)(this._constraints.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "JobConstraintsList",
      },
      container: {
        value: jobContainerToHclTerraform(this._container.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "JobContainer",
      },
      cpus: {
        value: cdktf.numberToHclTerraform(this._cpus),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      env: {
        value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(this._env),
        isBlock: false,
        type: "map",
        storageClassType: "stringMap",
      },
      everywhere: {
        value: cdktf.booleanToHclTerraform(this._everywhere),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      files: {
        value: cdktf.listMapperHcl(jobFilesToHclTerraform, false)(this._files.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "JobFilesList",
      },
      gpus: {
        value: cdktf.numberToHclTerraform(this._gpus),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      image: {
        value: cdktf.stringToHclTerraform(this._image),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      isolated: {
        value: cdktf.booleanToHclTerraform(this._isolated),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      keep: {
        value: jobKeepToHclTerraform(this._keep.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "JobKeep",
      },
      kill_grace_ms: {
        value: cdktf.numberToHclTerraform(this._killGraceMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      labels: {
        value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(this._labels),
        isBlock: false,
        type: "map",
        storageClassType: "stringMap",
      },
      links: {
        value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(this._links),
        isBlock: false,
        type: "map",
        storageClassType: "stringMap",
      },
      may_repeat: {
        value: cdktf.booleanToHclTerraform(this._mayRepeat),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      memory_limit_mib: {
        value: cdktf.numberToHclTerraform(this._memoryLimitMib),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      memory_mib: {
        value: cdktf.numberToHclTerraform(this._memoryMib),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      missed: {
        value: cdktf.stringToHclTerraform(this._missed),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      missed_within_ms: {
        value: cdktf.numberToHclTerraform(this._missedWithinMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      name: {
        value: cdktf.stringToHclTerraform(this._name),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      network: {
        value: cdktf.stringToHclTerraform(this._network),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      notify: {
        value: jobNotifyToHclTerraform(this._notify.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "JobNotify",
      },
      overlap: {
        value: cdktf.stringToHclTerraform(this._overlap),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      parallel: {
        value: cdktf.numberToHclTerraform(this._parallel),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      ports: {
        value: cdktf.listMapperHcl(jobPortsToHclTerraform, false)(this._ports.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "JobPortsList",
      },
      program_digest: {
        value: cdktf.stringToHclTerraform(this._programDigest),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      pull: {
        value: cdktf.stringToHclTerraform(this._pull),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      registry_auth: {
        value: jobRegistryAuthToHclTerraform(this._registryAuth.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "JobRegistryAuth",
      },
      retries: {
        value: cdktf.numberToHclTerraform(this._retries),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      retry_delay_ms: {
        value: cdktf.numberToHclTerraform(this._retryDelayMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      run_on_deploy: {
        value: cdktf.booleanToHclTerraform(this._runOnDeploy),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      schedule: {
        value: cdktf.stringToHclTerraform(this._schedule),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      scope: {
        value: cdktf.stringToHclTerraform(this._scope),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      secret_access: {
        value: jobSecretAccessToHclTerraform(this._secretAccess.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "JobSecretAccess",
      },
      secret_env: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._secretEnv),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      secrets: {
        value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(this._secrets),
        isBlock: false,
        type: "map",
        storageClassType: "stringMap",
      },
      shared_with: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._sharedWith),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      stack: {
        value: cdktf.stringToHclTerraform(this._stack),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      start_within_ms: {
        value: cdktf.numberToHclTerraform(this._startWithinMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      survives: {
        value: cdktf.booleanToHclTerraform(this._survives),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      time_zone: {
        value: cdktf.stringToHclTerraform(this._timeZone),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      timeout_ms: {
        value: cdktf.numberToHclTerraform(this._timeoutMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      timeouts: {
        value: jobTimeoutsToHclTerraform(this._timeouts.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "JobTimeouts",
      },
      volumes: {
        value: cdktf.listMapperHcl(jobVolumesToHclTerraform, false)(this._volumes.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "JobVolumesList",
      },
      yields: {
        value: cdktf.booleanToHclTerraform(this._yields),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
    };

    // remove undefined attributes
    return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined ))
  }
}

// @ts-nocheck
// Generated from the provider's schema by scripts/generate-constructs.ts; `npm run generate` makes it anew.
// generated from terraform resource schema

import type { Construct } from '../../engine';
import * as cdktf from '../../engine';

// Configuration

export interface ServiceConfig extends cdktf.TerraformMetaArguments {
  /**
  * Files that a node fetches before an instance starts.
  */
  readonly artifacts?: ServiceArtifacts[] | cdktf.IResolvable;
  /**
  * Without `health` and `readiness`, an instance is ready while it listens on its first TCP port. `false`: it is ready as soon as it runs. Default: true.
  */
  readonly awaitPort?: boolean | cdktf.IResolvable;
  /**
  * With `volumes`: hands over the instance's work, as a switchover does, once it may stop. The instance stops when this command exits with 0. It must be safe to repeat.
  */
  readonly beforeStop?: ServiceBeforeStop;
  /**
  * The name of a job that runs once for each new version, before its first instance starts, as for a database's migration. Services that name the same job share one run for a release. If it fails, the old version stays, and the next deploy runs it again. Scaling and replacements do not run it.
  */
  readonly beforeUpdate?: string;
  /**
  * A certificate that the cluster gets by ACME and renews. Instances find it with its key in `/run/secrets/certificate.pem`. They must answer the authority on port 80, as a load balancer with `https` does.
  */
  readonly certificate?: ServiceCertificate;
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
  * Which nodes may run instances.
  */
  readonly constraints?: ServiceConstraints[] | cdktf.IResolvable;
  /**
  * Instances get a token for Consul's sessions and for keys below a prefix of their own, in the secrets `consul-token`, `consul-prefix` and `consul-url`.
  */
  readonly consulToken?: boolean | cdktf.IResolvable;
  /**
  * Options for Docker alone. Each has a default.
  */
  readonly container?: ServiceContainer;
  /**
  * The data that the service sets up within another. The plan refuses to replace it with data of another name. A change restarts nothing.
  */
  readonly content?: ServiceContent;
  /**
  * Processors that are reserved for one instance; fractions are allowed. It may also use what others leave idle.
  */
  readonly cpus?: number;
  /**
  * For a load balancer: the cluster keeps the A and AAAA records of its domains on the nodes with a ready instance. Default: you keep the records.
  */
  readonly dns?: ServiceDns;
  /**
  * Further names in DNS, each for the instances that pass its check, such as a database's primary. These checks replace nothing and hold up no update.
  */
  readonly dnsNames?: ServiceDnsNames[] | cdktf.IResolvable;
  /**
  * With `dns`: the TSIG key in base64, the secret access key, or Cloudflare's API token.
  */
  readonly dnsSecret?: string;
  /**
  * Load balancers with `serves_domains` lead the requests for these hosts to the service's first port, and get their certificates.
  */
  readonly domains?: string[];
  /**
  * Environment variables of the process.
  */
  readonly env?: { [key: string]: string };
  /**
  * Only for the service of a `covey_load_balancer`, which sets it from its own `error_alert`.
  */
  readonly errorAlert?: ServiceErrorAlert;
  /**
  * In place of `instances`: one instance on every node that meets the constraints, new nodes included. Nodes that are unavailable, drained or deactivated do not count.
  */
  readonly everywhere?: boolean | cdktf.IResolvable;
  /**
  * Never two instances at once, as a database with one directory needs it. An update ends the old instance before it starts the new one, and an instance on a lost node is replaced only when the node is back or declared gone. Allows one instance at most.
  */
  readonly exclusive?: boolean | cdktf.IResolvable;
  /**
  * Text files in the container, such as its configuration or a script. A changed file replaces the instances.
  */
  readonly files?: ServiceFiles[] | cdktf.IResolvable;
  /**
  * Earlier defaults of `image`. A service that has one of them keeps it, and only a new service gets `image`. Leave it out to upgrade.
  */
  readonly formerImages?: string[];
  /**
  * Whole GPUs for one instance, which it does not share.
  */
  readonly gpus?: number;
  /**
  * Decides whether an instance is healthy. One that fails leaves DNS, and is replaced if it does not recover.
  */
  readonly health?: ServiceHealth;
  /**
  * The image, as in `docker pull`. Each node pulls it as `pull` says.
  */
  readonly image: string;
  /**
  * How many instances run. With 0 the service stays, but nothing runs.
  */
  readonly instances?: number;
  /**
  * `false`: the containers reach everything in the cluster, whatever its `isolation`. Only containers with the network `"cluster"` are ever isolated.
  */
  readonly isolated?: boolean | cdktf.IResolvable;
  /**
  * Names of `secrets` with which clients log in to this service. After a change, instances also find each earlier value as `/run/secrets/NAME.former-NN`. When no service or job has one, the instances are replaced by ones without them. Default: none.
  */
  readonly keepsFormer?: string[];
  /**
  * Time between the signal to end (TERM) and the one that kills (KILL).
  */
  readonly killGraceMs?: number;
  /**
  * Docker labels of the containers, for log shippers and other tools on the nodes.
  */
  readonly labels?: { [key: string]: string };
  /**
  * With `volumes`: one of the further names in DNS, such as `primary`. An update stops the instance that has this name after all others.
  */
  readonly last?: string;
  /**
  * A host's name to a service's name. In the container, `NAME:CONTAINER_PORT` reaches a healthy instance of that service on any node.
  */
  readonly links?: { [key: string]: string };
  /**
  * Reports the load for services that scale by a report of this one. Without it, they read the report by HTTP.
  */
  readonly loadCommand?: ServiceLoadCommand;
  /**
  * A plan that changes `image` runs this command in each instance. With the exit code 0 the service leaves even one of `former_images`. With 1 it keeps its image, and the plan shows the command's last line.
  */
  readonly mayChangeImage?: string[];
  /**
  * With `volumes`: an update, a drain, a move or a shrink stops a ready instance only when this command exits with 0 in its container. Otherwise it runs again after a second.
  */
  readonly mayStop?: ServiceMayStop;
  /**
  * A plan that changes the service, or renames its system, runs this command in each instance. With the exit code 1 the plan refuses, with the command's last line.
  */
  readonly mayUpdate?: string[];
  /**
  * An instance may exceed its reserved memory up to this limit while its node has memory to spare. A process that takes more is killed. Default: 1024, or the reserved memory if that is more.
  */
  readonly memoryLimitMib?: number;
  /**
  * Memory that is reserved for one instance: its share. If its node runs short, the instance that is farthest beyond its share ends.
  */
  readonly memoryMib?: number;
  /**
  * The service is found as `NAME.service.consul`.
  */
  readonly name: string;
  /**
  * The name of a volume. Among nodes with equally many instances, a new instance prefers one that holds a member of this volume.
  */
  readonly near?: string;
  /**
  * `"bridge"`: ports are published on the node. `"cluster"`: the same, and the container has an address on the cluster network, so links reach all its ports. `"host"`: the container uses the node's own network.
  */
  readonly network?: string;
  /**
  * Variables that get an attribute of the instance's node, as `RACK = "rack"`. If the node has no such attribute, the variable keeps its value in `env`.
  */
  readonly nodeEnv?: { [key: string]: string };
  /**
  * The service gets only this path of its domains, and all below it, so that other services can have the rest. The longest path wins. Default: all paths.
  */
  readonly path?: string;
  /**
  * The first is the service's port in DNS.
  */
  readonly ports?: ServicePorts[] | cdktf.IResolvable;
  /**
  * While one of these checks fails in an instance, its output is a standing problem of the service. They replace nothing and hold up no update.
  */
  readonly problems?: ServiceProblems[] | cdktf.IResolvable;
  /**
  * Stands in a plan for Covey's own programs, which the constructs mark as sensitive so that Terraform does not print them. A change restarts nothing.
  */
  readonly programDigest?: string;
  /**
  * The nodes' firewall leaves these shared ports open to every machine.
  */
  readonly publicSharedPorts?: number[];
  /**
  * `"missing"`: a node pulls the image if it lacks it. `"always"`: a node asks the registry at each start of an instance, which fails if the registry does not answer.
  */
  readonly pull?: string;
  /**
  * While this check fails, the instance is not in DNS and an update waits, but nothing is replaced.
  */
  readonly readiness?: ServiceReadiness;
  /**
  * Whether an instance may move to a node that joins or returns, if that node has two fewer instances than another. Instances with a writable volume never move. Default: true.
  */
  readonly rebalance?: boolean | cdktf.IResolvable;
  /**
  * These hosts get certificates too, and redirect to the first of `domains`, with the same path and query.
  */
  readonly redirectFrom?: string[];
  /**
  * The account with which nodes pull the image.
  */
  readonly registryAuth?: ServiceRegistryAuth;
  /**
  * Each answer for its domains gets these headers, in place of the service's own. An empty value removes a header.
  */
  readonly responseHeaders?: { [key: string]: string };
  /**
  * Any text, such as a commit or an image's digest. When it changes, all instances are replaced one by one. Use it with `pull = "always"` to roll out a new build of the same tag.
  */
  readonly revision?: string;
  /**
  * Whether Covey rolls back to the last good version when a new one does not become healthy. Default: true.
  */
  readonly rollback?: boolean | cdktf.IResolvable;
  /**
  * Autoscaling, in place of `instances`: a load sets the number of instances. An apply does not reset it.
  */
  readonly scale?: ServiceScale;
  /**
  * The stage, app or preview that it belongs to. The command line and the console filter by it.
  */
  readonly scope?: string;
  /**
  * Folders whose files may end with their container. A new version is refused if its image has a `VOLUME` that is neither mounted nor within one of these.
  */
  readonly scratch?: string[];
  /**
  * Who owns the files of `secrets`, and who in the container may read them. Other containers never can.
  */
  readonly secretAccess?: ServiceSecretAccess;
  /**
  * Names of `secrets` that also become environment variables. Docker keeps those on the node's disk, and `docker inspect` shows them.
  */
  readonly secretEnv?: string[];
  /**
  * Name to value. Each instance finds a secret as the file `/run/secrets/NAME`; it is in no label and, unless it is made a variable, on no disk of the node. A changed secret replaces the instances.
  */
  readonly secrets?: { [key: string]: string };
  /**
  * Only for the service of a `covey_load_balancer`, which sets it: the instances serve the `domains` of all services.
  */
  readonly servesDomains?: ServiceServesDomains;
  /**
  * With `network = "host"`: ports of the node that an instance hands over to its successor, which starts beside it. Both hold them for a while (SO_REUSEPORT, or sockets passed on), so they must be outside the node's range. The first is the service's port in DNS.
  */
  readonly sharedPorts?: number[];
  /**
  * The scopes or stacks of other owners that may name it, as in a link or a mount. `pr-*` stands for all that begin so. Default: none.
  */
  readonly sharedWith?: string[];
  /**
  * The name of its stack, if another stack has the cluster. Without `scope`, isolation keeps it with the others of this name.
  */
  readonly stack?: string;
  /**
  * `false` excuses it from the promise that the cluster survives the death of any one server. Default: true.
  */
  readonly survives?: boolean | cdktf.IResolvable;
  /**
  * The system that the service is a part of. Plans check its renames and its removal by it. A change restarts nothing.
  */
  readonly systemAttribute?: ServiceSystem;
  /**
  * Tags of the service in Consul, such as `traefik.enable=true`. By a tag that is a DNS label (1 to 63 of a-z, 0-9 and '-') the service is also found as `TAG.NAME.service.consul`.
  */
  readonly tags?: string[];
  /**
  * How long the operations wait before they fail.
  */
  readonly timeouts?: ServiceTimeouts;
  /**
  * The HTML that its domains show with status 503 during maintenance, and while no instance is ready. Default: a plain page.
  */
  readonly unavailablePage?: string;
  /**
  * The pace of a rolling update, and its canary.
  */
  readonly update?: ServiceUpdate;
  /**
  * Passwords by user. Visitors of its domains must log in by basic authentication, and the service does not see the password. Default: no login.
  */
  readonly users?: { [key: string]: string };
  /**
  * Volumes of the cluster. The container runs on their node. An update ends an instance before it starts the next.
  */
  readonly volumes?: ServiceVolumes[] | cdktf.IResolvable;
  /**
  * With `scale`: the instances above its `min` use spare capacity and can be preempted.
  */
  readonly yields?: boolean | cdktf.IResolvable;
}
export interface ServiceArtifacts {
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

export function serviceArtifactsToTerraform(struct?: ServiceArtifacts | cdktf.IResolvable): any {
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


export function serviceArtifactsToHclTerraform(struct?: ServiceArtifacts | cdktf.IResolvable): any {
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

export class ServiceArtifactsOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): ServiceArtifacts | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServiceArtifacts | cdktf.IResolvable | undefined) {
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

export class ServiceArtifactsList extends cdktf.ComplexList {
  public internalValue? : ServiceArtifacts[] | cdktf.IResolvable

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
  public get(index: number): ServiceArtifactsOutputReference {
    return new ServiceArtifactsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface ServiceBeforeStop {
  /**
  * The program and its arguments. It runs in the member's container, and finds `update`, `drain`, `move` or `shrink` in `COVEY_STOP_REASON`.
  */
  readonly command: string[];
  /**
  * A command that has not ended in this time has failed.
  */
  readonly timeoutMs?: number;
}

export function serviceBeforeStopToTerraform(struct?: ServiceBeforeStop | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    command: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.command),
    timeout_ms: cdktf.numberToTerraform(struct!.timeoutMs),
  }
}


export function serviceBeforeStopToHclTerraform(struct?: ServiceBeforeStop | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    command: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.command),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    timeout_ms: {
      value: cdktf.numberToHclTerraform(struct!.timeoutMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceBeforeStopOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceBeforeStop | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._command !== undefined) {
      hasAnyValues = true;
      internalValueResult.command = this._command;
    }
    if (this._timeoutMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.timeoutMs = this._timeoutMs;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceBeforeStop | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._command = undefined;
      this._timeoutMs = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._command = value.command;
      this._timeoutMs = value.timeoutMs;
    }
  }

  // command - computed: false, optional: false, required: true
  private _command?: string[];
  public get command() {
    return this.getListAttribute('command');
  }
  public set command(value: string[]) {
    this._command = value;
  }
  // Temporarily expose input value. Use with caution.
  public get commandInput() {
    return this._command;
  }

  // timeout_ms - computed: true, optional: true, required: false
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
}
export interface ServiceCertificate {
  /**
  * The authority's ACME directory. Default: Let's Encrypt.
  */
  readonly directory?: string;
  /**
  * The certificate, as PEM, that signs the certificate of a private authority's directory.
  */
  readonly directoryCa?: string;
  /**
  * The domains, which must lead to the instances of this service. The first is the certificate's name. A wildcard such as `*.example.org` needs `dns`.
  */
  readonly domains: string[];
  /**
  * Where the authority may write to.
  */
  readonly email?: string;
}

export function serviceCertificateToTerraform(struct?: ServiceCertificate | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    directory: cdktf.stringToTerraform(struct!.directory),
    directory_ca: cdktf.stringToTerraform(struct!.directoryCa),
    domains: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.domains),
    email: cdktf.stringToTerraform(struct!.email),
  }
}


export function serviceCertificateToHclTerraform(struct?: ServiceCertificate | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    directory: {
      value: cdktf.stringToHclTerraform(struct!.directory),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    directory_ca: {
      value: cdktf.stringToHclTerraform(struct!.directoryCa),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    domains: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.domains),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    email: {
      value: cdktf.stringToHclTerraform(struct!.email),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceCertificateOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceCertificate | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._directory !== undefined) {
      hasAnyValues = true;
      internalValueResult.directory = this._directory;
    }
    if (this._directoryCa !== undefined) {
      hasAnyValues = true;
      internalValueResult.directoryCa = this._directoryCa;
    }
    if (this._domains !== undefined) {
      hasAnyValues = true;
      internalValueResult.domains = this._domains;
    }
    if (this._email !== undefined) {
      hasAnyValues = true;
      internalValueResult.email = this._email;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceCertificate | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._directory = undefined;
      this._directoryCa = undefined;
      this._domains = undefined;
      this._email = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._directory = value.directory;
      this._directoryCa = value.directoryCa;
      this._domains = value.domains;
      this._email = value.email;
    }
  }

  // directory - computed: false, optional: true, required: false
  private _directory?: string;
  public get directory() {
    return this.getStringAttribute('directory');
  }
  public set directory(value: string) {
    this._directory = value;
  }
  public resetDirectory() {
    this._directory = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get directoryInput() {
    return this._directory;
  }

  // directory_ca - computed: false, optional: true, required: false
  private _directoryCa?: string;
  public get directoryCa() {
    return this.getStringAttribute('directory_ca');
  }
  public set directoryCa(value: string) {
    this._directoryCa = value;
  }
  public resetDirectoryCa() {
    this._directoryCa = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get directoryCaInput() {
    return this._directoryCa;
  }

  // domains - computed: false, optional: false, required: true
  private _domains?: string[];
  public get domains() {
    return this.getListAttribute('domains');
  }
  public set domains(value: string[]) {
    this._domains = value;
  }
  // Temporarily expose input value. Use with caution.
  public get domainsInput() {
    return this._domains;
  }

  // email - computed: false, optional: true, required: false
  private _email?: string;
  public get email() {
    return this.getStringAttribute('email');
  }
  public set email(value: string) {
    this._email = value;
  }
  public resetEmail() {
    this._email = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get emailInput() {
    return this._email;
  }
}
export interface ServiceConstraints {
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

export function serviceConstraintsToTerraform(struct?: ServiceConstraints | cdktf.IResolvable): any {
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


export function serviceConstraintsToHclTerraform(struct?: ServiceConstraints | cdktf.IResolvable): any {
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

export class ServiceConstraintsOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): ServiceConstraints | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServiceConstraints | cdktf.IResolvable | undefined) {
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

export class ServiceConstraintsList extends cdktf.ComplexList {
  public internalValue? : ServiceConstraints[] | cdktf.IResolvable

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
  public get(index: number): ServiceConstraintsOutputReference {
    return new ServiceConstraintsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface ServiceContainerLogDriver {
  /**
  * The driver's name in Docker.
  */
  readonly name: string;
  /**
  * What the driver needs, such as `syslog-address`.
  */
  readonly options?: { [key: string]: string };
}

export function serviceContainerLogDriverToTerraform(struct?: ServiceContainerLogDriver | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    name: cdktf.stringToTerraform(struct!.name),
    options: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.options),
  }
}


export function serviceContainerLogDriverToHclTerraform(struct?: ServiceContainerLogDriver | cdktf.IResolvable): any {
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

export class ServiceContainerLogDriverOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceContainerLogDriver | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServiceContainerLogDriver | cdktf.IResolvable | undefined) {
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
export interface ServiceContainerLogs {
  /**
  * Number of files.
  */
  readonly maxFiles: number;
  /**
  * Size of one file.
  */
  readonly maxSizeMib: number;
}

export function serviceContainerLogsToTerraform(struct?: ServiceContainerLogs | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    max_files: cdktf.numberToTerraform(struct!.maxFiles),
    max_size_mib: cdktf.numberToTerraform(struct!.maxSizeMib),
  }
}


export function serviceContainerLogsToHclTerraform(struct?: ServiceContainerLogs | cdktf.IResolvable): any {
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

export class ServiceContainerLogsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceContainerLogs | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServiceContainerLogs | cdktf.IResolvable | undefined) {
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
export interface ServiceContainerTmpfs {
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

export function serviceContainerTmpfsToTerraform(struct?: ServiceContainerTmpfs | cdktf.IResolvable): any {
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


export function serviceContainerTmpfsToHclTerraform(struct?: ServiceContainerTmpfs | cdktf.IResolvable): any {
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

export class ServiceContainerTmpfsOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): ServiceContainerTmpfs | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServiceContainerTmpfs | cdktf.IResolvable | undefined) {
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

export class ServiceContainerTmpfsList extends cdktf.ComplexList {
  public internalValue? : ServiceContainerTmpfs[] | cdktf.IResolvable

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
  public get(index: number): ServiceContainerTmpfsOutputReference {
    return new ServiceContainerTmpfsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface ServiceContainerUlimits {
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

export function serviceContainerUlimitsToTerraform(struct?: ServiceContainerUlimits | cdktf.IResolvable): any {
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


export function serviceContainerUlimitsToHclTerraform(struct?: ServiceContainerUlimits | cdktf.IResolvable): any {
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

export class ServiceContainerUlimitsOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): ServiceContainerUlimits | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServiceContainerUlimits | cdktf.IResolvable | undefined) {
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

export class ServiceContainerUlimitsList extends cdktf.ComplexList {
  public internalValue? : ServiceContainerUlimits[] | cdktf.IResolvable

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
  public get(index: number): ServiceContainerUlimitsOutputReference {
    return new ServiceContainerUlimitsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface ServiceContainerVolumes {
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

export function serviceContainerVolumesToTerraform(struct?: ServiceContainerVolumes | cdktf.IResolvable): any {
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


export function serviceContainerVolumesToHclTerraform(struct?: ServiceContainerVolumes | cdktf.IResolvable): any {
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

export class ServiceContainerVolumesOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): ServiceContainerVolumes | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServiceContainerVolumes | cdktf.IResolvable | undefined) {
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

export class ServiceContainerVolumesList extends cdktf.ComplexList {
  public internalValue? : ServiceContainerVolumes[] | cdktf.IResolvable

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
  public get(index: number): ServiceContainerVolumesOutputReference {
    return new ServiceContainerVolumesOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface ServiceContainer {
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
  readonly logDriver?: ServiceContainerLogDriver;
  /**
  * How much output is kept. Default: 3 files of 10 MiB. With a log driver that sends it away, Docker always keeps 5 files of 20 MB.
  */
  readonly logs?: ServiceContainerLogs;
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
  readonly tmpfs?: ServiceContainerTmpfs[] | cdktf.IResolvable;
  /**
  * Limits that the kernel sets for one process (`ulimit`).
  */
  readonly ulimits?: ServiceContainerUlimits[] | cdktf.IResolvable;
  /**
  * The user that runs the process, `USER` or `USER:GROUP`, by name or number.
  */
  readonly user?: string;
  /**
  * Paths and Docker volumes of the node, mounted in the container.
  */
  readonly volumes?: ServiceContainerVolumes[] | cdktf.IResolvable;
  /**
  * The directory in which the process starts. Default: the image's.
  */
  readonly workdir?: string;
}

export function serviceContainerToTerraform(struct?: ServiceContainer | cdktf.IResolvable): any {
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
    log_driver: serviceContainerLogDriverToTerraform(struct!.logDriver),
    logs: serviceContainerLogsToTerraform(struct!.logs),
    marathon_variables: cdktf.booleanToTerraform(struct!.marathonVariables),
    network: cdktf.stringToTerraform(struct!.network),
    pids_limit: cdktf.numberToTerraform(struct!.pidsLimit),
    read_only_root: cdktf.booleanToTerraform(struct!.readOnlyRoot),
    runtime: cdktf.stringToTerraform(struct!.runtime),
    shm_mib: cdktf.numberToTerraform(struct!.shmMib),
    stop_signal: cdktf.stringToTerraform(struct!.stopSignal),
    sysctls: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.sysctls),
    tmpfs: cdktf.listMapper(serviceContainerTmpfsToTerraform, false)(struct!.tmpfs),
    ulimits: cdktf.listMapper(serviceContainerUlimitsToTerraform, false)(struct!.ulimits),
    user: cdktf.stringToTerraform(struct!.user),
    volumes: cdktf.listMapper(serviceContainerVolumesToTerraform, false)(struct!.volumes),
    workdir: cdktf.stringToTerraform(struct!.workdir),
  }
}


export function serviceContainerToHclTerraform(struct?: ServiceContainer | cdktf.IResolvable): any {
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
      value: serviceContainerLogDriverToHclTerraform(struct!.logDriver),
      isBlock: true,
      type: "struct",
      storageClassType: "ServiceContainerLogDriver",
    },
    logs: {
      value: serviceContainerLogsToHclTerraform(struct!.logs),
      isBlock: true,
      type: "struct",
      storageClassType: "ServiceContainerLogs",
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
      value: cdktf.listMapperHcl(serviceContainerTmpfsToHclTerraform, false)(struct!.tmpfs),
      isBlock: true,
      type: "list",
      storageClassType: "ServiceContainerTmpfsList",
    },
    ulimits: {
      value: cdktf.listMapperHcl(serviceContainerUlimitsToHclTerraform, false)(struct!.ulimits),
      isBlock: true,
      type: "list",
      storageClassType: "ServiceContainerUlimitsList",
    },
    user: {
      value: cdktf.stringToHclTerraform(struct!.user),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    volumes: {
      value: cdktf.listMapperHcl(serviceContainerVolumesToHclTerraform, false)(struct!.volumes),
      isBlock: true,
      type: "list",
      storageClassType: "ServiceContainerVolumesList",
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

export class ServiceContainerOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceContainer | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServiceContainer | cdktf.IResolvable | undefined) {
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
  private _logDriver = new ServiceContainerLogDriverOutputReference(this, "log_driver");
  public get logDriver() {
    return this._logDriver;
  }
  public putLogDriver(value: ServiceContainerLogDriver) {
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
  private _logs = new ServiceContainerLogsOutputReference(this, "logs");
  public get logs() {
    return this._logs;
  }
  public putLogs(value: ServiceContainerLogs) {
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
  private _tmpfs = new ServiceContainerTmpfsList(this, "tmpfs", false);
  public get tmpfs() {
    return this._tmpfs;
  }
  public putTmpfs(value: ServiceContainerTmpfs[] | cdktf.IResolvable) {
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
  private _ulimits = new ServiceContainerUlimitsList(this, "ulimits", false);
  public get ulimits() {
    return this._ulimits;
  }
  public putUlimits(value: ServiceContainerUlimits[] | cdktf.IResolvable) {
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
  private _volumes = new ServiceContainerVolumesList(this, "volumes", false);
  public get volumes() {
    return this._volumes;
  }
  public putVolumes(value: ServiceContainerVolumes[] | cdktf.IResolvable) {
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
export interface ServiceContent {
  /**
  * Its kind in messages, such as `database`.
  */
  readonly kind: string;
  /**
  * Its name.
  */
  readonly name: string;
  /**
  * It may take another's place all the same.
  */
  readonly startEmpty?: boolean | cdktf.IResolvable;
  /**
  * The service that has the data.
  */
  readonly within: string;
}

export function serviceContentToTerraform(struct?: ServiceContent | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    kind: cdktf.stringToTerraform(struct!.kind),
    name: cdktf.stringToTerraform(struct!.name),
    start_empty: cdktf.booleanToTerraform(struct!.startEmpty),
    within: cdktf.stringToTerraform(struct!.within),
  }
}


export function serviceContentToHclTerraform(struct?: ServiceContent | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    kind: {
      value: cdktf.stringToHclTerraform(struct!.kind),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    name: {
      value: cdktf.stringToHclTerraform(struct!.name),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    start_empty: {
      value: cdktf.booleanToHclTerraform(struct!.startEmpty),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    within: {
      value: cdktf.stringToHclTerraform(struct!.within),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceContentOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceContent | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._kind !== undefined) {
      hasAnyValues = true;
      internalValueResult.kind = this._kind;
    }
    if (this._name !== undefined) {
      hasAnyValues = true;
      internalValueResult.name = this._name;
    }
    if (this._startEmpty !== undefined) {
      hasAnyValues = true;
      internalValueResult.startEmpty = this._startEmpty;
    }
    if (this._within !== undefined) {
      hasAnyValues = true;
      internalValueResult.within = this._within;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceContent | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._kind = undefined;
      this._name = undefined;
      this._startEmpty = undefined;
      this._within = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._kind = value.kind;
      this._name = value.name;
      this._startEmpty = value.startEmpty;
      this._within = value.within;
    }
  }

  // kind - computed: false, optional: false, required: true
  private _kind?: string;
  public get kind() {
    return this.getStringAttribute('kind');
  }
  public set kind(value: string) {
    this._kind = value;
  }
  // Temporarily expose input value. Use with caution.
  public get kindInput() {
    return this._kind;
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

  // start_empty - computed: false, optional: true, required: false
  private _startEmpty?: boolean | cdktf.IResolvable;
  public get startEmpty() {
    return this.getBooleanAttribute('start_empty');
  }
  public set startEmpty(value: boolean | cdktf.IResolvable) {
    this._startEmpty = value;
  }
  public resetStartEmpty() {
    this._startEmpty = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get startEmptyInput() {
    return this._startEmpty;
  }

  // within - computed: false, optional: false, required: true
  private _within?: string;
  public get within() {
    return this.getStringAttribute('within');
  }
  public set within(value: string) {
    this._within = value;
  }
  // Temporarily expose input value. Use with caution.
  public get withinInput() {
    return this._within;
  }
}
export interface ServiceDns {
  /**
  * For `route53`: the id of the access key.
  */
  readonly accessKeyId?: string;
  /**
  * For `rfc2136`: the algorithm of the TSIG key. Default: `hmac-sha256`.
  */
  readonly algorithm?: string;
  /**
  * For `route53`: the id of the hosted zone.
  */
  readonly hostedZoneId?: string;
  /**
  * For `rfc2136`: the name of the TSIG key.
  */
  readonly keyName?: string;
  /**
  * How the zone is changed: by dynamic updates, by Amazon Route 53 or by Cloudflare.
  */
  readonly provider: string;
  /**
  * For `rfc2136`: the zone's primary server, as `HOST` or `HOST:PORT`.
  */
  readonly server?: string;
  /**
  * How long resolvers may keep an answer. A drain waits as long.
  */
  readonly ttlSeconds?: number;
  /**
  * The zone's name. Domains outside of it get no records.
  */
  readonly zone: string;
}

export function serviceDnsToTerraform(struct?: ServiceDns | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    access_key_id: cdktf.stringToTerraform(struct!.accessKeyId),
    algorithm: cdktf.stringToTerraform(struct!.algorithm),
    hosted_zone_id: cdktf.stringToTerraform(struct!.hostedZoneId),
    key_name: cdktf.stringToTerraform(struct!.keyName),
    provider: cdktf.stringToTerraform(struct!.provider),
    server: cdktf.stringToTerraform(struct!.server),
    ttl_seconds: cdktf.numberToTerraform(struct!.ttlSeconds),
    zone: cdktf.stringToTerraform(struct!.zone),
  }
}


export function serviceDnsToHclTerraform(struct?: ServiceDns | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    access_key_id: {
      value: cdktf.stringToHclTerraform(struct!.accessKeyId),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    algorithm: {
      value: cdktf.stringToHclTerraform(struct!.algorithm),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    hosted_zone_id: {
      value: cdktf.stringToHclTerraform(struct!.hostedZoneId),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    key_name: {
      value: cdktf.stringToHclTerraform(struct!.keyName),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    provider: {
      value: cdktf.stringToHclTerraform(struct!.provider),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    server: {
      value: cdktf.stringToHclTerraform(struct!.server),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    ttl_seconds: {
      value: cdktf.numberToHclTerraform(struct!.ttlSeconds),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    zone: {
      value: cdktf.stringToHclTerraform(struct!.zone),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceDnsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceDns | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._accessKeyId !== undefined) {
      hasAnyValues = true;
      internalValueResult.accessKeyId = this._accessKeyId;
    }
    if (this._algorithm !== undefined) {
      hasAnyValues = true;
      internalValueResult.algorithm = this._algorithm;
    }
    if (this._hostedZoneId !== undefined) {
      hasAnyValues = true;
      internalValueResult.hostedZoneId = this._hostedZoneId;
    }
    if (this._keyName !== undefined) {
      hasAnyValues = true;
      internalValueResult.keyName = this._keyName;
    }
    if (this._provider !== undefined) {
      hasAnyValues = true;
      internalValueResult.provider = this._provider;
    }
    if (this._server !== undefined) {
      hasAnyValues = true;
      internalValueResult.server = this._server;
    }
    if (this._ttlSeconds !== undefined) {
      hasAnyValues = true;
      internalValueResult.ttlSeconds = this._ttlSeconds;
    }
    if (this._zone !== undefined) {
      hasAnyValues = true;
      internalValueResult.zone = this._zone;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceDns | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._accessKeyId = undefined;
      this._algorithm = undefined;
      this._hostedZoneId = undefined;
      this._keyName = undefined;
      this._provider = undefined;
      this._server = undefined;
      this._ttlSeconds = undefined;
      this._zone = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._accessKeyId = value.accessKeyId;
      this._algorithm = value.algorithm;
      this._hostedZoneId = value.hostedZoneId;
      this._keyName = value.keyName;
      this._provider = value.provider;
      this._server = value.server;
      this._ttlSeconds = value.ttlSeconds;
      this._zone = value.zone;
    }
  }

  // access_key_id - computed: false, optional: true, required: false
  private _accessKeyId?: string;
  public get accessKeyId() {
    return this.getStringAttribute('access_key_id');
  }
  public set accessKeyId(value: string) {
    this._accessKeyId = value;
  }
  public resetAccessKeyId() {
    this._accessKeyId = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get accessKeyIdInput() {
    return this._accessKeyId;
  }

  // algorithm - computed: false, optional: true, required: false
  private _algorithm?: string;
  public get algorithm() {
    return this.getStringAttribute('algorithm');
  }
  public set algorithm(value: string) {
    this._algorithm = value;
  }
  public resetAlgorithm() {
    this._algorithm = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get algorithmInput() {
    return this._algorithm;
  }

  // hosted_zone_id - computed: false, optional: true, required: false
  private _hostedZoneId?: string;
  public get hostedZoneId() {
    return this.getStringAttribute('hosted_zone_id');
  }
  public set hostedZoneId(value: string) {
    this._hostedZoneId = value;
  }
  public resetHostedZoneId() {
    this._hostedZoneId = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get hostedZoneIdInput() {
    return this._hostedZoneId;
  }

  // key_name - computed: false, optional: true, required: false
  private _keyName?: string;
  public get keyName() {
    return this.getStringAttribute('key_name');
  }
  public set keyName(value: string) {
    this._keyName = value;
  }
  public resetKeyName() {
    this._keyName = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get keyNameInput() {
    return this._keyName;
  }

  // provider - computed: false, optional: false, required: true
  private _provider?: string;
  public get provider() {
    return this.getStringAttribute('provider');
  }
  public set provider(value: string) {
    this._provider = value;
  }
  // Temporarily expose input value. Use with caution.
  public get providerInput() {
    return this._provider;
  }

  // server - computed: false, optional: true, required: false
  private _server?: string;
  public get server() {
    return this.getStringAttribute('server');
  }
  public set server(value: string) {
    this._server = value;
  }
  public resetServer() {
    this._server = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get serverInput() {
    return this._server;
  }

  // ttl_seconds - computed: true, optional: true, required: false
  private _ttlSeconds?: number;
  public get ttlSeconds() {
    return this.getNumberAttribute('ttl_seconds');
  }
  public set ttlSeconds(value: number) {
    this._ttlSeconds = value;
  }
  public resetTtlSeconds() {
    this._ttlSeconds = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get ttlSecondsInput() {
    return this._ttlSeconds;
  }

  // zone - computed: false, optional: false, required: true
  private _zone?: string;
  public get zone() {
    return this.getStringAttribute('zone');
  }
  public set zone(value: string) {
    this._zone = value;
  }
  // Temporarily expose input value. Use with caution.
  public get zoneInput() {
    return this._zone;
  }
}
export interface ServiceDnsNamesCheck {
  /**
  * This command runs in the container, as a list of words, and must exit with 0.
  */
  readonly command?: string[];
  /**
  * With `http`: headers of the request, such as `Host` for a server that answers to its domain only. Whoever may see the service sees them.
  */
  readonly headers?: { [key: string]: string };
  /**
  * Time from one check to the next.
  */
  readonly intervalMs?: number;
  /**
  * How the instance is asked.
  */
  readonly kind: string;
  /**
  * Failures in a row after which the instance leaves DNS; if its port refuses connections, one is enough. Default: 3.
  */
  readonly minFailures?: number;
  /**
  * Successes in a row after which the instance is healthy (again). Default: 1.
  */
  readonly minSuccesses?: number;
  /**
  * An HTTP GET of this path must answer 2xx or 3xx.
  */
  readonly path?: string;
  /**
  * Name of the port to check; needed by all but `command`.
  */
  readonly port?: string;
  /**
  * This service of `grpc.health.v1.Health` must be serving; `""` is the server as a whole.
  */
  readonly service?: string;
  /**
  * A check without an answer in this time has failed.
  */
  readonly timeoutMs?: number;
}

export function serviceDnsNamesCheckToTerraform(struct?: ServiceDnsNamesCheck | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    command: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.command),
    headers: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.headers),
    interval_ms: cdktf.numberToTerraform(struct!.intervalMs),
    kind: cdktf.stringToTerraform(struct!.kind),
    min_failures: cdktf.numberToTerraform(struct!.minFailures),
    min_successes: cdktf.numberToTerraform(struct!.minSuccesses),
    path: cdktf.stringToTerraform(struct!.path),
    port: cdktf.stringToTerraform(struct!.port),
    service: cdktf.stringToTerraform(struct!.service),
    timeout_ms: cdktf.numberToTerraform(struct!.timeoutMs),
  }
}


export function serviceDnsNamesCheckToHclTerraform(struct?: ServiceDnsNamesCheck | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    command: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.command),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    headers: {
      value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(struct!.headers),
      isBlock: false,
      type: "map",
      storageClassType: "stringMap",
    },
    interval_ms: {
      value: cdktf.numberToHclTerraform(struct!.intervalMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    kind: {
      value: cdktf.stringToHclTerraform(struct!.kind),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    min_failures: {
      value: cdktf.numberToHclTerraform(struct!.minFailures),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    min_successes: {
      value: cdktf.numberToHclTerraform(struct!.minSuccesses),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    path: {
      value: cdktf.stringToHclTerraform(struct!.path),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    port: {
      value: cdktf.stringToHclTerraform(struct!.port),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    service: {
      value: cdktf.stringToHclTerraform(struct!.service),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    timeout_ms: {
      value: cdktf.numberToHclTerraform(struct!.timeoutMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceDnsNamesCheckOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceDnsNamesCheck | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._command !== undefined) {
      hasAnyValues = true;
      internalValueResult.command = this._command;
    }
    if (this._headers !== undefined) {
      hasAnyValues = true;
      internalValueResult.headers = this._headers;
    }
    if (this._intervalMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.intervalMs = this._intervalMs;
    }
    if (this._kind !== undefined) {
      hasAnyValues = true;
      internalValueResult.kind = this._kind;
    }
    if (this._minFailures !== undefined) {
      hasAnyValues = true;
      internalValueResult.minFailures = this._minFailures;
    }
    if (this._minSuccesses !== undefined) {
      hasAnyValues = true;
      internalValueResult.minSuccesses = this._minSuccesses;
    }
    if (this._path !== undefined) {
      hasAnyValues = true;
      internalValueResult.path = this._path;
    }
    if (this._port !== undefined) {
      hasAnyValues = true;
      internalValueResult.port = this._port;
    }
    if (this._service !== undefined) {
      hasAnyValues = true;
      internalValueResult.service = this._service;
    }
    if (this._timeoutMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.timeoutMs = this._timeoutMs;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceDnsNamesCheck | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._command = undefined;
      this._headers = undefined;
      this._intervalMs = undefined;
      this._kind = undefined;
      this._minFailures = undefined;
      this._minSuccesses = undefined;
      this._path = undefined;
      this._port = undefined;
      this._service = undefined;
      this._timeoutMs = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._command = value.command;
      this._headers = value.headers;
      this._intervalMs = value.intervalMs;
      this._kind = value.kind;
      this._minFailures = value.minFailures;
      this._minSuccesses = value.minSuccesses;
      this._path = value.path;
      this._port = value.port;
      this._service = value.service;
      this._timeoutMs = value.timeoutMs;
    }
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

  // headers - computed: false, optional: true, required: false
  private _headers?: { [key: string]: string };
  public get headers() {
    return this.getStringMapAttribute('headers');
  }
  public set headers(value: { [key: string]: string }) {
    this._headers = value;
  }
  public resetHeaders() {
    this._headers = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get headersInput() {
    return this._headers;
  }

  // interval_ms - computed: true, optional: true, required: false
  private _intervalMs?: number;
  public get intervalMs() {
    return this.getNumberAttribute('interval_ms');
  }
  public set intervalMs(value: number) {
    this._intervalMs = value;
  }
  public resetIntervalMs() {
    this._intervalMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get intervalMsInput() {
    return this._intervalMs;
  }

  // kind - computed: false, optional: false, required: true
  private _kind?: string;
  public get kind() {
    return this.getStringAttribute('kind');
  }
  public set kind(value: string) {
    this._kind = value;
  }
  // Temporarily expose input value. Use with caution.
  public get kindInput() {
    return this._kind;
  }

  // min_failures - computed: false, optional: true, required: false
  private _minFailures?: number;
  public get minFailures() {
    return this.getNumberAttribute('min_failures');
  }
  public set minFailures(value: number) {
    this._minFailures = value;
  }
  public resetMinFailures() {
    this._minFailures = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get minFailuresInput() {
    return this._minFailures;
  }

  // min_successes - computed: false, optional: true, required: false
  private _minSuccesses?: number;
  public get minSuccesses() {
    return this.getNumberAttribute('min_successes');
  }
  public set minSuccesses(value: number) {
    this._minSuccesses = value;
  }
  public resetMinSuccesses() {
    this._minSuccesses = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get minSuccessesInput() {
    return this._minSuccesses;
  }

  // path - computed: true, optional: true, required: false
  private _path?: string;
  public get path() {
    return this.getStringAttribute('path');
  }
  public set path(value: string) {
    this._path = value;
  }
  public resetPath() {
    this._path = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get pathInput() {
    return this._path;
  }

  // port - computed: true, optional: true, required: false
  private _port?: string;
  public get port() {
    return this.getStringAttribute('port');
  }
  public set port(value: string) {
    this._port = value;
  }
  public resetPort() {
    this._port = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get portInput() {
    return this._port;
  }

  // service - computed: false, optional: true, required: false
  private _service?: string;
  public get service() {
    return this.getStringAttribute('service');
  }
  public set service(value: string) {
    this._service = value;
  }
  public resetService() {
    this._service = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get serviceInput() {
    return this._service;
  }

  // timeout_ms - computed: true, optional: true, required: false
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
}
export interface ServiceDnsNames {
  /**
  * Decides which instances have the name.
  */
  readonly check: ServiceDnsNamesCheck;
  /**
  * Instances are found as `SERVICE--NAME.service.consul`.
  */
  readonly name: string;
}

export function serviceDnsNamesToTerraform(struct?: ServiceDnsNames | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    check: serviceDnsNamesCheckToTerraform(struct!.check),
    name: cdktf.stringToTerraform(struct!.name),
  }
}


export function serviceDnsNamesToHclTerraform(struct?: ServiceDnsNames | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    check: {
      value: serviceDnsNamesCheckToHclTerraform(struct!.check),
      isBlock: true,
      type: "struct",
      storageClassType: "ServiceDnsNamesCheck",
    },
    name: {
      value: cdktf.stringToHclTerraform(struct!.name),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceDnsNamesOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): ServiceDnsNames | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._check?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.check = this._check?.internalValue;
    }
    if (this._name !== undefined) {
      hasAnyValues = true;
      internalValueResult.name = this._name;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceDnsNames | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._check.internalValue = undefined;
      this._name = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._check.internalValue = value.check;
      this._name = value.name;
    }
  }

  // check - computed: false, optional: false, required: true
  private _check = new ServiceDnsNamesCheckOutputReference(this, "check");
  public get check() {
    return this._check;
  }
  public putCheck(value: ServiceDnsNamesCheck) {
    this._check.internalValue = value;
  }
  // Temporarily expose input value. Use with caution.
  public get checkInput() {
    return this._check.internalValue;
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
}

export class ServiceDnsNamesList extends cdktf.ComplexList {
  public internalValue? : ServiceDnsNames[] | cdktf.IResolvable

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
  public get(index: number): ServiceDnsNamesOutputReference {
    return new ServiceDnsNamesOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface ServiceErrorAlert {
  /**
  * `false` raises no problem. Default: true.
  */
  readonly enabled?: boolean | cdktf.IResolvable;
  /**
  * Fewer failed requests than this in five minutes are no problem.
  */
  readonly minErrors?: number;
  /**
  * The share of a service's requests that must fail, in percent.
  */
  readonly percent?: number;
}

export function serviceErrorAlertToTerraform(struct?: ServiceErrorAlert | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    enabled: cdktf.booleanToTerraform(struct!.enabled),
    min_errors: cdktf.numberToTerraform(struct!.minErrors),
    percent: cdktf.numberToTerraform(struct!.percent),
  }
}


export function serviceErrorAlertToHclTerraform(struct?: ServiceErrorAlert | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    enabled: {
      value: cdktf.booleanToHclTerraform(struct!.enabled),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    min_errors: {
      value: cdktf.numberToHclTerraform(struct!.minErrors),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    percent: {
      value: cdktf.numberToHclTerraform(struct!.percent),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceErrorAlertOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceErrorAlert | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._enabled !== undefined) {
      hasAnyValues = true;
      internalValueResult.enabled = this._enabled;
    }
    if (this._minErrors !== undefined) {
      hasAnyValues = true;
      internalValueResult.minErrors = this._minErrors;
    }
    if (this._percent !== undefined) {
      hasAnyValues = true;
      internalValueResult.percent = this._percent;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceErrorAlert | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._enabled = undefined;
      this._minErrors = undefined;
      this._percent = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._enabled = value.enabled;
      this._minErrors = value.minErrors;
      this._percent = value.percent;
    }
  }

  // enabled - computed: false, optional: true, required: false
  private _enabled?: boolean | cdktf.IResolvable;
  public get enabled() {
    return this.getBooleanAttribute('enabled');
  }
  public set enabled(value: boolean | cdktf.IResolvable) {
    this._enabled = value;
  }
  public resetEnabled() {
    this._enabled = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get enabledInput() {
    return this._enabled;
  }

  // min_errors - computed: true, optional: true, required: false
  private _minErrors?: number;
  public get minErrors() {
    return this.getNumberAttribute('min_errors');
  }
  public set minErrors(value: number) {
    this._minErrors = value;
  }
  public resetMinErrors() {
    this._minErrors = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get minErrorsInput() {
    return this._minErrors;
  }

  // percent - computed: true, optional: true, required: false
  private _percent?: number;
  public get percent() {
    return this.getNumberAttribute('percent');
  }
  public set percent(value: number) {
    this._percent = value;
  }
  public resetPercent() {
    this._percent = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get percentInput() {
    return this._percent;
  }
}
export interface ServiceFiles {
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

export function serviceFilesToTerraform(struct?: ServiceFiles | cdktf.IResolvable): any {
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


export function serviceFilesToHclTerraform(struct?: ServiceFiles | cdktf.IResolvable): any {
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

export class ServiceFilesOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): ServiceFiles | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServiceFiles | cdktf.IResolvable | undefined) {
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

export class ServiceFilesList extends cdktf.ComplexList {
  public internalValue? : ServiceFiles[] | cdktf.IResolvable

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
  public get(index: number): ServiceFilesOutputReference {
    return new ServiceFilesOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface ServiceHealth {
  /**
  * This command runs in the container, as a list of words, and must exit with 0.
  */
  readonly command?: string[];
  /**
  * How long a start may take. Until its first success, an instance is not replaced within this time.
  */
  readonly graceMs?: number;
  /**
  * This service of `grpc.health.v1.Health` must be serving; `""` is the server as a whole.
  */
  readonly grpc?: string;
  /**
  * With `http`: headers of the request, such as `Host` for a server that answers to its domain only. Whoever may see the service sees them.
  */
  readonly headers?: { [key: string]: string };
  /**
  * An HTTP GET of this path must answer 2xx or 3xx.
  */
  readonly http?: string;
  /**
  * Time from one check to the next.
  */
  readonly intervalMs?: number;
  /**
  * Failures in a row after which the instance is replaced at once, even together with all others. Default: `replace_after_ms` decides.
  */
  readonly maxFailures?: number;
  /**
  * Failures in a row after which the instance leaves DNS; if its port refuses connections, one is enough. Default: 3.
  */
  readonly minFailures?: number;
  /**
  * Successes in a row after which the instance is healthy (again). Default: 1.
  */
  readonly minSuccesses?: number;
  /**
  * Name of the port to check; needed by all but `command`.
  */
  readonly port?: string;
  /**
  * An instance that has failed for this long is replaced, but only when the successor of the one before it has started. Default: 120000.
  */
  readonly replaceAfterMs?: number;
  /**
  * The port must accept connections.
  */
  readonly tcp?: boolean | cdktf.IResolvable;
  /**
  * A check without an answer in this time has failed.
  */
  readonly timeoutMs?: number;
}

export function serviceHealthToTerraform(struct?: ServiceHealth | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    command: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.command),
    grace_ms: cdktf.numberToTerraform(struct!.graceMs),
    grpc: cdktf.stringToTerraform(struct!.grpc),
    headers: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.headers),
    http: cdktf.stringToTerraform(struct!.http),
    interval_ms: cdktf.numberToTerraform(struct!.intervalMs),
    max_failures: cdktf.numberToTerraform(struct!.maxFailures),
    min_failures: cdktf.numberToTerraform(struct!.minFailures),
    min_successes: cdktf.numberToTerraform(struct!.minSuccesses),
    port: cdktf.stringToTerraform(struct!.port),
    replace_after_ms: cdktf.numberToTerraform(struct!.replaceAfterMs),
    tcp: cdktf.booleanToTerraform(struct!.tcp),
    timeout_ms: cdktf.numberToTerraform(struct!.timeoutMs),
  }
}


export function serviceHealthToHclTerraform(struct?: ServiceHealth | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    command: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.command),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    grace_ms: {
      value: cdktf.numberToHclTerraform(struct!.graceMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    grpc: {
      value: cdktf.stringToHclTerraform(struct!.grpc),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    headers: {
      value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(struct!.headers),
      isBlock: false,
      type: "map",
      storageClassType: "stringMap",
    },
    http: {
      value: cdktf.stringToHclTerraform(struct!.http),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    interval_ms: {
      value: cdktf.numberToHclTerraform(struct!.intervalMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    max_failures: {
      value: cdktf.numberToHclTerraform(struct!.maxFailures),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    min_failures: {
      value: cdktf.numberToHclTerraform(struct!.minFailures),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    min_successes: {
      value: cdktf.numberToHclTerraform(struct!.minSuccesses),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    port: {
      value: cdktf.stringToHclTerraform(struct!.port),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    replace_after_ms: {
      value: cdktf.numberToHclTerraform(struct!.replaceAfterMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    tcp: {
      value: cdktf.booleanToHclTerraform(struct!.tcp),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    timeout_ms: {
      value: cdktf.numberToHclTerraform(struct!.timeoutMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceHealthOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceHealth | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._command !== undefined) {
      hasAnyValues = true;
      internalValueResult.command = this._command;
    }
    if (this._graceMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.graceMs = this._graceMs;
    }
    if (this._grpc !== undefined) {
      hasAnyValues = true;
      internalValueResult.grpc = this._grpc;
    }
    if (this._headers !== undefined) {
      hasAnyValues = true;
      internalValueResult.headers = this._headers;
    }
    if (this._http !== undefined) {
      hasAnyValues = true;
      internalValueResult.http = this._http;
    }
    if (this._intervalMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.intervalMs = this._intervalMs;
    }
    if (this._maxFailures !== undefined) {
      hasAnyValues = true;
      internalValueResult.maxFailures = this._maxFailures;
    }
    if (this._minFailures !== undefined) {
      hasAnyValues = true;
      internalValueResult.minFailures = this._minFailures;
    }
    if (this._minSuccesses !== undefined) {
      hasAnyValues = true;
      internalValueResult.minSuccesses = this._minSuccesses;
    }
    if (this._port !== undefined) {
      hasAnyValues = true;
      internalValueResult.port = this._port;
    }
    if (this._replaceAfterMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.replaceAfterMs = this._replaceAfterMs;
    }
    if (this._tcp !== undefined) {
      hasAnyValues = true;
      internalValueResult.tcp = this._tcp;
    }
    if (this._timeoutMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.timeoutMs = this._timeoutMs;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceHealth | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._command = undefined;
      this._graceMs = undefined;
      this._grpc = undefined;
      this._headers = undefined;
      this._http = undefined;
      this._intervalMs = undefined;
      this._maxFailures = undefined;
      this._minFailures = undefined;
      this._minSuccesses = undefined;
      this._port = undefined;
      this._replaceAfterMs = undefined;
      this._tcp = undefined;
      this._timeoutMs = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._command = value.command;
      this._graceMs = value.graceMs;
      this._grpc = value.grpc;
      this._headers = value.headers;
      this._http = value.http;
      this._intervalMs = value.intervalMs;
      this._maxFailures = value.maxFailures;
      this._minFailures = value.minFailures;
      this._minSuccesses = value.minSuccesses;
      this._port = value.port;
      this._replaceAfterMs = value.replaceAfterMs;
      this._tcp = value.tcp;
      this._timeoutMs = value.timeoutMs;
    }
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

  // grace_ms - computed: true, optional: true, required: false
  private _graceMs?: number;
  public get graceMs() {
    return this.getNumberAttribute('grace_ms');
  }
  public set graceMs(value: number) {
    this._graceMs = value;
  }
  public resetGraceMs() {
    this._graceMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get graceMsInput() {
    return this._graceMs;
  }

  // grpc - computed: false, optional: true, required: false
  private _grpc?: string;
  public get grpc() {
    return this.getStringAttribute('grpc');
  }
  public set grpc(value: string) {
    this._grpc = value;
  }
  public resetGrpc() {
    this._grpc = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get grpcInput() {
    return this._grpc;
  }

  // headers - computed: false, optional: true, required: false
  private _headers?: { [key: string]: string };
  public get headers() {
    return this.getStringMapAttribute('headers');
  }
  public set headers(value: { [key: string]: string }) {
    this._headers = value;
  }
  public resetHeaders() {
    this._headers = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get headersInput() {
    return this._headers;
  }

  // http - computed: false, optional: true, required: false
  private _http?: string;
  public get http() {
    return this.getStringAttribute('http');
  }
  public set http(value: string) {
    this._http = value;
  }
  public resetHttp() {
    this._http = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get httpInput() {
    return this._http;
  }

  // interval_ms - computed: true, optional: true, required: false
  private _intervalMs?: number;
  public get intervalMs() {
    return this.getNumberAttribute('interval_ms');
  }
  public set intervalMs(value: number) {
    this._intervalMs = value;
  }
  public resetIntervalMs() {
    this._intervalMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get intervalMsInput() {
    return this._intervalMs;
  }

  // max_failures - computed: false, optional: true, required: false
  private _maxFailures?: number;
  public get maxFailures() {
    return this.getNumberAttribute('max_failures');
  }
  public set maxFailures(value: number) {
    this._maxFailures = value;
  }
  public resetMaxFailures() {
    this._maxFailures = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get maxFailuresInput() {
    return this._maxFailures;
  }

  // min_failures - computed: false, optional: true, required: false
  private _minFailures?: number;
  public get minFailures() {
    return this.getNumberAttribute('min_failures');
  }
  public set minFailures(value: number) {
    this._minFailures = value;
  }
  public resetMinFailures() {
    this._minFailures = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get minFailuresInput() {
    return this._minFailures;
  }

  // min_successes - computed: false, optional: true, required: false
  private _minSuccesses?: number;
  public get minSuccesses() {
    return this.getNumberAttribute('min_successes');
  }
  public set minSuccesses(value: number) {
    this._minSuccesses = value;
  }
  public resetMinSuccesses() {
    this._minSuccesses = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get minSuccessesInput() {
    return this._minSuccesses;
  }

  // port - computed: false, optional: true, required: false
  private _port?: string;
  public get port() {
    return this.getStringAttribute('port');
  }
  public set port(value: string) {
    this._port = value;
  }
  public resetPort() {
    this._port = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get portInput() {
    return this._port;
  }

  // replace_after_ms - computed: false, optional: true, required: false
  private _replaceAfterMs?: number;
  public get replaceAfterMs() {
    return this.getNumberAttribute('replace_after_ms');
  }
  public set replaceAfterMs(value: number) {
    this._replaceAfterMs = value;
  }
  public resetReplaceAfterMs() {
    this._replaceAfterMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get replaceAfterMsInput() {
    return this._replaceAfterMs;
  }

  // tcp - computed: false, optional: true, required: false
  private _tcp?: boolean | cdktf.IResolvable;
  public get tcp() {
    return this.getBooleanAttribute('tcp');
  }
  public set tcp(value: boolean | cdktf.IResolvable) {
    this._tcp = value;
  }
  public resetTcp() {
    this._tcp = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get tcpInput() {
    return this._tcp;
  }

  // timeout_ms - computed: true, optional: true, required: false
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
}
export interface ServiceLoadCommand {
  /**
  * The program and its arguments. It runs in a ready instance's container, finds the path that is asked for in `COVEY_LOAD_PATH`, and prints the report in at most 512 bytes.
  */
  readonly command: string[];
  /**
  * A command that has not ended in this time has failed.
  */
  readonly timeoutMs?: number;
}

export function serviceLoadCommandToTerraform(struct?: ServiceLoadCommand | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    command: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.command),
    timeout_ms: cdktf.numberToTerraform(struct!.timeoutMs),
  }
}


export function serviceLoadCommandToHclTerraform(struct?: ServiceLoadCommand | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    command: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.command),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    timeout_ms: {
      value: cdktf.numberToHclTerraform(struct!.timeoutMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceLoadCommandOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceLoadCommand | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._command !== undefined) {
      hasAnyValues = true;
      internalValueResult.command = this._command;
    }
    if (this._timeoutMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.timeoutMs = this._timeoutMs;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceLoadCommand | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._command = undefined;
      this._timeoutMs = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._command = value.command;
      this._timeoutMs = value.timeoutMs;
    }
  }

  // command - computed: false, optional: false, required: true
  private _command?: string[];
  public get command() {
    return this.getListAttribute('command');
  }
  public set command(value: string[]) {
    this._command = value;
  }
  // Temporarily expose input value. Use with caution.
  public get commandInput() {
    return this._command;
  }

  // timeout_ms - computed: true, optional: true, required: false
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
}
export interface ServiceMayStop {
  /**
  * The program and its arguments. It runs in the member's container, and finds `update`, `drain`, `move` or `shrink` in `COVEY_STOP_REASON`.
  */
  readonly command: string[];
  /**
  * A command that has not ended in this time has failed.
  */
  readonly timeoutMs?: number;
}

export function serviceMayStopToTerraform(struct?: ServiceMayStop | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    command: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.command),
    timeout_ms: cdktf.numberToTerraform(struct!.timeoutMs),
  }
}


export function serviceMayStopToHclTerraform(struct?: ServiceMayStop | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    command: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.command),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    timeout_ms: {
      value: cdktf.numberToHclTerraform(struct!.timeoutMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceMayStopOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceMayStop | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._command !== undefined) {
      hasAnyValues = true;
      internalValueResult.command = this._command;
    }
    if (this._timeoutMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.timeoutMs = this._timeoutMs;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceMayStop | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._command = undefined;
      this._timeoutMs = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._command = value.command;
      this._timeoutMs = value.timeoutMs;
    }
  }

  // command - computed: false, optional: false, required: true
  private _command?: string[];
  public get command() {
    return this.getListAttribute('command');
  }
  public set command(value: string[]) {
    this._command = value;
  }
  // Temporarily expose input value. Use with caution.
  public get commandInput() {
    return this._command;
  }

  // timeout_ms - computed: true, optional: true, required: false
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
}
export interface ServicePorts {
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

export function servicePortsToTerraform(struct?: ServicePorts | cdktf.IResolvable): any {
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


export function servicePortsToHclTerraform(struct?: ServicePorts | cdktf.IResolvable): any {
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

export class ServicePortsOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): ServicePorts | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServicePorts | cdktf.IResolvable | undefined) {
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

export class ServicePortsList extends cdktf.ComplexList {
  public internalValue? : ServicePorts[] | cdktf.IResolvable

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
  public get(index: number): ServicePortsOutputReference {
    return new ServicePortsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface ServiceProblemsCheck {
  /**
  * This command runs in the container, as a list of words, and must exit with 0.
  */
  readonly command?: string[];
  /**
  * With `http`: headers of the request, such as `Host` for a server that answers to its domain only. Whoever may see the service sees them.
  */
  readonly headers?: { [key: string]: string };
  /**
  * Time from one check to the next.
  */
  readonly intervalMs?: number;
  /**
  * How the instance is asked.
  */
  readonly kind: string;
  /**
  * Failures in a row after which the instance leaves DNS; if its port refuses connections, one is enough. Default: 3.
  */
  readonly minFailures?: number;
  /**
  * Successes in a row after which the instance is healthy (again). Default: 1.
  */
  readonly minSuccesses?: number;
  /**
  * An HTTP GET of this path must answer 2xx or 3xx.
  */
  readonly path?: string;
  /**
  * Name of the port to check; needed by all but `command`.
  */
  readonly port?: string;
  /**
  * This service of `grpc.health.v1.Health` must be serving; `""` is the server as a whole.
  */
  readonly service?: string;
  /**
  * A check without an answer in this time has failed.
  */
  readonly timeoutMs?: number;
}

export function serviceProblemsCheckToTerraform(struct?: ServiceProblemsCheck | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    command: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.command),
    headers: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.headers),
    interval_ms: cdktf.numberToTerraform(struct!.intervalMs),
    kind: cdktf.stringToTerraform(struct!.kind),
    min_failures: cdktf.numberToTerraform(struct!.minFailures),
    min_successes: cdktf.numberToTerraform(struct!.minSuccesses),
    path: cdktf.stringToTerraform(struct!.path),
    port: cdktf.stringToTerraform(struct!.port),
    service: cdktf.stringToTerraform(struct!.service),
    timeout_ms: cdktf.numberToTerraform(struct!.timeoutMs),
  }
}


export function serviceProblemsCheckToHclTerraform(struct?: ServiceProblemsCheck | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    command: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.command),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    headers: {
      value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(struct!.headers),
      isBlock: false,
      type: "map",
      storageClassType: "stringMap",
    },
    interval_ms: {
      value: cdktf.numberToHclTerraform(struct!.intervalMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    kind: {
      value: cdktf.stringToHclTerraform(struct!.kind),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    min_failures: {
      value: cdktf.numberToHclTerraform(struct!.minFailures),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    min_successes: {
      value: cdktf.numberToHclTerraform(struct!.minSuccesses),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    path: {
      value: cdktf.stringToHclTerraform(struct!.path),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    port: {
      value: cdktf.stringToHclTerraform(struct!.port),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    service: {
      value: cdktf.stringToHclTerraform(struct!.service),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    timeout_ms: {
      value: cdktf.numberToHclTerraform(struct!.timeoutMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceProblemsCheckOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceProblemsCheck | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._command !== undefined) {
      hasAnyValues = true;
      internalValueResult.command = this._command;
    }
    if (this._headers !== undefined) {
      hasAnyValues = true;
      internalValueResult.headers = this._headers;
    }
    if (this._intervalMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.intervalMs = this._intervalMs;
    }
    if (this._kind !== undefined) {
      hasAnyValues = true;
      internalValueResult.kind = this._kind;
    }
    if (this._minFailures !== undefined) {
      hasAnyValues = true;
      internalValueResult.minFailures = this._minFailures;
    }
    if (this._minSuccesses !== undefined) {
      hasAnyValues = true;
      internalValueResult.minSuccesses = this._minSuccesses;
    }
    if (this._path !== undefined) {
      hasAnyValues = true;
      internalValueResult.path = this._path;
    }
    if (this._port !== undefined) {
      hasAnyValues = true;
      internalValueResult.port = this._port;
    }
    if (this._service !== undefined) {
      hasAnyValues = true;
      internalValueResult.service = this._service;
    }
    if (this._timeoutMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.timeoutMs = this._timeoutMs;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceProblemsCheck | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._command = undefined;
      this._headers = undefined;
      this._intervalMs = undefined;
      this._kind = undefined;
      this._minFailures = undefined;
      this._minSuccesses = undefined;
      this._path = undefined;
      this._port = undefined;
      this._service = undefined;
      this._timeoutMs = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._command = value.command;
      this._headers = value.headers;
      this._intervalMs = value.intervalMs;
      this._kind = value.kind;
      this._minFailures = value.minFailures;
      this._minSuccesses = value.minSuccesses;
      this._path = value.path;
      this._port = value.port;
      this._service = value.service;
      this._timeoutMs = value.timeoutMs;
    }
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

  // headers - computed: false, optional: true, required: false
  private _headers?: { [key: string]: string };
  public get headers() {
    return this.getStringMapAttribute('headers');
  }
  public set headers(value: { [key: string]: string }) {
    this._headers = value;
  }
  public resetHeaders() {
    this._headers = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get headersInput() {
    return this._headers;
  }

  // interval_ms - computed: true, optional: true, required: false
  private _intervalMs?: number;
  public get intervalMs() {
    return this.getNumberAttribute('interval_ms');
  }
  public set intervalMs(value: number) {
    this._intervalMs = value;
  }
  public resetIntervalMs() {
    this._intervalMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get intervalMsInput() {
    return this._intervalMs;
  }

  // kind - computed: false, optional: false, required: true
  private _kind?: string;
  public get kind() {
    return this.getStringAttribute('kind');
  }
  public set kind(value: string) {
    this._kind = value;
  }
  // Temporarily expose input value. Use with caution.
  public get kindInput() {
    return this._kind;
  }

  // min_failures - computed: false, optional: true, required: false
  private _minFailures?: number;
  public get minFailures() {
    return this.getNumberAttribute('min_failures');
  }
  public set minFailures(value: number) {
    this._minFailures = value;
  }
  public resetMinFailures() {
    this._minFailures = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get minFailuresInput() {
    return this._minFailures;
  }

  // min_successes - computed: false, optional: true, required: false
  private _minSuccesses?: number;
  public get minSuccesses() {
    return this.getNumberAttribute('min_successes');
  }
  public set minSuccesses(value: number) {
    this._minSuccesses = value;
  }
  public resetMinSuccesses() {
    this._minSuccesses = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get minSuccessesInput() {
    return this._minSuccesses;
  }

  // path - computed: true, optional: true, required: false
  private _path?: string;
  public get path() {
    return this.getStringAttribute('path');
  }
  public set path(value: string) {
    this._path = value;
  }
  public resetPath() {
    this._path = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get pathInput() {
    return this._path;
  }

  // port - computed: true, optional: true, required: false
  private _port?: string;
  public get port() {
    return this.getStringAttribute('port');
  }
  public set port(value: string) {
    this._port = value;
  }
  public resetPort() {
    this._port = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get portInput() {
    return this._port;
  }

  // service - computed: false, optional: true, required: false
  private _service?: string;
  public get service() {
    return this.getStringAttribute('service');
  }
  public set service(value: string) {
    this._service = value;
  }
  public resetService() {
    this._service = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get serviceInput() {
    return this._service;
  }

  // timeout_ms - computed: true, optional: true, required: false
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
}
export interface ServiceProblems {
  /**
  * A check of the kind `command`. It runs at most every 5 s. The exit code 2 makes the problem an error, and any other but 0 a warning.
  */
  readonly check: ServiceProblemsCheck;
  /**
  * The `cause` of the standing problem.
  */
  readonly name: string;
}

export function serviceProblemsToTerraform(struct?: ServiceProblems | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    check: serviceProblemsCheckToTerraform(struct!.check),
    name: cdktf.stringToTerraform(struct!.name),
  }
}


export function serviceProblemsToHclTerraform(struct?: ServiceProblems | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    check: {
      value: serviceProblemsCheckToHclTerraform(struct!.check),
      isBlock: true,
      type: "struct",
      storageClassType: "ServiceProblemsCheck",
    },
    name: {
      value: cdktf.stringToHclTerraform(struct!.name),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceProblemsOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): ServiceProblems | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._check?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.check = this._check?.internalValue;
    }
    if (this._name !== undefined) {
      hasAnyValues = true;
      internalValueResult.name = this._name;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceProblems | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._check.internalValue = undefined;
      this._name = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._check.internalValue = value.check;
      this._name = value.name;
    }
  }

  // check - computed: false, optional: false, required: true
  private _check = new ServiceProblemsCheckOutputReference(this, "check");
  public get check() {
    return this._check;
  }
  public putCheck(value: ServiceProblemsCheck) {
    this._check.internalValue = value;
  }
  // Temporarily expose input value. Use with caution.
  public get checkInput() {
    return this._check.internalValue;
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
}

export class ServiceProblemsList extends cdktf.ComplexList {
  public internalValue? : ServiceProblems[] | cdktf.IResolvable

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
  public get(index: number): ServiceProblemsOutputReference {
    return new ServiceProblemsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface ServiceReadiness {
  /**
  * This command runs in the container, as a list of words, and must exit with 0.
  */
  readonly command?: string[];
  /**
  * This service of `grpc.health.v1.Health` must be serving; `""` is the server as a whole.
  */
  readonly grpc?: string;
  /**
  * With `http`: headers of the request, such as `Host` for a server that answers to its domain only. Whoever may see the service sees them.
  */
  readonly headers?: { [key: string]: string };
  /**
  * An HTTP GET of this path must answer 2xx or 3xx.
  */
  readonly http?: string;
  /**
  * Time from one check to the next.
  */
  readonly intervalMs?: number;
  /**
  * Failures in a row after which the instance leaves DNS; if its port refuses connections, one is enough. Default: 3.
  */
  readonly minFailures?: number;
  /**
  * Successes in a row after which the instance is healthy (again). Default: 1.
  */
  readonly minSuccesses?: number;
  /**
  * Name of the port to check; needed by all but `command`.
  */
  readonly port?: string;
  /**
  * The port must accept connections.
  */
  readonly tcp?: boolean | cdktf.IResolvable;
  /**
  * A check without an answer in this time has failed.
  */
  readonly timeoutMs?: number;
}

export function serviceReadinessToTerraform(struct?: ServiceReadiness | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    command: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.command),
    grpc: cdktf.stringToTerraform(struct!.grpc),
    headers: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.headers),
    http: cdktf.stringToTerraform(struct!.http),
    interval_ms: cdktf.numberToTerraform(struct!.intervalMs),
    min_failures: cdktf.numberToTerraform(struct!.minFailures),
    min_successes: cdktf.numberToTerraform(struct!.minSuccesses),
    port: cdktf.stringToTerraform(struct!.port),
    tcp: cdktf.booleanToTerraform(struct!.tcp),
    timeout_ms: cdktf.numberToTerraform(struct!.timeoutMs),
  }
}


export function serviceReadinessToHclTerraform(struct?: ServiceReadiness | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    command: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.command),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    grpc: {
      value: cdktf.stringToHclTerraform(struct!.grpc),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    headers: {
      value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(struct!.headers),
      isBlock: false,
      type: "map",
      storageClassType: "stringMap",
    },
    http: {
      value: cdktf.stringToHclTerraform(struct!.http),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    interval_ms: {
      value: cdktf.numberToHclTerraform(struct!.intervalMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    min_failures: {
      value: cdktf.numberToHclTerraform(struct!.minFailures),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    min_successes: {
      value: cdktf.numberToHclTerraform(struct!.minSuccesses),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    port: {
      value: cdktf.stringToHclTerraform(struct!.port),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    tcp: {
      value: cdktf.booleanToHclTerraform(struct!.tcp),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    timeout_ms: {
      value: cdktf.numberToHclTerraform(struct!.timeoutMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceReadinessOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceReadiness | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._command !== undefined) {
      hasAnyValues = true;
      internalValueResult.command = this._command;
    }
    if (this._grpc !== undefined) {
      hasAnyValues = true;
      internalValueResult.grpc = this._grpc;
    }
    if (this._headers !== undefined) {
      hasAnyValues = true;
      internalValueResult.headers = this._headers;
    }
    if (this._http !== undefined) {
      hasAnyValues = true;
      internalValueResult.http = this._http;
    }
    if (this._intervalMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.intervalMs = this._intervalMs;
    }
    if (this._minFailures !== undefined) {
      hasAnyValues = true;
      internalValueResult.minFailures = this._minFailures;
    }
    if (this._minSuccesses !== undefined) {
      hasAnyValues = true;
      internalValueResult.minSuccesses = this._minSuccesses;
    }
    if (this._port !== undefined) {
      hasAnyValues = true;
      internalValueResult.port = this._port;
    }
    if (this._tcp !== undefined) {
      hasAnyValues = true;
      internalValueResult.tcp = this._tcp;
    }
    if (this._timeoutMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.timeoutMs = this._timeoutMs;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceReadiness | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._command = undefined;
      this._grpc = undefined;
      this._headers = undefined;
      this._http = undefined;
      this._intervalMs = undefined;
      this._minFailures = undefined;
      this._minSuccesses = undefined;
      this._port = undefined;
      this._tcp = undefined;
      this._timeoutMs = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._command = value.command;
      this._grpc = value.grpc;
      this._headers = value.headers;
      this._http = value.http;
      this._intervalMs = value.intervalMs;
      this._minFailures = value.minFailures;
      this._minSuccesses = value.minSuccesses;
      this._port = value.port;
      this._tcp = value.tcp;
      this._timeoutMs = value.timeoutMs;
    }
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

  // grpc - computed: false, optional: true, required: false
  private _grpc?: string;
  public get grpc() {
    return this.getStringAttribute('grpc');
  }
  public set grpc(value: string) {
    this._grpc = value;
  }
  public resetGrpc() {
    this._grpc = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get grpcInput() {
    return this._grpc;
  }

  // headers - computed: false, optional: true, required: false
  private _headers?: { [key: string]: string };
  public get headers() {
    return this.getStringMapAttribute('headers');
  }
  public set headers(value: { [key: string]: string }) {
    this._headers = value;
  }
  public resetHeaders() {
    this._headers = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get headersInput() {
    return this._headers;
  }

  // http - computed: false, optional: true, required: false
  private _http?: string;
  public get http() {
    return this.getStringAttribute('http');
  }
  public set http(value: string) {
    this._http = value;
  }
  public resetHttp() {
    this._http = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get httpInput() {
    return this._http;
  }

  // interval_ms - computed: true, optional: true, required: false
  private _intervalMs?: number;
  public get intervalMs() {
    return this.getNumberAttribute('interval_ms');
  }
  public set intervalMs(value: number) {
    this._intervalMs = value;
  }
  public resetIntervalMs() {
    this._intervalMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get intervalMsInput() {
    return this._intervalMs;
  }

  // min_failures - computed: false, optional: true, required: false
  private _minFailures?: number;
  public get minFailures() {
    return this.getNumberAttribute('min_failures');
  }
  public set minFailures(value: number) {
    this._minFailures = value;
  }
  public resetMinFailures() {
    this._minFailures = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get minFailuresInput() {
    return this._minFailures;
  }

  // min_successes - computed: false, optional: true, required: false
  private _minSuccesses?: number;
  public get minSuccesses() {
    return this.getNumberAttribute('min_successes');
  }
  public set minSuccesses(value: number) {
    this._minSuccesses = value;
  }
  public resetMinSuccesses() {
    this._minSuccesses = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get minSuccessesInput() {
    return this._minSuccesses;
  }

  // port - computed: false, optional: true, required: false
  private _port?: string;
  public get port() {
    return this.getStringAttribute('port');
  }
  public set port(value: string) {
    this._port = value;
  }
  public resetPort() {
    this._port = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get portInput() {
    return this._port;
  }

  // tcp - computed: false, optional: true, required: false
  private _tcp?: boolean | cdktf.IResolvable;
  public get tcp() {
    return this.getBooleanAttribute('tcp');
  }
  public set tcp(value: boolean | cdktf.IResolvable) {
    this._tcp = value;
  }
  public resetTcp() {
    this._tcp = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get tcpInput() {
    return this._tcp;
  }

  // timeout_ms - computed: true, optional: true, required: false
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
}
export interface ServiceRegistryAuth {
  /**
  * The password, or a token.
  */
  readonly password: string;
  /**
  * The registry's user.
  */
  readonly username: string;
}

export function serviceRegistryAuthToTerraform(struct?: ServiceRegistryAuth | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    password: cdktf.stringToTerraform(struct!.password),
    username: cdktf.stringToTerraform(struct!.username),
  }
}


export function serviceRegistryAuthToHclTerraform(struct?: ServiceRegistryAuth | cdktf.IResolvable): any {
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

export class ServiceRegistryAuthOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceRegistryAuth | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServiceRegistryAuth | cdktf.IResolvable | undefined) {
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
export interface ServiceScaleOn {
  /**
  * The load that one instance carries. With `cpu` it is a part of the instance's `cpus`, such as 0.7.
  */
  readonly each?: number;
  /**
  * `requests`: a second, through all load balancers. `cpu`: the use of the instances' processors. `report`: a number that a service reports.
  */
  readonly kind: string;
  /**
  * With `report`: the path that the master reads by HTTP on that service's first port. If that service has a load command, the command runs instead, and finds the path in `COVEY_LOAD_PATH`.
  */
  readonly path?: string;
  /**
  * With `report`: the service that reports. The master asks one of its ready instances.
  */
  readonly service?: string;
}

export function serviceScaleOnToTerraform(struct?: ServiceScaleOn | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    each: cdktf.numberToTerraform(struct!.each),
    kind: cdktf.stringToTerraform(struct!.kind),
    path: cdktf.stringToTerraform(struct!.path),
    service: cdktf.stringToTerraform(struct!.service),
  }
}


export function serviceScaleOnToHclTerraform(struct?: ServiceScaleOn | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    each: {
      value: cdktf.numberToHclTerraform(struct!.each),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    kind: {
      value: cdktf.stringToHclTerraform(struct!.kind),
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
    service: {
      value: cdktf.stringToHclTerraform(struct!.service),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceScaleOnOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceScaleOn | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._each !== undefined) {
      hasAnyValues = true;
      internalValueResult.each = this._each;
    }
    if (this._kind !== undefined) {
      hasAnyValues = true;
      internalValueResult.kind = this._kind;
    }
    if (this._path !== undefined) {
      hasAnyValues = true;
      internalValueResult.path = this._path;
    }
    if (this._service !== undefined) {
      hasAnyValues = true;
      internalValueResult.service = this._service;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceScaleOn | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._each = undefined;
      this._kind = undefined;
      this._path = undefined;
      this._service = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._each = value.each;
      this._kind = value.kind;
      this._path = value.path;
      this._service = value.service;
    }
  }

  // each - computed: true, optional: true, required: false
  private _each?: number;
  public get each() {
    return this.getNumberAttribute('each');
  }
  public set each(value: number) {
    this._each = value;
  }
  public resetEach() {
    this._each = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get eachInput() {
    return this._each;
  }

  // kind - computed: false, optional: false, required: true
  private _kind?: string;
  public get kind() {
    return this.getStringAttribute('kind');
  }
  public set kind(value: string) {
    this._kind = value;
  }
  // Temporarily expose input value. Use with caution.
  public get kindInput() {
    return this._kind;
  }

  // path - computed: false, optional: true, required: false
  private _path?: string;
  public get path() {
    return this.getStringAttribute('path');
  }
  public set path(value: string) {
    this._path = value;
  }
  public resetPath() {
    this._path = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get pathInput() {
    return this._path;
  }

  // service - computed: false, optional: true, required: false
  private _service?: string;
  public get service() {
    return this.getStringAttribute('service');
  }
  public set service(value: string) {
    this._service = value;
  }
  public resetService() {
    this._service = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get serviceInput() {
    return this._service;
  }
}
export interface ServiceScale {
  /**
  * The service shrinks when the load has been lower for this long.
  */
  readonly downAfterMs?: number;
  /**
  * The most instances.
  */
  readonly max: number;
  /**
  * The fewest instances.
  */
  readonly min: number;
  /**
  * The load that the number follows. Without it, a service that yields wants `max` instances.
  */
  readonly on?: ServiceScaleOn;
}

export function serviceScaleToTerraform(struct?: ServiceScale | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    down_after_ms: cdktf.numberToTerraform(struct!.downAfterMs),
    max: cdktf.numberToTerraform(struct!.max),
    min: cdktf.numberToTerraform(struct!.min),
    on: serviceScaleOnToTerraform(struct!.on),
  }
}


export function serviceScaleToHclTerraform(struct?: ServiceScale | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    down_after_ms: {
      value: cdktf.numberToHclTerraform(struct!.downAfterMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    max: {
      value: cdktf.numberToHclTerraform(struct!.max),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    min: {
      value: cdktf.numberToHclTerraform(struct!.min),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    on: {
      value: serviceScaleOnToHclTerraform(struct!.on),
      isBlock: true,
      type: "struct",
      storageClassType: "ServiceScaleOn",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceScaleOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceScale | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._downAfterMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.downAfterMs = this._downAfterMs;
    }
    if (this._max !== undefined) {
      hasAnyValues = true;
      internalValueResult.max = this._max;
    }
    if (this._min !== undefined) {
      hasAnyValues = true;
      internalValueResult.min = this._min;
    }
    if (this._on?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.on = this._on?.internalValue;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceScale | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._downAfterMs = undefined;
      this._max = undefined;
      this._min = undefined;
      this._on.internalValue = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._downAfterMs = value.downAfterMs;
      this._max = value.max;
      this._min = value.min;
      this._on.internalValue = value.on;
    }
  }

  // down_after_ms - computed: true, optional: true, required: false
  private _downAfterMs?: number;
  public get downAfterMs() {
    return this.getNumberAttribute('down_after_ms');
  }
  public set downAfterMs(value: number) {
    this._downAfterMs = value;
  }
  public resetDownAfterMs() {
    this._downAfterMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get downAfterMsInput() {
    return this._downAfterMs;
  }

  // max - computed: false, optional: false, required: true
  private _max?: number;
  public get max() {
    return this.getNumberAttribute('max');
  }
  public set max(value: number) {
    this._max = value;
  }
  // Temporarily expose input value. Use with caution.
  public get maxInput() {
    return this._max;
  }

  // min - computed: false, optional: false, required: true
  private _min?: number;
  public get min() {
    return this.getNumberAttribute('min');
  }
  public set min(value: number) {
    this._min = value;
  }
  // Temporarily expose input value. Use with caution.
  public get minInput() {
    return this._min;
  }

  // on - computed: false, optional: true, required: false
  private _on = new ServiceScaleOnOutputReference(this, "on");
  public get on() {
    return this._on;
  }
  public putOn(value: ServiceScaleOn) {
    this._on.internalValue = value;
  }
  public resetOn() {
    this._on.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get onInput() {
    return this._on.internalValue;
  }
}
export interface ServiceSecretAccess {
  /**
  * Octal. Default: `444` if the files belong to root, which often starts a server of another user; otherwise `400`.
  */
  readonly mode?: string;
  /**
  * A user of the image, by name or number. Default: the container's user.
  */
  readonly owner?: string;
}

export function serviceSecretAccessToTerraform(struct?: ServiceSecretAccess | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    mode: cdktf.stringToTerraform(struct!.mode),
    owner: cdktf.stringToTerraform(struct!.owner),
  }
}


export function serviceSecretAccessToHclTerraform(struct?: ServiceSecretAccess | cdktf.IResolvable): any {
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

export class ServiceSecretAccessOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceSecretAccess | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServiceSecretAccess | cdktf.IResolvable | undefined) {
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
export interface ServiceServesDomains {
  /**
  * The authority's ACME directory. Default: Let's Encrypt.
  */
  readonly directory?: string;
  /**
  * The certificate, as PEM, that signs the certificate of a private authority's directory.
  */
  readonly directoryCa?: string;
  /**
  * Where the authority may write to.
  */
  readonly email?: string;
  /**
  * The cluster gets a certificate for each domain.
  */
  readonly https?: boolean | cdktf.IResolvable;
}

export function serviceServesDomainsToTerraform(struct?: ServiceServesDomains | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    directory: cdktf.stringToTerraform(struct!.directory),
    directory_ca: cdktf.stringToTerraform(struct!.directoryCa),
    email: cdktf.stringToTerraform(struct!.email),
    https: cdktf.booleanToTerraform(struct!.https),
  }
}


export function serviceServesDomainsToHclTerraform(struct?: ServiceServesDomains | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    directory: {
      value: cdktf.stringToHclTerraform(struct!.directory),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    directory_ca: {
      value: cdktf.stringToHclTerraform(struct!.directoryCa),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    email: {
      value: cdktf.stringToHclTerraform(struct!.email),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    https: {
      value: cdktf.booleanToHclTerraform(struct!.https),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceServesDomainsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceServesDomains | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._directory !== undefined) {
      hasAnyValues = true;
      internalValueResult.directory = this._directory;
    }
    if (this._directoryCa !== undefined) {
      hasAnyValues = true;
      internalValueResult.directoryCa = this._directoryCa;
    }
    if (this._email !== undefined) {
      hasAnyValues = true;
      internalValueResult.email = this._email;
    }
    if (this._https !== undefined) {
      hasAnyValues = true;
      internalValueResult.https = this._https;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceServesDomains | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._directory = undefined;
      this._directoryCa = undefined;
      this._email = undefined;
      this._https = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._directory = value.directory;
      this._directoryCa = value.directoryCa;
      this._email = value.email;
      this._https = value.https;
    }
  }

  // directory - computed: false, optional: true, required: false
  private _directory?: string;
  public get directory() {
    return this.getStringAttribute('directory');
  }
  public set directory(value: string) {
    this._directory = value;
  }
  public resetDirectory() {
    this._directory = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get directoryInput() {
    return this._directory;
  }

  // directory_ca - computed: false, optional: true, required: false
  private _directoryCa?: string;
  public get directoryCa() {
    return this.getStringAttribute('directory_ca');
  }
  public set directoryCa(value: string) {
    this._directoryCa = value;
  }
  public resetDirectoryCa() {
    this._directoryCa = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get directoryCaInput() {
    return this._directoryCa;
  }

  // email - computed: false, optional: true, required: false
  private _email?: string;
  public get email() {
    return this.getStringAttribute('email');
  }
  public set email(value: string) {
    this._email = value;
  }
  public resetEmail() {
    this._email = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get emailInput() {
    return this._email;
  }

  // https - computed: true, optional: true, required: false
  private _https?: boolean | cdktf.IResolvable;
  public get https() {
    return this.getBooleanAttribute('https');
  }
  public set https(value: boolean | cdktf.IResolvable) {
    this._https = value;
  }
  public resetHttps() {
    this._https = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get httpsInput() {
    return this._https;
  }
}
export interface ServiceSystem {
  /**
  * The name that its data contains. The plan refuses to change it.
  */
  readonly createdAs?: string;
  /**
  * The service keeps data of the system.
  */
  readonly hasData?: boolean | cdktf.IResolvable;
  /**
  * Its kind in messages, such as `HDFS`.
  */
  readonly kind: string;
  /**
  * Its name, with which the service's begins.
  */
  readonly name: string;
  /**
  * Its former name.
  */
  readonly renamedFrom?: string;
}

export function serviceSystemToTerraform(struct?: ServiceSystem | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    created_as: cdktf.stringToTerraform(struct!.createdAs),
    has_data: cdktf.booleanToTerraform(struct!.hasData),
    kind: cdktf.stringToTerraform(struct!.kind),
    name: cdktf.stringToTerraform(struct!.name),
    renamed_from: cdktf.stringToTerraform(struct!.renamedFrom),
  }
}


export function serviceSystemToHclTerraform(struct?: ServiceSystem | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    created_as: {
      value: cdktf.stringToHclTerraform(struct!.createdAs),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    has_data: {
      value: cdktf.booleanToHclTerraform(struct!.hasData),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    kind: {
      value: cdktf.stringToHclTerraform(struct!.kind),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    name: {
      value: cdktf.stringToHclTerraform(struct!.name),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    renamed_from: {
      value: cdktf.stringToHclTerraform(struct!.renamedFrom),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceSystemOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceSystem | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._createdAs !== undefined) {
      hasAnyValues = true;
      internalValueResult.createdAs = this._createdAs;
    }
    if (this._hasData !== undefined) {
      hasAnyValues = true;
      internalValueResult.hasData = this._hasData;
    }
    if (this._kind !== undefined) {
      hasAnyValues = true;
      internalValueResult.kind = this._kind;
    }
    if (this._name !== undefined) {
      hasAnyValues = true;
      internalValueResult.name = this._name;
    }
    if (this._renamedFrom !== undefined) {
      hasAnyValues = true;
      internalValueResult.renamedFrom = this._renamedFrom;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceSystem | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._createdAs = undefined;
      this._hasData = undefined;
      this._kind = undefined;
      this._name = undefined;
      this._renamedFrom = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._createdAs = value.createdAs;
      this._hasData = value.hasData;
      this._kind = value.kind;
      this._name = value.name;
      this._renamedFrom = value.renamedFrom;
    }
  }

  // created_as - computed: false, optional: true, required: false
  private _createdAs?: string;
  public get createdAs() {
    return this.getStringAttribute('created_as');
  }
  public set createdAs(value: string) {
    this._createdAs = value;
  }
  public resetCreatedAs() {
    this._createdAs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get createdAsInput() {
    return this._createdAs;
  }

  // has_data - computed: false, optional: true, required: false
  private _hasData?: boolean | cdktf.IResolvable;
  public get hasData() {
    return this.getBooleanAttribute('has_data');
  }
  public set hasData(value: boolean | cdktf.IResolvable) {
    this._hasData = value;
  }
  public resetHasData() {
    this._hasData = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get hasDataInput() {
    return this._hasData;
  }

  // kind - computed: false, optional: false, required: true
  private _kind?: string;
  public get kind() {
    return this.getStringAttribute('kind');
  }
  public set kind(value: string) {
    this._kind = value;
  }
  // Temporarily expose input value. Use with caution.
  public get kindInput() {
    return this._kind;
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

  // renamed_from - computed: false, optional: true, required: false
  private _renamedFrom?: string;
  public get renamedFrom() {
    return this.getStringAttribute('renamed_from');
  }
  public set renamedFrom(value: string) {
    this._renamedFrom = value;
  }
  public resetRenamedFrom() {
    this._renamedFrom = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get renamedFromInput() {
    return this._renamedFrom;
  }
}
export interface ServiceTimeouts {
  /**
  * How long create may take, such as "90s" or "5m". Default "6m".
  */
  readonly create?: string;
  /**
  * How long delete may take, such as "90s" or "5m". Default "5m".
  */
  readonly delete?: string;
  /**
  * How long update may take, such as "90s" or "5m". Default "6m".
  */
  readonly update?: string;
}

export function serviceTimeoutsToTerraform(struct?: ServiceTimeouts | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    create: cdktf.stringToTerraform(struct!.create),
    delete: cdktf.stringToTerraform(struct!.delete),
    update: cdktf.stringToTerraform(struct!.update),
  }
}


export function serviceTimeoutsToHclTerraform(struct?: ServiceTimeouts | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    create: {
      value: cdktf.stringToHclTerraform(struct!.create),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    delete: {
      value: cdktf.stringToHclTerraform(struct!.delete),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    update: {
      value: cdktf.stringToHclTerraform(struct!.update),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceTimeoutsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceTimeouts | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._create !== undefined) {
      hasAnyValues = true;
      internalValueResult.create = this._create;
    }
    if (this._delete !== undefined) {
      hasAnyValues = true;
      internalValueResult.delete = this._delete;
    }
    if (this._update !== undefined) {
      hasAnyValues = true;
      internalValueResult.update = this._update;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceTimeouts | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._create = undefined;
      this._delete = undefined;
      this._update = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._create = value.create;
      this._delete = value.delete;
      this._update = value.update;
    }
  }

  // create - computed: false, optional: true, required: false
  private _create?: string;
  public get create() {
    return this.getStringAttribute('create');
  }
  public set create(value: string) {
    this._create = value;
  }
  public resetCreate() {
    this._create = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get createInput() {
    return this._create;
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

  // update - computed: false, optional: true, required: false
  private _update?: string;
  public get update() {
    return this.getStringAttribute('update');
  }
  public set update(value: string) {
    this._update = value;
  }
  public resetUpdate() {
    this._update = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get updateInput() {
    return this._update;
  }
}
export interface ServiceUpdate {
  /**
  * How many instances are replaced at a time. Default: a quarter of them, at least one.
  */
  readonly atOnce?: number;
  /**
  * How many instances of a new version run first, beside all old ones. They get their share of the traffic. Set it to `instances` for a blue-green update.
  */
  readonly canary?: number;
  /**
  * How long a new instance must be ready before an old one ends for it. Default: 0, and 3000 without a check.
  */
  readonly pauseMs?: number;
  /**
  * `manual`: the update waits for `covey promote`. Default: `auto`.
  */
  readonly promote?: string;
  /**
  * How long the canary must be ready, without failures and with no more errors than the old version, before it is promoted. Default: 60000.
  */
  readonly watchMs?: number;
}

export function serviceUpdateToTerraform(struct?: ServiceUpdate | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    at_once: cdktf.numberToTerraform(struct!.atOnce),
    canary: cdktf.numberToTerraform(struct!.canary),
    pause_ms: cdktf.numberToTerraform(struct!.pauseMs),
    promote: cdktf.stringToTerraform(struct!.promote),
    watch_ms: cdktf.numberToTerraform(struct!.watchMs),
  }
}


export function serviceUpdateToHclTerraform(struct?: ServiceUpdate | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    at_once: {
      value: cdktf.numberToHclTerraform(struct!.atOnce),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    canary: {
      value: cdktf.numberToHclTerraform(struct!.canary),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    pause_ms: {
      value: cdktf.numberToHclTerraform(struct!.pauseMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    promote: {
      value: cdktf.stringToHclTerraform(struct!.promote),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    watch_ms: {
      value: cdktf.numberToHclTerraform(struct!.watchMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class ServiceUpdateOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): ServiceUpdate | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._atOnce !== undefined) {
      hasAnyValues = true;
      internalValueResult.atOnce = this._atOnce;
    }
    if (this._canary !== undefined) {
      hasAnyValues = true;
      internalValueResult.canary = this._canary;
    }
    if (this._pauseMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.pauseMs = this._pauseMs;
    }
    if (this._promote !== undefined) {
      hasAnyValues = true;
      internalValueResult.promote = this._promote;
    }
    if (this._watchMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.watchMs = this._watchMs;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: ServiceUpdate | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._atOnce = undefined;
      this._canary = undefined;
      this._pauseMs = undefined;
      this._promote = undefined;
      this._watchMs = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._atOnce = value.atOnce;
      this._canary = value.canary;
      this._pauseMs = value.pauseMs;
      this._promote = value.promote;
      this._watchMs = value.watchMs;
    }
  }

  // at_once - computed: false, optional: true, required: false
  private _atOnce?: number;
  public get atOnce() {
    return this.getNumberAttribute('at_once');
  }
  public set atOnce(value: number) {
    this._atOnce = value;
  }
  public resetAtOnce() {
    this._atOnce = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get atOnceInput() {
    return this._atOnce;
  }

  // canary - computed: false, optional: true, required: false
  private _canary?: number;
  public get canary() {
    return this.getNumberAttribute('canary');
  }
  public set canary(value: number) {
    this._canary = value;
  }
  public resetCanary() {
    this._canary = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get canaryInput() {
    return this._canary;
  }

  // pause_ms - computed: false, optional: true, required: false
  private _pauseMs?: number;
  public get pauseMs() {
    return this.getNumberAttribute('pause_ms');
  }
  public set pauseMs(value: number) {
    this._pauseMs = value;
  }
  public resetPauseMs() {
    this._pauseMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get pauseMsInput() {
    return this._pauseMs;
  }

  // promote - computed: false, optional: true, required: false
  private _promote?: string;
  public get promote() {
    return this.getStringAttribute('promote');
  }
  public set promote(value: string) {
    this._promote = value;
  }
  public resetPromote() {
    this._promote = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get promoteInput() {
    return this._promote;
  }

  // watch_ms - computed: false, optional: true, required: false
  private _watchMs?: number;
  public get watchMs() {
    return this.getNumberAttribute('watch_ms');
  }
  public set watchMs(value: number) {
    this._watchMs = value;
  }
  public resetWatchMs() {
    this._watchMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get watchMsInput() {
    return this._watchMs;
  }
}
export interface ServiceVolumes {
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

export function serviceVolumesToTerraform(struct?: ServiceVolumes | cdktf.IResolvable): any {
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


export function serviceVolumesToHclTerraform(struct?: ServiceVolumes | cdktf.IResolvable): any {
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

export class ServiceVolumesOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): ServiceVolumes | cdktf.IResolvable | undefined {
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

  public set internalValue(value: ServiceVolumes | cdktf.IResolvable | undefined) {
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

export class ServiceVolumesList extends cdktf.ComplexList {
  public internalValue? : ServiceVolumes[] | cdktf.IResolvable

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
  public get(index: number): ServiceVolumesOutputReference {
    return new ServiceVolumesOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}

/**
* Represents a covey_service
*/
export class Service extends cdktf.TerraformResource {

  // =================
  // STATIC PROPERTIES
  // =================
  public static readonly tfResourceType = "covey_service";

  // ==============
  // STATIC Methods
  // ==============
  /**
  * Generates CDKTF code for importing a Service resource upon running "cdktf plan <stack-name>"
  * @param scope The scope in which to define this construct
  * @param importToId The construct id used in the generated config for the Service to import
  * @param importFromId The id of the existing Service that should be imported. Refer to the import section in the documentation of this resource for the id to use
  * @param provider? Optional instance of the provider where the Service to import is found
  */
  public static generateConfigForImport(scope: Construct, importToId: string, importFromId: string, provider?: cdktf.TerraformProvider): cdktf.ImportableResource {
        return new cdktf.ImportableResource(scope, importToId, { terraformResourceType: "covey_service", importId: importFromId, provider });
      }

  // ===========
  // INITIALIZER
  // ===========

  /**
  * Create a new covey_service Resource
  *
  * @param scope The scope in which to define this construct
  * @param id The scoped construct ID. Must be unique amongst siblings in the same scope
  * @param options ServiceConfig
  */
  public constructor(scope: Construct, id: string, config: ServiceConfig) {
    super(scope, id, {
      terraformResourceType: 'covey_service',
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
    this._artifacts.internalValue = config.artifacts;
    this._awaitPort = config.awaitPort;
    this._beforeStop.internalValue = config.beforeStop;
    this._beforeUpdate = config.beforeUpdate;
    this._certificate.internalValue = config.certificate;
    this._cloudMetadata = config.cloudMetadata;
    this._cluster = config.cluster;
    this._command = config.command;
    this._constraints.internalValue = config.constraints;
    this._consulToken = config.consulToken;
    this._container.internalValue = config.container;
    this._content.internalValue = config.content;
    this._cpus = config.cpus;
    this._dns.internalValue = config.dns;
    this._dnsNames.internalValue = config.dnsNames;
    this._dnsSecret = config.dnsSecret;
    this._domains = config.domains;
    this._env = config.env;
    this._errorAlert.internalValue = config.errorAlert;
    this._everywhere = config.everywhere;
    this._exclusive = config.exclusive;
    this._files.internalValue = config.files;
    this._formerImages = config.formerImages;
    this._gpus = config.gpus;
    this._health.internalValue = config.health;
    this._image = config.image;
    this._instances = config.instances;
    this._isolated = config.isolated;
    this._keepsFormer = config.keepsFormer;
    this._killGraceMs = config.killGraceMs;
    this._labels = config.labels;
    this._last = config.last;
    this._links = config.links;
    this._loadCommand.internalValue = config.loadCommand;
    this._mayChangeImage = config.mayChangeImage;
    this._mayStop.internalValue = config.mayStop;
    this._mayUpdate = config.mayUpdate;
    this._memoryLimitMib = config.memoryLimitMib;
    this._memoryMib = config.memoryMib;
    this._name = config.name;
    this._near = config.near;
    this._network = config.network;
    this._nodeEnv = config.nodeEnv;
    this._path = config.path;
    this._ports.internalValue = config.ports;
    this._problems.internalValue = config.problems;
    this._programDigest = config.programDigest;
    this._publicSharedPorts = config.publicSharedPorts;
    this._pull = config.pull;
    this._readiness.internalValue = config.readiness;
    this._rebalance = config.rebalance;
    this._redirectFrom = config.redirectFrom;
    this._registryAuth.internalValue = config.registryAuth;
    this._responseHeaders = config.responseHeaders;
    this._revision = config.revision;
    this._rollback = config.rollback;
    this._scale.internalValue = config.scale;
    this._scope = config.scope;
    this._scratch = config.scratch;
    this._secretAccess.internalValue = config.secretAccess;
    this._secretEnv = config.secretEnv;
    this._secrets = config.secrets;
    this._servesDomains.internalValue = config.servesDomains;
    this._sharedPorts = config.sharedPorts;
    this._sharedWith = config.sharedWith;
    this._stack = config.stack;
    this._survives = config.survives;
    this._system.internalValue = config.systemAttribute;
    this._tags = config.tags;
    this._timeouts.internalValue = config.timeouts;
    this._unavailablePage = config.unavailablePage;
    this._update.internalValue = config.update;
    this._users = config.users;
    this._volumes.internalValue = config.volumes;
    this._yields = config.yields;
  }

  // ==========
  // ATTRIBUTES
  // ==========

  // artifacts - computed: false, optional: true, required: false
  private _artifacts = new ServiceArtifactsList(this, "artifacts", false);
  public get artifacts() {
    return this._artifacts;
  }
  public putArtifacts(value: ServiceArtifacts[] | cdktf.IResolvable) {
    this._artifacts.internalValue = value;
  }
  public resetArtifacts() {
    this._artifacts.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get artifactsInput() {
    return this._artifacts.internalValue;
  }

  // await_port - computed: false, optional: true, required: false
  private _awaitPort?: boolean | cdktf.IResolvable;
  public get awaitPort() {
    return this.getBooleanAttribute('await_port');
  }
  public set awaitPort(value: boolean | cdktf.IResolvable) {
    this._awaitPort = value;
  }
  public resetAwaitPort() {
    this._awaitPort = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get awaitPortInput() {
    return this._awaitPort;
  }

  // before_stop - computed: false, optional: true, required: false
  private _beforeStop = new ServiceBeforeStopOutputReference(this, "before_stop");
  public get beforeStop() {
    return this._beforeStop;
  }
  public putBeforeStop(value: ServiceBeforeStop) {
    this._beforeStop.internalValue = value;
  }
  public resetBeforeStop() {
    this._beforeStop.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get beforeStopInput() {
    return this._beforeStop.internalValue;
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

  // certificate - computed: false, optional: true, required: false
  private _certificate = new ServiceCertificateOutputReference(this, "certificate");
  public get certificate() {
    return this._certificate;
  }
  public putCertificate(value: ServiceCertificate) {
    this._certificate.internalValue = value;
  }
  public resetCertificate() {
    this._certificate.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get certificateInput() {
    return this._certificate.internalValue;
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
  private _constraints = new ServiceConstraintsList(this, "constraints", false);
  public get constraints() {
    return this._constraints;
  }
  public putConstraints(value: ServiceConstraints[] | cdktf.IResolvable) {
    this._constraints.internalValue = value;
  }
  public resetConstraints() {
    this._constraints.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get constraintsInput() {
    return this._constraints.internalValue;
  }

  // consul_token - computed: false, optional: true, required: false
  private _consulToken?: boolean | cdktf.IResolvable;
  public get consulToken() {
    return this.getBooleanAttribute('consul_token');
  }
  public set consulToken(value: boolean | cdktf.IResolvable) {
    this._consulToken = value;
  }
  public resetConsulToken() {
    this._consulToken = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get consulTokenInput() {
    return this._consulToken;
  }

  // container - computed: false, optional: true, required: false
  private _container = new ServiceContainerOutputReference(this, "container");
  public get container() {
    return this._container;
  }
  public putContainer(value: ServiceContainer) {
    this._container.internalValue = value;
  }
  public resetContainer() {
    this._container.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get containerInput() {
    return this._container.internalValue;
  }

  // content - computed: false, optional: true, required: false
  private _content = new ServiceContentOutputReference(this, "content");
  public get content() {
    return this._content;
  }
  public putContent(value: ServiceContent) {
    this._content.internalValue = value;
  }
  public resetContent() {
    this._content.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get contentInput() {
    return this._content.internalValue;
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

  // dns - computed: false, optional: true, required: false
  private _dns = new ServiceDnsOutputReference(this, "dns");
  public get dns() {
    return this._dns;
  }
  public putDns(value: ServiceDns) {
    this._dns.internalValue = value;
  }
  public resetDns() {
    this._dns.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get dnsInput() {
    return this._dns.internalValue;
  }

  // dns_names - computed: false, optional: true, required: false
  private _dnsNames = new ServiceDnsNamesList(this, "dns_names", false);
  public get dnsNames() {
    return this._dnsNames;
  }
  public putDnsNames(value: ServiceDnsNames[] | cdktf.IResolvable) {
    this._dnsNames.internalValue = value;
  }
  public resetDnsNames() {
    this._dnsNames.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get dnsNamesInput() {
    return this._dnsNames.internalValue;
  }

  // dns_secret - computed: false, optional: true, required: false
  private _dnsSecret?: string;
  public get dnsSecret() {
    return this.getStringAttribute('dns_secret');
  }
  public set dnsSecret(value: string) {
    this._dnsSecret = value;
  }
  public resetDnsSecret() {
    this._dnsSecret = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get dnsSecretInput() {
    return this._dnsSecret;
  }

  // domains - computed: false, optional: true, required: false
  private _domains?: string[];
  public get domains() {
    return this.getListAttribute('domains');
  }
  public set domains(value: string[]) {
    this._domains = value;
  }
  public resetDomains() {
    this._domains = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get domainsInput() {
    return this._domains;
  }

  // effect - computed: true, optional: false, required: false
  public get effect() {
    return this.getStringAttribute('effect');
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

  // error_alert - computed: false, optional: true, required: false
  private _errorAlert = new ServiceErrorAlertOutputReference(this, "error_alert");
  public get errorAlert() {
    return this._errorAlert;
  }
  public putErrorAlert(value: ServiceErrorAlert) {
    this._errorAlert.internalValue = value;
  }
  public resetErrorAlert() {
    this._errorAlert.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get errorAlertInput() {
    return this._errorAlert.internalValue;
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

  // exclusive - computed: false, optional: true, required: false
  private _exclusive?: boolean | cdktf.IResolvable;
  public get exclusive() {
    return this.getBooleanAttribute('exclusive');
  }
  public set exclusive(value: boolean | cdktf.IResolvable) {
    this._exclusive = value;
  }
  public resetExclusive() {
    this._exclusive = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get exclusiveInput() {
    return this._exclusive;
  }

  // files - computed: false, optional: true, required: false
  private _files = new ServiceFilesList(this, "files", false);
  public get files() {
    return this._files;
  }
  public putFiles(value: ServiceFiles[] | cdktf.IResolvable) {
    this._files.internalValue = value;
  }
  public resetFiles() {
    this._files.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get filesInput() {
    return this._files.internalValue;
  }

  // former_images - computed: false, optional: true, required: false
  private _formerImages?: string[];
  public get formerImages() {
    return this.getListAttribute('former_images');
  }
  public set formerImages(value: string[]) {
    this._formerImages = value;
  }
  public resetFormerImages() {
    this._formerImages = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get formerImagesInput() {
    return this._formerImages;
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

  // health - computed: false, optional: true, required: false
  private _health = new ServiceHealthOutputReference(this, "health");
  public get health() {
    return this._health;
  }
  public putHealth(value: ServiceHealth) {
    this._health.internalValue = value;
  }
  public resetHealth() {
    this._health.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get healthInput() {
    return this._health.internalValue;
  }

  // healthy - computed: true, optional: false, required: false
  public get healthy() {
    return this.getNumberAttribute('healthy');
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

  // instances - computed: true, optional: true, required: false
  private _instances?: number;
  public get instances() {
    return this.getNumberAttribute('instances');
  }
  public set instances(value: number) {
    this._instances = value;
  }
  public resetInstances() {
    this._instances = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get instancesInput() {
    return this._instances;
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

  // keeps_former - computed: false, optional: true, required: false
  private _keepsFormer?: string[];
  public get keepsFormer() {
    return this.getListAttribute('keeps_former');
  }
  public set keepsFormer(value: string[]) {
    this._keepsFormer = value;
  }
  public resetKeepsFormer() {
    this._keepsFormer = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get keepsFormerInput() {
    return this._keepsFormer;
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

  // last - computed: false, optional: true, required: false
  private _last?: string;
  public get last() {
    return this.getStringAttribute('last');
  }
  public set last(value: string) {
    this._last = value;
  }
  public resetLast() {
    this._last = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get lastInput() {
    return this._last;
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

  // load_command - computed: false, optional: true, required: false
  private _loadCommand = new ServiceLoadCommandOutputReference(this, "load_command");
  public get loadCommand() {
    return this._loadCommand;
  }
  public putLoadCommand(value: ServiceLoadCommand) {
    this._loadCommand.internalValue = value;
  }
  public resetLoadCommand() {
    this._loadCommand.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get loadCommandInput() {
    return this._loadCommand.internalValue;
  }

  // may_change_image - computed: false, optional: true, required: false
  private _mayChangeImage?: string[];
  public get mayChangeImage() {
    return this.getListAttribute('may_change_image');
  }
  public set mayChangeImage(value: string[]) {
    this._mayChangeImage = value;
  }
  public resetMayChangeImage() {
    this._mayChangeImage = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get mayChangeImageInput() {
    return this._mayChangeImage;
  }

  // may_stop - computed: false, optional: true, required: false
  private _mayStop = new ServiceMayStopOutputReference(this, "may_stop");
  public get mayStop() {
    return this._mayStop;
  }
  public putMayStop(value: ServiceMayStop) {
    this._mayStop.internalValue = value;
  }
  public resetMayStop() {
    this._mayStop.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get mayStopInput() {
    return this._mayStop.internalValue;
  }

  // may_update - computed: false, optional: true, required: false
  private _mayUpdate?: string[];
  public get mayUpdate() {
    return this.getListAttribute('may_update');
  }
  public set mayUpdate(value: string[]) {
    this._mayUpdate = value;
  }
  public resetMayUpdate() {
    this._mayUpdate = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get mayUpdateInput() {
    return this._mayUpdate;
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

  // near - computed: false, optional: true, required: false
  private _near?: string;
  public get near() {
    return this.getStringAttribute('near');
  }
  public set near(value: string) {
    this._near = value;
  }
  public resetNear() {
    this._near = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get nearInput() {
    return this._near;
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

  // node_env - computed: false, optional: true, required: false
  private _nodeEnv?: { [key: string]: string };
  public get nodeEnv() {
    return this.getStringMapAttribute('node_env');
  }
  public set nodeEnv(value: { [key: string]: string }) {
    this._nodeEnv = value;
  }
  public resetNodeEnv() {
    this._nodeEnv = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get nodeEnvInput() {
    return this._nodeEnv;
  }

  // path - computed: false, optional: true, required: false
  private _path?: string;
  public get path() {
    return this.getStringAttribute('path');
  }
  public set path(value: string) {
    this._path = value;
  }
  public resetPath() {
    this._path = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get pathInput() {
    return this._path;
  }

  // ports - computed: false, optional: true, required: false
  private _ports = new ServicePortsList(this, "ports", false);
  public get ports() {
    return this._ports;
  }
  public putPorts(value: ServicePorts[] | cdktf.IResolvable) {
    this._ports.internalValue = value;
  }
  public resetPorts() {
    this._ports.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get portsInput() {
    return this._ports.internalValue;
  }

  // problems - computed: false, optional: true, required: false
  private _problems = new ServiceProblemsList(this, "problems", false);
  public get problems() {
    return this._problems;
  }
  public putProblems(value: ServiceProblems[] | cdktf.IResolvable) {
    this._problems.internalValue = value;
  }
  public resetProblems() {
    this._problems.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get problemsInput() {
    return this._problems.internalValue;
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

  // public_shared_ports - computed: false, optional: true, required: false
  private _publicSharedPorts?: number[];
  public get publicSharedPorts() {
    return this.getNumberListAttribute('public_shared_ports');
  }
  public set publicSharedPorts(value: number[]) {
    this._publicSharedPorts = value;
  }
  public resetPublicSharedPorts() {
    this._publicSharedPorts = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get publicSharedPortsInput() {
    return this._publicSharedPorts;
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

  // readiness - computed: false, optional: true, required: false
  private _readiness = new ServiceReadinessOutputReference(this, "readiness");
  public get readiness() {
    return this._readiness;
  }
  public putReadiness(value: ServiceReadiness) {
    this._readiness.internalValue = value;
  }
  public resetReadiness() {
    this._readiness.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get readinessInput() {
    return this._readiness.internalValue;
  }

  // rebalance - computed: false, optional: true, required: false
  private _rebalance?: boolean | cdktf.IResolvable;
  public get rebalance() {
    return this.getBooleanAttribute('rebalance');
  }
  public set rebalance(value: boolean | cdktf.IResolvable) {
    this._rebalance = value;
  }
  public resetRebalance() {
    this._rebalance = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get rebalanceInput() {
    return this._rebalance;
  }

  // redirect_from - computed: false, optional: true, required: false
  private _redirectFrom?: string[];
  public get redirectFrom() {
    return this.getListAttribute('redirect_from');
  }
  public set redirectFrom(value: string[]) {
    this._redirectFrom = value;
  }
  public resetRedirectFrom() {
    this._redirectFrom = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get redirectFromInput() {
    return this._redirectFrom;
  }

  // registry_auth - computed: false, optional: true, required: false
  private _registryAuth = new ServiceRegistryAuthOutputReference(this, "registry_auth");
  public get registryAuth() {
    return this._registryAuth;
  }
  public putRegistryAuth(value: ServiceRegistryAuth) {
    this._registryAuth.internalValue = value;
  }
  public resetRegistryAuth() {
    this._registryAuth.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get registryAuthInput() {
    return this._registryAuth.internalValue;
  }

  // response_headers - computed: false, optional: true, required: false
  private _responseHeaders?: { [key: string]: string };
  public get responseHeaders() {
    return this.getStringMapAttribute('response_headers');
  }
  public set responseHeaders(value: { [key: string]: string }) {
    this._responseHeaders = value;
  }
  public resetResponseHeaders() {
    this._responseHeaders = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get responseHeadersInput() {
    return this._responseHeaders;
  }

  // revision - computed: false, optional: true, required: false
  private _revision?: string;
  public get revision() {
    return this.getStringAttribute('revision');
  }
  public set revision(value: string) {
    this._revision = value;
  }
  public resetRevision() {
    this._revision = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get revisionInput() {
    return this._revision;
  }

  // rollback - computed: false, optional: true, required: false
  private _rollback?: boolean | cdktf.IResolvable;
  public get rollback() {
    return this.getBooleanAttribute('rollback');
  }
  public set rollback(value: boolean | cdktf.IResolvable) {
    this._rollback = value;
  }
  public resetRollback() {
    this._rollback = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get rollbackInput() {
    return this._rollback;
  }

  // scale - computed: false, optional: true, required: false
  private _scale = new ServiceScaleOutputReference(this, "scale");
  public get scale() {
    return this._scale;
  }
  public putScale(value: ServiceScale) {
    this._scale.internalValue = value;
  }
  public resetScale() {
    this._scale.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get scaleInput() {
    return this._scale.internalValue;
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

  // scratch - computed: false, optional: true, required: false
  private _scratch?: string[];
  public get scratch() {
    return this.getListAttribute('scratch');
  }
  public set scratch(value: string[]) {
    this._scratch = value;
  }
  public resetScratch() {
    this._scratch = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get scratchInput() {
    return this._scratch;
  }

  // secret_access - computed: false, optional: true, required: false
  private _secretAccess = new ServiceSecretAccessOutputReference(this, "secret_access");
  public get secretAccess() {
    return this._secretAccess;
  }
  public putSecretAccess(value: ServiceSecretAccess) {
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

  // serves_domains - computed: false, optional: true, required: false
  private _servesDomains = new ServiceServesDomainsOutputReference(this, "serves_domains");
  public get servesDomains() {
    return this._servesDomains;
  }
  public putServesDomains(value: ServiceServesDomains) {
    this._servesDomains.internalValue = value;
  }
  public resetServesDomains() {
    this._servesDomains.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get servesDomainsInput() {
    return this._servesDomains.internalValue;
  }

  // shared_ports - computed: false, optional: true, required: false
  private _sharedPorts?: number[];
  public get sharedPorts() {
    return this.getNumberListAttribute('shared_ports');
  }
  public set sharedPorts(value: number[]) {
    this._sharedPorts = value;
  }
  public resetSharedPorts() {
    this._sharedPorts = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get sharedPortsInput() {
    return this._sharedPorts;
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

  // system - computed: false, optional: true, required: false
  private _system = new ServiceSystemOutputReference(this, "system");
  public get systemAttribute() {
    return this._system;
  }
  public putSystemAttribute(value: ServiceSystem) {
    this._system.internalValue = value;
  }
  public resetSystemAttribute() {
    this._system.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get systemAttributeInput() {
    return this._system.internalValue;
  }

  // tags - computed: false, optional: true, required: false
  private _tags?: string[];
  public get tags() {
    return this.getListAttribute('tags');
  }
  public set tags(value: string[]) {
    this._tags = value;
  }
  public resetTags() {
    this._tags = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get tagsInput() {
    return this._tags;
  }

  // timeouts - computed: false, optional: true, required: false
  private _timeouts = new ServiceTimeoutsOutputReference(this, "timeouts");
  public get timeouts() {
    return this._timeouts;
  }
  public putTimeouts(value: ServiceTimeouts) {
    this._timeouts.internalValue = value;
  }
  public resetTimeouts() {
    this._timeouts.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get timeoutsInput() {
    return this._timeouts.internalValue;
  }

  // unavailable_page - computed: false, optional: true, required: false
  private _unavailablePage?: string;
  public get unavailablePage() {
    return this.getStringAttribute('unavailable_page');
  }
  public set unavailablePage(value: string) {
    this._unavailablePage = value;
  }
  public resetUnavailablePage() {
    this._unavailablePage = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get unavailablePageInput() {
    return this._unavailablePage;
  }

  // update - computed: false, optional: true, required: false
  private _update = new ServiceUpdateOutputReference(this, "update");
  public get update() {
    return this._update;
  }
  public putUpdate(value: ServiceUpdate) {
    this._update.internalValue = value;
  }
  public resetUpdate() {
    this._update.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get updateInput() {
    return this._update.internalValue;
  }

  // users - computed: false, optional: true, required: false
  private _users?: { [key: string]: string };
  public get users() {
    return this.getStringMapAttribute('users');
  }
  public set users(value: { [key: string]: string }) {
    this._users = value;
  }
  public resetUsers() {
    this._users = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get usersInput() {
    return this._users;
  }

  // version - computed: true, optional: false, required: false
  public get version() {
    return this.getStringAttribute('version');
  }

  // volumes - computed: false, optional: true, required: false
  private _volumes = new ServiceVolumesList(this, "volumes", false);
  public get volumes() {
    return this._volumes;
  }
  public putVolumes(value: ServiceVolumes[] | cdktf.IResolvable) {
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
      artifacts: cdktf.listMapper(serviceArtifactsToTerraform, false)(this._artifacts.internalValue),
      await_port: cdktf.booleanToTerraform(this._awaitPort),
      before_stop: serviceBeforeStopToTerraform(this._beforeStop.internalValue),
      before_update: cdktf.stringToTerraform(this._beforeUpdate),
      certificate: serviceCertificateToTerraform(this._certificate.internalValue),
      cloud_metadata: cdktf.booleanToTerraform(this._cloudMetadata),
      cluster: cdktf.stringToTerraform(this._cluster),
      command: cdktf.listMapper(cdktf.stringToTerraform, false)(this._command),
      constraints: cdktf.listMapper(serviceConstraintsToTerraform, false)(this._constraints.internalValue),
      consul_token: cdktf.booleanToTerraform(this._consulToken),
      container: serviceContainerToTerraform(this._container.internalValue),
      content: serviceContentToTerraform(this._content.internalValue),
      cpus: cdktf.numberToTerraform(this._cpus),
      dns: serviceDnsToTerraform(this._dns.internalValue),
      dns_names: cdktf.listMapper(serviceDnsNamesToTerraform, false)(this._dnsNames.internalValue),
      dns_secret: cdktf.stringToTerraform(this._dnsSecret),
      domains: cdktf.listMapper(cdktf.stringToTerraform, false)(this._domains),
      env: cdktf.hashMapper(cdktf.stringToTerraform)(this._env),
      error_alert: serviceErrorAlertToTerraform(this._errorAlert.internalValue),
      everywhere: cdktf.booleanToTerraform(this._everywhere),
      exclusive: cdktf.booleanToTerraform(this._exclusive),
      files: cdktf.listMapper(serviceFilesToTerraform, false)(this._files.internalValue),
      former_images: cdktf.listMapper(cdktf.stringToTerraform, false)(this._formerImages),
      gpus: cdktf.numberToTerraform(this._gpus),
      health: serviceHealthToTerraform(this._health.internalValue),
      image: cdktf.stringToTerraform(this._image),
      instances: cdktf.numberToTerraform(this._instances),
      isolated: cdktf.booleanToTerraform(this._isolated),
      keeps_former: cdktf.listMapper(cdktf.stringToTerraform, false)(this._keepsFormer),
      kill_grace_ms: cdktf.numberToTerraform(this._killGraceMs),
      labels: cdktf.hashMapper(cdktf.stringToTerraform)(this._labels),
      last: cdktf.stringToTerraform(this._last),
      links: cdktf.hashMapper(cdktf.stringToTerraform)(this._links),
      load_command: serviceLoadCommandToTerraform(this._loadCommand.internalValue),
      may_change_image: cdktf.listMapper(cdktf.stringToTerraform, false)(this._mayChangeImage),
      may_stop: serviceMayStopToTerraform(this._mayStop.internalValue),
      may_update: cdktf.listMapper(cdktf.stringToTerraform, false)(this._mayUpdate),
      memory_limit_mib: cdktf.numberToTerraform(this._memoryLimitMib),
      memory_mib: cdktf.numberToTerraform(this._memoryMib),
      name: cdktf.stringToTerraform(this._name),
      near: cdktf.stringToTerraform(this._near),
      network: cdktf.stringToTerraform(this._network),
      node_env: cdktf.hashMapper(cdktf.stringToTerraform)(this._nodeEnv),
      path: cdktf.stringToTerraform(this._path),
      ports: cdktf.listMapper(servicePortsToTerraform, false)(this._ports.internalValue),
      problems: cdktf.listMapper(serviceProblemsToTerraform, false)(this._problems.internalValue),
      program_digest: cdktf.stringToTerraform(this._programDigest),
      public_shared_ports: cdktf.listMapper(cdktf.numberToTerraform, false)(this._publicSharedPorts),
      pull: cdktf.stringToTerraform(this._pull),
      readiness: serviceReadinessToTerraform(this._readiness.internalValue),
      rebalance: cdktf.booleanToTerraform(this._rebalance),
      redirect_from: cdktf.listMapper(cdktf.stringToTerraform, false)(this._redirectFrom),
      registry_auth: serviceRegistryAuthToTerraform(this._registryAuth.internalValue),
      response_headers: cdktf.hashMapper(cdktf.stringToTerraform)(this._responseHeaders),
      revision: cdktf.stringToTerraform(this._revision),
      rollback: cdktf.booleanToTerraform(this._rollback),
      scale: serviceScaleToTerraform(this._scale.internalValue),
      scope: cdktf.stringToTerraform(this._scope),
      scratch: cdktf.listMapper(cdktf.stringToTerraform, false)(this._scratch),
      secret_access: serviceSecretAccessToTerraform(this._secretAccess.internalValue),
      secret_env: cdktf.listMapper(cdktf.stringToTerraform, false)(this._secretEnv),
      secrets: cdktf.hashMapper(cdktf.stringToTerraform)(this._secrets),
      serves_domains: serviceServesDomainsToTerraform(this._servesDomains.internalValue),
      shared_ports: cdktf.listMapper(cdktf.numberToTerraform, false)(this._sharedPorts),
      shared_with: cdktf.listMapper(cdktf.stringToTerraform, false)(this._sharedWith),
      stack: cdktf.stringToTerraform(this._stack),
      survives: cdktf.booleanToTerraform(this._survives),
      system: serviceSystemToTerraform(this._system.internalValue),
      tags: cdktf.listMapper(cdktf.stringToTerraform, false)(this._tags),
      timeouts: serviceTimeoutsToTerraform(this._timeouts.internalValue),
      unavailable_page: cdktf.stringToTerraform(this._unavailablePage),
      update: serviceUpdateToTerraform(this._update.internalValue),
      users: cdktf.hashMapper(cdktf.stringToTerraform)(this._users),
      volumes: cdktf.listMapper(serviceVolumesToTerraform, false)(this._volumes.internalValue),
      yields: cdktf.booleanToTerraform(this._yields),
    };
  }

  protected synthesizeHclAttributes(): { [name: string]: any } {
    const attrs = {
      artifacts: {
        value: cdktf.listMapperHcl(serviceArtifactsToHclTerraform, false)(this._artifacts.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "ServiceArtifactsList",
      },
      await_port: {
        value: cdktf.booleanToHclTerraform(this._awaitPort),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      before_stop: {
        value: serviceBeforeStopToHclTerraform(this._beforeStop.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceBeforeStop",
      },
      before_update: {
        value: cdktf.stringToHclTerraform(this._beforeUpdate),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      certificate: {
        value: serviceCertificateToHclTerraform(this._certificate.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceCertificate",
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
        value: cdktf.listMapperHcl(serviceConstraintsToHclTerraform, false)(this._constraints.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "ServiceConstraintsList",
      },
      consul_token: {
        value: cdktf.booleanToHclTerraform(this._consulToken),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      container: {
        value: serviceContainerToHclTerraform(this._container.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceContainer",
      },
      content: {
        value: serviceContentToHclTerraform(this._content.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceContent",
      },
      cpus: {
        value: cdktf.numberToHclTerraform(this._cpus),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      dns: {
        value: serviceDnsToHclTerraform(this._dns.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceDns",
      },
      dns_names: {
        value: cdktf.listMapperHcl(serviceDnsNamesToHclTerraform, false)(this._dnsNames.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "ServiceDnsNamesList",
      },
      dns_secret: {
        value: cdktf.stringToHclTerraform(this._dnsSecret),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      domains: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._domains),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      env: {
        value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(this._env),
        isBlock: false,
        type: "map",
        storageClassType: "stringMap",
      },
      error_alert: {
        value: serviceErrorAlertToHclTerraform(this._errorAlert.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceErrorAlert",
      },
      everywhere: {
        value: cdktf.booleanToHclTerraform(this._everywhere),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      exclusive: {
        value: cdktf.booleanToHclTerraform(this._exclusive),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      files: {
        value: cdktf.listMapperHcl(serviceFilesToHclTerraform, false)(this._files.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "ServiceFilesList",
      },
      former_images: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._formerImages),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      gpus: {
        value: cdktf.numberToHclTerraform(this._gpus),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      health: {
        value: serviceHealthToHclTerraform(this._health.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceHealth",
      },
      image: {
        value: cdktf.stringToHclTerraform(this._image),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      instances: {
        value: cdktf.numberToHclTerraform(this._instances),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      isolated: {
        value: cdktf.booleanToHclTerraform(this._isolated),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      keeps_former: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._keepsFormer),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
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
      last: {
        value: cdktf.stringToHclTerraform(this._last),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      links: {
        value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(this._links),
        isBlock: false,
        type: "map",
        storageClassType: "stringMap",
      },
      load_command: {
        value: serviceLoadCommandToHclTerraform(this._loadCommand.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceLoadCommand",
      },
      may_change_image: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._mayChangeImage),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      may_stop: {
        value: serviceMayStopToHclTerraform(this._mayStop.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceMayStop",
      },
      may_update: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._mayUpdate),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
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
      name: {
        value: cdktf.stringToHclTerraform(this._name),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      near: {
        value: cdktf.stringToHclTerraform(this._near),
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
      node_env: {
        value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(this._nodeEnv),
        isBlock: false,
        type: "map",
        storageClassType: "stringMap",
      },
      path: {
        value: cdktf.stringToHclTerraform(this._path),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      ports: {
        value: cdktf.listMapperHcl(servicePortsToHclTerraform, false)(this._ports.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "ServicePortsList",
      },
      problems: {
        value: cdktf.listMapperHcl(serviceProblemsToHclTerraform, false)(this._problems.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "ServiceProblemsList",
      },
      program_digest: {
        value: cdktf.stringToHclTerraform(this._programDigest),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      public_shared_ports: {
        value: cdktf.listMapperHcl(cdktf.numberToHclTerraform, false)(this._publicSharedPorts),
        isBlock: false,
        type: "list",
        storageClassType: "numberList",
      },
      pull: {
        value: cdktf.stringToHclTerraform(this._pull),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      readiness: {
        value: serviceReadinessToHclTerraform(this._readiness.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceReadiness",
      },
      rebalance: {
        value: cdktf.booleanToHclTerraform(this._rebalance),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      redirect_from: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._redirectFrom),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      registry_auth: {
        value: serviceRegistryAuthToHclTerraform(this._registryAuth.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceRegistryAuth",
      },
      response_headers: {
        value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(this._responseHeaders),
        isBlock: false,
        type: "map",
        storageClassType: "stringMap",
      },
      revision: {
        value: cdktf.stringToHclTerraform(this._revision),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      rollback: {
        value: cdktf.booleanToHclTerraform(this._rollback),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      scale: {
        value: serviceScaleToHclTerraform(this._scale.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceScale",
      },
      scope: {
        value: cdktf.stringToHclTerraform(this._scope),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      scratch: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._scratch),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      secret_access: {
        value: serviceSecretAccessToHclTerraform(this._secretAccess.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceSecretAccess",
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
      serves_domains: {
        value: serviceServesDomainsToHclTerraform(this._servesDomains.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceServesDomains",
      },
      shared_ports: {
        value: cdktf.listMapperHcl(cdktf.numberToHclTerraform, false)(this._sharedPorts),
        isBlock: false,
        type: "list",
        storageClassType: "numberList",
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
      survives: {
        value: cdktf.booleanToHclTerraform(this._survives),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      system: {
        value: serviceSystemToHclTerraform(this._system.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceSystem",
      },
      tags: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._tags),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      timeouts: {
        value: serviceTimeoutsToHclTerraform(this._timeouts.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceTimeouts",
      },
      unavailable_page: {
        value: cdktf.stringToHclTerraform(this._unavailablePage),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      update: {
        value: serviceUpdateToHclTerraform(this._update.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "ServiceUpdate",
      },
      users: {
        value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(this._users),
        isBlock: false,
        type: "map",
        storageClassType: "stringMap",
      },
      volumes: {
        value: cdktf.listMapperHcl(serviceVolumesToHclTerraform, false)(this._volumes.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "ServiceVolumesList",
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

// @ts-nocheck
// Generated from the provider's schema by scripts/generate-constructs.ts; `npm run generate` makes it anew.
// generated from terraform resource schema

import type { Construct } from '../../engine';
import * as cdktf from '../../engine';

// Configuration

export interface LoadBalancerConfig extends cdktf.TerraformMetaArguments {
  /**
  * Log all HTTP requests, with the clients' addresses. Default: only failed requests are logged.
  */
  readonly accessLog?: boolean | cdktf.IResolvable;
  /**
  * `"node"`: listen on the node's address. `"any"`: listen on all addresses of the node, also those of IPv6.
  */
  readonly address?: string;
  /**
  * HAProxy connects to every instance once a second, in addition to the health checks that decide what is in DNS.
  */
  readonly check?: boolean | cdktf.IResolvable;
  /**
  * Limit for a client that is silent during a request.
  */
  readonly clientTimeoutMs?: number;
  /**
  * The cluster's `access_key`.
  */
  readonly cluster: string;
  /**
  * Limit for connecting to an instance.
  */
  readonly connectTimeoutMs?: number;
  /**
  * Which nodes may run instances.
  */
  readonly constraints?: LoadBalancerConstraints[] | cdktf.IResolvable;
  /**
  * Processors of one instance. It runs as many threads, rounded up.
  */
  readonly cpus?: number;
  /**
  * For a load balancer: the cluster keeps the A and AAAA records of its domains on the nodes with a ready instance. Default: you keep the records.
  */
  readonly dns?: LoadBalancerDns;
  /**
  * With `dns`: the TSIG key in base64, the secret access key, or Cloudflare's API token.
  */
  readonly dnsSecret?: string;
  /**
  * How long open connections may last when the load balancer is removed. After a change of its settings they may last for four hours.
  */
  readonly drainMs?: number;
  /**
  * Raise the problem `requests-fail` for a service whose requests keep failing with status 500 or above. Default: on, unless `request_figures` is false.
  */
  readonly errorAlert?: LoadBalancerErrorAlert;
  /**
  * In place of `instances`: one instance on every node that meets the constraints. Default: true with `https` or `serves_domains`, unless `instances` is set.
  */
  readonly everywhere?: boolean | cdktf.IResolvable;
  /**
  * Serves the listener on port 443, or else the one on port 80, by HTTPS, and redirects HTTP to it. Needs `domains`, `certificates` or the load balancer's `serves_domains`.
  */
  readonly https?: LoadBalancerHttps;
  /**
  * Image with HAProxy 2.6 or later on Debian: Docker Hub's own, or a copy in a registry that the nodes can reach.
  */
  readonly image?: string;
  /**
  * Number of instances, each on a different node.
  */
  readonly instances?: number;
  /**
  * How long an open connection waits for its next request. Default: 10 s, or 905 s on a listener with `trust_proxy`.
  */
  readonly keepAliveTimeoutMs?: number;
  /**
  * Ports on which the load balancer accepts clients.
  */
  readonly listeners: LoadBalancerListeners[] | cdktf.IResolvable;
  /**
  * Maximum number of client connections at each port of an instance. Further ones wait.
  */
  readonly maxConnections?: number;
  /**
  * Limit for the URL and all headers of a request or an answer. The memory of a busy connection grows in proportion. Default: about 15,000.
  */
  readonly maxHeaderBytes?: number;
  /**
  * Maximum number of instances used per service of a listener or a rule. Consul returns at most 64 at once.
  */
  readonly maxServers?: number;
  /**
  * Memory limit of one instance, in MiB. 2000 connections take about 80 MiB.
  */
  readonly memoryMib?: number;
  /**
  * Name in the cluster and, followed by `.service.consul`, in DNS.
  */
  readonly name: string;
  /**
  * Send a GET, HEAD, OPTIONS, PUT, DELETE or TRACE that got no answer to another instance. A request that crashes one instance then crashes a second one. Default: true.
  */
  readonly repeatRequests?: boolean | cdktf.IResolvable;
  /**
  * Count each service's HTTP requests, errors and response times, for `covey top`, the console and Prometheus. Default: true.
  */
  readonly requestFigures?: boolean | cdktf.IResolvable;
  /**
  * How many other instances are tried after a failed connection or a missing answer. Default: 1, or 3 for `tcp` and without `repeat_requests`.
  */
  readonly retries?: number;
  /**
  * Limit for an instance that is silent before or during its answer. An instance that stops has as long to finish its open requests.
  */
  readonly serverTimeoutMs?: number;
  /**
  * Serve the `domains` of all services in the cluster, on the two ports of `https`, or without it on the first HTTP listener. With `https`, each gets a certificate, and you accept the authority's terms of service. Needs HAProxy 3.0.
  */
  readonly servesDomains?: boolean | cdktf.IResolvable;
  /**
  * The scopes or stacks of other owners that may name it, as in a link or a mount. `pr-*` stands for all that begin so. Default: none.
  */
  readonly sharedWith?: string[];
  /**
  * HAProxy's own statistics page. Default: none.
  */
  readonly stats?: LoadBalancerStats;
  /**
  * Limit for silence in an event stream, a gRPC call, a WebSocket or a TCP session. Default: one hour.
  */
  readonly streamTimeoutMs?: number;
  /**
  * `false` excuses it from the promise that the cluster survives the death of any one server. Default: true.
  */
  readonly survives?: boolean | cdktf.IResolvable;
  /**
  * How long the operations wait before they fail.
  */
  readonly timeouts?: LoadBalancerTimeouts;
}
export interface LoadBalancerConstraints {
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

export function loadBalancerConstraintsToTerraform(struct?: LoadBalancerConstraints | cdktf.IResolvable): any {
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


export function loadBalancerConstraintsToHclTerraform(struct?: LoadBalancerConstraints | cdktf.IResolvable): any {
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

export class LoadBalancerConstraintsOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): LoadBalancerConstraints | cdktf.IResolvable | undefined {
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

  public set internalValue(value: LoadBalancerConstraints | cdktf.IResolvable | undefined) {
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

export class LoadBalancerConstraintsList extends cdktf.ComplexList {
  public internalValue? : LoadBalancerConstraints[] | cdktf.IResolvable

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
  public get(index: number): LoadBalancerConstraintsOutputReference {
    return new LoadBalancerConstraintsOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface LoadBalancerDns {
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

export function loadBalancerDnsToTerraform(struct?: LoadBalancerDns | cdktf.IResolvable): any {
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


export function loadBalancerDnsToHclTerraform(struct?: LoadBalancerDns | cdktf.IResolvable): any {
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

export class LoadBalancerDnsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): LoadBalancerDns | cdktf.IResolvable | undefined {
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

  public set internalValue(value: LoadBalancerDns | cdktf.IResolvable | undefined) {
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
export interface LoadBalancerErrorAlert {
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

export function loadBalancerErrorAlertToTerraform(struct?: LoadBalancerErrorAlert | cdktf.IResolvable): any {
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


export function loadBalancerErrorAlertToHclTerraform(struct?: LoadBalancerErrorAlert | cdktf.IResolvable): any {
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

export class LoadBalancerErrorAlertOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): LoadBalancerErrorAlert | cdktf.IResolvable | undefined {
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

  public set internalValue(value: LoadBalancerErrorAlert | cdktf.IResolvable | undefined) {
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
export interface LoadBalancerHttpsCertificates {
  /**
  * The certificate and its chain, as PEM.
  */
  readonly certificate: string;
  /**
  * Its private key, as PEM without a passphrase.
  */
  readonly key: string;
}

export function loadBalancerHttpsCertificatesToTerraform(struct?: LoadBalancerHttpsCertificates | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    certificate: cdktf.stringToTerraform(struct!.certificate),
    key: cdktf.stringToTerraform(struct!.key),
  }
}


export function loadBalancerHttpsCertificatesToHclTerraform(struct?: LoadBalancerHttpsCertificates | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    certificate: {
      value: cdktf.stringToHclTerraform(struct!.certificate),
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
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class LoadBalancerHttpsCertificatesOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): LoadBalancerHttpsCertificates | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._certificate !== undefined) {
      hasAnyValues = true;
      internalValueResult.certificate = this._certificate;
    }
    if (this._key !== undefined) {
      hasAnyValues = true;
      internalValueResult.key = this._key;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: LoadBalancerHttpsCertificates | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._certificate = undefined;
      this._key = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._certificate = value.certificate;
      this._key = value.key;
    }
  }

  // certificate - computed: false, optional: false, required: true
  private _certificate?: string;
  public get certificate() {
    return this.getStringAttribute('certificate');
  }
  public set certificate(value: string) {
    this._certificate = value;
  }
  // Temporarily expose input value. Use with caution.
  public get certificateInput() {
    return this._certificate;
  }

  // key - computed: false, optional: false, required: true
  private _key?: string;
  public get key() {
    return this.getStringAttribute('key');
  }
  public set key(value: string) {
    this._key = value;
  }
  // Temporarily expose input value. Use with caution.
  public get keyInput() {
    return this._key;
  }
}

export class LoadBalancerHttpsCertificatesList extends cdktf.ComplexList {
  public internalValue? : LoadBalancerHttpsCertificates[] | cdktf.IResolvable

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
  public get(index: number): LoadBalancerHttpsCertificatesOutputReference {
    return new LoadBalancerHttpsCertificatesOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface LoadBalancerHttps {
  /**
  * Your own certificates. The host that a client asks for chooses among them.
  */
  readonly certificates?: LoadBalancerHttpsCertificates[] | cdktf.IResolvable;
  /**
  * The authority's ACME directory. Default: Let's Encrypt.
  */
  readonly directory?: string;
  /**
  * The certificate, as PEM, that signs the certificate of a private authority's directory.
  */
  readonly directoryCa?: string;
  /**
  * The cluster gets one certificate for these domains and renews it. Their port 80 must lead to the load balancer. A wildcard such as `*.example.org` needs `dns` instead. You thereby accept the authority's terms of service.
  */
  readonly domains?: string[];
  /**
  * Where the authority may write to.
  */
  readonly email?: string;
  /**
  * Port for plain HTTP, which redirects and answers the authority.
  */
  readonly httpPort?: number;
  /**
  * Port for HTTPS.
  */
  readonly port?: number;
}

export function loadBalancerHttpsToTerraform(struct?: LoadBalancerHttps | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    certificates: cdktf.listMapper(loadBalancerHttpsCertificatesToTerraform, false)(struct!.certificates),
    directory: cdktf.stringToTerraform(struct!.directory),
    directory_ca: cdktf.stringToTerraform(struct!.directoryCa),
    domains: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.domains),
    email: cdktf.stringToTerraform(struct!.email),
    http_port: cdktf.numberToTerraform(struct!.httpPort),
    port: cdktf.numberToTerraform(struct!.port),
  }
}


export function loadBalancerHttpsToHclTerraform(struct?: LoadBalancerHttps | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    certificates: {
      value: cdktf.listMapperHcl(loadBalancerHttpsCertificatesToHclTerraform, false)(struct!.certificates),
      isBlock: true,
      type: "list",
      storageClassType: "LoadBalancerHttpsCertificatesList",
    },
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
    http_port: {
      value: cdktf.numberToHclTerraform(struct!.httpPort),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    port: {
      value: cdktf.numberToHclTerraform(struct!.port),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class LoadBalancerHttpsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): LoadBalancerHttps | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._certificates?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.certificates = this._certificates?.internalValue;
    }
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
    if (this._httpPort !== undefined) {
      hasAnyValues = true;
      internalValueResult.httpPort = this._httpPort;
    }
    if (this._port !== undefined) {
      hasAnyValues = true;
      internalValueResult.port = this._port;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: LoadBalancerHttps | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._certificates.internalValue = undefined;
      this._directory = undefined;
      this._directoryCa = undefined;
      this._domains = undefined;
      this._email = undefined;
      this._httpPort = undefined;
      this._port = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._certificates.internalValue = value.certificates;
      this._directory = value.directory;
      this._directoryCa = value.directoryCa;
      this._domains = value.domains;
      this._email = value.email;
      this._httpPort = value.httpPort;
      this._port = value.port;
    }
  }

  // certificates - computed: false, optional: true, required: false
  private _certificates = new LoadBalancerHttpsCertificatesList(this, "certificates", false);
  public get certificates() {
    return this._certificates;
  }
  public putCertificates(value: LoadBalancerHttpsCertificates[] | cdktf.IResolvable) {
    this._certificates.internalValue = value;
  }
  public resetCertificates() {
    this._certificates.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get certificatesInput() {
    return this._certificates.internalValue;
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

  // http_port - computed: true, optional: true, required: false
  private _httpPort?: number;
  public get httpPort() {
    return this.getNumberAttribute('http_port');
  }
  public set httpPort(value: number) {
    this._httpPort = value;
  }
  public resetHttpPort() {
    this._httpPort = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get httpPortInput() {
    return this._httpPort;
  }

  // port - computed: true, optional: true, required: false
  private _port?: number;
  public get port() {
    return this.getNumberAttribute('port');
  }
  public set port(value: number) {
    this._port = value;
  }
  public resetPort() {
    this._port = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get portInput() {
    return this._port;
  }
}
export interface LoadBalancerListenersRateLimit {
  /**
  * Length of the sliding window.
  */
  readonly perMs?: number;
  /**
  * Requests in `per_ms` of one client's address, or of its /64 with IPv6.
  */
  readonly requests: number;
}

export function loadBalancerListenersRateLimitToTerraform(struct?: LoadBalancerListenersRateLimit | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    per_ms: cdktf.numberToTerraform(struct!.perMs),
    requests: cdktf.numberToTerraform(struct!.requests),
  }
}


export function loadBalancerListenersRateLimitToHclTerraform(struct?: LoadBalancerListenersRateLimit | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    per_ms: {
      value: cdktf.numberToHclTerraform(struct!.perMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    requests: {
      value: cdktf.numberToHclTerraform(struct!.requests),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class LoadBalancerListenersRateLimitOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): LoadBalancerListenersRateLimit | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._perMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.perMs = this._perMs;
    }
    if (this._requests !== undefined) {
      hasAnyValues = true;
      internalValueResult.requests = this._requests;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: LoadBalancerListenersRateLimit | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._perMs = undefined;
      this._requests = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._perMs = value.perMs;
      this._requests = value.requests;
    }
  }

  // per_ms - computed: true, optional: true, required: false
  private _perMs?: number;
  public get perMs() {
    return this.getNumberAttribute('per_ms');
  }
  public set perMs(value: number) {
    this._perMs = value;
  }
  public resetPerMs() {
    this._perMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get perMsInput() {
    return this._perMs;
  }

  // requests - computed: false, optional: false, required: true
  private _requests?: number;
  public get requests() {
    return this.getNumberAttribute('requests');
  }
  public set requests(value: number) {
    this._requests = value;
  }
  // Temporarily expose input value. Use with caution.
  public get requestsInput() {
    return this._requests;
  }
}
export interface LoadBalancerListenersRulesRateLimit {
  /**
  * Length of the sliding window.
  */
  readonly perMs?: number;
  /**
  * Requests in `per_ms` of one client's address, or of its /64 with IPv6.
  */
  readonly requests: number;
}

export function loadBalancerListenersRulesRateLimitToTerraform(struct?: LoadBalancerListenersRulesRateLimit | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    per_ms: cdktf.numberToTerraform(struct!.perMs),
    requests: cdktf.numberToTerraform(struct!.requests),
  }
}


export function loadBalancerListenersRulesRateLimitToHclTerraform(struct?: LoadBalancerListenersRulesRateLimit | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    per_ms: {
      value: cdktf.numberToHclTerraform(struct!.perMs),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    requests: {
      value: cdktf.numberToHclTerraform(struct!.requests),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class LoadBalancerListenersRulesRateLimitOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): LoadBalancerListenersRulesRateLimit | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._perMs !== undefined) {
      hasAnyValues = true;
      internalValueResult.perMs = this._perMs;
    }
    if (this._requests !== undefined) {
      hasAnyValues = true;
      internalValueResult.requests = this._requests;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: LoadBalancerListenersRulesRateLimit | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._perMs = undefined;
      this._requests = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._perMs = value.perMs;
      this._requests = value.requests;
    }
  }

  // per_ms - computed: true, optional: true, required: false
  private _perMs?: number;
  public get perMs() {
    return this.getNumberAttribute('per_ms');
  }
  public set perMs(value: number) {
    this._perMs = value;
  }
  public resetPerMs() {
    this._perMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get perMsInput() {
    return this._perMs;
  }

  // requests - computed: false, optional: false, required: true
  private _requests?: number;
  public get requests() {
    return this.getNumberAttribute('requests');
  }
  public set requests(value: number) {
    this._requests = value;
  }
  // Temporarily expose input value. Use with caution.
  public get requestsInput() {
    return this._requests;
  }
}
export interface LoadBalancerListenersRules {
  /**
  * Addresses and networks of the clients that may connect. Others get 403, or with `tcp` no connection. Default: as the listener.
  */
  readonly allow?: string[];
  /**
  * Requested host, or `*.example.org` for all subdomains. Default: any host.
  */
  readonly host?: string;
  /**
  * The service speaks HTTP/2 without TLS, as gRPC does. Default: as the listener.
  */
  readonly http2?: boolean | cdktf.IResolvable;
  /**
  * `/api` matches `/api` and everything below it, but not `/apiary`. Default: any path.
  */
  readonly pathPrefix?: string;
  /**
  * Further requests get 429. Each instance counts for itself. Default: as the listener.
  */
  readonly rateLimit?: LoadBalancerListenersRulesRateLimit;
  /**
  * Name of the service that gets the matching requests. `web--admin` is the port `admin` of `web`.
  */
  readonly service: string;
  /**
  * Passwords by user, for basic authentication. Other clients get 401. Default: as the listener.
  */
  readonly users?: { [key: string]: string };
}

export function loadBalancerListenersRulesToTerraform(struct?: LoadBalancerListenersRules | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    allow: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.allow),
    host: cdktf.stringToTerraform(struct!.host),
    http2: cdktf.booleanToTerraform(struct!.http2),
    path_prefix: cdktf.stringToTerraform(struct!.pathPrefix),
    rate_limit: loadBalancerListenersRulesRateLimitToTerraform(struct!.rateLimit),
    service: cdktf.stringToTerraform(struct!.service),
    users: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.users),
  }
}


export function loadBalancerListenersRulesToHclTerraform(struct?: LoadBalancerListenersRules | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    allow: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.allow),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    host: {
      value: cdktf.stringToHclTerraform(struct!.host),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    http2: {
      value: cdktf.booleanToHclTerraform(struct!.http2),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    path_prefix: {
      value: cdktf.stringToHclTerraform(struct!.pathPrefix),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    rate_limit: {
      value: loadBalancerListenersRulesRateLimitToHclTerraform(struct!.rateLimit),
      isBlock: true,
      type: "struct",
      storageClassType: "LoadBalancerListenersRulesRateLimit",
    },
    service: {
      value: cdktf.stringToHclTerraform(struct!.service),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    users: {
      value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(struct!.users),
      isBlock: false,
      type: "map",
      storageClassType: "stringMap",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class LoadBalancerListenersRulesOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): LoadBalancerListenersRules | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._allow !== undefined) {
      hasAnyValues = true;
      internalValueResult.allow = this._allow;
    }
    if (this._host !== undefined) {
      hasAnyValues = true;
      internalValueResult.host = this._host;
    }
    if (this._http2 !== undefined) {
      hasAnyValues = true;
      internalValueResult.http2 = this._http2;
    }
    if (this._pathPrefix !== undefined) {
      hasAnyValues = true;
      internalValueResult.pathPrefix = this._pathPrefix;
    }
    if (this._rateLimit?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.rateLimit = this._rateLimit?.internalValue;
    }
    if (this._service !== undefined) {
      hasAnyValues = true;
      internalValueResult.service = this._service;
    }
    if (this._users !== undefined) {
      hasAnyValues = true;
      internalValueResult.users = this._users;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: LoadBalancerListenersRules | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._allow = undefined;
      this._host = undefined;
      this._http2 = undefined;
      this._pathPrefix = undefined;
      this._rateLimit.internalValue = undefined;
      this._service = undefined;
      this._users = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._allow = value.allow;
      this._host = value.host;
      this._http2 = value.http2;
      this._pathPrefix = value.pathPrefix;
      this._rateLimit.internalValue = value.rateLimit;
      this._service = value.service;
      this._users = value.users;
    }
  }

  // allow - computed: false, optional: true, required: false
  private _allow?: string[];
  public get allow() {
    return this.getListAttribute('allow');
  }
  public set allow(value: string[]) {
    this._allow = value;
  }
  public resetAllow() {
    this._allow = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get allowInput() {
    return this._allow;
  }

  // host - computed: false, optional: true, required: false
  private _host?: string;
  public get host() {
    return this.getStringAttribute('host');
  }
  public set host(value: string) {
    this._host = value;
  }
  public resetHost() {
    this._host = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get hostInput() {
    return this._host;
  }

  // http2 - computed: false, optional: true, required: false
  private _http2?: boolean | cdktf.IResolvable;
  public get http2() {
    return this.getBooleanAttribute('http2');
  }
  public set http2(value: boolean | cdktf.IResolvable) {
    this._http2 = value;
  }
  public resetHttp2() {
    this._http2 = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get http2Input() {
    return this._http2;
  }

  // path_prefix - computed: false, optional: true, required: false
  private _pathPrefix?: string;
  public get pathPrefix() {
    return this.getStringAttribute('path_prefix');
  }
  public set pathPrefix(value: string) {
    this._pathPrefix = value;
  }
  public resetPathPrefix() {
    this._pathPrefix = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get pathPrefixInput() {
    return this._pathPrefix;
  }

  // rate_limit - computed: false, optional: true, required: false
  private _rateLimit = new LoadBalancerListenersRulesRateLimitOutputReference(this, "rate_limit");
  public get rateLimit() {
    return this._rateLimit;
  }
  public putRateLimit(value: LoadBalancerListenersRulesRateLimit) {
    this._rateLimit.internalValue = value;
  }
  public resetRateLimit() {
    this._rateLimit.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get rateLimitInput() {
    return this._rateLimit.internalValue;
  }

  // service - computed: false, optional: false, required: true
  private _service?: string;
  public get service() {
    return this.getStringAttribute('service');
  }
  public set service(value: string) {
    this._service = value;
  }
  // Temporarily expose input value. Use with caution.
  public get serviceInput() {
    return this._service;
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
}

export class LoadBalancerListenersRulesList extends cdktf.ComplexList {
  public internalValue? : LoadBalancerListenersRules[] | cdktf.IResolvable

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
  public get(index: number): LoadBalancerListenersRulesOutputReference {
    return new LoadBalancerListenersRulesOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface LoadBalancerListenersTrustProxy {
  /**
  * Addresses and networks of the proxies.
  */
  readonly from: string[];
  /**
  * The header in which they name the client.
  */
  readonly header?: string;
}

export function loadBalancerListenersTrustProxyToTerraform(struct?: LoadBalancerListenersTrustProxy | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    from: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.from),
    header: cdktf.stringToTerraform(struct!.header),
  }
}


export function loadBalancerListenersTrustProxyToHclTerraform(struct?: LoadBalancerListenersTrustProxy | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    from: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.from),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    header: {
      value: cdktf.stringToHclTerraform(struct!.header),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class LoadBalancerListenersTrustProxyOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): LoadBalancerListenersTrustProxy | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._from !== undefined) {
      hasAnyValues = true;
      internalValueResult.from = this._from;
    }
    if (this._header !== undefined) {
      hasAnyValues = true;
      internalValueResult.header = this._header;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: LoadBalancerListenersTrustProxy | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._from = undefined;
      this._header = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._from = value.from;
      this._header = value.header;
    }
  }

  // from - computed: false, optional: false, required: true
  private _from?: string[];
  public get from() {
    return this.getListAttribute('from');
  }
  public set from(value: string[]) {
    this._from = value;
  }
  // Temporarily expose input value. Use with caution.
  public get fromInput() {
    return this._from;
  }

  // header - computed: true, optional: true, required: false
  private _header?: string;
  public get header() {
    return this.getStringAttribute('header');
  }
  public set header(value: string) {
    this._header = value;
  }
  public resetHeader() {
    this._header = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get headerInput() {
    return this._header;
  }
}
export interface LoadBalancerListeners {
  /**
  * Addresses and networks of proxies in front. Their connections must begin with a PROXY header (version 1 or 2), which names the client. Other clients connect as usual.
  */
  readonly acceptProxy?: string[];
  /**
  * Addresses and networks of the clients that may connect. Others get 403, or with `tcp` no connection. Default: no restriction.
  */
  readonly allow?: string[];
  /**
  * How an instance is chosen: in turn, by the fewest connections, or by the client's address.
  */
  readonly balance?: string;
  /**
  * Compress text, JSON, XML and SVG for clients that accept it. Only for `http`.
  */
  readonly gzip?: boolean | cdktf.IResolvable;
  /**
  * The services speak HTTP/2 without TLS, as gRPC does. Default: HTTP/1.1, whatever the client speaks.
  */
  readonly http2?: boolean | cdktf.IResolvable;
  /**
  * Listen only on 127.0.0.1 of the nodes, for a proxy on the same machine.
  */
  readonly loopback?: boolean | cdktf.IResolvable;
  /**
  * `http`, or `tcp` to forward bytes unchanged.
  */
  readonly mode?: string;
  /**
  * Port on the nodes, outside the range that nodes give to tasks.
  */
  readonly port: number;
  /**
  * Further requests get 429. Each instance counts for itself. Default: no restriction.
  */
  readonly rateLimit?: LoadBalancerListenersRateLimit;
  /**
  * Rules for hosts and paths. The first matching rule decides.
  */
  readonly rules?: LoadBalancerListenersRules[] | cdktf.IResolvable;
  /**
  * Begin each connection to an instance with a PROXY header of this version, which names the client.
  */
  readonly sendProxy?: string;
  /**
  * Name of the service that gets the requests without a matching rule. `web--admin` is the port `admin` of `web`. Default: they are answered 404.
  */
  readonly service?: string;
  /**
  * Keep each client at one instance, by the cookie `covey-SERVICE`. Only for `http`.
  */
  readonly sticky?: boolean | cdktf.IResolvable;
  /**
  * Remove the header `Authorization` from requests that `users` has let in, so that services do not see the password. Only for `http`.
  */
  readonly stripAuthorization?: boolean | cdktf.IResolvable;
  /**
  * Clients connect with TLS, by the certificates of `https`. The listener on `https.port` needs no such setting.
  */
  readonly tls?: boolean | cdktf.IResolvable;
  /**
  * Proxies in front, such as Cloudflare, which name the client in a header. `allow`, `rate_limit` and the services then see that client. Only for `http`.
  */
  readonly trustProxy?: LoadBalancerListenersTrustProxy;
  /**
  * Passwords by user, for basic authentication. Other clients get 401. Default: no restriction.
  */
  readonly users?: { [key: string]: string };
}

export function loadBalancerListenersToTerraform(struct?: LoadBalancerListeners | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    accept_proxy: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.acceptProxy),
    allow: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.allow),
    balance: cdktf.stringToTerraform(struct!.balance),
    gzip: cdktf.booleanToTerraform(struct!.gzip),
    http2: cdktf.booleanToTerraform(struct!.http2),
    loopback: cdktf.booleanToTerraform(struct!.loopback),
    mode: cdktf.stringToTerraform(struct!.mode),
    port: cdktf.numberToTerraform(struct!.port),
    rate_limit: loadBalancerListenersRateLimitToTerraform(struct!.rateLimit),
    rules: cdktf.listMapper(loadBalancerListenersRulesToTerraform, false)(struct!.rules),
    send_proxy: cdktf.stringToTerraform(struct!.sendProxy),
    service: cdktf.stringToTerraform(struct!.service),
    sticky: cdktf.booleanToTerraform(struct!.sticky),
    strip_authorization: cdktf.booleanToTerraform(struct!.stripAuthorization),
    tls: cdktf.booleanToTerraform(struct!.tls),
    trust_proxy: loadBalancerListenersTrustProxyToTerraform(struct!.trustProxy),
    users: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.users),
  }
}


export function loadBalancerListenersToHclTerraform(struct?: LoadBalancerListeners | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    accept_proxy: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.acceptProxy),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    allow: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.allow),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    balance: {
      value: cdktf.stringToHclTerraform(struct!.balance),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    gzip: {
      value: cdktf.booleanToHclTerraform(struct!.gzip),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    http2: {
      value: cdktf.booleanToHclTerraform(struct!.http2),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    loopback: {
      value: cdktf.booleanToHclTerraform(struct!.loopback),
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
    port: {
      value: cdktf.numberToHclTerraform(struct!.port),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    rate_limit: {
      value: loadBalancerListenersRateLimitToHclTerraform(struct!.rateLimit),
      isBlock: true,
      type: "struct",
      storageClassType: "LoadBalancerListenersRateLimit",
    },
    rules: {
      value: cdktf.listMapperHcl(loadBalancerListenersRulesToHclTerraform, false)(struct!.rules),
      isBlock: true,
      type: "list",
      storageClassType: "LoadBalancerListenersRulesList",
    },
    send_proxy: {
      value: cdktf.stringToHclTerraform(struct!.sendProxy),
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
    sticky: {
      value: cdktf.booleanToHclTerraform(struct!.sticky),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    strip_authorization: {
      value: cdktf.booleanToHclTerraform(struct!.stripAuthorization),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    tls: {
      value: cdktf.booleanToHclTerraform(struct!.tls),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    trust_proxy: {
      value: loadBalancerListenersTrustProxyToHclTerraform(struct!.trustProxy),
      isBlock: true,
      type: "struct",
      storageClassType: "LoadBalancerListenersTrustProxy",
    },
    users: {
      value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(struct!.users),
      isBlock: false,
      type: "map",
      storageClassType: "stringMap",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class LoadBalancerListenersOutputReference extends cdktf.ComplexObject {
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

  public get internalValue(): LoadBalancerListeners | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._acceptProxy !== undefined) {
      hasAnyValues = true;
      internalValueResult.acceptProxy = this._acceptProxy;
    }
    if (this._allow !== undefined) {
      hasAnyValues = true;
      internalValueResult.allow = this._allow;
    }
    if (this._balance !== undefined) {
      hasAnyValues = true;
      internalValueResult.balance = this._balance;
    }
    if (this._gzip !== undefined) {
      hasAnyValues = true;
      internalValueResult.gzip = this._gzip;
    }
    if (this._http2 !== undefined) {
      hasAnyValues = true;
      internalValueResult.http2 = this._http2;
    }
    if (this._loopback !== undefined) {
      hasAnyValues = true;
      internalValueResult.loopback = this._loopback;
    }
    if (this._mode !== undefined) {
      hasAnyValues = true;
      internalValueResult.mode = this._mode;
    }
    if (this._port !== undefined) {
      hasAnyValues = true;
      internalValueResult.port = this._port;
    }
    if (this._rateLimit?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.rateLimit = this._rateLimit?.internalValue;
    }
    if (this._rules?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.rules = this._rules?.internalValue;
    }
    if (this._sendProxy !== undefined) {
      hasAnyValues = true;
      internalValueResult.sendProxy = this._sendProxy;
    }
    if (this._service !== undefined) {
      hasAnyValues = true;
      internalValueResult.service = this._service;
    }
    if (this._sticky !== undefined) {
      hasAnyValues = true;
      internalValueResult.sticky = this._sticky;
    }
    if (this._stripAuthorization !== undefined) {
      hasAnyValues = true;
      internalValueResult.stripAuthorization = this._stripAuthorization;
    }
    if (this._tls !== undefined) {
      hasAnyValues = true;
      internalValueResult.tls = this._tls;
    }
    if (this._trustProxy?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.trustProxy = this._trustProxy?.internalValue;
    }
    if (this._users !== undefined) {
      hasAnyValues = true;
      internalValueResult.users = this._users;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: LoadBalancerListeners | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._acceptProxy = undefined;
      this._allow = undefined;
      this._balance = undefined;
      this._gzip = undefined;
      this._http2 = undefined;
      this._loopback = undefined;
      this._mode = undefined;
      this._port = undefined;
      this._rateLimit.internalValue = undefined;
      this._rules.internalValue = undefined;
      this._sendProxy = undefined;
      this._service = undefined;
      this._sticky = undefined;
      this._stripAuthorization = undefined;
      this._tls = undefined;
      this._trustProxy.internalValue = undefined;
      this._users = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._acceptProxy = value.acceptProxy;
      this._allow = value.allow;
      this._balance = value.balance;
      this._gzip = value.gzip;
      this._http2 = value.http2;
      this._loopback = value.loopback;
      this._mode = value.mode;
      this._port = value.port;
      this._rateLimit.internalValue = value.rateLimit;
      this._rules.internalValue = value.rules;
      this._sendProxy = value.sendProxy;
      this._service = value.service;
      this._sticky = value.sticky;
      this._stripAuthorization = value.stripAuthorization;
      this._tls = value.tls;
      this._trustProxy.internalValue = value.trustProxy;
      this._users = value.users;
    }
  }

  // accept_proxy - computed: false, optional: true, required: false
  private _acceptProxy?: string[];
  public get acceptProxy() {
    return this.getListAttribute('accept_proxy');
  }
  public set acceptProxy(value: string[]) {
    this._acceptProxy = value;
  }
  public resetAcceptProxy() {
    this._acceptProxy = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get acceptProxyInput() {
    return this._acceptProxy;
  }

  // allow - computed: false, optional: true, required: false
  private _allow?: string[];
  public get allow() {
    return this.getListAttribute('allow');
  }
  public set allow(value: string[]) {
    this._allow = value;
  }
  public resetAllow() {
    this._allow = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get allowInput() {
    return this._allow;
  }

  // balance - computed: true, optional: true, required: false
  private _balance?: string;
  public get balance() {
    return this.getStringAttribute('balance');
  }
  public set balance(value: string) {
    this._balance = value;
  }
  public resetBalance() {
    this._balance = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get balanceInput() {
    return this._balance;
  }

  // gzip - computed: false, optional: true, required: false
  private _gzip?: boolean | cdktf.IResolvable;
  public get gzip() {
    return this.getBooleanAttribute('gzip');
  }
  public set gzip(value: boolean | cdktf.IResolvable) {
    this._gzip = value;
  }
  public resetGzip() {
    this._gzip = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get gzipInput() {
    return this._gzip;
  }

  // http2 - computed: false, optional: true, required: false
  private _http2?: boolean | cdktf.IResolvable;
  public get http2() {
    return this.getBooleanAttribute('http2');
  }
  public set http2(value: boolean | cdktf.IResolvable) {
    this._http2 = value;
  }
  public resetHttp2() {
    this._http2 = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get http2Input() {
    return this._http2;
  }

  // loopback - computed: false, optional: true, required: false
  private _loopback?: boolean | cdktf.IResolvable;
  public get loopback() {
    return this.getBooleanAttribute('loopback');
  }
  public set loopback(value: boolean | cdktf.IResolvable) {
    this._loopback = value;
  }
  public resetLoopback() {
    this._loopback = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get loopbackInput() {
    return this._loopback;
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

  // port - computed: false, optional: false, required: true
  private _port?: number;
  public get port() {
    return this.getNumberAttribute('port');
  }
  public set port(value: number) {
    this._port = value;
  }
  // Temporarily expose input value. Use with caution.
  public get portInput() {
    return this._port;
  }

  // rate_limit - computed: false, optional: true, required: false
  private _rateLimit = new LoadBalancerListenersRateLimitOutputReference(this, "rate_limit");
  public get rateLimit() {
    return this._rateLimit;
  }
  public putRateLimit(value: LoadBalancerListenersRateLimit) {
    this._rateLimit.internalValue = value;
  }
  public resetRateLimit() {
    this._rateLimit.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get rateLimitInput() {
    return this._rateLimit.internalValue;
  }

  // rules - computed: false, optional: true, required: false
  private _rules = new LoadBalancerListenersRulesList(this, "rules", false);
  public get rules() {
    return this._rules;
  }
  public putRules(value: LoadBalancerListenersRules[] | cdktf.IResolvable) {
    this._rules.internalValue = value;
  }
  public resetRules() {
    this._rules.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get rulesInput() {
    return this._rules.internalValue;
  }

  // send_proxy - computed: false, optional: true, required: false
  private _sendProxy?: string;
  public get sendProxy() {
    return this.getStringAttribute('send_proxy');
  }
  public set sendProxy(value: string) {
    this._sendProxy = value;
  }
  public resetSendProxy() {
    this._sendProxy = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get sendProxyInput() {
    return this._sendProxy;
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

  // sticky - computed: true, optional: true, required: false
  private _sticky?: boolean | cdktf.IResolvable;
  public get sticky() {
    return this.getBooleanAttribute('sticky');
  }
  public set sticky(value: boolean | cdktf.IResolvable) {
    this._sticky = value;
  }
  public resetSticky() {
    this._sticky = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get stickyInput() {
    return this._sticky;
  }

  // strip_authorization - computed: false, optional: true, required: false
  private _stripAuthorization?: boolean | cdktf.IResolvable;
  public get stripAuthorization() {
    return this.getBooleanAttribute('strip_authorization');
  }
  public set stripAuthorization(value: boolean | cdktf.IResolvable) {
    this._stripAuthorization = value;
  }
  public resetStripAuthorization() {
    this._stripAuthorization = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get stripAuthorizationInput() {
    return this._stripAuthorization;
  }

  // tls - computed: false, optional: true, required: false
  private _tls?: boolean | cdktf.IResolvable;
  public get tls() {
    return this.getBooleanAttribute('tls');
  }
  public set tls(value: boolean | cdktf.IResolvable) {
    this._tls = value;
  }
  public resetTls() {
    this._tls = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get tlsInput() {
    return this._tls;
  }

  // trust_proxy - computed: false, optional: true, required: false
  private _trustProxy = new LoadBalancerListenersTrustProxyOutputReference(this, "trust_proxy");
  public get trustProxy() {
    return this._trustProxy;
  }
  public putTrustProxy(value: LoadBalancerListenersTrustProxy) {
    this._trustProxy.internalValue = value;
  }
  public resetTrustProxy() {
    this._trustProxy.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get trustProxyInput() {
    return this._trustProxy.internalValue;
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
}

export class LoadBalancerListenersList extends cdktf.ComplexList {
  public internalValue? : LoadBalancerListeners[] | cdktf.IResolvable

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
  public get(index: number): LoadBalancerListenersOutputReference {
    return new LoadBalancerListenersOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
  }
}
export interface LoadBalancerStats {
  /**
  * Password of `user`. It is sent unencrypted, because this page has no TLS.
  */
  readonly password?: string;
  /**
  * Port of the page, which is at `/`.
  */
  readonly port: number;
  /**
  * User who may see the page; requires `password`. Default: `admin`, with a generated password.
  */
  readonly user?: string;
}

export function loadBalancerStatsToTerraform(struct?: LoadBalancerStats | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    password: cdktf.stringToTerraform(struct!.password),
    port: cdktf.numberToTerraform(struct!.port),
    user: cdktf.stringToTerraform(struct!.user),
  }
}


export function loadBalancerStatsToHclTerraform(struct?: LoadBalancerStats | cdktf.IResolvable): any {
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
    port: {
      value: cdktf.numberToHclTerraform(struct!.port),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    user: {
      value: cdktf.stringToHclTerraform(struct!.user),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class LoadBalancerStatsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): LoadBalancerStats | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._password !== undefined) {
      hasAnyValues = true;
      internalValueResult.password = this._password;
    }
    if (this._port !== undefined) {
      hasAnyValues = true;
      internalValueResult.port = this._port;
    }
    if (this._user !== undefined) {
      hasAnyValues = true;
      internalValueResult.user = this._user;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: LoadBalancerStats | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._password = undefined;
      this._port = undefined;
      this._user = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._password = value.password;
      this._port = value.port;
      this._user = value.user;
    }
  }

  // password - computed: false, optional: true, required: false
  private _password?: string;
  public get password() {
    return this.getStringAttribute('password');
  }
  public set password(value: string) {
    this._password = value;
  }
  public resetPassword() {
    this._password = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get passwordInput() {
    return this._password;
  }

  // port - computed: false, optional: false, required: true
  private _port?: number;
  public get port() {
    return this.getNumberAttribute('port');
  }
  public set port(value: number) {
    this._port = value;
  }
  // Temporarily expose input value. Use with caution.
  public get portInput() {
    return this._port;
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
}
export interface LoadBalancerTimeouts {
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

export function loadBalancerTimeoutsToTerraform(struct?: LoadBalancerTimeouts | cdktf.IResolvable): any {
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


export function loadBalancerTimeoutsToHclTerraform(struct?: LoadBalancerTimeouts | cdktf.IResolvable): any {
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

export class LoadBalancerTimeoutsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): LoadBalancerTimeouts | cdktf.IResolvable | undefined {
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

  public set internalValue(value: LoadBalancerTimeouts | cdktf.IResolvable | undefined) {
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

/**
* Represents a covey_load_balancer
*/
export class LoadBalancer extends cdktf.TerraformResource {

  // =================
  // STATIC PROPERTIES
  // =================
  public static readonly tfResourceType = "covey_load_balancer";

  // ==============
  // STATIC Methods
  // ==============
  /**
  * Generates CDKTF code for importing a LoadBalancer resource upon running "cdktf plan <stack-name>"
  * @param scope The scope in which to define this construct
  * @param importToId The construct id used in the generated config for the LoadBalancer to import
  * @param importFromId The id of the existing LoadBalancer that should be imported. Refer to the import section in the documentation of this resource for the id to use
  * @param provider? Optional instance of the provider where the LoadBalancer to import is found
  */
  public static generateConfigForImport(scope: Construct, importToId: string, importFromId: string, provider?: cdktf.TerraformProvider): cdktf.ImportableResource {
        return new cdktf.ImportableResource(scope, importToId, { terraformResourceType: "covey_load_balancer", importId: importFromId, provider });
      }

  // ===========
  // INITIALIZER
  // ===========

  /**
  * Create a new covey_load_balancer Resource
  *
  * @param scope The scope in which to define this construct
  * @param id The scoped construct ID. Must be unique amongst siblings in the same scope
  * @param options LoadBalancerConfig
  */
  public constructor(scope: Construct, id: string, config: LoadBalancerConfig) {
    super(scope, id, {
      terraformResourceType: 'covey_load_balancer',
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
    this._accessLog = config.accessLog;
    this._address = config.address;
    this._check = config.check;
    this._clientTimeoutMs = config.clientTimeoutMs;
    this._cluster = config.cluster;
    this._connectTimeoutMs = config.connectTimeoutMs;
    this._constraints.internalValue = config.constraints;
    this._cpus = config.cpus;
    this._dns.internalValue = config.dns;
    this._dnsSecret = config.dnsSecret;
    this._drainMs = config.drainMs;
    this._errorAlert.internalValue = config.errorAlert;
    this._everywhere = config.everywhere;
    this._https.internalValue = config.https;
    this._image = config.image;
    this._instances = config.instances;
    this._keepAliveTimeoutMs = config.keepAliveTimeoutMs;
    this._listeners.internalValue = config.listeners;
    this._maxConnections = config.maxConnections;
    this._maxHeaderBytes = config.maxHeaderBytes;
    this._maxServers = config.maxServers;
    this._memoryMib = config.memoryMib;
    this._name = config.name;
    this._repeatRequests = config.repeatRequests;
    this._requestFigures = config.requestFigures;
    this._retries = config.retries;
    this._serverTimeoutMs = config.serverTimeoutMs;
    this._servesDomains = config.servesDomains;
    this._sharedWith = config.sharedWith;
    this._stats.internalValue = config.stats;
    this._streamTimeoutMs = config.streamTimeoutMs;
    this._survives = config.survives;
    this._timeouts.internalValue = config.timeouts;
  }

  // ==========
  // ATTRIBUTES
  // ==========

  // access_log - computed: false, optional: true, required: false
  private _accessLog?: boolean | cdktf.IResolvable;
  public get accessLog() {
    return this.getBooleanAttribute('access_log');
  }
  public set accessLog(value: boolean | cdktf.IResolvable) {
    this._accessLog = value;
  }
  public resetAccessLog() {
    this._accessLog = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get accessLogInput() {
    return this._accessLog;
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

  // check - computed: true, optional: true, required: false
  private _check?: boolean | cdktf.IResolvable;
  public get check() {
    return this.getBooleanAttribute('check');
  }
  public set check(value: boolean | cdktf.IResolvable) {
    this._check = value;
  }
  public resetCheck() {
    this._check = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get checkInput() {
    return this._check;
  }

  // client_timeout_ms - computed: true, optional: true, required: false
  private _clientTimeoutMs?: number;
  public get clientTimeoutMs() {
    return this.getNumberAttribute('client_timeout_ms');
  }
  public set clientTimeoutMs(value: number) {
    this._clientTimeoutMs = value;
  }
  public resetClientTimeoutMs() {
    this._clientTimeoutMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get clientTimeoutMsInput() {
    return this._clientTimeoutMs;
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

  // connect_timeout_ms - computed: true, optional: true, required: false
  private _connectTimeoutMs?: number;
  public get connectTimeoutMs() {
    return this.getNumberAttribute('connect_timeout_ms');
  }
  public set connectTimeoutMs(value: number) {
    this._connectTimeoutMs = value;
  }
  public resetConnectTimeoutMs() {
    this._connectTimeoutMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get connectTimeoutMsInput() {
    return this._connectTimeoutMs;
  }

  // constraints - computed: false, optional: true, required: false
  private _constraints = new LoadBalancerConstraintsList(this, "constraints", false);
  public get constraints() {
    return this._constraints;
  }
  public putConstraints(value: LoadBalancerConstraints[] | cdktf.IResolvable) {
    this._constraints.internalValue = value;
  }
  public resetConstraints() {
    this._constraints.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get constraintsInput() {
    return this._constraints.internalValue;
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
  private _dns = new LoadBalancerDnsOutputReference(this, "dns");
  public get dns() {
    return this._dns;
  }
  public putDns(value: LoadBalancerDns) {
    this._dns.internalValue = value;
  }
  public resetDns() {
    this._dns.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get dnsInput() {
    return this._dns.internalValue;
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

  // drain_ms - computed: true, optional: true, required: false
  private _drainMs?: number;
  public get drainMs() {
    return this.getNumberAttribute('drain_ms');
  }
  public set drainMs(value: number) {
    this._drainMs = value;
  }
  public resetDrainMs() {
    this._drainMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get drainMsInput() {
    return this._drainMs;
  }

  // error_alert - computed: false, optional: true, required: false
  private _errorAlert = new LoadBalancerErrorAlertOutputReference(this, "error_alert");
  public get errorAlert() {
    return this._errorAlert;
  }
  public putErrorAlert(value: LoadBalancerErrorAlert) {
    this._errorAlert.internalValue = value;
  }
  public resetErrorAlert() {
    this._errorAlert.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get errorAlertInput() {
    return this._errorAlert.internalValue;
  }

  // everywhere - computed: true, optional: true, required: false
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

  // haproxy_config - computed: true, optional: false, required: false
  public get haproxyConfig() {
    return this.getStringAttribute('haproxy_config');
  }

  // healthy - computed: true, optional: false, required: false
  public get healthy() {
    return this.getNumberAttribute('healthy');
  }

  // https - computed: false, optional: true, required: false
  private _https = new LoadBalancerHttpsOutputReference(this, "https");
  public get https() {
    return this._https;
  }
  public putHttps(value: LoadBalancerHttps) {
    this._https.internalValue = value;
  }
  public resetHttps() {
    this._https.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get httpsInput() {
    return this._https.internalValue;
  }

  // id - computed: true, optional: false, required: false
  public get id() {
    return this.getStringAttribute('id');
  }

  // image - computed: true, optional: true, required: false
  private _image?: string;
  public get image() {
    return this.getStringAttribute('image');
  }
  public set image(value: string) {
    this._image = value;
  }
  public resetImage() {
    this._image = undefined;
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

  // keep_alive_timeout_ms - computed: false, optional: true, required: false
  private _keepAliveTimeoutMs?: number;
  public get keepAliveTimeoutMs() {
    return this.getNumberAttribute('keep_alive_timeout_ms');
  }
  public set keepAliveTimeoutMs(value: number) {
    this._keepAliveTimeoutMs = value;
  }
  public resetKeepAliveTimeoutMs() {
    this._keepAliveTimeoutMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get keepAliveTimeoutMsInput() {
    return this._keepAliveTimeoutMs;
  }

  // listeners - computed: false, optional: false, required: true
  private _listeners = new LoadBalancerListenersList(this, "listeners", false);
  public get listeners() {
    return this._listeners;
  }
  public putListeners(value: LoadBalancerListeners[] | cdktf.IResolvable) {
    this._listeners.internalValue = value;
  }
  // Temporarily expose input value. Use with caution.
  public get listenersInput() {
    return this._listeners.internalValue;
  }

  // max_connections - computed: true, optional: true, required: false
  private _maxConnections?: number;
  public get maxConnections() {
    return this.getNumberAttribute('max_connections');
  }
  public set maxConnections(value: number) {
    this._maxConnections = value;
  }
  public resetMaxConnections() {
    this._maxConnections = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get maxConnectionsInput() {
    return this._maxConnections;
  }

  // max_header_bytes - computed: false, optional: true, required: false
  private _maxHeaderBytes?: number;
  public get maxHeaderBytes() {
    return this.getNumberAttribute('max_header_bytes');
  }
  public set maxHeaderBytes(value: number) {
    this._maxHeaderBytes = value;
  }
  public resetMaxHeaderBytes() {
    this._maxHeaderBytes = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get maxHeaderBytesInput() {
    return this._maxHeaderBytes;
  }

  // max_servers - computed: true, optional: true, required: false
  private _maxServers?: number;
  public get maxServers() {
    return this.getNumberAttribute('max_servers');
  }
  public set maxServers(value: number) {
    this._maxServers = value;
  }
  public resetMaxServers() {
    this._maxServers = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get maxServersInput() {
    return this._maxServers;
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

  // program_digest - computed: true, optional: false, required: false
  public get programDigest() {
    return this.getStringAttribute('program_digest');
  }

  // repeat_requests - computed: false, optional: true, required: false
  private _repeatRequests?: boolean | cdktf.IResolvable;
  public get repeatRequests() {
    return this.getBooleanAttribute('repeat_requests');
  }
  public set repeatRequests(value: boolean | cdktf.IResolvable) {
    this._repeatRequests = value;
  }
  public resetRepeatRequests() {
    this._repeatRequests = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get repeatRequestsInput() {
    return this._repeatRequests;
  }

  // request_figures - computed: false, optional: true, required: false
  private _requestFigures?: boolean | cdktf.IResolvable;
  public get requestFigures() {
    return this.getBooleanAttribute('request_figures');
  }
  public set requestFigures(value: boolean | cdktf.IResolvable) {
    this._requestFigures = value;
  }
  public resetRequestFigures() {
    this._requestFigures = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get requestFiguresInput() {
    return this._requestFigures;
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

  // server_timeout_ms - computed: true, optional: true, required: false
  private _serverTimeoutMs?: number;
  public get serverTimeoutMs() {
    return this.getNumberAttribute('server_timeout_ms');
  }
  public set serverTimeoutMs(value: number) {
    this._serverTimeoutMs = value;
  }
  public resetServerTimeoutMs() {
    this._serverTimeoutMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get serverTimeoutMsInput() {
    return this._serverTimeoutMs;
  }

  // serves_domains - computed: false, optional: true, required: false
  private _servesDomains?: boolean | cdktf.IResolvable;
  public get servesDomains() {
    return this.getBooleanAttribute('serves_domains');
  }
  public set servesDomains(value: boolean | cdktf.IResolvable) {
    this._servesDomains = value;
  }
  public resetServesDomains() {
    this._servesDomains = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get servesDomainsInput() {
    return this._servesDomains;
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

  // stats - computed: false, optional: true, required: false
  private _stats = new LoadBalancerStatsOutputReference(this, "stats");
  public get stats() {
    return this._stats;
  }
  public putStats(value: LoadBalancerStats) {
    this._stats.internalValue = value;
  }
  public resetStats() {
    this._stats.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get statsInput() {
    return this._stats.internalValue;
  }

  // stats_password - computed: true, optional: false, required: false
  public get statsPassword() {
    return this.getStringAttribute('stats_password');
  }

  // stream_timeout_ms - computed: false, optional: true, required: false
  private _streamTimeoutMs?: number;
  public get streamTimeoutMs() {
    return this.getNumberAttribute('stream_timeout_ms');
  }
  public set streamTimeoutMs(value: number) {
    this._streamTimeoutMs = value;
  }
  public resetStreamTimeoutMs() {
    this._streamTimeoutMs = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get streamTimeoutMsInput() {
    return this._streamTimeoutMs;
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

  // timeouts - computed: false, optional: true, required: false
  private _timeouts = new LoadBalancerTimeoutsOutputReference(this, "timeouts");
  public get timeouts() {
    return this._timeouts;
  }
  public putTimeouts(value: LoadBalancerTimeouts) {
    this._timeouts.internalValue = value;
  }
  public resetTimeouts() {
    this._timeouts.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get timeoutsInput() {
    return this._timeouts.internalValue;
  }

  // version - computed: true, optional: false, required: false
  public get version() {
    return this.getStringAttribute('version');
  }

  // =========
  // SYNTHESIS
  // =========

  protected synthesizeAttributes(): { [name: string]: any } {
    return {
      access_log: cdktf.booleanToTerraform(this._accessLog),
      address: cdktf.stringToTerraform(this._address),
      check: cdktf.booleanToTerraform(this._check),
      client_timeout_ms: cdktf.numberToTerraform(this._clientTimeoutMs),
      cluster: cdktf.stringToTerraform(this._cluster),
      connect_timeout_ms: cdktf.numberToTerraform(this._connectTimeoutMs),
      constraints: cdktf.listMapper(loadBalancerConstraintsToTerraform, false)(this._constraints.internalValue),
      cpus: cdktf.numberToTerraform(this._cpus),
      dns: loadBalancerDnsToTerraform(this._dns.internalValue),
      dns_secret: cdktf.stringToTerraform(this._dnsSecret),
      drain_ms: cdktf.numberToTerraform(this._drainMs),
      error_alert: loadBalancerErrorAlertToTerraform(this._errorAlert.internalValue),
      everywhere: cdktf.booleanToTerraform(this._everywhere),
      https: loadBalancerHttpsToTerraform(this._https.internalValue),
      image: cdktf.stringToTerraform(this._image),
      instances: cdktf.numberToTerraform(this._instances),
      keep_alive_timeout_ms: cdktf.numberToTerraform(this._keepAliveTimeoutMs),
      listeners: cdktf.listMapper(loadBalancerListenersToTerraform, false)(this._listeners.internalValue),
      max_connections: cdktf.numberToTerraform(this._maxConnections),
      max_header_bytes: cdktf.numberToTerraform(this._maxHeaderBytes),
      max_servers: cdktf.numberToTerraform(this._maxServers),
      memory_mib: cdktf.numberToTerraform(this._memoryMib),
      name: cdktf.stringToTerraform(this._name),
      repeat_requests: cdktf.booleanToTerraform(this._repeatRequests),
      request_figures: cdktf.booleanToTerraform(this._requestFigures),
      retries: cdktf.numberToTerraform(this._retries),
      server_timeout_ms: cdktf.numberToTerraform(this._serverTimeoutMs),
      serves_domains: cdktf.booleanToTerraform(this._servesDomains),
      shared_with: cdktf.listMapper(cdktf.stringToTerraform, false)(this._sharedWith),
      stats: loadBalancerStatsToTerraform(this._stats.internalValue),
      stream_timeout_ms: cdktf.numberToTerraform(this._streamTimeoutMs),
      survives: cdktf.booleanToTerraform(this._survives),
      timeouts: loadBalancerTimeoutsToTerraform(this._timeouts.internalValue),
    };
  }

  protected synthesizeHclAttributes(): { [name: string]: any } {
    const attrs = {
      access_log: {
        value: cdktf.booleanToHclTerraform(this._accessLog),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      address: {
        value: cdktf.stringToHclTerraform(this._address),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      check: {
        value: cdktf.booleanToHclTerraform(this._check),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      client_timeout_ms: {
        value: cdktf.numberToHclTerraform(this._clientTimeoutMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      cluster: {
        value: cdktf.stringToHclTerraform(this._cluster),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      connect_timeout_ms: {
        value: cdktf.numberToHclTerraform(this._connectTimeoutMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      constraints: {
        value: cdktf.listMapperHcl(loadBalancerConstraintsToHclTerraform, false)(this._constraints.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "LoadBalancerConstraintsList",
      },
      cpus: {
        value: cdktf.numberToHclTerraform(this._cpus),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      dns: {
        value: loadBalancerDnsToHclTerraform(this._dns.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "LoadBalancerDns",
      },
      dns_secret: {
        value: cdktf.stringToHclTerraform(this._dnsSecret),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      drain_ms: {
        value: cdktf.numberToHclTerraform(this._drainMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      error_alert: {
        value: loadBalancerErrorAlertToHclTerraform(this._errorAlert.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "LoadBalancerErrorAlert",
      },
      everywhere: {
        value: cdktf.booleanToHclTerraform(this._everywhere),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      https: {
        value: loadBalancerHttpsToHclTerraform(this._https.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "LoadBalancerHttps",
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
      keep_alive_timeout_ms: {
        value: cdktf.numberToHclTerraform(this._keepAliveTimeoutMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      listeners: {
        value: cdktf.listMapperHcl(loadBalancerListenersToHclTerraform, false)(this._listeners.internalValue),
        isBlock: true,
        type: "list",
        storageClassType: "LoadBalancerListenersList",
      },
      max_connections: {
        value: cdktf.numberToHclTerraform(this._maxConnections),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      max_header_bytes: {
        value: cdktf.numberToHclTerraform(this._maxHeaderBytes),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      max_servers: {
        value: cdktf.numberToHclTerraform(this._maxServers),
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
      repeat_requests: {
        value: cdktf.booleanToHclTerraform(this._repeatRequests),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      request_figures: {
        value: cdktf.booleanToHclTerraform(this._requestFigures),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      retries: {
        value: cdktf.numberToHclTerraform(this._retries),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      server_timeout_ms: {
        value: cdktf.numberToHclTerraform(this._serverTimeoutMs),
        isBlock: false,
        type: "simple",
        storageClassType: "number",
      },
      serves_domains: {
        value: cdktf.booleanToHclTerraform(this._servesDomains),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      shared_with: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._sharedWith),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      stats: {
        value: loadBalancerStatsToHclTerraform(this._stats.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "LoadBalancerStats",
      },
      stream_timeout_ms: {
        value: cdktf.numberToHclTerraform(this._streamTimeoutMs),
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
      timeouts: {
        value: loadBalancerTimeoutsToHclTerraform(this._timeouts.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "LoadBalancerTimeouts",
      },
    };

    // remove undefined attributes
    return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined ))
  }
}

// @ts-nocheck
// Generated from the provider's schema by scripts/generate-constructs.ts; `npm run generate` makes it anew.
// generated from terraform resource schema

import type { Construct } from '../../engine';
import * as cdktf from '../../engine';

// Configuration

export interface NodeConfig extends cdktf.TerraformMetaArguments {
  /**
  * IPv4 address or DNS name that every node, every container and the machine Terraform runs on can reach. A voter gets it from the cluster. Each client resolves a name by itself, and again after it changes; a container needs an IPv4 address. If the machine does not have the address, the node gets its own Docker network (a /24 with this address as gateway).
  */
  readonly address?: string;
  /**
  * Labels for constraints, such as rack or zone.
  */
  readonly attributes?: { [key: string]: string };
  /**
  * The cluster's `join_key`. A node that moves to another cluster is removed and installed again.
  */
  readonly cluster: string;
  /**
  * Path of the Consul program for a managed Consul: on the node's machine, or else on the machine Terraform runs on, from which it is copied. Default: `consul` on PATH, then `covey/bin/consul` in XDG_CACHE_HOME (~/.cache); if there is none, it is downloaded.
  */
  readonly consulBinary?: string;
  /**
  * Directory for the agent, its configuration, log and state. Removed with the node. Default `/var/lib/covey/CLUSTER/NAME`.
  */
  readonly dataDir?: string;
  /**
  * The node's machine is a container of a Docker engine. The container runs its own engine for the node's tasks, and `address` is the container's address.
  */
  readonly docker?: NodeDocker;
  /**
  * Socket of the machine's Docker engine.
  */
  readonly dockerSocket?: string;
  /**
  * Sends the traffic between nodes through WireGuard, on UDP port 7443. It needs one node per machine, and WireGuard's tools, which `prepare` installs. Default: on with `firewall`.
  */
  readonly encryption?: NodeEncryption;
  /**
  * Closes the ports of Covey and of its tasks to machines that are no nodes. SSH, the API, load balancers and public ports stay open. It needs `ssh`, root and the program `nft`. Default: on with `ssh`.
  */
  readonly firewall?: NodeFirewall;
  /**
  * The node runs on the machine Terraform runs on.
  */
  readonly local?: NodeLocal;
  /**
  * How much output the node keeps, and where else it sends it.
  */
  readonly logs?: NodeLogs;
  /**
  * The `id` of the resource that makes the node's server. A plan does not know it if it replaces that server, and is refused if the cluster would lose its majority or data then. Without it, the plan takes an unknown `ssh.host` for a new server.
  */
  readonly machineId?: string;
  /**
  * Name in the cluster. A voter has the name that the cluster declares.
  */
  readonly name: string;
  /**
  * Gives an address to each task of a service or job with `network = "cluster"`, so that links carry all its ports. Set it alike on all nodes of a cluster. Default: on with `encryption`.
  */
  readonly network?: NodeNetwork;
  /**
  * Installs Docker, nftables, rsync and WireGuard if the machine lacks them, by apt or dnf, and opens an active ufw or firewalld for the cluster and its listeners. A destroy closes them again, and leaves the packages. A running Docker is never upgraded or restarted. It needs `ssh` and root. Default: true for a login as root or with `sudo`.
  */
  readonly prepare?: boolean | cdktf.IResolvable;
  /**
  * IPv4 and IPv6 addresses at which visitors reach the node. A load balancer with `dns` puts them into the records of its domains. Empty: none. Default: for each family, the SSH address if it is public, or else a public address that the machine has.
  */
  readonly publicAddresses?: string[];
  /**
  * What the node offers. Default: what the agent finds on the machine.
  */
  readonly resources?: NodeResources;
  /**
  * Path on the machine Terraform runs on of a Node.js program for the node's platform. It is copied to the node. Default: the Node.js that Covey pins for Linux on x64 and arm64.
  */
  readonly runtime?: string;
  /**
  * The node's machine is reached over SSH. It needs sshd and Docker, and a user who may install: root, or one with sudo without a password.
  */
  readonly ssh?: NodeSsh;
  /**
  * How long the operations wait before they fail.
  */
  readonly timeouts?: NodeTimeouts;
  /**
  * What a node with `ssh` does without: `"firewall"`, `"encryption"` or `"network"`. Each also switches the later ones off. Set it alike on all nodes of a cluster.
  */
  readonly without?: string[];
}
export interface NodeDockerSshJump {
  /**
  * Log in as ssh does, with ssh-agent and the user's key files. Also the default if no key is set.
  */
  readonly agent?: boolean | cdktf.IResolvable;
  /**
  * Name or address of the machine's SSH server.
  */
  readonly host: string;
  /**
  * The server's public key (`ssh-ed25519 AAAA...`, as ssh-keyscan prints it) or its fingerprint (`SHA256:...`).
  */
  readonly hostKey?: string;
  /**
  * File with the server's key, used if host_key is not set. Default: ~/.ssh/known_hosts and /etc/ssh/ssh_known_hosts.
  */
  readonly knownHostsFile?: string;
  readonly port?: number;
  /**
  * Text of a private key, OpenSSH or PEM. It is stored in the state.
  */
  readonly privateKey?: string;
  /**
  * Path of a private key on the machine Terraform runs on.
  */
  readonly privateKeyFile?: string;
  readonly user?: string;
}

export function nodeDockerSshJumpToTerraform(struct?: NodeDockerSshJump | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    agent: cdktf.booleanToTerraform(struct!.agent),
    host: cdktf.stringToTerraform(struct!.host),
    host_key: cdktf.stringToTerraform(struct!.hostKey),
    known_hosts_file: cdktf.stringToTerraform(struct!.knownHostsFile),
    port: cdktf.numberToTerraform(struct!.port),
    private_key: cdktf.stringToTerraform(struct!.privateKey),
    private_key_file: cdktf.stringToTerraform(struct!.privateKeyFile),
    user: cdktf.stringToTerraform(struct!.user),
  }
}


export function nodeDockerSshJumpToHclTerraform(struct?: NodeDockerSshJump | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    agent: {
      value: cdktf.booleanToHclTerraform(struct!.agent),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    host: {
      value: cdktf.stringToHclTerraform(struct!.host),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    host_key: {
      value: cdktf.stringToHclTerraform(struct!.hostKey),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    known_hosts_file: {
      value: cdktf.stringToHclTerraform(struct!.knownHostsFile),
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
    private_key: {
      value: cdktf.stringToHclTerraform(struct!.privateKey),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    private_key_file: {
      value: cdktf.stringToHclTerraform(struct!.privateKeyFile),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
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

export class NodeDockerSshJumpOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeDockerSshJump | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._agent !== undefined) {
      hasAnyValues = true;
      internalValueResult.agent = this._agent;
    }
    if (this._host !== undefined) {
      hasAnyValues = true;
      internalValueResult.host = this._host;
    }
    if (this._hostKey !== undefined) {
      hasAnyValues = true;
      internalValueResult.hostKey = this._hostKey;
    }
    if (this._knownHostsFile !== undefined) {
      hasAnyValues = true;
      internalValueResult.knownHostsFile = this._knownHostsFile;
    }
    if (this._port !== undefined) {
      hasAnyValues = true;
      internalValueResult.port = this._port;
    }
    if (this._privateKey !== undefined) {
      hasAnyValues = true;
      internalValueResult.privateKey = this._privateKey;
    }
    if (this._privateKeyFile !== undefined) {
      hasAnyValues = true;
      internalValueResult.privateKeyFile = this._privateKeyFile;
    }
    if (this._user !== undefined) {
      hasAnyValues = true;
      internalValueResult.user = this._user;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: NodeDockerSshJump | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._agent = undefined;
      this._host = undefined;
      this._hostKey = undefined;
      this._knownHostsFile = undefined;
      this._port = undefined;
      this._privateKey = undefined;
      this._privateKeyFile = undefined;
      this._user = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._agent = value.agent;
      this._host = value.host;
      this._hostKey = value.hostKey;
      this._knownHostsFile = value.knownHostsFile;
      this._port = value.port;
      this._privateKey = value.privateKey;
      this._privateKeyFile = value.privateKeyFile;
      this._user = value.user;
    }
  }

  // agent - computed: false, optional: true, required: false
  private _agent?: boolean | cdktf.IResolvable;
  public get agent() {
    return this.getBooleanAttribute('agent');
  }
  public set agent(value: boolean | cdktf.IResolvable) {
    this._agent = value;
  }
  public resetAgent() {
    this._agent = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get agentInput() {
    return this._agent;
  }

  // host - computed: false, optional: false, required: true
  private _host?: string;
  public get host() {
    return this.getStringAttribute('host');
  }
  public set host(value: string) {
    this._host = value;
  }
  // Temporarily expose input value. Use with caution.
  public get hostInput() {
    return this._host;
  }

  // host_key - computed: false, optional: true, required: false
  private _hostKey?: string;
  public get hostKey() {
    return this.getStringAttribute('host_key');
  }
  public set hostKey(value: string) {
    this._hostKey = value;
  }
  public resetHostKey() {
    this._hostKey = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get hostKeyInput() {
    return this._hostKey;
  }

  // known_hosts_file - computed: false, optional: true, required: false
  private _knownHostsFile?: string;
  public get knownHostsFile() {
    return this.getStringAttribute('known_hosts_file');
  }
  public set knownHostsFile(value: string) {
    this._knownHostsFile = value;
  }
  public resetKnownHostsFile() {
    this._knownHostsFile = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get knownHostsFileInput() {
    return this._knownHostsFile;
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

  // private_key - computed: false, optional: true, required: false
  private _privateKey?: string;
  public get privateKey() {
    return this.getStringAttribute('private_key');
  }
  public set privateKey(value: string) {
    this._privateKey = value;
  }
  public resetPrivateKey() {
    this._privateKey = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get privateKeyInput() {
    return this._privateKey;
  }

  // private_key_file - computed: false, optional: true, required: false
  private _privateKeyFile?: string;
  public get privateKeyFile() {
    return this.getStringAttribute('private_key_file');
  }
  public set privateKeyFile(value: string) {
    this._privateKeyFile = value;
  }
  public resetPrivateKeyFile() {
    this._privateKeyFile = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get privateKeyFileInput() {
    return this._privateKeyFile;
  }

  // user - computed: true, optional: true, required: false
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
export interface NodeDockerSsh {
  /**
  * Log in as ssh does, with ssh-agent and the user's key files. Also the default if no key is set.
  */
  readonly agent?: boolean | cdktf.IResolvable;
  /**
  * The server's public key (`ssh-ed25519 AAAA...`, as ssh-keyscan prints it) or its fingerprint (`SHA256:...`).
  */
  readonly hostKey?: string;
  /**
  * An SSH server through which the machine is reached. Without a key of its own it uses the machine's.
  */
  readonly jump?: NodeDockerSshJump;
  /**
  * File with the server's key, used if host_key is not set. Default: ~/.ssh/known_hosts and /etc/ssh/ssh_known_hosts.
  */
  readonly knownHostsFile?: string;
  /**
  * Text of a private key, OpenSSH or PEM. It is stored in the state.
  */
  readonly privateKey?: string;
  /**
  * Path of a private key on the machine Terraform runs on.
  */
  readonly privateKeyFile?: string;
  /**
  * Connect to the engine's socket by `sudo -n`.
  */
  readonly sudo?: boolean | cdktf.IResolvable;
}

export function nodeDockerSshToTerraform(struct?: NodeDockerSsh | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    agent: cdktf.booleanToTerraform(struct!.agent),
    host_key: cdktf.stringToTerraform(struct!.hostKey),
    jump: nodeDockerSshJumpToTerraform(struct!.jump),
    known_hosts_file: cdktf.stringToTerraform(struct!.knownHostsFile),
    private_key: cdktf.stringToTerraform(struct!.privateKey),
    private_key_file: cdktf.stringToTerraform(struct!.privateKeyFile),
    sudo: cdktf.booleanToTerraform(struct!.sudo),
  }
}


export function nodeDockerSshToHclTerraform(struct?: NodeDockerSsh | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    agent: {
      value: cdktf.booleanToHclTerraform(struct!.agent),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    host_key: {
      value: cdktf.stringToHclTerraform(struct!.hostKey),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    jump: {
      value: nodeDockerSshJumpToHclTerraform(struct!.jump),
      isBlock: true,
      type: "struct",
      storageClassType: "NodeDockerSshJump",
    },
    known_hosts_file: {
      value: cdktf.stringToHclTerraform(struct!.knownHostsFile),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    private_key: {
      value: cdktf.stringToHclTerraform(struct!.privateKey),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    private_key_file: {
      value: cdktf.stringToHclTerraform(struct!.privateKeyFile),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    sudo: {
      value: cdktf.booleanToHclTerraform(struct!.sudo),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class NodeDockerSshOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeDockerSsh | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._agent !== undefined) {
      hasAnyValues = true;
      internalValueResult.agent = this._agent;
    }
    if (this._hostKey !== undefined) {
      hasAnyValues = true;
      internalValueResult.hostKey = this._hostKey;
    }
    if (this._jump?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.jump = this._jump?.internalValue;
    }
    if (this._knownHostsFile !== undefined) {
      hasAnyValues = true;
      internalValueResult.knownHostsFile = this._knownHostsFile;
    }
    if (this._privateKey !== undefined) {
      hasAnyValues = true;
      internalValueResult.privateKey = this._privateKey;
    }
    if (this._privateKeyFile !== undefined) {
      hasAnyValues = true;
      internalValueResult.privateKeyFile = this._privateKeyFile;
    }
    if (this._sudo !== undefined) {
      hasAnyValues = true;
      internalValueResult.sudo = this._sudo;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: NodeDockerSsh | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._agent = undefined;
      this._hostKey = undefined;
      this._jump.internalValue = undefined;
      this._knownHostsFile = undefined;
      this._privateKey = undefined;
      this._privateKeyFile = undefined;
      this._sudo = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._agent = value.agent;
      this._hostKey = value.hostKey;
      this._jump.internalValue = value.jump;
      this._knownHostsFile = value.knownHostsFile;
      this._privateKey = value.privateKey;
      this._privateKeyFile = value.privateKeyFile;
      this._sudo = value.sudo;
    }
  }

  // agent - computed: false, optional: true, required: false
  private _agent?: boolean | cdktf.IResolvable;
  public get agent() {
    return this.getBooleanAttribute('agent');
  }
  public set agent(value: boolean | cdktf.IResolvable) {
    this._agent = value;
  }
  public resetAgent() {
    this._agent = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get agentInput() {
    return this._agent;
  }

  // host_key - computed: false, optional: true, required: false
  private _hostKey?: string;
  public get hostKey() {
    return this.getStringAttribute('host_key');
  }
  public set hostKey(value: string) {
    this._hostKey = value;
  }
  public resetHostKey() {
    this._hostKey = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get hostKeyInput() {
    return this._hostKey;
  }

  // jump - computed: false, optional: true, required: false
  private _jump = new NodeDockerSshJumpOutputReference(this, "jump");
  public get jump() {
    return this._jump;
  }
  public putJump(value: NodeDockerSshJump) {
    this._jump.internalValue = value;
  }
  public resetJump() {
    this._jump.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get jumpInput() {
    return this._jump.internalValue;
  }

  // known_hosts_file - computed: false, optional: true, required: false
  private _knownHostsFile?: string;
  public get knownHostsFile() {
    return this.getStringAttribute('known_hosts_file');
  }
  public set knownHostsFile(value: string) {
    this._knownHostsFile = value;
  }
  public resetKnownHostsFile() {
    this._knownHostsFile = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get knownHostsFileInput() {
    return this._knownHostsFile;
  }

  // private_key - computed: false, optional: true, required: false
  private _privateKey?: string;
  public get privateKey() {
    return this.getStringAttribute('private_key');
  }
  public set privateKey(value: string) {
    this._privateKey = value;
  }
  public resetPrivateKey() {
    this._privateKey = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get privateKeyInput() {
    return this._privateKey;
  }

  // private_key_file - computed: false, optional: true, required: false
  private _privateKeyFile?: string;
  public get privateKeyFile() {
    return this.getStringAttribute('private_key_file');
  }
  public set privateKeyFile(value: string) {
    this._privateKeyFile = value;
  }
  public resetPrivateKeyFile() {
    this._privateKeyFile = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get privateKeyFileInput() {
    return this._privateKeyFile;
  }

  // sudo - computed: false, optional: true, required: false
  private _sudo?: boolean | cdktf.IResolvable;
  public get sudo() {
    return this.getBooleanAttribute('sudo');
  }
  public set sudo(value: boolean | cdktf.IResolvable) {
    this._sudo = value;
  }
  public resetSudo() {
    this._sudo = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get sudoInput() {
    return this._sudo;
  }
}
export interface NodeDocker {
  /**
  * Authority that signed the engine's certificate. Default: the system's authorities.
  */
  readonly ca?: string;
  /**
  * A file with `ca`, on the machine Terraform runs on.
  */
  readonly caFile?: string;
  /**
  * Client certificate for the engine.
  */
  readonly cert?: string;
  /**
  * A file with `cert`, on the machine Terraform runs on.
  */
  readonly certFile?: string;
  /**
  * Processors for the container: agent and tasks together. Changes in place. The node offers all of them unless `resources` says otherwise. Default: no limit.
  */
  readonly cpus?: number;
  /**
  * Docker engine that runs the node's container. TCP connections use TLS, except to loopback addresses without `ca`, `cert` and `key`. A change removes the node and installs it at the other engine.
  */
  readonly host?: string;
  /**
  * Image of the node's container. A change recreates the container with the same volume; the node's tasks are started again.
  */
  readonly image?: string;
  /**
  * Images for tasks that are copied from this engine to the node's own. Each create or update of the node copies those that are missing there or differ.
  */
  readonly images?: string[];
  /**
  * Private key of `cert`. It is stored in the state; the content of `key_file` is not.
  */
  readonly key?: string;
  /**
  * A file with `key`, on the machine Terraform runs on.
  */
  readonly keyFile?: string;
  /**
  * Memory for the container, in MiB: agent and tasks together. Changes in place. The node offers this less 384 MiB (at most half) unless `resources` says otherwise. Default: no limit.
  */
  readonly memoryMib?: number;
  /**
  * Login if `host` is `ssh://USER@HOST:PORT`. Default: ssh-agent.
  */
  readonly ssh?: NodeDockerSsh;
  /**
  * Subnet of the Docker network that the cluster's nodes share on this engine. It is created with the first node. Default: the /24 of the node's address.
  */
  readonly subnet?: string;
}

export function nodeDockerToTerraform(struct?: NodeDocker | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    ca: cdktf.stringToTerraform(struct!.ca),
    ca_file: cdktf.stringToTerraform(struct!.caFile),
    cert: cdktf.stringToTerraform(struct!.cert),
    cert_file: cdktf.stringToTerraform(struct!.certFile),
    cpus: cdktf.numberToTerraform(struct!.cpus),
    host: cdktf.stringToTerraform(struct!.host),
    image: cdktf.stringToTerraform(struct!.image),
    images: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.images),
    key: cdktf.stringToTerraform(struct!.key),
    key_file: cdktf.stringToTerraform(struct!.keyFile),
    memory_mib: cdktf.numberToTerraform(struct!.memoryMib),
    ssh: nodeDockerSshToTerraform(struct!.ssh),
    subnet: cdktf.stringToTerraform(struct!.subnet),
  }
}


export function nodeDockerToHclTerraform(struct?: NodeDocker | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    ca: {
      value: cdktf.stringToHclTerraform(struct!.ca),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    ca_file: {
      value: cdktf.stringToHclTerraform(struct!.caFile),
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
    cert_file: {
      value: cdktf.stringToHclTerraform(struct!.certFile),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    cpus: {
      value: cdktf.numberToHclTerraform(struct!.cpus),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    host: {
      value: cdktf.stringToHclTerraform(struct!.host),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    image: {
      value: cdktf.stringToHclTerraform(struct!.image),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    images: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.images),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    key: {
      value: cdktf.stringToHclTerraform(struct!.key),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    key_file: {
      value: cdktf.stringToHclTerraform(struct!.keyFile),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    memory_mib: {
      value: cdktf.numberToHclTerraform(struct!.memoryMib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    ssh: {
      value: nodeDockerSshToHclTerraform(struct!.ssh),
      isBlock: true,
      type: "struct",
      storageClassType: "NodeDockerSsh",
    },
    subnet: {
      value: cdktf.stringToHclTerraform(struct!.subnet),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class NodeDockerOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeDocker | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._ca !== undefined) {
      hasAnyValues = true;
      internalValueResult.ca = this._ca;
    }
    if (this._caFile !== undefined) {
      hasAnyValues = true;
      internalValueResult.caFile = this._caFile;
    }
    if (this._cert !== undefined) {
      hasAnyValues = true;
      internalValueResult.cert = this._cert;
    }
    if (this._certFile !== undefined) {
      hasAnyValues = true;
      internalValueResult.certFile = this._certFile;
    }
    if (this._cpus !== undefined) {
      hasAnyValues = true;
      internalValueResult.cpus = this._cpus;
    }
    if (this._host !== undefined) {
      hasAnyValues = true;
      internalValueResult.host = this._host;
    }
    if (this._image !== undefined) {
      hasAnyValues = true;
      internalValueResult.image = this._image;
    }
    if (this._images !== undefined) {
      hasAnyValues = true;
      internalValueResult.images = this._images;
    }
    if (this._key !== undefined) {
      hasAnyValues = true;
      internalValueResult.key = this._key;
    }
    if (this._keyFile !== undefined) {
      hasAnyValues = true;
      internalValueResult.keyFile = this._keyFile;
    }
    if (this._memoryMib !== undefined) {
      hasAnyValues = true;
      internalValueResult.memoryMib = this._memoryMib;
    }
    if (this._ssh?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.ssh = this._ssh?.internalValue;
    }
    if (this._subnet !== undefined) {
      hasAnyValues = true;
      internalValueResult.subnet = this._subnet;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: NodeDocker | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._ca = undefined;
      this._caFile = undefined;
      this._cert = undefined;
      this._certFile = undefined;
      this._cpus = undefined;
      this._host = undefined;
      this._image = undefined;
      this._images = undefined;
      this._key = undefined;
      this._keyFile = undefined;
      this._memoryMib = undefined;
      this._ssh.internalValue = undefined;
      this._subnet = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._ca = value.ca;
      this._caFile = value.caFile;
      this._cert = value.cert;
      this._certFile = value.certFile;
      this._cpus = value.cpus;
      this._host = value.host;
      this._image = value.image;
      this._images = value.images;
      this._key = value.key;
      this._keyFile = value.keyFile;
      this._memoryMib = value.memoryMib;
      this._ssh.internalValue = value.ssh;
      this._subnet = value.subnet;
    }
  }

  // ca - computed: false, optional: true, required: false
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

  // ca_file - computed: false, optional: true, required: false
  private _caFile?: string;
  public get caFile() {
    return this.getStringAttribute('ca_file');
  }
  public set caFile(value: string) {
    this._caFile = value;
  }
  public resetCaFile() {
    this._caFile = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get caFileInput() {
    return this._caFile;
  }

  // cert - computed: false, optional: true, required: false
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

  // cert_file - computed: false, optional: true, required: false
  private _certFile?: string;
  public get certFile() {
    return this.getStringAttribute('cert_file');
  }
  public set certFile(value: string) {
    this._certFile = value;
  }
  public resetCertFile() {
    this._certFile = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get certFileInput() {
    return this._certFile;
  }

  // cpus - computed: false, optional: true, required: false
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

  // host - computed: true, optional: true, required: false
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

  // images - computed: false, optional: true, required: false
  private _images?: string[];
  public get images() {
    return this.getListAttribute('images');
  }
  public set images(value: string[]) {
    this._images = value;
  }
  public resetImages() {
    this._images = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get imagesInput() {
    return this._images;
  }

  // key - computed: false, optional: true, required: false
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

  // key_file - computed: false, optional: true, required: false
  private _keyFile?: string;
  public get keyFile() {
    return this.getStringAttribute('key_file');
  }
  public set keyFile(value: string) {
    this._keyFile = value;
  }
  public resetKeyFile() {
    this._keyFile = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get keyFileInput() {
    return this._keyFile;
  }

  // memory_mib - computed: false, optional: true, required: false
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

  // ssh - computed: false, optional: true, required: false
  private _ssh = new NodeDockerSshOutputReference(this, "ssh");
  public get ssh() {
    return this._ssh;
  }
  public putSsh(value: NodeDockerSsh) {
    this._ssh.internalValue = value;
  }
  public resetSsh() {
    this._ssh.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get sshInput() {
    return this._ssh.internalValue;
  }

  // subnet - computed: false, optional: true, required: false
  private _subnet?: string;
  public get subnet() {
    return this.getStringAttribute('subnet');
  }
  public set subnet(value: string) {
    this._subnet = value;
  }
  public resetSubnet() {
    this._subnet = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get subnetInput() {
    return this._subnet;
  }
}
export interface NodeEncryption {
  /**
  * MTU of the tunnel. Default: that of the node's interface minus 80, at most 1420.
  */
  readonly mtu?: number;
}

export function nodeEncryptionToTerraform(struct?: NodeEncryption | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    mtu: cdktf.numberToTerraform(struct!.mtu),
  }
}


export function nodeEncryptionToHclTerraform(struct?: NodeEncryption | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    mtu: {
      value: cdktf.numberToHclTerraform(struct!.mtu),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class NodeEncryptionOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeEncryption | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._mtu !== undefined) {
      hasAnyValues = true;
      internalValueResult.mtu = this._mtu;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: NodeEncryption | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._mtu = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._mtu = value.mtu;
    }
  }

  // mtu - computed: true, optional: true, required: false
  private _mtu?: number;
  public get mtu() {
    return this.getNumberAttribute('mtu');
  }
  public set mtu(value: number) {
    this._mtu = value;
  }
  public resetMtu() {
    this._mtu = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get mtuInput() {
    return this._mtu;
  }
}
export interface NodeFirewall {
  /**
  * Addresses and networks, IPv4 or IPv6, that reach every port as nodes do.
  */
  readonly allow?: string[];
  /**
  * Switches the firewall of a living node on, although outside clients may lose ports that they use. It has no effect once the firewall is on.
  */
  readonly closeAnyway?: boolean | cdktf.IResolvable;
}

export function nodeFirewallToTerraform(struct?: NodeFirewall | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    allow: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.allow),
    close_anyway: cdktf.booleanToTerraform(struct!.closeAnyway),
  }
}


export function nodeFirewallToHclTerraform(struct?: NodeFirewall | cdktf.IResolvable): any {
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
    close_anyway: {
      value: cdktf.booleanToHclTerraform(struct!.closeAnyway),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class NodeFirewallOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeFirewall | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._allow !== undefined) {
      hasAnyValues = true;
      internalValueResult.allow = this._allow;
    }
    if (this._closeAnyway !== undefined) {
      hasAnyValues = true;
      internalValueResult.closeAnyway = this._closeAnyway;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: NodeFirewall | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._allow = undefined;
      this._closeAnyway = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._allow = value.allow;
      this._closeAnyway = value.closeAnyway;
    }
  }

  // allow - computed: true, optional: true, required: false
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

  // close_anyway - computed: true, optional: true, required: false
  private _closeAnyway?: boolean | cdktf.IResolvable;
  public get closeAnyway() {
    return this.getBooleanAttribute('close_anyway');
  }
  public set closeAnyway(value: boolean | cdktf.IResolvable) {
    this._closeAnyway = value;
  }
  public resetCloseAnyway() {
    this._closeAnyway = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get closeAnywayInput() {
    return this._closeAnyway;
  }
}
export interface NodeLocal {
}

export function nodeLocalToTerraform(struct?: NodeLocal | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
  }
}


export function nodeLocalToHclTerraform(struct?: NodeLocal | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
  };
  return attrs;
}

export class NodeLocalOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeLocal | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: NodeLocal | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
    }
  }
}
export interface NodeLogsDriver {
  /**
  * The driver's name in Docker.
  */
  readonly name: string;
  /**
  * What the driver needs, such as `syslog-address`. By default, `tag` is the task's id and `mode` is `non-blocking`.
  */
  readonly options?: { [key: string]: string };
}

export function nodeLogsDriverToTerraform(struct?: NodeLogsDriver | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    name: cdktf.stringToTerraform(struct!.name),
    options: cdktf.hashMapper(cdktf.stringToTerraform)(struct!.options),
  }
}


export function nodeLogsDriverToHclTerraform(struct?: NodeLogsDriver | cdktf.IResolvable): any {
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

export class NodeLogsDriverOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeLogsDriver | cdktf.IResolvable | undefined {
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

  public set internalValue(value: NodeLogsDriver | cdktf.IResolvable | undefined) {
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
export interface NodeLogs {
  /**
  * Disk space for the kept logs of all tasks of the node, in MiB.
  */
  readonly budgetMib?: number;
  /**
  * Docker's log driver for each new task that names none. While the driver does not start, tasks start without it.
  */
  readonly driver?: NodeLogsDriver;
}

export function nodeLogsToTerraform(struct?: NodeLogs | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    budget_mib: cdktf.numberToTerraform(struct!.budgetMib),
    driver: nodeLogsDriverToTerraform(struct!.driver),
  }
}


export function nodeLogsToHclTerraform(struct?: NodeLogs | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    budget_mib: {
      value: cdktf.numberToHclTerraform(struct!.budgetMib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    driver: {
      value: nodeLogsDriverToHclTerraform(struct!.driver),
      isBlock: true,
      type: "struct",
      storageClassType: "NodeLogsDriver",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class NodeLogsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeLogs | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._budgetMib !== undefined) {
      hasAnyValues = true;
      internalValueResult.budgetMib = this._budgetMib;
    }
    if (this._driver?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.driver = this._driver?.internalValue;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: NodeLogs | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._budgetMib = undefined;
      this._driver.internalValue = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._budgetMib = value.budgetMib;
      this._driver.internalValue = value.driver;
    }
  }

  // budget_mib - computed: false, optional: true, required: false
  private _budgetMib?: number;
  public get budgetMib() {
    return this.getNumberAttribute('budget_mib');
  }
  public set budgetMib(value: number) {
    this._budgetMib = value;
  }
  public resetBudgetMib() {
    this._budgetMib = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get budgetMibInput() {
    return this._budgetMib;
  }

  // driver - computed: false, optional: true, required: false
  private _driver = new NodeLogsDriverOutputReference(this, "driver");
  public get driver() {
    return this._driver;
  }
  public putDriver(value: NodeLogsDriver) {
    this._driver.internalValue = value;
  }
  public resetDriver() {
    this._driver.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get driverInput() {
    return this._driver.internalValue;
  }
}
export interface NodeNetwork {
  /**
  * `"scopes"`: a task on the network reaches its own scope, and what it links to. `"enforce"`: it reaches only what it links to. `"report"` only names the connections that these would refuse. `"off"`: it reaches everything. Default: `"scopes"`.
  */
  readonly isolation?: string;
  /**
  * The addresses of all tasks. Each node gets a /22 of it. Default: `10.216.0.0/14`.
  */
  readonly range?: string;
}

export function nodeNetworkToTerraform(struct?: NodeNetwork | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    isolation: cdktf.stringToTerraform(struct!.isolation),
    range: cdktf.stringToTerraform(struct!.range),
  }
}


export function nodeNetworkToHclTerraform(struct?: NodeNetwork | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    isolation: {
      value: cdktf.stringToHclTerraform(struct!.isolation),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    range: {
      value: cdktf.stringToHclTerraform(struct!.range),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class NodeNetworkOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeNetwork | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._isolation !== undefined) {
      hasAnyValues = true;
      internalValueResult.isolation = this._isolation;
    }
    if (this._range !== undefined) {
      hasAnyValues = true;
      internalValueResult.range = this._range;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: NodeNetwork | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._isolation = undefined;
      this._range = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._isolation = value.isolation;
      this._range = value.range;
    }
  }

  // isolation - computed: true, optional: true, required: false
  private _isolation?: string;
  public get isolation() {
    return this.getStringAttribute('isolation');
  }
  public set isolation(value: string) {
    this._isolation = value;
  }
  public resetIsolation() {
    this._isolation = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get isolationInput() {
    return this._isolation;
  }

  // range - computed: true, optional: true, required: false
  private _range?: string;
  public get range() {
    return this.getStringAttribute('range');
  }
  public set range(value: string) {
    this._range = value;
  }
  public resetRange() {
    this._range = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get rangeInput() {
    return this._range;
  }
}
export interface NodeResourcesReserved {
  /**
  * Processors.
  */
  readonly cpus?: number;
  /**
  * Disk space.
  */
  readonly diskMib?: number;
  /**
  * How many GPUs.
  */
  readonly gpus?: number;
  /**
  * Memory.
  */
  readonly memoryMib?: number;
  /**
  * Host ports, such as "31000-31009".
  */
  readonly ports?: string;
  /**
  * Items of the node's `sets`. Each item is reserved for at most one role.
  */
  readonly sets?: { [key: string]: string[] } | cdktf.IResolvable;
}

export function nodeResourcesReservedToTerraform(struct?: NodeResourcesReserved | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    cpus: cdktf.numberToTerraform(struct!.cpus),
    disk_mib: cdktf.numberToTerraform(struct!.diskMib),
    gpus: cdktf.numberToTerraform(struct!.gpus),
    memory_mib: cdktf.numberToTerraform(struct!.memoryMib),
    ports: cdktf.stringToTerraform(struct!.ports),
    sets: cdktf.hashMapper(cdktf.listMapper(cdktf.stringToTerraform, false))(struct!.sets),
  }
}


export function nodeResourcesReservedToHclTerraform(struct?: NodeResourcesReserved | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    cpus: {
      value: cdktf.numberToHclTerraform(struct!.cpus),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    disk_mib: {
      value: cdktf.numberToHclTerraform(struct!.diskMib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    gpus: {
      value: cdktf.numberToHclTerraform(struct!.gpus),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    memory_mib: {
      value: cdktf.numberToHclTerraform(struct!.memoryMib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    ports: {
      value: cdktf.stringToHclTerraform(struct!.ports),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    sets: {
      value: cdktf.hashMapperHcl(cdktf.listMapperHcl(cdktf.stringToHclTerraform, false))(struct!.sets),
      isBlock: false,
      type: "map",
      storageClassType: "stringListMap",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class NodeResourcesReservedOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  * @param complexObjectKey the key of this item in the map
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string, complexObjectKey: string) {
    super(terraformResource, terraformAttribute, false, complexObjectKey);
  }

  public get internalValue(): NodeResourcesReserved | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._cpus !== undefined) {
      hasAnyValues = true;
      internalValueResult.cpus = this._cpus;
    }
    if (this._diskMib !== undefined) {
      hasAnyValues = true;
      internalValueResult.diskMib = this._diskMib;
    }
    if (this._gpus !== undefined) {
      hasAnyValues = true;
      internalValueResult.gpus = this._gpus;
    }
    if (this._memoryMib !== undefined) {
      hasAnyValues = true;
      internalValueResult.memoryMib = this._memoryMib;
    }
    if (this._ports !== undefined) {
      hasAnyValues = true;
      internalValueResult.ports = this._ports;
    }
    if (this._sets !== undefined) {
      hasAnyValues = true;
      internalValueResult.sets = this._sets;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: NodeResourcesReserved | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._cpus = undefined;
      this._diskMib = undefined;
      this._gpus = undefined;
      this._memoryMib = undefined;
      this._ports = undefined;
      this._sets = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._cpus = value.cpus;
      this._diskMib = value.diskMib;
      this._gpus = value.gpus;
      this._memoryMib = value.memoryMib;
      this._ports = value.ports;
      this._sets = value.sets;
    }
  }

  // cpus - computed: false, optional: true, required: false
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

  // disk_mib - computed: false, optional: true, required: false
  private _diskMib?: number;
  public get diskMib() {
    return this.getNumberAttribute('disk_mib');
  }
  public set diskMib(value: number) {
    this._diskMib = value;
  }
  public resetDiskMib() {
    this._diskMib = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get diskMibInput() {
    return this._diskMib;
  }

  // gpus - computed: false, optional: true, required: false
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

  // memory_mib - computed: false, optional: true, required: false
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

  // ports - computed: false, optional: true, required: false
  private _ports?: string;
  public get ports() {
    return this.getStringAttribute('ports');
  }
  public set ports(value: string) {
    this._ports = value;
  }
  public resetPorts() {
    this._ports = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get portsInput() {
    return this._ports;
  }

  // sets - computed: false, optional: true, required: false
  private _sets?: { [key: string]: string[] } | cdktf.IResolvable;
  public get sets() {
    return this.interpolationForAttribute('sets');
  }
  public set sets(value: { [key: string]: string[] } | cdktf.IResolvable) {
    this._sets = value;
  }
  public resetSets() {
    this._sets = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get setsInput() {
    return this._sets;
  }
}

export class NodeResourcesReservedMap extends cdktf.ComplexMap {
  public internalValue? : { [key: string]: NodeResourcesReserved } | cdktf.IResolvable

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  constructor(protected terraformResource: cdktf.IInterpolatingParent, protected terraformAttribute: string) {
    super(terraformResource, terraformAttribute)
  }

  /**
  * @param key the key of the item to return
  */
  public get(key: string): NodeResourcesReservedOutputReference {
    return new NodeResourcesReservedOutputReference(this.terraformResource, this.terraformAttribute, key);
  }
}
export interface NodeResources {
  /**
  * Processors for tasks.
  */
  readonly cpus?: number;
  /**
  * Disk space for tasks, in MiB.
  */
  readonly diskMib?: number;
  /**
  * GPUs for tasks. Each is used by one task at a time. Nvidia's by index or UUID (`nvidia-smi -L`), others by their device, such as `/dev/dri/renderD128`. Empty: none. Default: all that Nvidia's driver lists.
  */
  readonly gpus?: string[];
  /**
  * Memory for tasks, in MiB.
  */
  readonly memoryMib?: number;
  /**
  * Host ports for tasks, such as "31000-32000".
  */
  readonly ports?: string;
  /**
  * Resources that are offered only to one role and the roles below it, by the role's name. Other tasks that already use them keep running.
  */
  readonly reserved?: { [key: string]: NodeResourcesReserved } | cdktf.IResolvable;
  /**
  * Named items, such as `{ licences = ["a", "b"] }`. Each is used by one task at a time. Tasks of Mesos frameworks ask for items by name; services cannot use them.
  */
  readonly sets?: { [key: string]: string[] } | cdktf.IResolvable;
}

export function nodeResourcesToTerraform(struct?: NodeResources | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    cpus: cdktf.numberToTerraform(struct!.cpus),
    disk_mib: cdktf.numberToTerraform(struct!.diskMib),
    gpus: cdktf.listMapper(cdktf.stringToTerraform, false)(struct!.gpus),
    memory_mib: cdktf.numberToTerraform(struct!.memoryMib),
    ports: cdktf.stringToTerraform(struct!.ports),
    reserved: cdktf.hashMapper(nodeResourcesReservedToTerraform)(struct!.reserved),
    sets: cdktf.hashMapper(cdktf.listMapper(cdktf.stringToTerraform, false))(struct!.sets),
  }
}


export function nodeResourcesToHclTerraform(struct?: NodeResources | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    cpus: {
      value: cdktf.numberToHclTerraform(struct!.cpus),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    disk_mib: {
      value: cdktf.numberToHclTerraform(struct!.diskMib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    gpus: {
      value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(struct!.gpus),
      isBlock: false,
      type: "list",
      storageClassType: "stringList",
    },
    memory_mib: {
      value: cdktf.numberToHclTerraform(struct!.memoryMib),
      isBlock: false,
      type: "simple",
      storageClassType: "number",
    },
    ports: {
      value: cdktf.stringToHclTerraform(struct!.ports),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    reserved: {
      value: cdktf.hashMapperHcl(nodeResourcesReservedToHclTerraform)(struct!.reserved),
      isBlock: true,
      type: "map",
      storageClassType: "NodeResourcesReservedMap",
    },
    sets: {
      value: cdktf.hashMapperHcl(cdktf.listMapperHcl(cdktf.stringToHclTerraform, false))(struct!.sets),
      isBlock: false,
      type: "map",
      storageClassType: "stringListMap",
    },
  };

  // remove undefined attributes
  return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined));
}

export class NodeResourcesOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeResources | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._cpus !== undefined) {
      hasAnyValues = true;
      internalValueResult.cpus = this._cpus;
    }
    if (this._diskMib !== undefined) {
      hasAnyValues = true;
      internalValueResult.diskMib = this._diskMib;
    }
    if (this._gpus !== undefined) {
      hasAnyValues = true;
      internalValueResult.gpus = this._gpus;
    }
    if (this._memoryMib !== undefined) {
      hasAnyValues = true;
      internalValueResult.memoryMib = this._memoryMib;
    }
    if (this._ports !== undefined) {
      hasAnyValues = true;
      internalValueResult.ports = this._ports;
    }
    if (this._reserved?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.reserved = this._reserved?.internalValue;
    }
    if (this._sets !== undefined) {
      hasAnyValues = true;
      internalValueResult.sets = this._sets;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: NodeResources | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._cpus = undefined;
      this._diskMib = undefined;
      this._gpus = undefined;
      this._memoryMib = undefined;
      this._ports = undefined;
      this._reserved.internalValue = undefined;
      this._sets = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._cpus = value.cpus;
      this._diskMib = value.diskMib;
      this._gpus = value.gpus;
      this._memoryMib = value.memoryMib;
      this._ports = value.ports;
      this._reserved.internalValue = value.reserved;
      this._sets = value.sets;
    }
  }

  // cpus - computed: false, optional: true, required: false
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

  // disk_mib - computed: false, optional: true, required: false
  private _diskMib?: number;
  public get diskMib() {
    return this.getNumberAttribute('disk_mib');
  }
  public set diskMib(value: number) {
    this._diskMib = value;
  }
  public resetDiskMib() {
    this._diskMib = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get diskMibInput() {
    return this._diskMib;
  }

  // gpus - computed: false, optional: true, required: false
  private _gpus?: string[];
  public get gpus() {
    return this.getListAttribute('gpus');
  }
  public set gpus(value: string[]) {
    this._gpus = value;
  }
  public resetGpus() {
    this._gpus = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get gpusInput() {
    return this._gpus;
  }

  // memory_mib - computed: false, optional: true, required: false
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

  // ports - computed: false, optional: true, required: false
  private _ports?: string;
  public get ports() {
    return this.getStringAttribute('ports');
  }
  public set ports(value: string) {
    this._ports = value;
  }
  public resetPorts() {
    this._ports = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get portsInput() {
    return this._ports;
  }

  // reserved - computed: false, optional: true, required: false
  private _reserved = new NodeResourcesReservedMap(this, "reserved");
  public get reserved() {
    return this._reserved;
  }
  public putReserved(value: { [key: string]: NodeResourcesReserved } | cdktf.IResolvable) {
    this._reserved.internalValue = value;
  }
  public resetReserved() {
    this._reserved.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get reservedInput() {
    return this._reserved.internalValue;
  }

  // sets - computed: false, optional: true, required: false
  private _sets?: { [key: string]: string[] } | cdktf.IResolvable;
  public get sets() {
    return this.interpolationForAttribute('sets');
  }
  public set sets(value: { [key: string]: string[] } | cdktf.IResolvable) {
    this._sets = value;
  }
  public resetSets() {
    this._sets = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get setsInput() {
    return this._sets;
  }
}
export interface NodeSshJump {
  /**
  * Log in as ssh does, with ssh-agent and the user's key files. Also the default if no key is set.
  */
  readonly agent?: boolean | cdktf.IResolvable;
  /**
  * Name or address of the machine's SSH server.
  */
  readonly host: string;
  /**
  * The server's public key (`ssh-ed25519 AAAA...`, as ssh-keyscan prints it) or its fingerprint (`SHA256:...`).
  */
  readonly hostKey?: string;
  /**
  * File with the server's key, used if host_key is not set. Default: ~/.ssh/known_hosts and /etc/ssh/ssh_known_hosts.
  */
  readonly knownHostsFile?: string;
  readonly port?: number;
  /**
  * Text of a private key, OpenSSH or PEM. It is stored in the state.
  */
  readonly privateKey?: string;
  /**
  * Path of a private key on the machine Terraform runs on.
  */
  readonly privateKeyFile?: string;
  readonly user?: string;
}

export function nodeSshJumpToTerraform(struct?: NodeSshJump | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    agent: cdktf.booleanToTerraform(struct!.agent),
    host: cdktf.stringToTerraform(struct!.host),
    host_key: cdktf.stringToTerraform(struct!.hostKey),
    known_hosts_file: cdktf.stringToTerraform(struct!.knownHostsFile),
    port: cdktf.numberToTerraform(struct!.port),
    private_key: cdktf.stringToTerraform(struct!.privateKey),
    private_key_file: cdktf.stringToTerraform(struct!.privateKeyFile),
    user: cdktf.stringToTerraform(struct!.user),
  }
}


export function nodeSshJumpToHclTerraform(struct?: NodeSshJump | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    agent: {
      value: cdktf.booleanToHclTerraform(struct!.agent),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    host: {
      value: cdktf.stringToHclTerraform(struct!.host),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    host_key: {
      value: cdktf.stringToHclTerraform(struct!.hostKey),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    known_hosts_file: {
      value: cdktf.stringToHclTerraform(struct!.knownHostsFile),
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
    private_key: {
      value: cdktf.stringToHclTerraform(struct!.privateKey),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    private_key_file: {
      value: cdktf.stringToHclTerraform(struct!.privateKeyFile),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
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

export class NodeSshJumpOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeSshJump | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._agent !== undefined) {
      hasAnyValues = true;
      internalValueResult.agent = this._agent;
    }
    if (this._host !== undefined) {
      hasAnyValues = true;
      internalValueResult.host = this._host;
    }
    if (this._hostKey !== undefined) {
      hasAnyValues = true;
      internalValueResult.hostKey = this._hostKey;
    }
    if (this._knownHostsFile !== undefined) {
      hasAnyValues = true;
      internalValueResult.knownHostsFile = this._knownHostsFile;
    }
    if (this._port !== undefined) {
      hasAnyValues = true;
      internalValueResult.port = this._port;
    }
    if (this._privateKey !== undefined) {
      hasAnyValues = true;
      internalValueResult.privateKey = this._privateKey;
    }
    if (this._privateKeyFile !== undefined) {
      hasAnyValues = true;
      internalValueResult.privateKeyFile = this._privateKeyFile;
    }
    if (this._user !== undefined) {
      hasAnyValues = true;
      internalValueResult.user = this._user;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: NodeSshJump | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._agent = undefined;
      this._host = undefined;
      this._hostKey = undefined;
      this._knownHostsFile = undefined;
      this._port = undefined;
      this._privateKey = undefined;
      this._privateKeyFile = undefined;
      this._user = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._agent = value.agent;
      this._host = value.host;
      this._hostKey = value.hostKey;
      this._knownHostsFile = value.knownHostsFile;
      this._port = value.port;
      this._privateKey = value.privateKey;
      this._privateKeyFile = value.privateKeyFile;
      this._user = value.user;
    }
  }

  // agent - computed: false, optional: true, required: false
  private _agent?: boolean | cdktf.IResolvable;
  public get agent() {
    return this.getBooleanAttribute('agent');
  }
  public set agent(value: boolean | cdktf.IResolvable) {
    this._agent = value;
  }
  public resetAgent() {
    this._agent = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get agentInput() {
    return this._agent;
  }

  // host - computed: false, optional: false, required: true
  private _host?: string;
  public get host() {
    return this.getStringAttribute('host');
  }
  public set host(value: string) {
    this._host = value;
  }
  // Temporarily expose input value. Use with caution.
  public get hostInput() {
    return this._host;
  }

  // host_key - computed: false, optional: true, required: false
  private _hostKey?: string;
  public get hostKey() {
    return this.getStringAttribute('host_key');
  }
  public set hostKey(value: string) {
    this._hostKey = value;
  }
  public resetHostKey() {
    this._hostKey = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get hostKeyInput() {
    return this._hostKey;
  }

  // known_hosts_file - computed: false, optional: true, required: false
  private _knownHostsFile?: string;
  public get knownHostsFile() {
    return this.getStringAttribute('known_hosts_file');
  }
  public set knownHostsFile(value: string) {
    this._knownHostsFile = value;
  }
  public resetKnownHostsFile() {
    this._knownHostsFile = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get knownHostsFileInput() {
    return this._knownHostsFile;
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

  // private_key - computed: false, optional: true, required: false
  private _privateKey?: string;
  public get privateKey() {
    return this.getStringAttribute('private_key');
  }
  public set privateKey(value: string) {
    this._privateKey = value;
  }
  public resetPrivateKey() {
    this._privateKey = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get privateKeyInput() {
    return this._privateKey;
  }

  // private_key_file - computed: false, optional: true, required: false
  private _privateKeyFile?: string;
  public get privateKeyFile() {
    return this.getStringAttribute('private_key_file');
  }
  public set privateKeyFile(value: string) {
    this._privateKeyFile = value;
  }
  public resetPrivateKeyFile() {
    this._privateKeyFile = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get privateKeyFileInput() {
    return this._privateKeyFile;
  }

  // user - computed: true, optional: true, required: false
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
export interface NodeSsh {
  /**
  * Log in as ssh does, with ssh-agent and the user's key files. Also the default if no key is set.
  */
  readonly agent?: boolean | cdktf.IResolvable;
  /**
  * Name or address of the machine's SSH server.
  */
  readonly host: string;
  /**
  * The server's public key (`ssh-ed25519 AAAA...`, as ssh-keyscan prints it) or its fingerprint (`SHA256:...`).
  */
  readonly hostKey?: string;
  /**
  * An SSH server through which the machine is reached. Without a key of its own it uses the machine's.
  */
  readonly jump?: NodeSshJump;
  /**
  * File with the server's key, used if host_key is not set. Default: ~/.ssh/known_hosts and /etc/ssh/ssh_known_hosts.
  */
  readonly knownHostsFile?: string;
  readonly port?: number;
  /**
  * Text of a private key, OpenSSH or PEM. It is stored in the state.
  */
  readonly privateKey?: string;
  /**
  * Path of a private key on the machine Terraform runs on.
  */
  readonly privateKeyFile?: string;
  /**
  * Run every command by `sudo -n`. The user needs sudo without a password.
  */
  readonly sudo?: boolean | cdktf.IResolvable;
  readonly user?: string;
}

export function nodeSshToTerraform(struct?: NodeSsh | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  return {
    agent: cdktf.booleanToTerraform(struct!.agent),
    host: cdktf.stringToTerraform(struct!.host),
    host_key: cdktf.stringToTerraform(struct!.hostKey),
    jump: nodeSshJumpToTerraform(struct!.jump),
    known_hosts_file: cdktf.stringToTerraform(struct!.knownHostsFile),
    port: cdktf.numberToTerraform(struct!.port),
    private_key: cdktf.stringToTerraform(struct!.privateKey),
    private_key_file: cdktf.stringToTerraform(struct!.privateKeyFile),
    sudo: cdktf.booleanToTerraform(struct!.sudo),
    user: cdktf.stringToTerraform(struct!.user),
  }
}


export function nodeSshToHclTerraform(struct?: NodeSsh | cdktf.IResolvable): any {
  if (!cdktf.canInspect(struct) || cdktf.Tokenization.isResolvable(struct)) { return struct; }
  if (cdktf.isComplexElement(struct)) {
    throw new Error("A complex element was used as configuration, this is not supported: https://cdk.tf/complex-object-as-configuration");
  }
  const attrs = {
    agent: {
      value: cdktf.booleanToHclTerraform(struct!.agent),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
    },
    host: {
      value: cdktf.stringToHclTerraform(struct!.host),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    host_key: {
      value: cdktf.stringToHclTerraform(struct!.hostKey),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    jump: {
      value: nodeSshJumpToHclTerraform(struct!.jump),
      isBlock: true,
      type: "struct",
      storageClassType: "NodeSshJump",
    },
    known_hosts_file: {
      value: cdktf.stringToHclTerraform(struct!.knownHostsFile),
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
    private_key: {
      value: cdktf.stringToHclTerraform(struct!.privateKey),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    private_key_file: {
      value: cdktf.stringToHclTerraform(struct!.privateKeyFile),
      isBlock: false,
      type: "simple",
      storageClassType: "string",
    },
    sudo: {
      value: cdktf.booleanToHclTerraform(struct!.sudo),
      isBlock: false,
      type: "simple",
      storageClassType: "boolean",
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

export class NodeSshOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeSsh | cdktf.IResolvable | undefined {
    if (this.resolvableValue) {
      return this.resolvableValue;
    }
    let hasAnyValues = this.isEmptyObject;
    const internalValueResult: any = {};
    if (this._agent !== undefined) {
      hasAnyValues = true;
      internalValueResult.agent = this._agent;
    }
    if (this._host !== undefined) {
      hasAnyValues = true;
      internalValueResult.host = this._host;
    }
    if (this._hostKey !== undefined) {
      hasAnyValues = true;
      internalValueResult.hostKey = this._hostKey;
    }
    if (this._jump?.internalValue !== undefined) {
      hasAnyValues = true;
      internalValueResult.jump = this._jump?.internalValue;
    }
    if (this._knownHostsFile !== undefined) {
      hasAnyValues = true;
      internalValueResult.knownHostsFile = this._knownHostsFile;
    }
    if (this._port !== undefined) {
      hasAnyValues = true;
      internalValueResult.port = this._port;
    }
    if (this._privateKey !== undefined) {
      hasAnyValues = true;
      internalValueResult.privateKey = this._privateKey;
    }
    if (this._privateKeyFile !== undefined) {
      hasAnyValues = true;
      internalValueResult.privateKeyFile = this._privateKeyFile;
    }
    if (this._sudo !== undefined) {
      hasAnyValues = true;
      internalValueResult.sudo = this._sudo;
    }
    if (this._user !== undefined) {
      hasAnyValues = true;
      internalValueResult.user = this._user;
    }
    return hasAnyValues ? internalValueResult : undefined;
  }

  public set internalValue(value: NodeSsh | cdktf.IResolvable | undefined) {
    if (value === undefined) {
      this.isEmptyObject = false;
      this.resolvableValue = undefined;
      this._agent = undefined;
      this._host = undefined;
      this._hostKey = undefined;
      this._jump.internalValue = undefined;
      this._knownHostsFile = undefined;
      this._port = undefined;
      this._privateKey = undefined;
      this._privateKeyFile = undefined;
      this._sudo = undefined;
      this._user = undefined;
    }
    else if (cdktf.Tokenization.isResolvable(value)) {
      this.isEmptyObject = false;
      this.resolvableValue = value;
    }
    else {
      this.isEmptyObject = Object.keys(value).length === 0;
      this.resolvableValue = undefined;
      this._agent = value.agent;
      this._host = value.host;
      this._hostKey = value.hostKey;
      this._jump.internalValue = value.jump;
      this._knownHostsFile = value.knownHostsFile;
      this._port = value.port;
      this._privateKey = value.privateKey;
      this._privateKeyFile = value.privateKeyFile;
      this._sudo = value.sudo;
      this._user = value.user;
    }
  }

  // agent - computed: false, optional: true, required: false
  private _agent?: boolean | cdktf.IResolvable;
  public get agent() {
    return this.getBooleanAttribute('agent');
  }
  public set agent(value: boolean | cdktf.IResolvable) {
    this._agent = value;
  }
  public resetAgent() {
    this._agent = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get agentInput() {
    return this._agent;
  }

  // host - computed: false, optional: false, required: true
  private _host?: string;
  public get host() {
    return this.getStringAttribute('host');
  }
  public set host(value: string) {
    this._host = value;
  }
  // Temporarily expose input value. Use with caution.
  public get hostInput() {
    return this._host;
  }

  // host_key - computed: false, optional: true, required: false
  private _hostKey?: string;
  public get hostKey() {
    return this.getStringAttribute('host_key');
  }
  public set hostKey(value: string) {
    this._hostKey = value;
  }
  public resetHostKey() {
    this._hostKey = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get hostKeyInput() {
    return this._hostKey;
  }

  // jump - computed: false, optional: true, required: false
  private _jump = new NodeSshJumpOutputReference(this, "jump");
  public get jump() {
    return this._jump;
  }
  public putJump(value: NodeSshJump) {
    this._jump.internalValue = value;
  }
  public resetJump() {
    this._jump.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get jumpInput() {
    return this._jump.internalValue;
  }

  // known_hosts_file - computed: false, optional: true, required: false
  private _knownHostsFile?: string;
  public get knownHostsFile() {
    return this.getStringAttribute('known_hosts_file');
  }
  public set knownHostsFile(value: string) {
    this._knownHostsFile = value;
  }
  public resetKnownHostsFile() {
    this._knownHostsFile = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get knownHostsFileInput() {
    return this._knownHostsFile;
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

  // private_key - computed: false, optional: true, required: false
  private _privateKey?: string;
  public get privateKey() {
    return this.getStringAttribute('private_key');
  }
  public set privateKey(value: string) {
    this._privateKey = value;
  }
  public resetPrivateKey() {
    this._privateKey = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get privateKeyInput() {
    return this._privateKey;
  }

  // private_key_file - computed: false, optional: true, required: false
  private _privateKeyFile?: string;
  public get privateKeyFile() {
    return this.getStringAttribute('private_key_file');
  }
  public set privateKeyFile(value: string) {
    this._privateKeyFile = value;
  }
  public resetPrivateKeyFile() {
    this._privateKeyFile = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get privateKeyFileInput() {
    return this._privateKeyFile;
  }

  // sudo - computed: false, optional: true, required: false
  private _sudo?: boolean | cdktf.IResolvable;
  public get sudo() {
    return this.getBooleanAttribute('sudo');
  }
  public set sudo(value: boolean | cdktf.IResolvable) {
    this._sudo = value;
  }
  public resetSudo() {
    this._sudo = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get sudoInput() {
    return this._sudo;
  }

  // user - computed: true, optional: true, required: false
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
export interface NodeTimeouts {
  /**
  * How long create may take, such as "90s" or "5m". Default "2m".
  */
  readonly create?: string;
  /**
  * How long delete may take, such as "90s" or "5m". Default "2m".
  */
  readonly delete?: string;
  /**
  * How long update may take, such as "90s" or "5m". Default "2m".
  */
  readonly update?: string;
}

export function nodeTimeoutsToTerraform(struct?: NodeTimeouts | cdktf.IResolvable): any {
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


export function nodeTimeoutsToHclTerraform(struct?: NodeTimeouts | cdktf.IResolvable): any {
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

export class NodeTimeoutsOutputReference extends cdktf.ComplexObject {
  private isEmptyObject = false;
  private resolvableValue?: cdktf.IResolvable;

  /**
  * @param terraformResource The parent resource
  * @param terraformAttribute The attribute on the parent resource this class is referencing
  */
  public constructor(terraformResource: cdktf.IInterpolatingParent, terraformAttribute: string) {
    super(terraformResource, terraformAttribute, false);
  }

  public get internalValue(): NodeTimeouts | cdktf.IResolvable | undefined {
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

  public set internalValue(value: NodeTimeouts | cdktf.IResolvable | undefined) {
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
* Represents a covey_node
*/
export class Node extends cdktf.TerraformResource {

  // =================
  // STATIC PROPERTIES
  // =================
  public static readonly tfResourceType = "covey_node";

  // ==============
  // STATIC Methods
  // ==============
  /**
  * Generates CDKTF code for importing a Node resource upon running "cdktf plan <stack-name>"
  * @param scope The scope in which to define this construct
  * @param importToId The construct id used in the generated config for the Node to import
  * @param importFromId The id of the existing Node that should be imported. Refer to the import section in the documentation of this resource for the id to use
  * @param provider? Optional instance of the provider where the Node to import is found
  */
  public static generateConfigForImport(scope: Construct, importToId: string, importFromId: string, provider?: cdktf.TerraformProvider): cdktf.ImportableResource {
        return new cdktf.ImportableResource(scope, importToId, { terraformResourceType: "covey_node", importId: importFromId, provider });
      }

  // ===========
  // INITIALIZER
  // ===========

  /**
  * Create a new covey_node Resource
  *
  * @param scope The scope in which to define this construct
  * @param id The scoped construct ID. Must be unique amongst siblings in the same scope
  * @param options NodeConfig
  */
  public constructor(scope: Construct, id: string, config: NodeConfig) {
    super(scope, id, {
      terraformResourceType: 'covey_node',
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
    this._address = config.address;
    this._attributes = config.attributes;
    this._cluster = config.cluster;
    this._consulBinary = config.consulBinary;
    this._dataDir = config.dataDir;
    this._docker.internalValue = config.docker;
    this._dockerSocket = config.dockerSocket;
    this._encryption.internalValue = config.encryption;
    this._firewall.internalValue = config.firewall;
    this._local.internalValue = config.local;
    this._logs.internalValue = config.logs;
    this._machineId = config.machineId;
    this._name = config.name;
    this._network.internalValue = config.network;
    this._prepare = config.prepare;
    this._publicAddresses = config.publicAddresses;
    this._resources.internalValue = config.resources;
    this._runtime = config.runtime;
    this._ssh.internalValue = config.ssh;
    this._timeouts.internalValue = config.timeouts;
    this._without = config.without;
  }

  // ==========
  // ATTRIBUTES
  // ==========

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

  // agent_hash - computed: true, optional: false, required: false
  public get agentHash() {
    return this.getStringAttribute('agent_hash');
  }

  // api - computed: true, optional: false, required: false
  public get api() {
    return this.getStringAttribute('api');
  }

  // attributes - computed: false, optional: true, required: false
  private _attributes?: { [key: string]: string };
  public get attributes() {
    return this.getStringMapAttribute('attributes');
  }
  public set attributes(value: { [key: string]: string }) {
    this._attributes = value;
  }
  public resetAttributes() {
    this._attributes = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get attributesInput() {
    return this._attributes;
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

  // config_hash - computed: true, optional: false, required: false
  public get configHash() {
    return this.getStringAttribute('config_hash');
  }

  // consul_binary - computed: false, optional: true, required: false
  private _consulBinary?: string;
  public get consulBinary() {
    return this.getStringAttribute('consul_binary');
  }
  public set consulBinary(value: string) {
    this._consulBinary = value;
  }
  public resetConsulBinary() {
    this._consulBinary = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get consulBinaryInput() {
    return this._consulBinary;
  }

  // data_dir - computed: true, optional: true, required: false
  private _dataDir?: string;
  public get dataDir() {
    return this.getStringAttribute('data_dir');
  }
  public set dataDir(value: string) {
    this._dataDir = value;
  }
  public resetDataDir() {
    this._dataDir = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get dataDirInput() {
    return this._dataDir;
  }

  // docker - computed: false, optional: true, required: false
  private _docker = new NodeDockerOutputReference(this, "docker");
  public get docker() {
    return this._docker;
  }
  public putDocker(value: NodeDocker) {
    this._docker.internalValue = value;
  }
  public resetDocker() {
    this._docker.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get dockerInput() {
    return this._docker.internalValue;
  }

  // docker_socket - computed: true, optional: true, required: false
  private _dockerSocket?: string;
  public get dockerSocket() {
    return this.getStringAttribute('docker_socket');
  }
  public set dockerSocket(value: string) {
    this._dockerSocket = value;
  }
  public resetDockerSocket() {
    this._dockerSocket = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get dockerSocketInput() {
    return this._dockerSocket;
  }

  // encryption - computed: true, optional: true, required: false
  private _encryption = new NodeEncryptionOutputReference(this, "encryption");
  public get encryption() {
    return this._encryption;
  }
  public putEncryption(value: NodeEncryption) {
    this._encryption.internalValue = value;
  }
  public resetEncryption() {
    this._encryption.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get encryptionInput() {
    return this._encryption.internalValue;
  }

  // firewall - computed: true, optional: true, required: false
  private _firewall = new NodeFirewallOutputReference(this, "firewall");
  public get firewall() {
    return this._firewall;
  }
  public putFirewall(value: NodeFirewall) {
    this._firewall.internalValue = value;
  }
  public resetFirewall() {
    this._firewall.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get firewallInput() {
    return this._firewall.internalValue;
  }

  // id - computed: true, optional: false, required: false
  public get id() {
    return this.getStringAttribute('id');
  }

  // local - computed: false, optional: true, required: false
  private _local = new NodeLocalOutputReference(this, "local");
  public get local() {
    return this._local;
  }
  public putLocal(value: NodeLocal) {
    this._local.internalValue = value;
  }
  public resetLocal() {
    this._local.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get localInput() {
    return this._local.internalValue;
  }

  // logs - computed: false, optional: true, required: false
  private _logs = new NodeLogsOutputReference(this, "logs");
  public get logs() {
    return this._logs;
  }
  public putLogs(value: NodeLogs) {
    this._logs.internalValue = value;
  }
  public resetLogs() {
    this._logs.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get logsInput() {
    return this._logs.internalValue;
  }

  // machine_id - computed: false, optional: true, required: false
  private _machineId?: string;
  public get machineId() {
    return this.getStringAttribute('machine_id');
  }
  public set machineId(value: string) {
    this._machineId = value;
  }
  public resetMachineId() {
    this._machineId = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get machineIdInput() {
    return this._machineId;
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
  private _network = new NodeNetworkOutputReference(this, "network");
  public get network() {
    return this._network;
  }
  public putNetwork(value: NodeNetwork) {
    this._network.internalValue = value;
  }
  public resetNetwork() {
    this._network.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get networkInput() {
    return this._network.internalValue;
  }

  // prepare - computed: true, optional: true, required: false
  private _prepare?: boolean | cdktf.IResolvable;
  public get prepare() {
    return this.getBooleanAttribute('prepare');
  }
  public set prepare(value: boolean | cdktf.IResolvable) {
    this._prepare = value;
  }
  public resetPrepare() {
    this._prepare = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get prepareInput() {
    return this._prepare;
  }

  // public_addresses - computed: false, optional: true, required: false
  private _publicAddresses?: string[];
  public get publicAddresses() {
    return this.getListAttribute('public_addresses');
  }
  public set publicAddresses(value: string[]) {
    this._publicAddresses = value;
  }
  public resetPublicAddresses() {
    this._publicAddresses = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get publicAddressesInput() {
    return this._publicAddresses;
  }

  // resources - computed: false, optional: true, required: false
  private _resources = new NodeResourcesOutputReference(this, "resources");
  public get resources() {
    return this._resources;
  }
  public putResources(value: NodeResources) {
    this._resources.internalValue = value;
  }
  public resetResources() {
    this._resources.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get resourcesInput() {
    return this._resources.internalValue;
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

  // runtime_hash - computed: true, optional: false, required: false
  public get runtimeHash() {
    return this.getStringAttribute('runtime_hash');
  }

  // ssh - computed: false, optional: true, required: false
  private _ssh = new NodeSshOutputReference(this, "ssh");
  public get ssh() {
    return this._ssh;
  }
  public putSsh(value: NodeSsh) {
    this._ssh.internalValue = value;
  }
  public resetSsh() {
    this._ssh.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get sshInput() {
    return this._ssh.internalValue;
  }

  // status - computed: true, optional: false, required: false
  public get status() {
    return this.getStringAttribute('status');
  }

  // timeouts - computed: false, optional: true, required: false
  private _timeouts = new NodeTimeoutsOutputReference(this, "timeouts");
  public get timeouts() {
    return this._timeouts;
  }
  public putTimeouts(value: NodeTimeouts) {
    this._timeouts.internalValue = value;
  }
  public resetTimeouts() {
    this._timeouts.internalValue = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get timeoutsInput() {
    return this._timeouts.internalValue;
  }

  // without - computed: false, optional: true, required: false
  private _without?: string[];
  public get without() {
    return this.getListAttribute('without');
  }
  public set without(value: string[]) {
    this._without = value;
  }
  public resetWithout() {
    this._without = undefined;
  }
  // Temporarily expose input value. Use with caution.
  public get withoutInput() {
    return this._without;
  }

  // =========
  // SYNTHESIS
  // =========

  protected synthesizeAttributes(): { [name: string]: any } {
    return {
      address: cdktf.stringToTerraform(this._address),
      attributes: cdktf.hashMapper(cdktf.stringToTerraform)(this._attributes),
      cluster: cdktf.stringToTerraform(this._cluster),
      consul_binary: cdktf.stringToTerraform(this._consulBinary),
      data_dir: cdktf.stringToTerraform(this._dataDir),
      docker: nodeDockerToTerraform(this._docker.internalValue),
      docker_socket: cdktf.stringToTerraform(this._dockerSocket),
      encryption: nodeEncryptionToTerraform(this._encryption.internalValue),
      firewall: nodeFirewallToTerraform(this._firewall.internalValue),
      local: nodeLocalToTerraform(this._local.internalValue),
      logs: nodeLogsToTerraform(this._logs.internalValue),
      machine_id: cdktf.stringToTerraform(this._machineId),
      name: cdktf.stringToTerraform(this._name),
      network: nodeNetworkToTerraform(this._network.internalValue),
      prepare: cdktf.booleanToTerraform(this._prepare),
      public_addresses: cdktf.listMapper(cdktf.stringToTerraform, false)(this._publicAddresses),
      resources: nodeResourcesToTerraform(this._resources.internalValue),
      runtime: cdktf.stringToTerraform(this._runtime),
      ssh: nodeSshToTerraform(this._ssh.internalValue),
      timeouts: nodeTimeoutsToTerraform(this._timeouts.internalValue),
      without: cdktf.listMapper(cdktf.stringToTerraform, false)(this._without),
    };
  }

  protected synthesizeHclAttributes(): { [name: string]: any } {
    const attrs = {
      address: {
        value: cdktf.stringToHclTerraform(this._address),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      attributes: {
        value: cdktf.hashMapperHcl(cdktf.stringToHclTerraform)(this._attributes),
        isBlock: false,
        type: "map",
        storageClassType: "stringMap",
      },
      cluster: {
        value: cdktf.stringToHclTerraform(this._cluster),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      consul_binary: {
        value: cdktf.stringToHclTerraform(this._consulBinary),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      data_dir: {
        value: cdktf.stringToHclTerraform(this._dataDir),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      docker: {
        value: nodeDockerToHclTerraform(this._docker.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "NodeDocker",
      },
      docker_socket: {
        value: cdktf.stringToHclTerraform(this._dockerSocket),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      encryption: {
        value: nodeEncryptionToHclTerraform(this._encryption.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "NodeEncryption",
      },
      firewall: {
        value: nodeFirewallToHclTerraform(this._firewall.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "NodeFirewall",
      },
      local: {
        value: nodeLocalToHclTerraform(this._local.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "NodeLocal",
      },
      logs: {
        value: nodeLogsToHclTerraform(this._logs.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "NodeLogs",
      },
      machine_id: {
        value: cdktf.stringToHclTerraform(this._machineId),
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
      network: {
        value: nodeNetworkToHclTerraform(this._network.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "NodeNetwork",
      },
      prepare: {
        value: cdktf.booleanToHclTerraform(this._prepare),
        isBlock: false,
        type: "simple",
        storageClassType: "boolean",
      },
      public_addresses: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._publicAddresses),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
      resources: {
        value: nodeResourcesToHclTerraform(this._resources.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "NodeResources",
      },
      runtime: {
        value: cdktf.stringToHclTerraform(this._runtime),
        isBlock: false,
        type: "simple",
        storageClassType: "string",
      },
      ssh: {
        value: nodeSshToHclTerraform(this._ssh.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "NodeSsh",
      },
      timeouts: {
        value: nodeTimeoutsToHclTerraform(this._timeouts.internalValue),
        isBlock: true,
        type: "struct",
        storageClassType: "NodeTimeouts",
      },
      without: {
        value: cdktf.listMapperHcl(cdktf.stringToHclTerraform, false)(this._without),
        isBlock: false,
        type: "list",
        storageClassType: "stringList",
      },
    };

    // remove undefined attributes
    return Object.fromEntries(Object.entries(attrs).filter(([_, value]) => value !== undefined && value.value !== undefined ))
  }
}

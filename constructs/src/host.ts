import type { NodeDocker, NodeSsh } from "./generated/node";
import { checked, isLate, listOf } from "./late";
import type { Late } from "./late";
import type { Size } from "./size";
import { sshAccess } from "./ssh";
import type { SshOptions } from "./ssh";
import { sshTarget } from "./ssh-target";
import { inFull, type Written } from "./written";

interface AddressOption {
  /** The node's own IPv4 address, which all nodes and containers can reach. */
  readonly address?: string;
}

/**
 * If the machine does not have the address, Covey creates a Docker network with it as the gateway.
 */
export interface LocalHostOptions extends AddressOption {
  /** @default 10.207.N.1 for the N-th such node of the app */
  readonly address?: string;
}

/** How to log in to a host, and through which server. */
export interface SshWayOptions extends SshOptions {
  /** Run every command by `sudo -n`. @default false */
  readonly sudo?: boolean | Late;
  /**
   * A server that forwards the connection: `"ops@bastion"`, or an object with options of its own.
   * @default none
   */
  readonly jump?: string | SshJump;
}

export interface SshHostOptions extends SshWayOptions, AddressOption {
  /** @default the host, if it is an IPv4 address or known only later */
  readonly address?: string;
  /**
   * The id of the resource that makes the server. With it, the plan notices that the server would be
   * replaced, and refuses that if the cluster would lose its majority or data.
   * @default the ids of the resources from which the target and `address` come
   */
  readonly machineId?: string;
}

export interface SshJump extends SshOptions {
  /** `USER@HOST:PORT`; user and port are optional. */
  readonly target: string;
}

export interface DockerHostOptions extends AddressOption {
  /**
   * @default 10.208.N.M for the M-th node in a container of the app's N-th cluster with such nodes
   */
  readonly address?: string;
  /** CIDR of the cluster's network on that engine. @default the /24 of the address */
  readonly subnet?: string;
  /** Image of the node's container. @default the provider's */
  readonly image?: string;
  /** Processors for the whole node. @default no limit */
  readonly cpus?: number;
  /** Memory for the whole node. @default no limit */
  readonly memory?: Size;
  /** Images for tasks that are copied from that engine to the node's own. @default none */
  readonly images?: readonly string[];
  /** Login for an engine at `ssh://USER@HOST`. @default ssh-agent and known_hosts */
  readonly ssh?: SshWayOptions;
  /** PEM files on the machine Terraform runs on, for an engine reached over TCP. @default none */
  readonly tls?: {
    readonly caFile?: string;
    readonly certFile?: string;
    readonly keyFile?: string;
  };
}

/** The connection to a node's machine, as configuration of the node's resource. */
export type Connection =
  | { readonly local: Record<string, never> }
  | { readonly ssh: NodeSsh; readonly machineId?: string }
  | { readonly docker: NodeDocker };

/** A machine, and how to connect to it. */
export class Host {
  private constructor(
    readonly kind: "local" | "ssh" | "docker",
    /** undefined: the node gets the next free address. */
    readonly address: string | undefined,
    readonly connection: Connection,
  ) {}

  /**
   * The machine Terraform runs on. It can have several nodes, each with its own address.
   * @throws Error if the address is malformed
   */
  static local(options: LocalHostOptions = {}): Host {
    return new Host("local", checkedAddress("Host.local", options), { local: {} });
  }

  /**
   * A machine with an SSH server and Docker.
   * @param target `USER@HOST:PORT`; the default user is root, the default port 22
   * @throws Error if the target or the address is malformed, if the address is missing and the
   * target has none, or if two logins are
   * given
   */
  static ssh(target: string, options: SshHostOptions = {}): Host {
    const { address, machineId, ...way } = options;
    const what = `Host.ssh('${target}')`;
    const place = sshTarget(what, target);
    const found = address ?? (isLate(place.host) || isIpv4(place.host) ? place.host : undefined);
    if (found === undefined)
      throw new Error(
        `${what}: '${place.host}' is a name; set address to the IPv4 address at which the other nodes and their containers can reach it`,
      );
    const ssh: NodeSsh = { ...place, ...wayOf(what, way) };
    const connection = { ssh, ...(machineId !== undefined && { machineId }) };
    return new Host("ssh", checkedAddress(what, { address: found }), connection);
  }

  /**
   * A container that runs its own Docker engine, so that one machine can hold a whole cluster.
   * @param engine `unix:///var/run/docker.sock`, `tcp://HOST:2376` or `ssh://USER@HOST`; by default
   * this machine's engine
   * @throws Error if the address or the jump host is malformed, or if two logins are given
   */
  static docker<Text extends string>(
    engine?: string,
    written: Written<DockerHostOptions, Text> = {},
  ): Host {
    const options = inFull<DockerHostOptions>("Host.docker", written, { memory: "size" });
    const { image, subnet, cpus, memory, images, ssh, tls } = options;
    const docker: NodeDocker = {
      ...(engine === undefined ? {} : { host: engine }),
      ...(image === undefined ? {} : { image }),
      ...(subnet === undefined ? {} : { subnet }),
      ...(cpus === undefined ? {} : { cpus }),
      ...(memory === undefined ? {} : { memoryMib: memory.toMebibytes() }),
      ...(images === undefined ? {} : { images: listOf("images", images) }),
      ...(ssh === undefined ? {} : { ssh: wayOf(`Host.docker('${engine ?? ""}')`, ssh) }),
      ...tls,
    };
    return new Host("docker", checkedAddress("Host.docker", options), { docker });
  }
}

function wayOf(what: string, { sudo, jump, ...own }: SshWayOptions): Omit<NodeSsh, "host"> {
  return {
    ...sshAccess(what, own),
    ...(sudo === undefined ? {} : { sudo }),
    ...(jump === undefined ? {} : { jump: jumpOf(what, jump) }),
  };
}

function jumpOf(what: string, jump: string | SshJump): NodeSsh {
  const { target, ...own } = typeof jump === "string" ? { target: jump } : jump;
  const where = `${what}: jump '${target}'`;
  return { ...sshTarget(where, target), ...sshAccess(where, own) };
}

function checkedAddress(what: string, { address }: AddressOption): string | undefined {
  return checked(
    address,
    (known) => known === undefined || isIpv4(known),
    () => new Error(`${what}: address '${address}' is not an IPv4 address like 10.207.1.1`),
  );
}

function isIpv4(text: string): boolean {
  const parts = text.split(".");
  return (
    parts.length === 4 &&
    parts.every((part) => /^(0|[1-9]\d{0,2})$/.test(part) && Number(part) <= 255)
  );
}

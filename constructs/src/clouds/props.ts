import type { Duration } from "../duration";
import type { Size } from "../size";
import type { SshOptions } from "../ssh";

/** A port that the cloud's firewall lets in. */
export interface OpenPort {
  /** Port on the servers' public addresses. */
  readonly port: number;
  /** The transport protocol. @default "tcp" */
  readonly protocol?: "tcp" | "udp";
  /** Addresses and networks that may connect. @default all */
  readonly from?: readonly string[];
}

/** A server keeps the `type`, `image`, `sshKeys` and `firstBoot` with which it was made. */
export interface CloudProps {
  /** The cloud's name for the size of a server. Choose one with 4 GiB of memory or more. */
  readonly type: string;
  /** Public keys that log in as root, each as the line in a file such as `~/.ssh/id_ed25519.pub`. */
  readonly sshKeys: readonly string[];
  /**
   * `debian-VERSION`, `ubuntu-VERSION` or the id of an image with cloud-init.
   * @default "debian-13"
   */
  readonly image?: string;
  /** A shell script that runs once as root, before Covey is installed. @default none */
  readonly firstBoot?: string;
  /** The private key with which a deploy logs in. @default the keys that ssh uses */
  readonly login?: Pick<SshOptions, "privateKey" | "privateKeyFile">;
  /** The private network, a /24. It cannot change later. @default "10.80.0.0/24" */
  readonly range?: string;
  /** Addresses and networks that reach SSH. @default all */
  readonly sshFrom?: readonly string[];
  /**
   * Ports beside SSH, the load balancers with `address: "any"` and the `public` ports with a fixed number.
   * @default none
   */
  readonly open?: readonly OpenPort[];
}

export interface FenceProps {
  /** How long a node must be silent before its server is powered off, 30 s or more. @default 5 minutes */
  readonly after?: Duration;
  /** Another address of the cloud's API, such as a private endpoint. @default the public one */
  readonly endpoint?: string;
}

export interface AwsFence extends FenceProps {
  /** The id of an access key that may describe and stop the instances. */
  readonly accessKeyId: string;
  /** The secret of that key. */
  readonly secretAccessKey: string;
}

export interface HetznerFence extends FenceProps {
  /** An API token of the project that may write. */
  readonly token: string;
}

export interface AwsProps extends CloudProps {
  /** Such as `eu-central-1`. It cannot change later. */
  readonly region: string;
  /** The encrypted disk of each new server. @default 40 GiB */
  readonly disk?: Size;
  /**
   * The master has a silent server powered off and forgets its node, so that standby copies take over.
   * @default a person does both
   */
  readonly fence?: AwsFence;
}

export interface HetznerProps extends CloudProps {
  /** Such as `fsn1`. Later servers may be at another location of the same network zone. */
  readonly location: string;
  /**
   * The master has a silent server powered off and forgets its node, so that standby copies take over.
   * @default a person does both
   */
  readonly fence?: HetznerFence;
}

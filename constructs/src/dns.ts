import type { LoadBalancerDns } from "./generated/load-balancer";

interface ZoneProps {
  /** The zone's name, such as `example.org`. Domains outside of it get no records. */
  readonly zone: string;
  /** How long resolvers may keep an answer, at most 600. A drain waits as long. @default 60 */
  readonly ttlSeconds?: number;
}

export interface Rfc2136Props extends ZoneProps {
  /** The zone's primary server, as `HOST` or `HOST:PORT`. All voters must reach it by TCP. */
  readonly server: string;
  /** The name of a TSIG key that may update and transfer the zone. */
  readonly keyName: string;
  /** The key's secret, in base64. */
  readonly secret: string;
  /** The key's algorithm. @default "hmac-sha256" */
  readonly algorithm?: "hmac-sha256" | "hmac-sha384" | "hmac-sha512";
}

export interface Route53Props extends ZoneProps {
  /** Such as `Z1D633PJN98FT9`. */
  readonly hostedZoneId: string;
  /** Of a user who may list and change the record sets of that zone. */
  readonly accessKeyId: string;
  /** The secret of that key. */
  readonly secretAccessKey: string;
}

export interface CloudflareProps extends ZoneProps {
  /** An API token with the permissions `Zone Read` and `DNS Edit` for that zone. */
  readonly token: string;
}

/** A zone in which the cluster keeps the records of a load balancer's domains. */
export class Dns {
  private constructor(
    /** @internal */
    readonly config: { readonly dns: LoadBalancerDns; readonly dnsSecret: string },
  ) {}

  /** A server that takes dynamic updates, such as BIND. */
  static rfc2136({ secret, ...props }: Rfc2136Props): Dns {
    return new Dns({ dns: { provider: "rfc2136", ...props }, dnsSecret: secret });
  }

  /** A hosted zone of Amazon Route 53. */
  static route53({ secretAccessKey, ...props }: Route53Props): Dns {
    return new Dns({ dns: { provider: "route53", ...props }, dnsSecret: secretAccessKey });
  }

  /** A zone of Cloudflare. */
  static cloudflare({ token, ...props }: CloudflareProps): Dns {
    return new Dns({ dns: { provider: "cloudflare", ...props }, dnsSecret: token });
  }
}

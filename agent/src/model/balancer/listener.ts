/** The ports on which a load balancer accepts clients, and what it does with their requests. */
import { choice, flag, list, map, object, text, whole } from "../definition/field";
import { allowedNetwork } from "../node/firewall";
import { balancerLimits } from "../task/limits";
import { servicePattern } from "../task/task-names";

const label = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

/** HAProxy's configuration has hosts and paths without quotes, so none may end a word or a line. */
const hostPattern = {
  regex: new RegExp(`^(?=.{1,253}$)(\\*\\.)?${label}(\\.${label})*$`),
  rule: "a host name in lower case without a port, such as `shop.example.org`, or `*.example.org` for all subdomains",
};

export const pathPattern = {
  regex: /^\/[A-Za-z0-9/._~%:@+,=!&-]{0,511}$/,
  rule: "a path of a-z, A-Z, 0-9 and `/ - . _ ~ % : @ + , = ! &`, beginning with `/`; write other characters as %XX, as requests contain them",
};

export const port = { min: 1, max: 65535 } as const;

const networks = { of: text({ check: allowedNetwork }), min: 1, max: 200 } as const;

/** Passwords by user. */
export const logins = {
  optional: true,
  sensitive: true,
  min: 1,
  max: 100,
  keys: { regex: /^[\w.@+-]{1,64}$/, rule: "1 to 64 of letters, digits and `. _ @ + -`" },
  of: text({
    sensitive: true,
    pattern: {
      regex: /^\P{Cc}{1,128}$/u,
      rule: "1 to 128 characters without control characters, so no line end",
    },
  }),
} as const;

/** `byDefault` ends each description. */
function guardFields(byDefault: string) {
  return {
    allow: list({
      ...networks,
      optional: true,
      says: `Addresses and networks of the clients that may connect. Others get 403, or with \`tcp\` no connection. ${byDefault}`,
    }),
    users: map({
      ...logins,
      says: `Passwords by user, for basic authentication. Other clients get 401. ${byDefault}`,
    }),
    rateLimit: object({
      optional: true,
      says: `Further requests get 429. Each instance counts for itself. ${byDefault}`,
      fields: {
        requests: whole({
          min: 1,
          max: 1_000_000,
          says: "Requests in `per_ms` of one client's address, or of its /64 with IPv6.",
        }),
        perMs: whole({
          default: 1000,
          min: 1000,
          max: 86_400_000,
          says: "Length of the sliding window.",
        }),
      },
    }),
  } as const;
}

const ruleFields = {
  host: text({
    optional: true,
    pattern: hostPattern,
    says: "Requested host, or `*.example.org` for all subdomains. Default: any host.",
  }),
  pathPrefix: text({
    optional: true,
    pattern: pathPattern,
    says: "`/api` matches `/api` and everything below it, but not `/apiary`. Default: any path.",
  }),
  service: text({
    pattern: servicePattern,
    says: "Name of the service that gets the matching requests. `web--admin` is the port `admin` of `web`.",
  }),
  http2: flag({
    optional: true,
    says: "The service speaks HTTP/2 without TLS, as gRPC does. Default: as the listener.",
  }),
  ...guardFields("Default: as the listener."),
} as const;

const trustProxyFields = {
  from: list({ ...networks, says: "Addresses and networks of the proxies." }),
  header: text({
    default: "x-forwarded-for",
    pattern: {
      regex: /^(?!forwarded$)[a-z0-9-]{1,64}$/i,
      rule: "the name of a header that holds only addresses, such as `cf-connecting-ip`",
    },
    says: "The header in which they name the client.",
  }),
} as const;

export const listenerFields = {
  port: whole({ ...port, says: "Port on the nodes, outside the range that nodes give to tasks." }),
  loopback: flag({
    optional: true,
    says: "Listen only on 127.0.0.1 of the nodes, for a proxy on the same machine.",
  }),
  mode: choice({
    words: ["http", "tcp"],
    default: "http",
    says: "`http`, or `tcp` to forward bytes unchanged.",
  }),
  service: text({
    optional: true,
    pattern: servicePattern,
    says: "Name of the service that gets the requests without a matching rule. `web--admin` is the port `admin` of `web`. Default: they are answered 404.",
  }),
  rules: list({
    optional: true,
    of: object({ fields: ruleFields }),
    max: balancerLimits.rules,
    says: "Rules for hosts and paths. The first matching rule decides.",
  }),
  balance: choice({
    words: ["roundrobin", "leastconn", "source"],
    default: "roundrobin",
    says: "How an instance is chosen: in turn, by the fewest connections, or by the client's address.",
  }),
  sticky: flag({
    default: false,
    says: "Keep each client at one instance, by the cookie `covey-SERVICE`. Only for `http`.",
  }),
  tls: flag({
    optional: true,
    says: "Clients connect with TLS, by the certificates of `https`. The listener on `https.port` needs no such setting.",
  }),
  http2: flag({
    optional: true,
    says: "The services speak HTTP/2 without TLS, as gRPC does. Default: HTTP/1.1, whatever the client speaks.",
  }),
  stripAuthorization: flag({
    optional: true,
    says: "Remove the header `Authorization` from requests that `users` has let in, so that services do not see the password. Only for `http`.",
  }),
  gzip: flag({
    optional: true,
    says: "Compress text, JSON, XML and SVG for clients that accept it. Only for `http`.",
  }),
  acceptProxy: list({
    ...networks,
    optional: true,
    says: "Addresses and networks of proxies in front. Their connections must begin with a PROXY header (version 1 or 2), which names the client. Other clients connect as usual.",
  }),
  trustProxy: object({
    optional: true,
    fields: trustProxyFields,
    says: "Proxies in front, such as Cloudflare, which name the client in a header. `allow`, `rate_limit` and the services then see that client. Only for `http`.",
  }),
  sendProxy: choice({
    optional: true,
    words: ["v1", "v2"],
    says: "Begin each connection to an instance with a PROXY header of this version, which names the client.",
  }),
  ...guardFields("Default: no restriction."),
} as const;

import { isIP } from "node:net";
import { balancerLimits } from "@covey/agent/contract";
import {
  attributes,
  custom,
  eachElement,
  eachKey,
  eachValue,
  oneOf,
  sizeBetween,
  stringMatches,
  types,
} from "../../plugin";
import type { Validator } from "../../plugin";
import { dnsLabel, whole } from "../validators";

const { bool, list, listNested, map, number, single, string } = attributes;

const networksMax = 200;
const usersMax = 100;
const hostRule =
  "a host name in lower case without a port, such as `shop.example.org`, or `*.example.org` for all subdomains";
const pathRule = "a path of a-z, A-Z, 0-9 and `/ - . _ ~ % : @ + , = ! &`, beginning with `/`";

/**
 * The configuration contains the name without quotes, so it must not contain characters that end a
 * word or a line, or are expanded.
 */
function hostName(): Validator<string> {
  const label = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
  const regex = new RegExp(`^(\\*\\.)?${label}(\\.${label})*$`);
  return custom(hostRule, (value) =>
    regex.test(value) && value.length <= 253
      ? undefined
      : `${JSON.stringify(value)} is not ${hostRule}; write only that`,
  );
}

function pathPrefix(): Validator<string> {
  return custom(pathRule, (value) =>
    /^\/[A-Za-z0-9/._~%:@+,=!&-]{0,511}$/.test(value) && !value.endsWith("\n")
      ? undefined
      : `${JSON.stringify(value)} is not ${pathRule}; write other characters as %XX, as requests contain them`,
  );
}

function networks(description: string) {
  return list(types.string, { optional: true, validators: networkValidators(), description });
}

function networkValidators() {
  const rule = "an address or a network, such as `203.0.113.7` or `10.0.0.0/8`";
  const network = custom<string>(rule, (value) => {
    const [, address = "", bits = "0"] = /^([0-9a-f.:]+)(?:\/(\d{1,3}))?$/i.exec(value) ?? [];
    const family = isIP(address);
    return family !== 0 && Number(bits) <= (family === 4 ? 32 : 128)
      ? undefined
      : `${JSON.stringify(value)} is not ${rule}`;
  });
  return [sizeBetween(1, networksMax), eachElement(network)];
}

const trustProxy = single(
  {
    from: list(types.string, {
      required: true,
      validators: networkValidators(),
      description: "Addresses and networks of the proxies.",
    }),
    header: string({
      optional: true,
      default: "x-forwarded-for",
      validators: [
        stringMatches(
          /^(?!forwarded$)[a-z0-9-]{1,64}$/i,
          "the name of a header that holds only addresses, such as `cf-connecting-ip`",
        ),
      ],
      description: "The header in which they name the client.",
    }),
  },
  {
    optional: true,
    description:
      "Proxies in front, such as Cloudflare, which name the client in a header. `allow`, `rate_limit` and the services then see that client. Only for `http`.",
  },
);

/** `byDefault` ends each description. */
function guards(byDefault: string) {
  const password = "1 to 128 characters without control characters";
  return {
    allow: networks(
      `Addresses and networks of the clients that may connect. Others get 403, or with \`tcp\` no connection. ${byDefault}`,
    ),
    users: map(types.string, {
      optional: true,
      sensitive: true,
      validators: [
        sizeBetween(1, usersMax),
        eachKey(stringMatches(/^[\w.@+-]{1,64}$/, "1 to 64 of letters, digits and `. _ @ + -`")),
        eachValue(
          custom<string>(password, (value) =>
            /^\P{Cc}{1,128}$/u.test(value)
              ? undefined
              : `a password must have ${password}, so no line end`,
          ),
        ),
      ],
      description: `Passwords by user, for basic authentication. Other clients get 401. ${byDefault}`,
    }),
    rate_limit: single(
      {
        requests: number({
          required: true,
          validators: whole(1, 1_000_000),
          description: "Requests of one client's address in `per_ms`.",
        }),
        per_ms: number({
          optional: true,
          default: 1000,
          validators: whole(1000, 86_400_000),
          description: "Length of the sliding window.",
        }),
      },
      {
        optional: true,
        description: `Further requests get 429. Each instance counts for itself. ${byDefault}`,
      },
    ),
  };
}

const rules = listNested(
  {
    host: string({
      optional: true,
      validators: [hostName()],
      description: "Requested host, or `*.example.org` for all subdomains. Default: any host.",
    }),
    path_prefix: string({
      optional: true,
      validators: [pathPrefix()],
      description:
        "`/api` matches `/api` and everything below it, but not `/apiary`. Default: any path.",
    }),
    service: string({
      required: true,
      validators: [dnsLabel()],
      description: "Name of the service that gets the matching requests.",
    }),
    http2: bool({
      optional: true,
      description: "The service speaks HTTP/2 without TLS, as gRPC does. Default: as the listener.",
    }),
    ...guards("Default: as the listener."),
  },
  {
    optional: true,
    validators: [sizeBetween(0, balancerLimits.rules)],
    description: "Rules for hosts and paths. The first matching rule decides.",
  },
);

export const listenersAttribute = listNested(
  {
    port: number({
      required: true,
      validators: whole(1, 65535),
      description: "Port on the nodes, outside the range that nodes give to tasks.",
    }),
    loopback: bool({
      optional: true,
      description: "Listen only on 127.0.0.1 of the nodes, for a proxy on the same machine.",
    }),
    mode: string({
      optional: true,
      default: "http",
      validators: [oneOf("http", "tcp")],
      description: "`http`, or `tcp` to forward bytes unchanged.",
    }),
    service: string({
      optional: true,
      validators: [dnsLabel()],
      description:
        "Name of the service that gets the requests without a matching rule. Default: they are answered 404.",
    }),
    rules,
    balance: string({
      optional: true,
      default: "roundrobin",
      validators: [oneOf("roundrobin", "leastconn", "source")],
      description:
        "How an instance is chosen: in turn, by the fewest connections, or by the client's address.",
    }),
    sticky: bool({
      optional: true,
      default: false,
      description:
        "Keep each client at one instance, by the cookie `covey-SERVICE`. Only for `http`.",
    }),
    tls: bool({
      optional: true,
      description:
        "Clients connect with TLS, by the certificates of `https`. The listener on `https.port` needs no such setting.",
    }),
    http2: bool({
      optional: true,
      description:
        "The services speak HTTP/2 without TLS, as gRPC does. Default: HTTP/1.1, whatever the client speaks.",
    }),
    strip_authorization: bool({
      optional: true,
      description:
        "Remove the header `Authorization` from requests that `users` has let in, so that services do not see the password. Only for `http`.",
    }),
    gzip: bool({
      optional: true,
      description: "Compress text, JSON, XML and SVG for clients that accept it. Only for `http`.",
    }),
    accept_proxy: networks(
      "Addresses and networks of proxies in front. Their connections must begin with a PROXY header (version 1 or 2), which names the client. Other clients connect as usual.",
    ),
    trust_proxy: trustProxy,
    send_proxy: string({
      optional: true,
      validators: [oneOf("v1", "v2")],
      description:
        "Begin each connection to an instance with a PROXY header of this version, which names the client.",
    }),
    ...guards("Default: no restriction."),
  },
  {
    required: true,
    validators: [sizeBetween(1, balancerLimits.listeners)],
    description: "Ports on which the load balancer accepts clients.",
  },
);

import { usualErrorAlert } from "@covey/agent/contract";
import {
  attributes,
  custom,
  lengthBetween,
  numberBetween,
  oneOf,
  requiresReplace,
  stringMatches,
} from "../../plugin";
import type { Model, PlanModel } from "../../plugin";
import { everywhereAlone } from "../service/rules";
import { serviceSchema } from "../service/schema";
import { serviceTimeouts } from "../timeouts";
import { dnsLabel, whole } from "../validators";
import { httpsAttribute } from "./https-schema";
import { listenersAttribute } from "./listener-schema";

const { bool, number, single, string } = attributes;
const ofService = serviceSchema.attributes;

function milliseconds(byDefault: number, max: number, description: string) {
  return number({
    optional: true,
    default: byDefault,
    validators: whole(1, max),
    description,
  });
}

const day = 86_400_000;
const longestDrainMs = 590_000;

export const loadBalancerSchema = {
  description:
    "HAProxy as a service of the cluster. It listens on its nodes' own addresses and forwards to instances of services, which it finds in Consul's DNS, so instances can come and go without a change here. When its settings change, a new instance takes over the sockets of the old one, which finishes its requests: no connection is dropped. Import it with its name; the cluster then comes from the provider's `access_key` or COVEY_ACCESS_KEY.",
  validators: [everywhereAlone],
  attributes: {
    id: ofService.id,
    name: string({
      required: true,
      validators: [dnsLabel()],
      planModifiers: [requiresReplace()],
      description: "Name in the cluster and, followed by `.service.consul`, in DNS.",
    }),
    cluster: ofService.cluster,
    image: string({
      optional: true,
      default: "haproxy:3.0.31",
      validators: [lengthBetween(1, 512)],
      description:
        "Image with HAProxy 2.6 or later on Debian: Docker Hub's own, or a copy in a registry that the nodes can reach.",
    }),
    instances: number({
      optional: true,
      default: 1,
      validators: whole(0, 1000),
      description: "Number of instances, each on a different node.",
    }),
    everywhere: bool({
      optional: true,
      computed: true,
      description:
        "In place of `instances`: one instance on every node that meets the constraints. Default: true with `https` or `serves_domains`, unless `instances` is set.",
    }),
    cpus: number({
      optional: true,
      default: 0.5,
      validators: [numberBetween(0.01, 1024)],
      description: "Processors of one instance. It runs as many threads, rounded up.",
    }),
    memory_mib: number({
      optional: true,
      default: 128,
      validators: whole(32, 16 * 1024 * 1024),
      description: "Memory limit of one instance, in MiB. 2000 connections take about 80 MiB.",
    }),
    listeners: listenersAttribute,
    https: httpsAttribute,
    serves_domains: bool({
      optional: true,
      description:
        "Serve the `domains` of all services in the cluster, on the two ports of `https`, or without it on the first HTTP listener. With `https`, each gets a certificate, and you accept the authority's terms of service. Needs HAProxy 3.0.",
    }),
    access_log: bool({
      optional: true,
      description:
        "Log all HTTP requests, with the clients' addresses. Default: only failed requests are logged.",
    }),
    request_figures: bool({
      optional: true,
      description:
        "Count each service's HTTP requests, errors and response times, for `covey top`, the console and Prometheus. Default: true.",
    }),
    error_alert: single(
      {
        enabled: bool({ optional: true, description: "`false` raises no problem. Default: true." }),
        percent: number({
          optional: true,
          default: usualErrorAlert.percent,
          validators: [numberBetween(0.001, 100)],
          description: "The share of a service's requests that must fail, in percent.",
        }),
        min_errors: number({
          optional: true,
          default: usualErrorAlert.minErrors,
          validators: whole(1, 1_000_000),
          description: "Fewer failed requests than this in five minutes are no problem.",
        }),
      },
      {
        optional: true,
        description:
          "Raise the problem `requests-fail` for a service whose requests keep failing with status 500 or above. Default: on, unless `request_figures` is false.",
      },
    ),
    address: string({
      optional: true,
      default: "node",
      validators: [oneOf("node", "any")],
      description:
        '`"node"`: listen on the node\'s address. `"any"`: listen on all addresses of the node.',
    }),
    check: bool({
      optional: true,
      default: true,
      description:
        "HAProxy connects to every instance once a second, in addition to the health checks that decide what is in DNS.",
    }),
    max_servers: number({
      optional: true,
      default: 32,
      validators: whole(1, 64),
      description:
        "Maximum number of instances used per service. Consul returns at most 64 at once.",
    }),
    max_connections: number({
      optional: true,
      default: 2000,
      validators: whole(1, 1_000_000),
      description:
        "Maximum number of client connections at each port of an instance. Further ones wait.",
    }),
    max_header_bytes: number({
      optional: true,
      validators: whole(16_384, 262_144),
      description:
        "Limit for the URL and all headers of a request or an answer. The memory of a busy connection grows in proportion. Default: about 15,000.",
    }),
    retries: number({
      optional: true,
      validators: whole(0, 10),
      description:
        "How many other instances are tried after a failed connection or a missing answer. Default: 1, or 3 for `tcp` and without `repeat_requests`.",
    }),
    repeat_requests: bool({
      optional: true,
      description:
        "Send a GET, HEAD, OPTIONS, PUT, DELETE or TRACE that got no answer to another instance. A request that crashes one instance then crashes a second one. Default: true.",
    }),
    connect_timeout_ms: milliseconds(3500, day, "Limit for connecting to an instance."),
    client_timeout_ms: milliseconds(
      60_000,
      day,
      "Limit for a client that is silent during a request.",
    ),
    server_timeout_ms: milliseconds(
      60_000,
      day,
      "Limit for an instance that is silent before or during its answer. An instance that stops has as long to finish its open requests.",
    ),
    stream_timeout_ms: number({
      optional: true,
      validators: whole(1, day),
      description:
        "Limit for silence in an event stream, a gRPC call, a WebSocket or a TCP session. Default: one hour.",
    }),
    keep_alive_timeout_ms: milliseconds(
      10_000,
      day,
      "How long an open connection waits for its next request; should be below `drain_ms`.",
    ),
    drain_ms: milliseconds(
      30_000,
      longestDrainMs,
      "How long open connections may last when the load balancer is removed. After a change of its settings they may last for four hours.",
    ),
    stats: single(
      {
        port: number({
          required: true,
          validators: whole(1, 65535),
          description: "Port of the page, which is at `/`.",
        }),
        user: string({
          optional: true,
          validators: [
            stringMatches(/^[A-Za-z0-9._-]{1,64}$/, "1 to 64 of a-z, A-Z, 0-9, '.', '_' and '-'"),
          ],
          description:
            "User who may see the page; requires `password`. Default: `admin`, with a generated password.",
        }),
        password: string({
          optional: true,
          sensitive: true,
          validators: [
            custom("1 to 128 printable ASCII characters", (value) =>
              /^[ -~]{1,128}$/.test(value)
                ? undefined
                : "it must have 1 to 128 printable ASCII characters",
            ),
          ],
          description: "Password of `user`. It is sent unencrypted, because this page has no TLS.",
        }),
      },
      { optional: true, description: "HAProxy's own statistics page. Default: none." },
    ),
    stats_password: string({
      computed: true,
      sensitive: true,
      description: "The password of the statistics page, given or generated.",
    }),
    constraints: ofService.constraints,
    shared_with: ofService.shared_with,
    timeouts: serviceTimeouts,
    haproxy_config: string({
      computed: true,
      description:
        "The generated HAProxy configuration; null if somebody changed the service by hand, which the next apply corrects.",
    }),
    version: ofService.version,
    healthy: ofService.healthy,
  },
} as const;

export type LoadBalancerModel = Model<typeof loadBalancerSchema>;
export type LoadBalancerPlan = PlanModel<typeof loadBalancerSchema>;

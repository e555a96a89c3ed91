import { balancerFields, dnsFields, errorAlertField } from "@covey/agent/contract";
import { attributes, lengthBetween, numberBetween, requiresReplace } from "../../plugin";
import type { Model, PlanModel } from "../../plugin";
import { attributesOf } from "../defined/attributes";
import { everywhereAlone } from "../service/rules";
import { serviceSchema } from "../service/schema";
import { serviceTimeouts } from "../timeouts";
import { dnsLabel, whole } from "../validators";
import { httpsAttribute } from "./https-schema";

const { bool, number, string } = attributes;
const ofService = serviceSchema.attributes;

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
    ...attributesOf({ ...balancerFields, errorAlert: errorAlertField, ...dnsFields }),
    https: httpsAttribute,
    stats_password: string({
      computed: true,
      sensitive: true,
      description: "The password of the statistics page, given or generated.",
    }),
    constraints: ofService.constraints,
    shared_with: ofService.shared_with,
    survives: ofService.survives,
    timeouts: serviceTimeouts,
    program_digest: string({
      computed: true,
      description: "Stands in a plan for `haproxy_config`, and changes with it.",
    }),
    haproxy_config: string({
      computed: true,
      sensitive: true,
      description:
        "The generated HAProxy configuration. It is sensitive only so that a plan does not print it; null if somebody changed the service by hand, which the next apply corrects.",
    }),
    version: ofService.version,
    healthy: ofService.healthy,
  },
} as const;

export type LoadBalancerModel = Model<typeof loadBalancerSchema>;
export type LoadBalancerPlan = PlanModel<typeof loadBalancerSchema>;

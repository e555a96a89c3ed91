import { provisionInputFields, serviceInputFields } from "@covey/agent/contract";
import { attributes, requiresReplace, types } from "../../plugin";
import type { Model, PlanModel } from "../../plugin";
import { attributesOf, withMore } from "../defined/attributes";
import { serviceTimeouts } from "../timeouts";
import { healthAttribute, readinessAttribute } from "./health-schema";
import {
  asksItsOwnPorts,
  constraintValues,
  distinctNames,
  domainsHavePort,
  everywhereAlone,
  scaleAlone,
  secretsAndFilesFit,
} from "./rules";

const { bool, list, number, single, string } = attributes;

/** Attributes with the same form as in the API. The others have their own form here. */
const { name, health, readiness, provision, ...same } = serviceInputFields;
export const sameFields = same;

const defined = attributesOf(sameFields);
const provided = attributesOf(provisionInputFields);

const systemAttribute = single(
  {
    kind: string({ required: true, description: "Its kind in messages, such as `HDFS`." }),
    name: string({ required: true, description: "Its name, with which the service's begins." }),
    renamed_from: string({ optional: true, description: "Its former name." }),
    created_as: string({
      optional: true,
      description: "The name that its data contains. The plan refuses to change it.",
    }),
    has_data: bool({ optional: true, description: "The service keeps data of the system." }),
  },
  {
    optional: true,
    description:
      "The system that the service is a part of. Plans check its renames and its removal by it. A change restarts nothing.",
  },
);

export const serviceSchema = {
  description:
    "A long-running service: instances of an image, kept running somewhere on the cluster and found as `NAME.service.consul`. An apply waits until all instances run and are healthy, and fails naming the reason. `timeouts` of create and update limit the time without progress. Import with its name; the cluster then comes from the provider's `access_key` or COVEY_ACCESS_KEY.",
  validators: [asksItsOwnPorts, domainsHavePort, everywhereAlone, scaleAlone, secretsAndFilesFit],
  attributes: {
    id: string({ computed: true, description: "`CLUSTER/NAME`." }),
    name: withMore(attributesOf({ name }).name, {
      planModifiers: [requiresReplace()],
    }),
    cluster: string({
      required: true,
      sensitive: true,
      description: "The cluster's `access_key`.",
    }),
    ...defined,
    ...provided,
    ports: withMore(defined.ports, { validators: [distinctNames] }),
    constraints: withMore(defined.constraints, { validators: [constraintValues] }),
    former_images: list(types.string, {
      optional: true,
      description:
        "Earlier defaults of `image`. A service that has one of them keeps it, and only a new service gets `image`. Leave it out to upgrade.",
    }),
    system: systemAttribute,
    health: healthAttribute,
    readiness: readinessAttribute,
    timeouts: serviceTimeouts,
    version: string({
      computed: true,
      description: "Names its containers. When it changes, they are replaced.",
    }),
    healthy: number({ computed: true, description: "Instances that run and are healthy." }),
    effect: string({
      computed: true,
      description:
        "What the planned change does to running instances: `nothing restarts`, `instances are replaced one by one` or `each instance ends first, then starts`, with the attributes that cause it; or `an unfinished update goes on`.",
    }),
  },
} as const;

export type ServiceModel = Model<typeof serviceSchema>;
export type ServicePlan = PlanModel<typeof serviceSchema>;

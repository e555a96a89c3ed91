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

const contentAttribute = single(
  {
    kind: string({ required: true, description: "Its kind in messages, such as `database`." }),
    name: string({ required: true, description: "Its name." }),
    within: string({ required: true, description: "The service that has the data." }),
    start_empty: bool({ optional: true, description: "It may take another's place all the same." }),
  },
  {
    optional: true,
    description:
      "The data that the service sets up within another. The plan refuses to replace it with data of another name. A change restarts nothing.",
  },
);

export const programDigestAttribute = string({
  optional: true,
  description:
    "Stands in a plan for Covey's own programs, which the constructs mark as sensitive so that Terraform does not print them. A change restarts nothing.",
});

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
    may_change_image: list(types.string, {
      optional: true,
      description:
        "A plan that changes `image` runs this command in each instance. With the exit code 0 the service leaves even one of `former_images`. With 1 it keeps its image, and the plan shows the command's last line.",
    }),
    may_update: list(types.string, {
      optional: true,
      description:
        "A plan that changes the service, or renames its system, runs this command in each instance. With the exit code 1 the plan refuses, with the command's last line.",
    }),
    program_digest: programDigestAttribute,
    system: systemAttribute,
    content: contentAttribute,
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

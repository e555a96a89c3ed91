import type { Fields } from "@covey/agent/contract";
import { attributes, custom, requiresReplace, stringMatches, types } from "../../plugin";
import type { Model, PlanModel } from "../../plugin";
import { attributesOf } from "../defined/attributes";

const { bool, list, number, string } = attributes;

const secret = { computed: true, sensitive: true } as const;

const rateFields = {
  callsPerSecond: {
    kind: "decimal",
    min: 0.001,
    max: 1_000_000,
    says: "Calls per second to each agent. Further calls wait.",
  },
  queue: {
    kind: "decimal",
    default: 100,
    min: 0,
    max: 512,
    says: "How many calls may wait. Further calls are refused.",
  },
} as const;

/** Fields that the API's principal has, too. */
export const principalFields = {
  rate: {
    kind: "object",
    optional: true,
    fields: rateFields,
    says: "Limits the framework's calls. Default: no limit.",
  },
  commandImage: {
    kind: "text",
    optional: true,
    min: 1,
    max: 512,
    says: "Image with `/bin/sh` for commands that the framework launches without an image, as frameworks for Mesos do. Default: the cluster's `command_image`; without either, such commands are refused.",
  },
} as const satisfies Fields;

export const frameworkSchema = {
  description:
    "An external framework, such as Spark: the principal and the token that it connects with, and the roles in which it is offered resources. `covey_role` sets how roles share the cluster. Destroying it ends the tasks that it launched. Import it with its name. If a release before 0.3.0 stored it, the next apply gives it a new token, because the cluster does not know the old one.",
  attributes: {
    id: string({ computed: true, description: "`CLUSTER/NAME`." }),
    name: string({
      required: true,
      validators: [
        stringMatches(
          /^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$/,
          "1 to 128 letters, digits, `.`, `_`, `-`, beginning with a letter or digit",
        ),
      ],
      planModifiers: [requiresReplace()],
      description: "Name of the principal that the framework connects as.",
    }),
    cluster: string({
      required: true,
      sensitive: true,
      description: "The cluster's `access_key`.",
    }),
    roles: list(types.string, {
      required: true,
      validators: [
        custom("at least one", (roles) =>
          roles.length > 0 ? undefined : "a framework needs at least one role",
        ),
      ],
      description:
        "Roles in which the framework may register, launch tasks, reserve resources and see what runs, including the roles below them.",
    }),
    may_escape: bool({
      optional: true,
      default: false,
      description:
        "Its tasks may use the node's network, paths and devices, which equals root on the nodes. Tasks of Mesos' frameworks use the node's network unless they ask for a bridge.",
    }),
    ...attributesOf(principalFields),
    token_version: number({
      optional: true,
      default: 1,
      description: "A different number gives the framework a new token and revokes the old one.",
    }),
    token: string({
      ...secret,
      description:
        "Token for `/api/v1/scheduler` of any agent: a Bearer token, or the password for Basic authentication with `name` as the user. The cluster stores its digest, and a copy that only the token in `cluster` decrypts.",
    }),
  },
} as const;

export type FrameworkModel = Model<typeof frameworkSchema>;
export type FrameworkPlan = PlanModel<typeof frameworkSchema>;

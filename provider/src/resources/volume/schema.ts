import { volumeInputFields } from "@covey/agent/contract";
import { attributes, requiresReplace, types } from "../../plugin";
import type { Model, PlanModel } from "../../plugin";
import { attributesOf, withMore } from "../defined/attributes";
import { constraintValues } from "../service/rules";
import { serviceSchema } from "../service/schema";

const { bool, list, string } = attributes;
const defined = attributesOf(volumeInputFields);

export const volumeSchema = {
  description:
    "Storage that outlives the tasks which mount it. It is made on the node of its first task, and later tasks run there, unless it has a `storage`. Import it with its name; the cluster then comes from the provider's `access_key` or COVEY_ACCESS_KEY.",
  attributes: {
    id: serviceSchema.attributes.id,
    cluster: serviceSchema.attributes.cluster,
    ...defined,
    name: withMore(defined.name, { planModifiers: [requiresReplace()] }),
    constraints: withMore(defined.constraints, { validators: [constraintValues] }),
    fill_from: string({
      optional: true,
      description:
        "A new volume starts with the content of this folder, or with this file, of the machine that deploys. Later changes of the files or the path have no effect. `owner` overrides the files' owners.",
    }),
    without_backup: bool({
      optional: true,
      description:
        "Its data may be lost. On servers, the plan refuses a volume with neither this nor `backup`.",
    }),
    start_empty: bool({
      optional: true,
      description:
        "A new volume may start empty although it takes the place of another, or its repository has backups under its name.",
    }),
    uid: string({ computed: true, description: "Stays the same for as long as its data does." }),
    nodes: list(types.string, {
      computed: true,
      description:
        "The nodes or the storage where its members are, as of the last refresh. `covey volumes` shows state, usage and backups.",
    }),
  },
} as const;

export type VolumeModel = Model<typeof volumeSchema>;
export type VolumePlan = PlanModel<typeof volumeSchema>;

import { imageLimits, platformPattern, serviceInputFields } from "@covey/agent/contract";
import { attributes, requiresReplace } from "../../plugin";
import type { Model, PlanModel } from "../../plugin";
import { attributesOf, withMore } from "../defined/attributes";
import { serviceSchema } from "../service/schema";
import { imageTimeouts } from "../timeouts";

const { string } = attributes;
const text = { kind: "text", optional: true, min: 1 } as const;
const byName = {
  kind: "map",
  optional: true,
  keys: { regex: /^\w[\w.-]{0,127}$/, rule: "1 to 128 of letters, digits, '_', '.' and '-'" },
  of: { kind: "text" },
  max: 256,
} as const;

const defined = attributesOf({
  name: {
    ...serviceInputFields.name,
    says: "Names the image in `reference` and in `covey images`.",
  },
  folder: {
    kind: "text",
    min: 1,
    says: "The build's context. A relative path begins where Terraform runs.",
  },
  dockerfile: { ...text, says: "Its path, from `folder`. Default: `Dockerfile`." },
  target: { ...text, says: "The stage of the Dockerfile to build. Default: the last." },
  args: { ...byName, says: "Values for `ARG`. They may stay readable in the image." },
  secrets: {
    ...byName,
    sensitive: true,
    says: "Values for `RUN --mount=type=secret,id=NAME`. A changed one causes no build.",
  },
  platforms: {
    kind: "list",
    optional: true,
    of: { kind: "text", pattern: platformPattern },
    max: imageLimits.platforms,
    says: "Such as `linux/amd64`. Default: those of the nodes.",
  },
  builder: {
    ...text,
    says: "The Docker that builds, in the form of `DOCKER_HOST`: `ssh://USER@HOST`. With `cluster`, a node builds a folder of a few small text files. Default: this machine's.",
  },
  revision: {
    ...text,
    says: "Any text. When it changes, the image is built with fresh base images and without a cache.",
  },
} as const);

export const imageSchema = {
  description:
    "An image that an apply builds with your Docker, and that the cluster keeps without a registry. A plan only hashes the folder. Import it with its name; the cluster then comes from the provider's `access_key` or COVEY_ACCESS_KEY.",
  attributes: {
    id: serviceSchema.attributes.id,
    cluster: serviceSchema.attributes.cluster,
    ...defined,
    name: withMore(defined.name, { planModifiers: [requiresReplace()] }),
    timeouts: imageTimeouts,
    source_hash: string({
      computed: true,
      description:
        "Changes with the folder's files and the options of the build. Empty: the cluster has lost the image, or has a node that it was not built for.",
    }),
    reference: string({ computed: true, description: "The text for `image` of a service or job." }),
  },
} as const;

export type ImageModel = Model<typeof imageSchema>;
export type ImagePlan = PlanModel<typeof imageSchema>;

import * as z from "zod";
import { imageLimits } from "../model/image/blob";
import type { LayerUpload } from "../model/image/blob";
import { recipeLimits } from "../model/image/build";
import { digestPattern } from "../model/image/reference";
import { nameSchema } from "./service";

export const digestSchema = z.string().regex(digestPattern.regex, `must be ${digestPattern.rule}`);

/** `PUT /v1/images/NAME`. Repeat it until the answer has `image`. */
export const imageSchema = z.strictObject({
  name: nameSchema,
  /** Any text that tells what the image was built from. */
  source: z.string().max(128),
  /** The image's configuration for each platform, exactly as Docker has it. */
  configs: z.array(z.string()).min(1).max(imageLimits.platforms),
});
export type ImageInput = z.output<typeof imageSchema>;

/** `POST /v1/images/NAME/build`. Repeat it until the answer has `image`. */
export const recipeSchema = z.strictObject({
  source: imageSchema.shape.source,
  /** A node of each builds the image. */
  platforms: z.array(z.string().max(64)).min(1).max(imageLimits.platforms),
  /** The texts of `Dockerfile` and its neighbours, by their names. */
  files: z
    .record(z.string().regex(recipeLimits.name), z.string().max(recipeLimits.bytes))
    .refine((files) => Object.keys(files).length <= recipeLimits.files, "has too many files"),
  /** Values for `ARG`. */
  args: z.record(z.string().max(128), z.string().max(4096)),
  /** Any text. A node builds anew unless its last build of these files had the same one. */
  freshAs: z.string().max(128).optional(),
});
export type RecipeInput = z.output<typeof recipeSchema>;

/** The query of `PUT /v1/layers/DIGEST`. */
export const pieceSchema = z.strictObject({
  offset: z.coerce.number().int().min(0),
  last: z.stringbool().default(false),
});

export interface PieceQuery {
  readonly offset: number;
  readonly last: boolean;
}

/** One version of an image that the cluster keeps. */
export interface ImageView {
  readonly name: string;
  /** The text for `image` of a service or job. */
  readonly reference: string;
  /** As it was put. undefined: the name stands for another version, or for none. */
  readonly source: string | undefined;
  readonly platforms: readonly string[];
  /** The platforms of available nodes that it was not built for. */
  readonly lacks: readonly string[];
  /** Compressed. Versions share the layers that they have in common. */
  readonly bytes: number;
  /** When it was put last, calendar time. */
  readonly atMs: number;
  /** The available nodes that have all of it. undefined: a new master is still asking them. */
  readonly copies: readonly string[] | undefined;
  /** Some part of it is on no available node. */
  readonly isLost: boolean;
  /** Such as `service 'web'`. */
  readonly users: readonly string[];
  /** The services that a rollback could give this version. Only the list of all images names them. */
  readonly earlierUsers: readonly string[];
}

export interface ImageProgress {
  /** The layers to upload. */
  readonly missing: readonly LayerUpload[];
  /** One sentence. undefined: layers are missing, or the image is stored. */
  readonly waitsFor?: string | undefined;
  /** Present once the image is stored. */
  readonly image?: ImageView | undefined;
}

import {
  digestSchema,
  type ImageInput,
  type ImageProgress,
  imageSchema,
  type ImageView,
  pieceSchema,
  type RecipeInput,
  recipeSchema,
} from "../../contract/image";
import type { RaisedProblem } from "../../contract/index";
import { serve } from "../../contract/route";
import { api } from "../../contract/routes";
import type { LayerPiece, LayerUpload } from "../../model/image/blob";
import { digestPattern } from "../../model/image/reference";
import { byName, ControlError, seenBy, unfiltered } from "../../ports/control";
import type { BuiltInFramework, FrameworkRequest, FrameworkRoute } from "../../ports/framework";

/** The commands for users. Each throws ControlError. */
export interface ImagesCommands {
  /** All versions, the newest of each name first. */
  images(): Promise<ImageView[]>;
  /** The version that the name stands for. */
  image(name: string): Promise<ImageView>;
  /** Takes the next step towards a stored image, and says what is still to do. */
  putImage(image: ImageInput): Promise<ImageProgress>;
  /** The same, with nodes that build the layers. */
  buildImage(name: string, recipe: RecipeInput): Promise<ImageProgress>;
  putPiece(piece: LayerPiece): Promise<LayerUpload>;
  /** Removes the name. Its versions stay while somebody needs them. */
  deleteImage(name: string): Promise<void>;
  imageProblems(): RaisedProblem[];
}

function deployed(name: string): {
  kind: "image";
  name: string;
  text: string;
  hasChanged: (answer: unknown) => boolean;
} {
  const hasChanged = (answer: unknown): boolean => (answer as ImageProgress).image !== undefined;
  return { kind: "image", name, text: `deployed image '${name}'`, hasChanged };
}

const named = seenBy(({ name }: { readonly name: string }) => name);

export const rules: BuiltInFramework<ImagesCommands>["rules"] = {
  images: { right: "read", only: named, doing: () => "see images" },
  image: { right: "read", about: byName, doing: (name) => `see image '${name}'` },
  putImage: {
    right: "launch",
    about: ({ name }) => name,
    doing: ({ name }) => `store image '${name}'`,
    done: ({ name }) => deployed(name),
  },
  buildImage: {
    right: "launch",
    about: byName,
    admitted: (admission, name, recipe) => admission.buildOnNode(name, recipe),
    doing: (name) => `build image '${name}'`,
    done: deployed,
  },
  putPiece: { right: "launch", only: unfiltered, doing: () => "upload layers of images" },
  deleteImage: {
    right: "launch",
    about: byName,
    doing: (name) => `remove image '${name}'`,
    done: (name) => ({ kind: "image", name, text: `removed image '${name}'` }),
  },
  imageProblems: { right: "read", only: named, doing: () => "see images", unseen: () => [] },
};

export const routes: readonly FrameworkRoute<ImagesCommands>[] = [
  serve(api.images, (images) => images.images()),
  serve(api.image, (images, request) => images.image(request.name())),
  serve(api.putImage, (images, request) => images.putImage(request.named(imageSchema, "image"))),
  serve(api.buildImage, (images, request) =>
    images.buildImage(request.name(), request.body(recipeSchema, "the recipe")),
  ),
  serve(api.deleteImage, (images, request) => images.deleteImage(request.name())),
  serve(api.putPiece, (images, request) => images.putPiece(pieceIn(request))),
];

function pieceIn(request: FrameworkRequest): LayerPiece {
  const { offset, last } = request.query(pieceSchema);
  const layer = request.part("layer");
  if (!digestSchema.safeParse(layer).success)
    throw new ControlError("invalid", `the layer in the path must be ${digestPattern.rule}`);
  return { layer, offset, isLast: last, data: request.bytes() };
}

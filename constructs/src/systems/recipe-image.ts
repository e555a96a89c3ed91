import { basename, relative } from "node:path";
import { Image, isLate } from "../kit";

/** A system's default image, which a node builds from a folder of this package. */
export function recipeImage(system: string, folder: string, args: Record<string, string>): Image {
  // With a relative path, the plan is the same in every clone of the project.
  return Image.build(relative(".", folder), {
    // A late name is that of a scope, which puts it before the folder's.
    ...(!isLate(system) && { name: `${system.slice(0, 54)}-${basename(folder)}` }),
    builder: "cluster",
    args,
  });
}

/** The members' default image, which a node builds from conda-forge's Garage. */
import { join, relative } from "node:path";
import { Image, isLate } from "../../kit";
import { defaultImages, garageVersion } from "../default-images";

export function defaultImageOf(name: string): Image {
  // With a relative path, the plan is the same in every clone of the project.
  return Image.build(relative(".", join(__dirname, "program/garage")), {
    // A late name is that of a scope, which puts it before the folder's.
    ...(!isLate(name) && { name: `${name.slice(0, 56)}-garage` }),
    builder: "cluster",
    args: { BASE: defaultImages.garage.image, GARAGE_VERSION: garageVersion },
  });
}

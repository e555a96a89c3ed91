/** The agents know the recipe that the constructs send for PostgreSQL's default image. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { digestOfRecipe, isOwnRecipe, ownRecipeDigest } from "../agent/src/api/access/own-recipe";
import { defaultImages, mendedPostgres } from "../constructs/src/systems/default-images";
import { repository } from "../scripts/paths";

const folder = join(repository, "constructs/src/systems/postgres/image/program/postgres");
const files = Object.fromEntries(
  readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), "utf8")]),
);
const args = { BASE: defaultImages.postgres.image, VERSIONS: mendedPostgres.versions.join(" ") };

it("has the digest in own-recipe.ts, with any minor version", () => {
  expect(ownRecipeDigest).toBe(digestOfRecipe({ files, args }));
  expect(isOwnRecipe({ files, args: { ...args, MINOR_VERSION: "17.9" } })).toBe(true);
});

it.each([
  ["another base", { args: { ...args, BASE: "evil:1" } }],
  ["a further argument", { args: { ...args, http_proxy: "http://evil.test" } }],
  ["a path as its minor version", { args: { ...args, MINOR_VERSION: "../../tmp.1" } }],
  ["another script", { files: { ...files, "install.sh": "id" } }],
  ["a further file", { files: { ...files, ".dockerignore": "" } }],
])("is not Covey's with %s", (_, change) => {
  expect(isOwnRecipe({ files, args, ...change })).toBe(false);
});

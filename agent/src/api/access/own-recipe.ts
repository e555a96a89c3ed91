/** A build on a node has the node's network. So a caller without `escape` may build only Covey's own recipe. */
import { createHash } from "node:crypto";
import { canonicalJson } from "../../model/fingerprint";
import type { Recipe } from "../../ports/control";

/** Of PostgreSQL's default image. `test/own-recipe.test.ts` prints the new one after a change. */
export const ownRecipeDigest = "bb6255ddcd068579bcd0c6bad6ea8d56a321f8d6d3089e7e979bfcc9c1ce2699";

export function digestOfRecipe({ files, args }: Recipe): string {
  const fixed = { files, args: { ...args, MINOR_VERSION: undefined } };
  return createHash("sha256").update(canonicalJson(fixed)).digest("hex");
}

export function isOwnRecipe(recipe: Recipe): boolean {
  const { MINOR_VERSION: version = "18.0" } = recipe.args;
  return /^\d+\.\d+$/.test(version) && digestOfRecipe(recipe) === ownRecipeDigest;
}

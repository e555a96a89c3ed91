/** Docs, `@default` comments and the provider's schemas repeat tags of the table. */
import { execFileSync } from "node:child_process";
import { defaultImageTable } from "../../constructs/src/systems/default-images";
import { repository } from "../paths";

const sources = ["*/src/*", "docs", "examples", "README.md", "test/e2e/tutorial-reader.ts"];
const exempt = ["*.test.ts", "docs/decisions"];
/** Only these may name a former default. */
const aboutUpgrades = /^(docs\/operations\/upgrade\.md|.*\/default-images\.(ts|md)):/;

/** Each is `FILE:IMAGE`. A tag has a dot or a hyphen, unlike the port in `zookeeper:2181`. */
function mentionsOf(images: readonly string[]): string[] {
  const names = images.map((image) => image.replace(/:.*/, "").replaceAll(".", "\\.")).join("|");
  const pattern = `(?<![\\w./-])(${names}):v?\\d+[.-][\\w.-]*\\w`;
  const words = ["grep", "-oP", pattern, "--", ...sources, ...exempt.map((path) => `:!${path}`)];
  return execFileSync("git", words, { cwd: repository, encoding: "utf8" }).trim().split("\n");
}

it.each(Object.values(defaultImageTable))("sources and docs name only $image", (row) => {
  const former = (row.former ?? []).map(({ image }) => image);
  const isRight = (mention: string): boolean =>
    [row.image, ...(aboutUpgrades.test(mention) ? former : [])].some((image) =>
      mention.endsWith(`:${image}`),
    );
  expect(mentionsOf([row.image, ...former]).filter((one) => !isRight(one))).toEqual([]);
});

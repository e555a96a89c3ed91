import { execFileSync } from "node:child_process";
import { repository } from "../paths";

function imagesIn(...paths: string[]): string[] {
  const words = ["grep", "-ohE", "covey-[a-z0-9$-]+:[0-9$]+", "--", ...paths, ":!*.test.ts"];
  return execFileSync("git", words, { cwd: repository, encoding: "utf8" }).trim().split("\n");
}

it("examples and docs name the newest tag of each image that the repository builds", () => {
  const built = imagesIn("scripts/images", "scripts/paths.ts").sort();
  const newest = [...new Map(built.map((image) => [image.split(":")[0], image])).values()];
  const named = imagesIn("examples", "docs", "README.md", ":!docs/decisions");
  expect(named.filter((image) => !newest.includes(image))).toEqual([]);
});

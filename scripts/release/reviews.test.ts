import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repository } from "../paths";
import { checkReviews, reviews } from "./reviews";

const release = (reviewed: string) => (): void => {
  const fresh = { name: "fresh:1", reviewed: "2030-04-01", file: "a.ts" };
  checkReviews([fresh, { ...fresh, name: "bus:1", reviewed }], "2030-04-01");
};

it("covers the images, Consul and Node.js, and names the file with each day", () => {
  expect(() => checkReviews(reviews, "2099-01-01")).toThrow(/zookeeper:.*Consul \d.*Node\.js \d/);
  for (const { file, reviewed } of reviews)
    expect(readFileSync(join(repository, file), "utf8")).toContain(`"${reviewed}"`);
});

it.each(["2030-01-01", "2030-04-01"])("a release accepts a review of %s", (reviewed) => {
  expect(release(reviewed)).not.toThrow();
});

it.each(["2029-12-31", "2031-01-01", "lately"])("a release refuses a review of %s", (reviewed) => {
  expect(release(reviewed)).toThrow(
    `which these lack: bus:1 (reviewed ${reviewed} in a.ts). Review`,
  );
});

import { defaultImageTable } from "../../constructs/src/systems/default-images";
import { checkImageReviews } from "./image-reviews";

const release = (reviewed: string) => (): void => {
  const fresh = { ...defaultImageTable.storm, image: "fresh:1", reviewed: "2030-04-01" };
  checkImageReviews([fresh, { ...fresh, image: "bus:1", reviewed }], "2030-04-01");
};

it.each(["2030-01-01", "2030-04-01"])("a release accepts a review of %s", (reviewed) => {
  expect(release(reviewed)).not.toThrow();
});

it.each(["2029-12-31", "2031-01-01", "lately"])("a release refuses a review of %s", (reviewed) => {
  expect(release(reviewed)).toThrow(`which these lack: bus:1 (reviewed ${reviewed}). Review`);
});

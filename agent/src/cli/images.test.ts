import type { ImageView } from "../contract/index";
import { showImages } from "./images";

const image: ImageView = {
  name: "app",
  reference: `covey.invalid/app@sha256:${"ab".repeat(32)}`,
  source: "hash",
  platforms: ["linux/amd64"],
  lacks: [],
  bytes: 5 * 1024 * 1024,
  atMs: 0,
  copies: ["n1", "n2"],
  isLost: false,
  users: [],
  earlierUsers: [],
};

it.each<[Partial<ImageView>, RegExp]>([
  [{}, /^app@abababababab .* 5\.0 MiB +linux\/amd64 +n1,n2 +the program$/m],
  [{ isLost: true, users: ["job 'a'"] }, / lost +job 'a'$/m],
  [{ source: undefined, earlierUsers: ["service 'b'"] }, / a rollback of service 'b'$/m],
])("an image with %j is one row", (more, row) => {
  expect(showImages([{ ...image, ...more }], 60_000)).toMatch(row);
});

import { usedPercent } from "./disk-use";

it.each([
  ["bytes, without those reserved for root", { bfree: 10, bavail: 5 }, 95],
  ["inodes, although bytes are free", { ffree: 0 }, 100],
  ["the higher of both", { bfree: 9, bavail: 9, ffree: 70 }, 93],
  ["bytes alone if the number of inodes is not fixed", { files: 0, ffree: 0 }, 2],
  ["bytes alone if more inodes are free than exist", { ffree: 1_000_000 }, 2],
])("a disk's use counts %s", (_what, changes, percent) => {
  const empty = { blocks: 100, bfree: 98, bavail: 98, files: 1000, ffree: 990 };
  expect(usedPercent({ ...empty, ...changes })).toBe(percent);
});

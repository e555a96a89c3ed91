import { counted, formatCpus, formatMs, formatSize } from "./amounts";

it("counts in English", () => {
  expect([counted(1, "task"), counted(5000, "task"), formatCpus(0.1 + 0.2)]).toEqual([
    "1 task",
    "5,000 tasks",
    "0.3 cpus",
  ]);
});

it.each([
  [0, "0 MiB"],
  [1023, "1023 MiB"],
  [1024, "1 GiB"],
  [1536, "1.5 GiB"],
  [150_000, "146 GiB"],
  [2 * 1024 ** 2, "2 TiB"],
])("writes %d MiB as %s", (mebibytes, text) => {
  expect(formatSize(mebibytes)).toBe(text);
});

it("writes response times with three digits", () => {
  expect([0.5, 12.345, 999.7, 30_000].map(formatMs)).toEqual(["0.5 ms", "12.3 ms", "1 s", "30 s"]);
});

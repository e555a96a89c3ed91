import { parseBackups, showBackups } from "./backups";

const lines = [
  "backup 089e9ddf time=2026-03-01T01:00:00.123456789+01:00 volume=db data=- files=0 bytes=0 member=- node=-",
  "backup 1a2b3c4d time=2026-03-02T00:00:00Z volume=db data=bb files=3 bytes=900 member=0 node=n-1",
  "backup 5e6f7a8b time=2026-03-03T00:00:00Z volume=orders data=aa files=70 bytes=5767168 member=2 node=n3",
];

it("shows each backup with its time, size and source", () => {
  expect(
    showBackups(parseBackups([...lines, "backups 3", ""].join("\n"), "aa")).split("\n"),
  ).toEqual([
    "ID        TIME                  SIZE     FILES  VOLUME  MEMBER  NODE  DATA",
    "089e9ddf  2026-03-01T00:00:00Z  empty    0      db      -       -     unknown (made by 0.2.0)",
    "1a2b3c4d  2026-03-02T00:00:00Z  900 B    3      db      0       n-1   other (bb)",
    "5e6f7a8b  2026-03-03T00:00:00Z  5.5 MiB  70     orders  2       n3    this volume's",
    "Backups of other or unknown data are never pruned.",
    "",
  ]);
});

it("tells an empty list from one whose beginning or end is lost", () => {
  expect(parseBackups("backups 0\n", "aa")).toEqual([]);
  for (const part of [[], lines, [...lines.slice(1), "backups 3"]])
    expect(() => parseBackups(part.join("\n"), "aa")).toThrow(
      "of the list of backups have arrived",
    );
});

import { parseBackups } from "../../contract/text/backup-list";
import { showBackups } from "./backups";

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

it("joins the periods of the same data, and names only times that a restore accepts", () => {
  const row = (data: string, replays: string): string =>
    `backup 1a2b3c4d time=2026-03-02T00:00:00Z volume=db data=${data} files=3 bytes=9 member=0 node=n replays=${replays}`;
  const rows = [row("aa", "60..180.5"), row("aa", "120..180.5"), row("bb", "100..240")];
  const output = [...rows, row("aa", "600..660.000400"), "backups 4"].join("\n");
  expect(showBackups(parseBackups(output, "aa")).match(/(?<=reaches ).*/g)).toEqual([
    "1970-01-01T00:01:00Z to 1970-01-01T00:03:00Z.",
    "1970-01-01T00:01:40Z to 1970-01-01T00:03:59Z (other data).",
    "1970-01-01T00:10:00Z to 1970-01-01T00:10:59Z.",
  ]);
});

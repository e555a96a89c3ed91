import type { ApiClient } from "../../contract/index";
import { restoreToTime } from "./restore-time";

const at = (time: string): number => Date.parse(`2026-01-05T${time}Z`) / 1000;

function row(time: string, until?: string): string {
  const replays = until === undefined ? "" : ` replays=${at(time) + 1}..${at(until)}`;
  return `backup 1a2b3c4d time=2026-01-05T${time}Z volume=db data=aa files=3 bytes=9 member=0 node=n${replays}`;
}

/** `afterBackup`: the list once another backup has been taken. undefined: that backup fails. */
function cluster(listed: readonly string[], afterBackup?: readonly string[], pointInTime = true) {
  const jobs: string[] = [];
  let rows = listed;
  const client = {
    volume: () =>
      Promise.resolve({
        ...{ spec: { name: "db", backup: { pointInTime } }, uid: "aa", declared: true },
        members: [{ member: 0, state: "claimed", oldCopies: [] }],
      }),
    startRun(job: string) {
      jobs.push(job);
      const fails = job === "backup-db" && !afterBackup;
      if (job === "backup-db") rows = afterBackup ?? rows;
      const attempts = [{ task: "t", node: "n", number: 1, state: "TASK_FINISHED", startedMs: 1 }];
      const state = fails ? "failed" : "succeeded";
      return Promise.resolve({ job, id: "r", state, message: "no member is ready", attempts });
    },
    logs: (_task: string, { stream }: { stream: string }) =>
      Promise.resolve(
        stream === "stdout"
          ? [Buffer.from([...rows, `backups ${rows.length}`, ""].join("\n"))]
          : [],
      ),
  };
  const restore = (time: string) =>
    restoreToTime(client as unknown as ApiClient, "db", time, () => undefined);
  return { restore, backups: () => jobs.filter((job) => job === "backup-db").length };
}

const two = [row("10:00:00", "12:00:00"), row("12:00:05")];
const periods = "cover 2026-01-05T10:00:01Z to 2026-01-05T11:59:59Z";

it("asks for a covered time in UTC, and takes no backup", async () => {
  const { restore, backups } = cluster(two);
  expect(await restore("2026-01-05 12:59:59.5+01")).toEqual({
    action: "restore-time",
    time: "2026-01-05T11:59:59.5Z",
  });
  expect(backups()).toBe(0);
});

it.each(["12:00:00", "12:00:03", "13:00:00"])("takes the backup that %s needs", async (time) => {
  const three = [row("10:00:00", "14:00:00"), row("12:00:05", "14:00:00"), row("14:00:05")];
  const { restore, backups } = cluster(two, three);
  await restore(`2026-01-05T${time}Z`);
  expect(backups()).toBe(1);
});

it.each([
  ["2026-01-05 11:00", "must be a time with its zone", 0],
  ["2026-01-05T09:00:00Z", "is outside the covered periods", 0],
  ["2126-01-05T09:00:00Z", "is in the future", 0],
  ["2026-01-05T13:00:00Z", "which has failed (no member is ready)", 1],
])("refuses %s with the periods", async (time, why, taken) => {
  const { restore, backups } = cluster(two);
  const message = await restore(time).then(String, String);
  for (const part of [why, periods]) expect(message).toContain(part);
  expect(backups()).toBe(taken);
});

it("says why backups without a log cover nothing", async () => {
  const { restore } = cluster([row("10:00:00")], [], false);
  await expect(restore("2026-01-05T11:00:00Z")).rejects.toThrow("'pointInTime' is off");
});

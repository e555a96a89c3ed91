import { spawnSync } from "node:child_process";
import { volumeSchema } from "../../contract/index";
import { backupJobs } from "./backup-jobs";
import scripts from "./restic/generated.json";

it.each([
  ["s3:host/bucket/shop/", "s3:host/bucket/shop/volume-a"],
  ["rest:https://host:8000/", "rest:https://host:8000/volume-a"],
  ["rest:https://host/me", "rest:https://host/me/volume-a"],
  ["rest:https://host/me/shop/", "rest:https://host/me/shop-volume-a"],
])("gives a volume below %s the repository %s", (repository, address) => {
  const backup = { repository, password: "p", subfolder: "volume-a" };
  const jobs = backupJobs(volumeSchema.parse({ name: "a", sizeMiB: 64, backup }), () => "digest");
  expect(JSON.stringify(jobs)).toContain(`"RESTIC_REPOSITORY":"${address}"`);
});

it.each([
  ["Fatal: repository does not exist: unable to open config file", true],
  ["Fatal: unable to open config file: Stat: The specified key does not exist.", true],
  ["Fatal: unable to open config file: stat /repository/config: no such file or directory", true],
  ["Stat: The AWS Access Key Id you provided does not exist in our records.", false],
  ["Stat: The specified bucket does not exist", false],
  ["dial tcp: lookup host: no such host", false],
])("after '%s', a new volume's repository counts as empty: %s", (errors, isEmpty) => {
  const script = `opens() { return 1; }; fail() { exit "$1"; }\n${scripts.list}`;
  const env = { PATH: process.env["PATH"], COVEY_MAY_LACK: "1", errors };
  const { status, stdout } = spawnSync("sh", ["-c", script], { env, encoding: "utf8" });
  expect([status, stdout]).toEqual(isEmpty ? [0, "backups 0\n"] : [70, ""]);
});

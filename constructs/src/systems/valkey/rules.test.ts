import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { someOf } from "../../../../agent/test/share";

const seeds = Array.from({ length: someOf(50) }, (_, seed) => `${seed + 1}`);

it.each([
  ["failures", "crashes, cuts and power cuts lose no write that a replica has saved"],
  ["disks", "a member with an empty or an old disk never wipes the others"],
  ["absence", "an empty member and a stale one wait for the third"],
  ["plans", "updates and changes of the number of members lose no write"],
])("%s: %s", (story) => {
  const words = [join(__dirname, "simulation.pl"), story, ...seeds];
  expect(spawnSync("perl", words, { encoding: "utf8" })).toMatchObject({ stderr: "", status: 0 });
});

/**
 * The snapshot has a digest of the scheduler's decisions in each history, so that no change alters
 * them by accident. To see a difference, run this test on both commits with
 * `COVEY_HISTORIES=FOLDER`, and compare the folders. If it is intended, run jest with `-u`.
 */
import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { serviceHistory } from "./service-history";

const folder = process.env["COVEY_HISTORIES"];
const recorded = 12;
const seeds = Array.from({ length: folder === undefined ? recorded : 50 }, (_, index) => index + 1);

jest.setTimeout(600_000);

test("the services' scheduler decides as it was recorded", async () => {
  const digests: string[] = [];
  for (const seed of seeds) {
    const lines = await serviceHistory(seed);
    const text = `${lines.join("\n")}\n`;
    const count = (call: string) => lines.filter((line) => line.startsWith(`${call} `)).length;
    const digest = createHash("sha256").update(text).digest("hex").slice(0, 12);
    digests.push(`seed ${seed}: ${count("launch")} launches, ${count("kill")} kills, ${digest}`);
    if (folder === undefined) continue;
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, `${seed}.txt`), text);
  }
  expect(digests.slice(0, recorded)).toMatchSnapshot();
});

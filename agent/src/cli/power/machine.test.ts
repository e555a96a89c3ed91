import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeWith } from "../../../test/needs";
import scripts from "./generated.json";

const needsLinux = (): string | undefined =>
  process.platform === "linux" ? undefined : "it needs /proc";

describeWith("Linux", needsLinux, "the mark of a reboot", () => {
  const folder = mkdtempSync(join(tmpdir(), "covey-mark-"));
  afterAll(() => rmSync(folder, { recursive: true }));

  it.each([
    [11, "only rebooted", "", "rebooted\n"],
    [13, "only rebooted", "", "due\n"],
    [1, "only rebooted", "upgraded", "due\n"],
    [1, "upgraded", "upgraded", "rebooted\n"],
    [1, "upgraded", "", "rebooted\n"],
  ])("says %i hours after the machine was %s, to a run for %p: %p", (hours, was, wanted, said) => {
    for (const name of ["id", "reboot", "poweroff"])
      writeFileSync(join(folder, name), "#!/bin/sh\necho 0\n", { mode: 0o700 });
    const [mark, then] = [join(folder, "covey-reboot.demo"), Date.now() / 1000 - hours * 3600];
    writeFileSync(mark, `an earlier boot\nit was ${was}\n`);
    utimesSync(mark, then, then);
    const input = scripts.machine.replace("/var/lib", folder);
    const env = { PATH: `${folder}:${process.env["PATH"] ?? ""}` };
    expect(execFileSync("sh", ["-s", "look", "demo", wanted], { input, env }).toString()).toBe(
      said,
    );
  });
});

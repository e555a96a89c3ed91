import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readConsulVersion } from "./version";

const folder = mkdtempSync(join(tmpdir(), "covey-version-"));
afterAll(() => rmSync(folder, { recursive: true }));

it("blames the load, not the program, if Consul is too slow to print its version", async () => {
  const binary = join(folder, "consul");
  writeFileSync(binary, "#!/bin/sh\nexec sleep 60\n", { mode: 0o755 });
  await expect(readConsulVersion(binary, 50)).rejects.toThrow(/within 50 ms: .* overloaded/);
});

it("blames a program that fails", async () => {
  await expect(readConsulVersion("/bin/false")).rejects.toThrow(/cannot be run/);
});

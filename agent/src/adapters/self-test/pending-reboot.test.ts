import { mkdirSync, mkdtempSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pendingReboot } from "./pending-reboot";

let root: string;
beforeEach(() => (root = mkdtempSync(join(tmpdir(), "covey-root-"))));
afterEach(() => rmSync(root, { recursive: true }));

/** Returns the time of the installation. The file looks as old as its package. */
function install(file: string): number {
  const path = join(root, file);
  mkdirSync(dirname(path));
  writeFileSync(path, "");
  utimesSync(path, 1000, 1000);
  return statSync(path).ctimeMs;
}

it("finds nothing on a machine without /boot", () => {
  expect(pendingReboot(0, root)).toBeUndefined();
});

it("names a kernel that came after the boot, until the next boot", () => {
  const atMs = install("boot/vmlinuz-6.12.9-amd64");
  expect(pendingReboot(atMs - 1, root)).toContain("vmlinuz-6.12.9-amd64");
  expect(pendingReboot(atMs + 1, root)).toBeUndefined();
});

it("heeds the file that Ubuntu's packages leave", () => {
  expect(pendingReboot(install("run/reboot-required"), root)).toContain("packages ask");
});

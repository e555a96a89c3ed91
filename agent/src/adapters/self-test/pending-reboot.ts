/** Finds out whether installed updates wait for a reboot. */
import { existsSync, globSync, lstatSync } from "node:fs";
import { basename, join } from "node:path";

/**
 * The reason for a reboot, or undefined. Ubuntu's packages leave a file. Debian's and Red Hat's do not
 * by default, so a kernel that is newer than the boot counts too.
 */
export function pendingReboot(bootMs: number, root = "/"): string | undefined {
  // A package keeps the time of its build as the time of modification.
  const isNew = (path: string): boolean =>
    (lstatSync(path, { throwIfNoEntry: false })?.ctimeMs ?? 0) > bootMs;
  const kernel = globSync(join(root, "boot/vmlinuz-*")).find(isNew);
  if (kernel !== undefined) return `the kernel ${basename(kernel)} was installed after its boot`;
  return existsSync(join(root, "run/reboot-required")) ? "its packages ask for one" : undefined;
}

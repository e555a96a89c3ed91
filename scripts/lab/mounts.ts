import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { waitFor } from "../wait";

const oneWithinMs = 5000;
const unmountWithinMs = 10_000;

/** Mount points in a folder or on it, the last one first. */
export function mountsBelow(folder: string): readonly string[] {
  return readFileSync("/proc/self/mountinfo", "utf8")
    .split("\n")
    .flatMap((line) => line.split(" ")[4] ?? [])
    .filter((point) => point === folder || point.startsWith(`${folder}/`))
    .reverse();
}

/** Retries while a mount is busy: the kernel releases it shortly after a process has ended. */
export async function unmountBelow(folder: string): Promise<void> {
  const options = { what: `${folder} to be unmounted`, deadlineMs: unmountWithinMs };
  await waitFor(options, () => {
    for (const point of mountsBelow(folder))
      execFileSync("umount", [point], {
        stdio: ["ignore", "ignore", "pipe"],
        timeout: oneWithinMs,
      });
    return true;
  });
}

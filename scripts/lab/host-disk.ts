import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../command";
import { waitFor } from "../wait";

const releasedWithinMs = 10_000;
const blocks = "/sys/block";

/**
 * A file of fixed size with a filesystem in it, so that a full disk affects no other host. It takes
 * space only as it is written. Only the host mounts it, in its own mount namespace, so it is
 * unmounted when the host's last process ends.
 */
export class HostDisk {
  constructor(readonly file: string) {}

  async create(mebibytes: number): Promise<void> {
    await run("truncate", ["-s", `${mebibytes}M`, this.file]);
    await this.erase();
  }

  /** Makes a new filesystem. The disk must not be mounted. */
  async erase(): Promise<void> {
    // Reserves nothing for root, who is the only user here. There is no journal, because only the
    // machine's own kernel could crash.
    const options = ["-m", "0", "-O", "^has_journal", "-E", "nodiscard"];
    await run("mkfs.ext4", ["-q", "-F", ...options, this.file]);
  }

  /** Loop devices that use the file: `loop3`. */
  devices(): readonly string[] {
    return loopsBelow(this.file);
  }

  /** The kernel releases the file shortly after the last process has ended. */
  async released(): Promise<void> {
    const what = `the loop device of ${this.file} to be free`;
    await waitFor({ what, deadlineMs: releasedWithinMs }, () => this.devices().length === 0);
  }
}

/** Loop devices of this file, or of the files in this folder. */
export function loopsBelow(path: string): readonly string[] {
  if (!existsSync(blocks)) return [];
  return readdirSync(blocks).filter((name) => {
    const backing = backingFile(name);
    return backing === path || backing.startsWith(`${path}/`);
  });
}

function backingFile(device: string): string {
  try {
    // The name of a removed file ends with " (deleted)".
    const text = readFileSync(join(blocks, device, "loop/backing_file"), "utf8");
    return text.trim().replace(/ \(deleted\)$/, "");
  } catch {
    return "";
  }
}

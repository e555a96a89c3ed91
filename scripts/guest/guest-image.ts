import { existsSync, mkdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { allPrograms } from "../../provider/src/connection/prepare/needs";
import { run } from "../command";
import { debianMirror } from "../debian-mirror";
import { hashOf } from "../hash";
import { cacheDir, repository } from "../paths";
import { findProgram } from "../programs";
import { inScratch, installPackages } from "../setup-steps/debian-package";
import { say } from "../setup-steps/say";

/** A minimal server with ufw. It has no Docker, nftables or rsync. */
const installed = [
  ...["linux-image-cloud-amd64", "systemd-sysv", "udev", "dbus", "libpam-systemd", "apparmor"],
  ...["openssh-server", "sudo", "iproute2", "procps", "kmod", "e2fsprogs", "ufw"],
];

/** The guest's repository has these packages and their dependencies. */
const offered = [
  ...["docker.io", "docker-cli", "ca-certificates", "xz-utils"],
  ...new Set(allPrograms.map(({ apt }) => apt)),
];

const packageOfTool = {
  mmdebstrap: "mmdebstrap",
  "apt-ftparchive": "apt-utils",
  "mkfs.ext4": "e2fsprogs",
  "ssh-keygen": "openssh-client",
  "qemu-img": "qemu-utils",
  "qemu-system-x86_64": "qemu-system-x86",
};

/**
 * Builds Debian 13 for a guest, unless the cache has it.
 * @returns a folder with `disk.raw`, `kernel`, `initrd`, the login's key `id_ed25519`,
 * `host_key.pub`, and the repository `packages`
 */
export async function ensureGuestImage(): Promise<string> {
  const missing = Object.entries(packageOfTool).filter(([tool]) => !findProgram(tool));
  if (missing.length > 0) await installPackages(missing.map(([, name]) => name));
  const hook = join(__dirname, "customize.sh");
  const needs = join(repository, "provider/src/connection/prepare/needs.ts");
  const target = join(cacheDir, `guest-${hashOf([__filename, hook, needs]).slice(0, 12)}`);
  if (existsSync(target)) return target;
  say("building the guest's disk from Debian packages (a few minutes)");
  await inScratch("guest", async (scratch) => {
    const [cwd, root] = [join(scratch, "image"), join(scratch, "root")];
    mkdirSync(cwd);
    const env = { ...process.env, OFFERED: offered.join(" ") };
    const options = { cwd, env, deadlineMs: 1_800_000 };
    const recipe = ["--variant=minbase", `--include=${installed.join(",")}`];
    const system = ["trixie", root, `deb ${await debianMirror()} trixie main`];
    // In a namespace, so that a killed build leaves no /dev mounted below the scratch folder.
    const mmdebstrap = ["--mount", "mmdebstrap", `--customize-hook=${hook}`];
    await run("unshare", [...mmdebstrap, ...recipe, ...system], options);
    await run("mkfs.ext4", ["-q", "-d", root, "disk.raw", "16G"], options);
    renameSync(cwd, target);
  });
  return target;
}

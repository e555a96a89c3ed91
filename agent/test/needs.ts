/**
 * For tests that need real tools. If a tool is missing, they are visibly skipped on a laptop and
 * fail in CI, so that a green run proves that they ran.
 */
import { spawnSync } from "node:child_process";

/** Has another name, so that the linter does not take this file for a test. */
const suite = globalThis.describe;
const check = globalThis.it;

/** undefined: the tool is there. Otherwise what is missing and how to get it. */
export type ToolProbe = () => string | undefined;

/** `describe` if the required tool is there. */
export function describeWith(
  tool: string,
  probe: ToolProbe,
  title: string,
  tests: () => void,
): void {
  const missing = probe();
  if (missing === undefined) {
    suite(title, tests);
    return;
  }
  const isCi = (process.env["CI"] ?? "") !== "";
  (isCi ? suite : suite.skip)(`${title} (needs ${tool})`, () => {
    check(`is tried: ${missing}`, () => {
      throw new Error(missing);
    });
  });
}

/** Whether a Docker engine answers on its default socket. */
export const dockerProbe = programProbe(
  "docker",
  ["version", "--format", "{{.Server.Version}}"],
  "no Docker engine answers on /var/run/docker.sock; install docker.io and start dockerd",
);

/** Whether Google's compiler for Protocol Buffers is installed. */
export const protocProbe = programProbe(
  "protoc",
  ["--version"],
  "protoc is not on PATH; install protobuf-compiler",
);

/** Whether rsync is installed, and apt can fetch an old one. */
export const rsyncProbe = programProbe(
  "sh",
  ["-c", "rsync --version && grep -q bookworm /etc/os-release"],
  "it needs Debian 12, whose archive has rsync 3.2.7, with the package rsync",
);

/** Whether volumes of the form `image` can be made. */
export const imageProbe = programProbe(
  "sh",
  ["-c", 'test -w "$(losetup --find)" && mkfs.ext4 -V && rsync --version'],
  "it needs root, loop devices and the packages e2fsprogs and rsync",
);

/** Whether a test can give nodes disks of their own, and check a repository and a database on them. */
export const powerCutProbe = programProbe(
  "sh",
  [
    "-c",
    'test -w "$(losetup --find)" && grep -q btrfs /proc/filesystems && type mkfs.btrfs rsync git sqlite3 python3',
  ],
  "it needs root, loop devices, a kernel with btrfs, and the packages btrfs-progs, rsync, git, sqlite3 and python3",
);

export const pythonProbe = programProbe(
  "python3",
  ["--version"],
  "python3 is not on PATH; install python3",
);

/** Whether a program exits with code 0 for `args`. */
function programProbe(program: string, args: readonly string[], hint: string): ToolProbe {
  return () =>
    spawnSync(program, args, { stdio: "ignore", timeout: 10_000 }).status === 0 ? undefined : hint;
}

/** Whether packet rules can be tried in network namespaces of the test's own. */
export const namespacesProbe = programProbe(
  "sh",
  ["-c", "unshare --net nft list ruleset && ip -V && curl -V && busybox true"],
  "it needs root and the packages nftables, iproute2, curl and busybox-static",
);

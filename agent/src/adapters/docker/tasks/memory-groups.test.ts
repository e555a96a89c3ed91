import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { findMemoryGroups } from "./memory-groups";

let root: string;
const bytes = (mebibytes: number): number => mebibytes * 1024 * 1024;

function write(file: string, text: string): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), `${text}\n`);
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "covey-memory-"));
  write("proc/meminfo", "MemTotal:  4194304 kB\nMemFree:  1024 kB\nMemAvailable:  1048576 kB");
});
afterEach(() => rmSync(root, { recursive: true }));

it("reads a server with systemd and cgroup v2, and counts no cached files", () => {
  write("proc/7/cgroup", "0::/system.slice/docker-a1.scope");
  write("sys/fs/cgroup/system.slice/memory.max", "max");
  write(
    "sys/fs/cgroup/system.slice/docker-a1.scope/memory.stat",
    `anon ${bytes(30)}\nfile ${bytes(900)}\nshmem ${bytes(12)}\nanon_thp ${bytes(2)}`,
  );
  const groups = findMemoryGroups("a1", 7, root);
  expect([groups?.held("a1"), groups?.held("gone")]).toEqual([42, undefined]);
  expect(groups?.room()).toEqual({ free: 1024, total: 4096 });
});

it("takes the limit of a node in a container under cgroup v2", () => {
  write("proc/7/cgroup", "0::/docker/a1");
  write("sys/fs/cgroup/docker/a1/memory.stat", `anon ${bytes(30)}`);
  write("sys/fs/cgroup/memory.max", `${bytes(512)}`);
  write("sys/fs/cgroup/memory.stat", `anon ${bytes(400)}\nfile ${bytes(100)}`);
  expect(findMemoryGroups("a1", 7, root)?.room()).toEqual({ free: 112, total: 512 });
});

it("takes the limit of a node in a container under cgroup v1, unless the machine has less left", () => {
  write("proc/7/cgroup", "4:memory:/docker/outer/docker/a1\n0::/");
  const mount = "sys/fs/cgroup/memory";
  write(`${mount}/docker/a1/memory.stat`, `rss 1\ntotal_rss ${bytes(5)}\ntotal_shmem ${bytes(1)}`);
  write(`${mount}/docker/memory.limit_in_bytes`, "9223372036854771712");
  write(`${mount}/memory.limit_in_bytes`, `${bytes(512)}`);
  write(`${mount}/memory.stat`, `total_rss ${bytes(500)}`);
  const groups = findMemoryGroups("a1", 7, root);
  expect([groups?.held("a1"), groups?.room()]).toEqual([6, { free: 12, total: 512 }]);
  write("proc/meminfo", "MemTotal:  4194304 kB\nMemAvailable:  2048 kB");
  expect(groups?.room()).toEqual({ free: 2, total: 4096 });
});

it("finds nothing where the agent cannot see the container", () => {
  expect(findMemoryGroups("a1", 7, root)).toBeUndefined();
});

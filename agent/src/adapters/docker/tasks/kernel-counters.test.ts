import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { findCgroups, readMachineUse } from "./kernel-counters";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "covey-counters-"));
});
afterEach(() => rmSync(root, { recursive: true }));

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), `${text}\n`);
}

it("finds all containers by one under systemd and cgroup v2", () => {
  write("proc/7/cgroup", "0::/system.slice/docker-a1.scope/init.scope");
  for (const id of ["a1", "b2"]) {
    const group = `sys/fs/cgroup/system.slice/docker-${id}.scope`;
    write(`${group}/cpu.stat`, "usage_usec 5000\nuser_usec 4000");
    write(`${group}/memory.max`, "4194304\n");
    write(`${group}/pids.current`, "3\n");
    write(`${group}/memory.current`, "3145728");
    write(`${group}/memory.stat`, "inactive_anon 9\ninactive_file 1048576\nactive_file 9");
  }
  const read = findCgroups("a1", 7, root);
  expect([read?.("b2"), read?.("c3")]).toEqual([
    { cpuMs: 5, memMiB: 2, memLimitMiB: 4, pids: 3 },
    undefined,
  ]);
});

it("finds a container within a container under cgroup v1", () => {
  write("proc/7/cgroup", "5:rdma:/\n4:memory:/docker/outer/docker/a1\n0::/");
  write("sys/fs/cgroup/memory/docker/a1/memory.limit_in_bytes", "4194304\n");
  write("sys/fs/cgroup/pids/docker/a1/pids.current", "3\n");
  write("sys/fs/cgroup/cpuacct/docker/a1/cpuacct.usage", "5000000");
  write("sys/fs/cgroup/memory/docker/a1/memory.usage_in_bytes", "3145728");
  write(
    "sys/fs/cgroup/memory/docker/a1/memory.stat",
    "inactive_file 9\ntotal_inactive_file 1048576",
  );
  expect(findCgroups("a1", 7, root)?.("a1")).toEqual({
    cpuMs: 5,
    memMiB: 2,
    memLimitMiB: 4,
    pids: 3,
  });
});

it("does not take another process of the same number for the container", () => {
  write("proc/7/cgroup", "0::/system.slice/cron.service");
  expect([findCgroups("a1", 7, root), findCgroups("a1", 8, root)]).toEqual([undefined, undefined]);
});

it("counts neither waiting nor the file cache as the machine's use", () => {
  write("proc/stat", "cpu  1 2 3 1000 2000 4 5 3000 0 0\ncpu0 1 2 3");
  write("proc/meminfo", "MemTotal:    4096 kB\nMemFree:     10 kB\nMemAvailable:    1024 kB");
  expect(readMachineUse(root)).toEqual({ cpuMs: 150, memMiB: 3 });
});

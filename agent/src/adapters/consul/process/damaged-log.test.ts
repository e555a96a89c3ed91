import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { silentLog } from "../../../../test/fakes/silent-log";
import { isLogDamaged, panicIn, putDamagedLogAside } from "./damaged-log";

const panic = "panic: log not found";

describe("a Consul that ended at once", () => {
  it.each([
    [panic, true],
    [
      '[ERROR] agent: Error starting agent: error="Failed to start Consul server: Failed to start Raft: recovery failed: failed to get log at index 1966: log not found"',
      true,
    ],
    // Consul 1.8.7 with a raft.db that was overwritten, and with one that was cut.
    [
      '[ERROR] agent: Error starting agent: error="Failed to start Consul server: Failed to start Raft: invalid database"',
      true,
    ],
    ["fatal error: fault", true],
    // These are messages of the write-ahead log, from version 1.20 on.
    [
      '[ERROR] agent: Error starting agent: error="Failed to start Consul server: Failed to start Raft: fail to open write-ahead-log: WAL is corrupt: failed to read header: EOF"',
      true,
    ],
    [
      '[ERROR] agent: Error starting agent: error="Failed to start Consul server: Failed to start Raft: fail to open write-ahead-log: failed to open wal-meta.db: invalid database"',
      true,
    ],
    ["panic: WAL is corrupt", true],
    // Nothing is wrong with the log itself.
    [
      '[ERROR] agent: Error starting agent: error="Failed to start Consul server: Failed to start Raft: fail to open write-ahead-log: open wal-meta.db: permission denied"',
      false,
    ],
    [
      '[ERROR] agent: Error starting agent: error="Failed to start Consul server: Failed to start Raft: fail to open write-ahead-log: no space left on device"',
      false,
    ],
    // A leader logs this about a follower that needs a snapshot.
    ['[ERROR] agent.server.raft: failed to get log: index=7 error="log not found"', false],
    ["panic: runtime error: invalid memory address or nil pointer dereference", false],
    ["listen tcp 10.0.0.1:8300: bind: address already in use", false],
    ["", false],
  ])("with %j has a damaged raft log: %s", (lastWords, expected) => {
    expect(isLogDamaged(lastWords)).toBe(expected);
  });
});

it.each([
  ["panic: invalid page type: 0: 0", "github.com/boltdb/bolt.(*Cursor).search", true],
  ["panic: runtime error: index out of range", "go.etcd.io/bbolt.(*freelist).read", true],
  ["panic: runtime error: index out of range", "github.com/hashicorp/serf/serf.Create", false],
  ["fatal error: out of memory", "go.etcd.io/bbolt.(*freelist).read", false],
])("%j in %s means a damaged log: %s", (line, frame, expected) => {
  const bystander = "goroutine 7 [syscall]:\ngo.etcd.io/bbolt.fdatasync()\n";
  const stderr = `${line}\n\ngoroutine 1 [running]:\n${frame}(0x1)\n\n${bystander}`;
  expect(isLogDamaged(panicIn(stderr) ?? "")).toBe(expected);
});

describe("a damaged raft log", () => {
  const dataDir = mkdtempSync(join(tmpdir(), "covey-consul-damaged-"));
  const raft = join(dataDir, "data/raft");
  const options = {
    dataDir,
    address: "127.0.0.1",
    httpPort: 1,
    servers: ["127.0.0.1"],
    server: true,
    token: "",
    log: silentLog,
  };
  const { signal } = new AbortController();
  beforeAll(() => mkdirSync(raft, { recursive: true }));
  afterAll(() => rmSync(dataDir, { recursive: true, force: true }));
  afterEach(() => expect(existsSync(raft)).toBe(true));

  it("of the only server is left as it is: nobody else has its data", async () => {
    await expect(putDamagedLogAside(options, panic, signal)).rejects.toThrow(
      /this is the only server\. .*restore a backup/,
    );
  });

  it("is left as it is while no other server answers, and the way out is told", async () => {
    const servers = ["127.0.0.1", "127.0.0.2"];
    await expect(putDamagedLogAside({ ...options, servers }, panic, signal)).rejects.toThrow(
      /no other server \(127\.0\.0\.2\) has a leader\. .*covey recover/,
    );
  });

  it("is no matter of a client", async () => {
    expect(await putDamagedLogAside({ ...options, server: false }, panic, signal)).toBe(false);
  });
});

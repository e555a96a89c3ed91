import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { processFiles } from "./process-config";
import { openProcessDisk, readText } from "./process-disk";

describe("the files of a managed Consul", () => {
  const dataDir = mkdtempSync(join(tmpdir(), "covey-consul-disk-"));
  afterAll(() => rmSync(dataDir, { recursive: true, force: true }));

  it("are written again only where they change: a full disk would refuse it", () => {
    const disk = openProcessDisk({ dataDir, cluster: "prod", node: "n1", token: "" });
    const files = processFiles(dataDir);
    const inodes = (): number[] => [files.config, files.key].map((path) => statSync(path).ino);
    const tls = { ca: "ca", cert: "cert", key: "key" };
    const digest = disk.prepare("{}", tls);
    const [config, key] = inodes();
    expect(disk.prepare("{}", tls)).toBe(digest);
    expect(inodes()).toEqual([config, key]);
    expect(disk.prepare("{}", { ...tls, key: "other" })).not.toBe(digest);
    expect(inodes()[0]).toBe(config);
    expect(inodes()[1]).not.toBe(key);
  });

  it("let a server start after any time, and restart no running one for that", () => {
    const disk = openProcessDisk({ dataDir, cluster: "prod", node: "n1", token: "" });
    const tls = { ca: "ca", cert: "cert", key: "key" };
    expect(disk.prepare('{"server_rejoin_age_max":"9h"}', tls)).toBe(disk.prepare("{}", tls));
    const lastSeen = join(dataDir, "data/server_metadata.json");
    writeFileSync(lastSeen, '{"last_seen_unix":1}');
    disk.clearForStart();
    expect(existsSync(lastSeen)).toBe(false);
  });

  it("restart no server of release 0.3.0 to make it keep dead servers", () => {
    const disk = openProcessDisk({ dataDir, cluster: "prod", node: "n1", token: "" });
    const tls = { ca: "ca", cert: "cert", key: "key" };
    const released = '{"autopilot":{"cleanup_dead_servers":true}}';
    const today = '{"autopilot":{"cleanup_dead_servers":false},"reconnect_timeout":"9h"}';
    const digest = createHash("sha256").update(`${released}\0ca\0cert\0key\0`).digest("hex");
    expect(disk.prepare(today, tls)).toBe(digest);
  });

  const old = "11111111-2222-4333-8444-555555555555";
  const token = "99999999-2222-4333-8444-555555555555";

  function afterStart(name: string, text: string): string {
    const path = join(dataDir, "data", name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    const settings = { dataDir, cluster: "prod", node: "n1", token, isRotating: () => true };
    openProcessDisk(settings).clearForStart();
    return readText(path);
  }

  it.each([
    ["services/a", `{"Token":"${old}","Service":{"ID":"covey-a"}}`],
    ["checks/a", `{"Check": {"ServiceID": "covey-a"}, "Token": "${old}"}`],
  ])("get the current token in %s", (name, text) => {
    expect(afterStart(name, text)).toBe(text.replace(old, token));
  });

  it.each([
    ["services/a", `{"Service":{"ID":"covey-a","Meta":{"Token":"${old}"}}}`],
    ["services/a", `{"Sum":"1f","Entry":{"Token":"${old}","Service":{"ID":"covey-a"}}}`],
    ["services/a", `v2 {"Token":"${old}","Service":{"ID":"covey-a"}}`],
    ["services/a", `{"Token":"${old}","Service":{"ID":"own","Meta":{"ID":"covey-a"}}}`],
    ["serf/local.keyring", '{"primary":"a2V5"}'],
  ])("stay unchanged where Covey does not recognise them: %s with %s", (name, text) => {
    expect(afterStart(name, text)).toBe(text);
  });

  it.each(["\0\0", '["a2V5","a2'])("lose a keyring that a power cut has left as %j", (text) => {
    expect(afterStart("serf/local.keyring", text)).toBe("");
  });

  it("tell of a panic its own line, not the end of its stacks", () => {
    const stacks = "goroutine 1 [running]:\ngithub.com/hashicorp/raft.NewRaft(0xc0000f2000)\n";
    writeFileSync(processFiles(dataDir).errors, `panic: log not found\n\n${stacks.repeat(20)}`);
    const disk = openProcessDisk({ dataDir, cluster: "prod", node: "n1", token: "" });
    expect(disk.lastWords()).toBe("panic: log not found");
  });
});

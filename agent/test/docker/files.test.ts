/** Files of a task on a real engine: what its container finds, and what stays on the node. */
import { existsSync, readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import type { TaskSpec } from "../../src/model/task/task";
import type { Containers } from "../../src/ports/containers";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe } from "./engine";

jest.setTimeout(60_000);

const config = '\uFEFFname = "${x} %{y} Grüße 店"\r\n';
const decomposed = "cafe\u0301\r";
const base64Of = (text: string): string => Buffer.from(text).toString("base64");

function rootProbe(): string | undefined {
  return process.getuid?.() === 0 ? engineProbe() : "files need root, as an agent is";
}

describeWith("docker", rootProbe, "files of a task", () => {
  const engine = new TestEngine("files", "127.77.3.33");
  const { artifactsDir } = engine.options();
  const root = join(artifactsDir, "files");

  beforeAll(() => buildTestImage());
  afterEach(async () => {
    engine.cleanUp();
    await engine.connect().list();
  });
  afterAll(() => rmSync(artifactsDir, { recursive: true, force: true }));

  function task(id: string): TaskSpec {
    return engine.task(id, {
      container: { user: "1234:99", readOnlyRoot: true, tmpfs: [{ path: "/tmp", sizeMiB: 1 }] },
      command: ["/opt/shop/start"],
      provision: {
        secrets: [{ name: "key", value: "secret", digest: "d" }],
        files: [
          { path: "/etc/shop.toml", text: config, mode: "600" },
          { path: "/opt/shop/start", text: "#!/bin/sh\nexec sleep 600\n", mode: "755" },
          { path: "/tmp/a b", text: base64Of(decomposed), base64: true, mode: "644" },
          { path: "/bin/empty", text: "", mode: "444" },
        ],
      },
    });
  }

  /** An agent that has restarted knows a task only from its container. */
  async function startAfterRestart(spec: TaskSpec): Promise<{ id: string; agent: Containers }> {
    const id = await engine.connect().create(spec);
    const agent = engine.connect();
    await agent.list();
    await agent.start(id);
    return { id, agent };
  }

  it("arrive byte for byte with their modes, for a user other than root on a read-only root", async () => {
    const spec = task("whole");
    const { id, agent } = await startAfterRestart(spec);
    const sh = (script: string): string => docker("exec", id, "sh", "-c", script);
    expect(sh("base64 -w 0 /etc/shop.toml")).toBe(base64Of(config));
    expect(sh("base64 -w 0 '/tmp/a b'")).toBe(base64Of(decomposed));
    expect(sh("stat -c '%a %u' /etc/shop.toml /opt/shop/start /bin/empty").split("\n")).toEqual([
      "600 1234",
      "755 1234",
      "444 1234",
    ]);
    expect(sh("cat /run/secrets/key")).toBe("secret");
    expect(() => sh("echo more >>/etc/shop.toml")).toThrow(/Read-only file system/);
    expect(JSON.stringify(engine.inspect(spec, ".Config.Labels"))).not.toContain("shop.toml");
    expect(statSync(root).mode & 0o777).toBe(0o700);
    await agent.remove(id);
    expect(readdirSync(root)).toEqual([]);
  });

  it("go when a stopped container is retired, as after a reboot, and when it has vanished", async () => {
    const [stopped, lost] = [task("stopped"), task("lost")];
    const { id } = await startAfterRestart(stopped);
    docker("rm", "--force", (await startAfterRestart(lost)).id);
    docker("kill", id);
    expect(existsSync(join(root, lost.id))).toBe(true);
    const agent = engine.connect();
    await agent.list();
    expect(readdirSync(root)).toEqual([stopped.id]);
    await agent.retire(id);
    expect(readdirSync(root)).toEqual([]);
  });
});

/**
 * A node on a machine that the same apply has just created, and whose SSH server is still starting.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { connect, createServer } from "node:net";
import type { Server } from "node:net";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { describeWith, dockerProbe } from "../../../agent/test/needs";
import { freePort, sshdProbe, SshKeys, SshServer } from "../connection/ssh-server";
import { untouched } from "../connection/untouched";
import { Driver, joinKey } from "./driver";
import type { Model } from "./driver";
import { writeFakeBundle } from "./fake-agent";

jest.setTimeout(120_000);

const needs = (): string | undefined => sshdProbe() ?? dockerProbe();

describeWith("sshd and docker", needs, "a machine that boots", () => {
  const directory = mkdtempSync(join(tmpdir(), "covey-new-machine-"));
  const address = "127.77.31.1";
  let keys: SshKeys;
  let server: SshServer;
  let way: Server | undefined;

  beforeAll(async () => {
    keys = new SshKeys();
    server = await SshServer.start(keys);
  });
  afterAll(async () => {
    way?.close();
    await server.stop();
    keys.remove();
    rmSync(directory, { recursive: true, force: true });
  });

  function config(port: number): Model {
    return {
      name: "n1",
      cluster: joinKey({ n1: address }),
      data_dir: join(directory, "n1"),
      ...untouched,
      ssh: {
        host: "127.0.0.1",
        port,
        user: userInfo().username,
        private_key_file: keys.user,
        host_key: keys.publicKey(keys.host),
      },
      timeouts: { create: "30s", update: "30s", delete: "30s" },
    };
  }

  const bundle = (): ReturnType<typeof writeFakeBundle> =>
    writeFakeBundle(join(directory, "covey.js"));

  test("is waited for", async () => {
    const port = await freePort();
    const over = new Driver("covey_node", { bundle: bundle() }, (line) => {
      if (!line.includes("may still be booting")) return;
      way ??= createServer((near) => {
        const far = connect(server.port, "127.0.0.1");
        near.pipe(far).pipe(near);
        for (const end of [near, far]) end.on("error", () => near.destroy());
      }).listen(port, "127.0.0.1");
    });
    const node = await over.apply(config(port));
    expect(node.error).toBe("");
    expect(way).toBeDefined();
    expect((await over.destroy(node)).error).toBe("");
  });
});

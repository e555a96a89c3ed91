/** Host keys and user keys of SSH, with Debian's sshd on loopback. */
import { spawnSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { userInfo } from "node:os";
import { describeWith } from "../../../agent/test/needs";
import { SshClient, whoAmI } from "./ssh-client";
import { sshdProbe, SshKeys, SshServer } from "./ssh-server";

jest.setTimeout(120_000);

const { username } = userInfo();

describeWith("sshd", sshdProbe, "a machine over SSH", () => {
  let keys: SshKeys;
  let server: SshServer;
  let client: SshClient;

  beforeAll(async () => {
    keys = new SshKeys();
    server = await SshServer.start(keys);
  });
  afterAll(async () => {
    await server.stop();
    keys.remove();
  });
  beforeEach(() => {
    client = new SshClient(server, keys);
  });
  afterEach(() => client.machines.close());

  describe("whose key is", () => {
    test("given in any supported form is accepted", async () => {
      const line = keys.publicKey(keys.host).trim();
      const listed = spawnSync("ssh-keygen", ["-lf", `${keys.host}.pub`], { encoding: "utf8" });
      const fingerprint = listed.stdout.split(" ")[1] ?? "";
      for (const hostKey of [line, `[127.0.0.1]:${server.port} ${line}`, fingerprint])
        expect(await client.use({ ...client.target, hostKey }, whoAmI)).toBe(username);
    });

    test("not the expected one is refused, with both fingerprints", async () => {
      const other = join(keys.folder, "other");
      keys.make(other);
      await expect(
        client.use({ ...client.target, hostKey: keys.publicKey(other) }, whoAmI),
      ).rejects.toThrow(
        /127\.0\.0\.1:\d+ shows a ssh-ed25519 key SHA256:\S+, but host_key is SHA256:.*somebody intercepts/s,
      );
      await expect(client.use({ ...client.target, hostKey: "nonsense" }, whoAmI)).rejects.toThrow(
        /host_key is neither a public key/,
      );
    });

    test("in known_hosts is accepted, hashed or plain", async () => {
      const line = `[127.0.0.1]:${server.port} ${keys.publicKey(keys.host)}`;
      const knownHostsFile = client.file("known_hosts", line);
      expect(await client.use(client.without("hostKey", { knownHostsFile }), whoAmI)).toBe(
        username,
      );
      const hashing = spawnSync("ssh-keygen", ["-H", "-f", knownHostsFile]);
      expect(hashing.status).toBe(0);
      rmSync(`${knownHostsFile}.old`, { force: true });
      expect(readFileSync(knownHostsFile, "utf8")).toMatch(/^\|1\|/);
      await client.machines.close();
      expect(await client.use(client.without("hostKey", { knownHostsFile }), whoAmI)).toBe(
        username,
      );
    });

    test("not known is refused, with the fingerprint and the way to add it", async () => {
      const knownHostsFile = client.file("nobody", "");
      await expect(
        client.use(client.without("hostKey", { knownHostsFile }), whoAmI),
      ).rejects.toThrow(
        /shows a ssh-ed25519 key SHA256:.* has no key for it; 'ssh-keyscan -p \d+ 127\.0\.0\.1' prints its keys.*>> .*nobody/,
      );
      const missing = join(keys.folder, "missing");
      await expect(
        client.use(client.without("hostKey", { knownHostsFile: missing }), whoAmI),
      ).rejects.toThrow(/known_hosts_file: ENOENT/);
    });

    test("revoked, or another than known_hosts has, is refused", async () => {
      const other = join(keys.folder, "changed");
      keys.make(other);
      const name = `[127.0.0.1]:${server.port}`;
      const changed = client.file("known_changed", `${name} ${keys.publicKey(other)}`);
      const revoked = client.file("known_revoked", `@revoked * ${keys.publicKey(keys.host)}`);
      const logIn = () =>
        client.use(client.without("hostKey", { knownHostsFile: changed }), whoAmI);
      const [, advice = "false"] =
        /has another key for it.*'(.*)'$/.exec(await logIn().catch(String)) ?? [];
      expect(spawnSync("sh", ["-c", advice]).status).toBe(0);
      expect(readFileSync(changed, "utf8")).not.toContain(keys.publicKey(other).split(" ")[1]);
      expect(await logIn()).toBe(username);
      await expect(
        client.use(client.without("hostKey", { knownHostsFile: revoked }), whoAmI),
      ).rejects.toThrow(/marked @revoked/);
    });
  });

  describe("is logged in to", () => {
    test("with the text of a key", async () => {
      const privateKey = readFileSync(keys.user, "utf8");
      expect(await client.use(client.without("privateKeyFile", { privateKey }), whoAmI)).toBe(
        username,
      );
    });

    test("with the keys of an agent", async () => {
      const socket = join(keys.folder, "agent.sock");
      const started = spawnSync("ssh-agent", ["-a", socket, "-s"], { encoding: "utf8" });
      const pid = Number(/SSH_AGENT_PID=(\d+)/.exec(started.stdout)?.[1]);
      const before = process.env["SSH_AUTH_SOCK"];
      process.env["SSH_AUTH_SOCK"] = socket;
      try {
        expect(spawnSync("ssh-add", ["-q", keys.user], { env: process.env }).status).toBe(0);
        expect(await client.use(client.without("privateKeyFile", { agent: true }), whoAmI)).toBe(
          username,
        );
      } finally {
        process.kill(pid);
        if (before === undefined) delete process.env["SSH_AUTH_SOCK"];
        else process.env["SSH_AUTH_SOCK"] = before;
      }
    });

    test("not with a key it does not know, nor with none, nor with one behind a passphrase", async () => {
      const stranger = join(keys.folder, "stranger");
      keys.make(stranger);
      await expect(
        client.use({ ...client.target, privateKeyFile: stranger }, whoAmI),
      ).rejects.toThrow(/the server refused every key.*authorized_keys/);
      const locked = join(keys.folder, "locked");
      keys.make(locked, "ed25519", "passphrase");
      await expect(
        client.use({ ...client.target, privateKeyFile: locked }, whoAmI),
      ).rejects.toThrow(/locked is encrypted with a passphrase: add it to an ssh-agent/);
      await expect(
        client.use({ ...client.target, privateKeyFile: "/nowhere/key" }, whoAmI),
      ).rejects.toThrow(/private_key_file: ENOENT/);
    });

    test("not if nothing listens there; the error has host, port and the way out", async () => {
      const nobody = client.targetAt(1, {});
      await expect(client.use(nobody, whoAmI)).rejects.toThrow(
        /ssh .*@127\.0\.0\.1:1: connect ECONNREFUSED.*Check that sshd runs there/,
      );
    });
  });
});

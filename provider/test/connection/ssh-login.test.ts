/** Without a key in the program, Covey logs in where `ssh` does: real ssh, ssh-agent and sshd. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { connect, createServer, type AddressInfo } from "node:net";
import { userInfo } from "node:os";
import { join } from "node:path";
import { describeWith } from "../../../agent/test/needs";
import type { SshTarget } from "../../src/connection";
import { isUnreached } from "../../src/resources/node/unreached";
import { SshClient, whoAmI } from "./ssh-client";
import { sshdProbe, SshKeys, SshServer } from "./ssh-server";

jest.setTimeout(60_000);

describeWith("sshd", sshdProbe, "a login without a key in the program", () => {
  const environment = process.env;
  const agents: number[] = [];
  let keys: SshKeys;
  let strangers: string[];
  let server: SshServer;
  let client: SshClient;
  let folder: string;

  beforeAll(() => {
    keys = new SshKeys();
    strangers = Array.from({ length: 8 }, (_, at) => join(keys.folder, `stranger${at}`));
    for (const path of strangers) keys.make(path);
  });
  afterAll(() => keys.remove());
  beforeEach(async () => {
    server = await SshServer.start(keys);
    client = new SshClient(server, keys);
    const home = mkdtempSync(join(keys.folder, "h"));
    mkdirSync((folder = join(home, ".ssh")));
    process.env = { ...environment, HOME: home, SSH_AUTH_SOCK: "" };
    write("config", "");
  });
  afterEach(async () => {
    process.env = environment;
    for (const pid of agents.splice(0)) process.kill(pid);
    await client.machines.close();
    await server.stop();
  });

  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  const keyAs = (name: string) => copyFileSync(keys.user, join(folder, name));
  const logIn = (more: Partial<SshTarget> = {}) =>
    client.use(client.without("privateKeyFile", more), whoAmI);
  const expectLogin = (more?: Partial<SshTarget>) =>
    expect(logIn(more)).resolves.toBe(userInfo().username);

  function agentWith(...files: string[]): string {
    const socket = join(folder, `agent ${agents.length}`);
    const said = execFileSync("ssh-agent", ["-a", socket, "-s"], { encoding: "utf8" });
    agents.push(Number(/SSH_AGENT_PID=(\d+)/.exec(said)?.[1]));
    const env = { ...process.env, SSH_AUTH_SOCK: socket };
    if (files.length > 0) execFileSync("ssh-add", ["-q", ...files], { env });
    return socket;
  }

  test.each([
    ["no agent", () => ""],
    ["an empty agent, as on a Mac", () => agentWith()],
    ["a dead agent", () => join(folder, "gone")],
    ["an agent with more keys than sshd lets it try", () => agentWith(...strangers)],
  ])("uses a default key file beside %s", async (_, agent) => {
    process.env["SSH_AUTH_SOCK"] = agent();
    keyAs("id_ed25519");
    await expectLogin();
  });

  test("uses it also where ssh is not installed", async () => {
    process.env["PATH"] = folder;
    keyAs("id_ed25519");
    await expectLogin();
  });

  test("uses the IdentityFile of an included alias, by the alias or by its address", async () => {
    keyAs("127.0.0.1 key");
    write("config", `Include ${folder}/*.conf\n`);
    write("a.conf", 'Host web.localhost\n  hostname=127.0.0.1\n  IdentityFile "~/.ssh/%h key"\n');
    await expectLogin();
    await expectLogin({ host: "web.localhost" });
  });

  test("finds an alias whose HostName is a pattern", async () => {
    write(
      "config",
      `Host l???l\nHostName %hhost\nPort ${server.port}\nIdentityFile ${keys.user}\n`,
    );
    await expectLogin({ host: "localhost" });
  });

  test("is not misled by aliases for other accounts at that address", async () => {
    process.env["SSH_AUTH_SOCK"] = agentWith(keys.user);
    write(
      "config",
      `Host git\nHostName 127.0.0.1\nPort ${server.port}\nUser git\nIdentitiesOnly yes\n`,
    );
    await expectLogin();
  });

  test("names algorithms if the server has none in common", async () => {
    const strict = await SshServer.start(keys, {
      more: ["KexAlgorithms sntrup761x25519-sha512@openssh.com"],
    });
    keyAs("id_ed25519");
    await expect(logIn({ port: strict.port }).finally(() => strict.stop())).rejects.toThrow(
      "curve25519-sha256",
    );
  });

  test("asks the IdentityAgent for the key that a public file names, as with 1Password", async () => {
    process.env["SSH_AUTH_SOCK"] = agentWith();
    write(
      "config",
      `IdentityAgent "${agentWith(...strangers, keys.user)}"\nIdentityFile ${keys.user}.pub\n`,
    );
    await expectLogin();
    expect(server.log).not.toContain("Failed publickey");
  });

  test.each(["IdentitiesOnly yes", "IdentityAgent none"])("obeys %s", async (line) => {
    process.env["SSH_AUTH_SOCK"] = agentWith(keys.user);
    write("config", `${line}\nIdentityFile ${strangers[0]}\n`);
    await expect(logIn()).rejects.toThrow(`refused every key (offered: ${strangers[0]}`);
  });

  test("names a key with a passphrase, and uses it once the agent has it", async () => {
    keyAs("id_ed25519");
    execFileSync("ssh-keygen", ["-p", "-a", "1", "-N", "secret", "-f", join(folder, "id_ed25519")]);
    await expect(logIn()).rejects.toThrow(/id_ed25519 is encrypted with a passphrase.*ssh-add/);
    process.env["SSH_AUTH_SOCK"] = agentWith(...strangers, keys.user);
    await expectLogin();
    await expectLogin({ privateKeyFile: "~/.ssh/id_ed25519" });
    expect(server.log).not.toContain("Failed publickey");
  });

  test("finds the host key by UserKnownHostsFile and HostKeyAlias", async () => {
    write("config", `UserKnownHostsFile ${folder}/work\nHostKeyAlias web\n`);
    write("work", `web ${keys.publicKey(keys.host)}`);
    expect(await client.use(client.without("hostKey"), whoAmI)).toBe(userInfo().username);
  });

  test("counts a server that never answers as a machine that is off", async () => {
    const silent = createServer((socket) => {
      socket.on("error", () => undefined).resume();
      jest.advanceTimersByTime(20_000);
    });
    await once(silent.listen(0, "127.0.0.1"), "listening");
    keyAs("id_ed25519");
    jest.useFakeTimers({ doNotFake: ["nextTick", "setImmediate"] });
    const error = await logIn({ port: (silent.address() as AddressInfo).port }).catch(
      (one: unknown) => one,
    );
    jest.useRealTimers();
    silent.close();
    expect([isUnreached(error), String(error)]).toEqual([
      true,
      expect.stringContaining("no login within 20 s"),
    ]);
  });

  test("leads to a plain key where ssh logs in by a certificate", async () => {
    const [authority = "", own = ""] = strangers;
    const [key, allowed] = [join(folder, "id_ed25519"), join(folder, "authorized_keys")];
    copyFileSync(own, key);
    copyFileSync(`${own}.pub`, `${key}.pub`);
    execFileSync("ssh-keygen", ["-q", "-s", authority, "-I", "me", "-n", userInfo().username, key]);
    process.env["SSH_AUTH_SOCK"] = agentWith(key);
    const more = [
      `TrustedUserCAKeys ${authority}.pub`,
      "Match all",
      `AuthorizedKeysFile ${allowed}`,
    ];
    const strict = await SshServer.start(keys, { more });
    try {
      await expect(logIn({ port: strict.port })).rejects.toThrow(
        /only by a certificate.* add a plain public key to ~\S+\/authorized_keys/,
      );
      copyFileSync(`${key}.pub`, allowed);
      await expectLogin({ port: strict.port });
    } finally {
      await strict.stop();
    }
  });

  test("names sshd's penalties if the server hangs up each time", async () => {
    const punishing = createServer((socket) =>
      socket
        .on("error", () => undefined)
        .resume()
        .end("Not allowed at this time\r\n"),
    );
    await once(punishing.listen(0, "127.0.0.1"), "listening");
    keyAs("id_ed25519");
    const login = logIn({ port: (punishing.address() as AddressInfo).port });
    await expect(login.finally(() => punishing.close())).rejects.toThrow(
      /After failed logins.*PerSourcePenalties.*wait, and try again/,
    );
  });

  test("connects again after sshd has turned it away in a crowd", async () => {
    let count = 0;
    const crowded = createServer((near) => {
      near.on("error", () => undefined);
      if (count++ === 0) near.resume().end("Exceeded MaxStartups\r\n");
      else near.pipe(connect(server.port, "127.0.0.1").on("error", () => undefined)).pipe(near);
    });
    await once(crowded.listen(0, "127.0.0.1"), "listening");
    keyAs("id_ed25519");
    await expectLogin({ port: (crowded.address() as AddressInfo).port }).finally(() =>
      crowded.close(),
    );
  });
});

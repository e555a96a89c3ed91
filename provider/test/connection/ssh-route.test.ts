/** The API through Debian's sshd on loopback. */
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import type { SshHost } from "@covey/agent/contract";
import { SchedulerHttp } from "../../../agent/src/compat/mesos/client/scheduler-http";
import { ConsoleTunnel } from "../../../agent/src/client/console-tunnel";
import { MesosDoor } from "../../../agent/src/compat/mesos-door/mesos-door";
import { Sender } from "../../../agent/src/client/sender";
import { describeWith } from "../../../agent/test/needs";
import { CoveyClient, Route, Tunnels, type RouteChoice } from "../../src/client";
import { makeAuthority, type KeyPair } from "../../src/connection";
import { GuardedAgent } from "./guarded-agent";
import { SshClient, whoAmI } from "./ssh-client";
import { CuttableWay, sshdProbe, SshKeys, SshServer } from "./ssh-server";

jest.setTimeout(60_000);

/** Longer than a test may take, so no test passes by waiting for it. */
const neverMs = 600_000;

describeWith("sshd", sshdProbe, "a client of the API", () => {
  let keys: SshKeys;
  let authority: KeyPair;
  let server: SshServer;
  let ssh: SshClient;
  let first: GuardedAgent;
  let second: GuardedAgent;
  const ends: (() => unknown)[] = [];

  beforeAll(async () => {
    keys = new SshKeys();
    authority = await makeAuthority("prod", new Date());
  });
  afterAll(() => keys.remove());
  beforeEach(async () => {
    server = await sshd();
    ssh = new SshClient(server, keys);
    ends.push(() => ssh.machines.close());
    [first, second] = [await agentAt("127.0.0.1"), await agentAt("127.0.0.2")];
  });
  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end();
  });

  async function sshd(...more: string[]): Promise<SshServer> {
    const started = await SshServer.start(keys, { more });
    ends.push(() => started.stop());
    return started;
  }

  async function agentAt(address: string, signer = authority): Promise<GuardedAgent> {
    const agent = await GuardedAgent.start(signer, address);
    agent.direct = "dropped";
    ends.push(() => agent.stop());
    return agent;
  }

  function hostOf({ address }: GuardedAgent, port = server.port): SshHost {
    return { ...ssh.targetAt(port), address };
  }

  function routeBy(hosts: SshHost[], choice?: RouteChoice): Route {
    return new Route(new Tunnels(() => Promise.resolve(hosts), ssh.machines.connections), choice);
  }

  /** The address of the agent that answers. */
  async function ask(dial: Route, agents = [first], timeoutMs = neverMs): Promise<string> {
    const endpoints = agents.map(({ endpoint }) => endpoint);
    const client = new CoveyClient({
      endpoints,
      token: "t",
      ca: authority.certificate,
      timeoutMs,
      dial,
    });
    return (await client.agent().finally(() => client.close())).node;
  }

  function senderBy(route: Route): Sender {
    const sender = new Sender({ trust: { ca: authority.certificate }, route });
    ends.push(() => sender.close());
    return sender;
  }

  test("does not log in where it reaches the agent directly, unless it is told to", async () => {
    first.direct = first;
    const route = routeBy([hostOf(first)]);
    expect([await ask(route), route.through, server.logins]).toEqual([first.address, undefined, 0]);
    const forced = routeBy([hostOf(first)], "ssh");
    await ask(forced);
    expect(forced.through).toContain(`127.0.0.1:${server.port}`);
  });

  test("shares one login among an installation, many requests and their redirects", async () => {
    first.handle = ({ url = "" }, answer) =>
      answer.writeHead(307, { location: second.endpoint + url }).end();
    await ssh.use(ssh.target, whoAmI);
    const route = routeBy([hostOf(first), hostOf(second)]);
    const answers = await Promise.all(Array.from({ length: 20 }, () => ask(route)));
    expect([...new Set(answers), server.logins]).toEqual([second.address, 1]);
  });

  test("carries the console, mesos-door and a scheduler", async () => {
    first.handle = ({ url = "" }, answer) =>
      answer.writeHead(307, { location: second.endpoint + url }).end();
    const way = { ca: authority.certificate, timeoutMs: neverMs, route: routeBy([hostOf(first)]) };
    const tunnel = new ConsoleTunnel({ ...way, endpoint: second.endpoint });
    const proxy = new MesosDoor({
      ...way,
      endpoints: [first.endpoint],
      identity: { token: "t" },
      anyName: false,
    });
    const scheduler = new SchedulerHttp({ ...way, token: "t" });
    for (const one of [tunnel, proxy, scheduler]) ends.push(() => one.close());
    for (const origin of [
      await tunnel.listen(0),
      `http://127.0.0.1:${await proxy.listen("127.0.0.1", 0)}`,
    ])
      expect(await (await fetch(`${origin}/health`)).text()).toContain(second.address);
    const ears = { record: jest.fn(), closed: jest.fn() };
    const { url } = await scheduler.subscribe(first.endpoint, { type: "TEARDOWN" }, ears);
    expect([url.origin, server.logins]).toEqual([second.endpoint, 1]);
  });

  test("sends nothing to a stranger who has the agent's address on its own network", async () => {
    const stranger = await agentAt(first.address, await makeAuthority("prod", new Date()));
    stranger.handle = jest.fn();
    first.direct = stranger;
    expect(await ask(routeBy([hostOf(first)]))).toBe(first.address);
    await expect(ask(routeBy([hostOf(first)], "direct"))).rejects.toThrow(
      "not one of this cluster",
    );
    await expect(ask(routeBy([hostOf(stranger)]), [stranger])).rejects.toThrow(
      "not one of this cluster",
    );
    expect(stranger.handle).not.toHaveBeenCalled();
  });

  test.each(["from the start", "after its login"])(
    "passes a host that is dead %s",
    async (when) => {
      const way = new CuttableWay(server.port);
      ends.push(() => way.close());
      const route = routeBy([hostOf(first, await way.open()), hostOf(second)]);
      if (when === "after its login") await ask(route);
      way.cut();
      first.https.removeAllListeners("connection");
      expect(await ask(route, [first, second])).toBe(second.address);
    },
  );

  test("reaches all hosts with one login at their jump host", async () => {
    const [bastion, other] = [await sshd(), await sshd()];
    const jump = ssh.targetAt(bastion.port);
    const route = routeBy(
      [hostOf(first), hostOf(second, other.port)].map((host) => ({ ...host, jump })),
    );
    expect(await ask(route)).toBe(first.address);
    expect((await route.checkLogins()).map(({ problem }) => problem)).toEqual([
      undefined,
      undefined,
    ]);
    expect(bastion.logins).toBe(1);
  });

  describe.each(["AllowTcpForwarding yes", "DisableForwarding yes"])("with %s", (line) => {
    let route: Route;

    beforeEach(async () => {
      server = await sshd(line);
      route = routeBy([hostOf(first)]);
    });

    test("carries more bytes than a channel's window in both directions", async () => {
      first.handle = (asked, answer) => asked.pipe(answer);
      const body = randomBytes(8 * 1024 * 1024);
      const { message } = await senderBy(route).send(new URL(first.endpoint), {
        method: "PUT",
        headers: {},
        body,
      });
      expect((await buffer(message)).equals(body)).toBe(true);
    });

    test("holds more streams than sshd has sessions, ends them at a break, and logs in again", async () => {
      const { handle } = first;
      first.handle = (_asked, answer) => answer.flushHeaders();
      const sender = senderBy(route);
      const streams = await Promise.all(
        Array.from({ length: 12 }, () =>
          sender.send(new URL(first.endpoint), { method: "GET", headers: {} }),
        ),
      );
      const broken = streams.map(({ message }) => once(message.resume(), "error"));
      server.killSessions();
      await Promise.all(broken);
      first.handle = handle;
      expect(await ask(route)).toBe(first.address);
    });

    test("says at once that the agent does not run", async () => {
      first.stop();
      await expect(ask(route)).rejects.toThrow("connection refused, nothing listens there)");
    });
  });

  test("names both causes if neither route works, and does not repeat a refused login", async () => {
    const privateKeyFile = join(keys.folder, "stranger");
    keys.make(privateKeyFile);
    const route = routeBy([{ ...hostOf(first), privateKeyFile }]);
    expect((await route.checkLogins())[0]?.problem).toContain("refused every key");
    await expect(ask(route, [first], 2500)).rejects.toThrow(
      /no answer within 2500 ms, and through ssh \S+ the server refused every key/,
    );
    expect(server.log.match(/Failed publickey/g)).toHaveLength(1);
  });

  test("needs only an account for tunnels, and says what such an account lacks", async () => {
    const privateKeyFile = join(keys.folder, "tunnel");
    keys.make(privateKeyFile);
    const options = `restrict,port-forwarding,permitopen="${new URL(first.endpoint).host}",permitlisten="127.0.0.1:1",command="false"`;
    appendFileSync(
      join(keys.folder, "authorized_keys"),
      `${options} ${keys.publicKey(privateKeyFile)}`,
    );
    const route = routeBy([{ ...hostOf(first), privateKeyFile }], "ssh");
    await expect(ask(route, [second])).rejects.toThrow(/does not forward to 127.0.0.2.*PermitOpen/);
    expect(await ask(route)).toBe(first.address);
  });

  test.each([
    ["echo Please login as ubuntu; exit 142", "Please login as ubuntu"],
    ["echo Your password has expired >&2; exit 1", "Your password has expired"],
    ["echo Welcome", undefined],
    ["false", undefined],
    ["/usr/sbin/nologin", undefined],
  ])("checks a login whose commands become '%s'", async (command, said) => {
    const { port } = await sshd(`ForceCommand ${command}`);
    const checks = await routeBy([hostOf(first, port)]).checkLogins();
    expect(checks.map(({ problem }) => problem?.replace(/.*no command: /, ""))).toEqual([said]);
  });

  test("checks the host key", async () => {
    const route = routeBy([{ ...hostOf(first), hostKey: keys.publicKey(keys.user) }], "ssh");
    await expect(ask(route)).rejects.toThrow("somebody intercepts");
    expect(server.logins).toBe(0);
  });
});

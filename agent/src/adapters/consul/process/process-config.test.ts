import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { recoveryToken, renderConfig } from "./process-config";
import type { ProcessSettings } from "./process-config";
import { systemResolvers } from "../names/system-resolvers";
import type { ConsulVersion } from "./version";
import { parseVersion } from "./version";

const settings: ProcessSettings = {
  dataDir: "/var/lib/covey/consul",
  cluster: "c",
  node: "n1",
  address: "10.0.0.1",
  httpPort: 8500,
  dnsPort: 53,
  datacenter: "dc1",
  gossipKey: "key",
  token: "11111111-2222-4333-8444-555555555555",
  server: true,
  servers: ["10.0.0.1", "10.0.0.2", "10.0.0.3"],
};

function rendered(
  minor: number,
  change: Partial<ProcessSettings> = {},
  major = 1,
): Record<string, unknown> {
  const version: ConsulVersion = { text: `${major}.${minor}.0`, major, minor };
  return JSON.parse(renderConfig({ ...settings, ...change }, version)) as Record<string, unknown>;
}

describe("configuration of a managed Consul", () => {
  test("a server expects all voters and joins the others, not itself", () => {
    expect(rendered(8)).toMatchObject({
      server: true,
      bootstrap_expect: 3,
      retry_join: ["10.0.0.2", "10.0.0.3"],
      bind_addr: "10.0.0.1",
      client_addr: "10.0.0.1",
      ports: { http: 8500, dns: 53, serf_wan: -1 },
    });
  });

  test("a client joins all voters and expects nobody", () => {
    const config = rendered(8, { server: false, address: "10.0.0.9" });
    expect(config["retry_join"]).toHaveLength(3);
    expect(config).not.toHaveProperty("server");
    expect(config).not.toHaveProperty("bootstrap_expect");
  });

  test("denies by default, with the management token under the name its version knows", () => {
    const tokensOf = (minor: number): unknown =>
      (rendered(minor)["acl"] as { tokens: unknown }).tokens;
    expect(rendered(8)["acl"]).toMatchObject({ enabled: true, default_policy: "deny" });
    expect(tokensOf(8)).toMatchObject({ master: settings.token, agent: settings.token });
    expect(tokensOf(10)).toHaveProperty("agent_master");
    expect(tokensOf(11)).toMatchObject({ initial_management: settings.token });
    expect(tokensOf(11)).not.toHaveProperty("master");
  });

  test("checks certificates of RPC both ways, in the form its version knows", () => {
    expect(rendered(8)).toMatchObject({ verify_incoming_rpc: true, verify_outgoing: true });
    expect(rendered(12)).toMatchObject({
      tls: { internal_rpc: { verify_incoming: true, verify_outgoing: true } },
    });
    expect(rendered(12)).not.toHaveProperty("verify_outgoing");
  });

  test("opens no gRPC port, whichever its version would open", () => {
    expect(rendered(13)["ports"]).not.toHaveProperty("grpc_tls");
    expect(rendered(14)["ports"]).toMatchObject({ grpc: -1, grpc_tls: -1 });
  });

  test("has 1.19 answer DNS as all others do: each instance with its own address and port", () => {
    expect(rendered(19)["experiments"]).toEqual(["v1dns"]);
    for (const minor of [8, 18, 20, 22]) expect(rendered(minor)).not.toHaveProperty("experiments");
    expect(rendered(19, {}, 2)).not.toHaveProperty("experiments");
  });

  test("lets a server return after any time, in the versions that know the setting", () => {
    expect(rendered(15)).not.toHaveProperty("server_rejoin_age_max");
    expect(rendered(16)).toHaveProperty("server_rejoin_age_max", "876000h");
  });

  test.each([8, 22])("keeps a server that is off, in version 1.%d", (minor) => {
    expect(rendered(minor)).toMatchObject({
      autopilot: { cleanup_dead_servers: false },
      reconnect_timeout: "876000h",
      leave_on_terminate: false,
      skip_leave_on_interrupt: true,
    });
  });

  test("is for 2.x what it is for the last 1.x", () => {
    expect(rendered(0, {}, 2)).toEqual(rendered(22));
  });

  test("leaves the kind of the raft log to Consul: told BoltDB, a server with another kind would begin anew", () => {
    for (const minor of [15, 20, 22]) expect(rendered(minor)).not.toHaveProperty("raft_logstore");
  });

  test("the token of an agent itself is a UUID, always the same, and not the management token", () => {
    expect(recoveryToken(settings.token)).toMatch(
      /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/,
    );
    expect(recoveryToken(settings.token)).toBe(recoveryToken(settings.token));
    expect(recoveryToken(settings.token)).not.toBe(settings.token);
  });
});

describe("version of a consul program", () => {
  test.each([
    ["Consul v1.8.7\nProtocol 2 spoken by default\n", "1.8.7", 1, 8],
    ["Consul v1.16.2+ent\nRevision 1234\n", "1.16.2+ent", 1, 16],
    ["Consul v1.22.0-dev (abc)\n", "1.22.0-dev", 1, 22],
    ["Consul v2.1.0\nRevision 1234\n", "2.1.0", 2, 1],
  ])("%j", (output, text, major, minor) => {
    expect(parseVersion(output)).toEqual({ text, major, minor });
  });

  test("of another program there is none", () => {
    expect(parseVersion("Vault v1.2.3\n")).toBeUndefined();
  });
});

describe("resolvers of the system", () => {
  test("are those of resolv.conf that are addresses and not ourselves, at most three", () => {
    const dir = mkdtempSync(join(tmpdir(), "covey-resolv-"));
    const file = join(dir, "resolv.conf");
    const servers = [
      "10.0.0.1",
      "fe80::1%eth0",
      "9.9.9.9",
      "9.9.9.9",
      "1.1.1.1",
      "8.8.8.8",
      "8.8.4.4",
    ];
    const lines = servers.map((server) => `nameserver ${server}`);
    writeFileSync(file, ["# a comment", "search example.org", ...lines].join("\n"));
    expect(systemResolvers("10.0.0.1", file)).toEqual(["fe80::1%eth0", "9.9.9.9", "1.1.1.1"]);
    rmSync(dir, { recursive: true });
    expect(systemResolvers("10.0.0.1", file)).toEqual([]);
  });
});

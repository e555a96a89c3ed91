/**
 * A cluster that uses an existing Consul, protected by TLS and ACLs, instead of managing its own.
 * Its containers are on Docker's default bridge, as on most machines, and ask that Consul for
 * names.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { Resolver } from "node:dns/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createConsulCall } from "../../agent/src/adapters/consul/http";
import { TestAuthority } from "../../agent/test/fakes/certificates";
import { attempt, run } from "../../scripts/command";
import { projectEnvironment } from "../../scripts/project-environment";
import { waitFor } from "../../scripts/wait";
import { expectFoundOnBridge, findWeb } from "./default-bridge";
import { OneNode } from "./one-node";
import { expectDone, TerraformProject } from "./terraform-project";

// Containers reach every address of the machine except 127.0.0.0/8.
const [nodeAddress, consulAddress] = ["10.78.4.1", "10.78.4.2"] as const;
const place = new OneNode("ext", nodeAddress);
const project = new TerraformProject();
const resolver = new Resolver({ timeout: 1000, tries: 1 });
const address = `https://${consulAddress}:8501`;
const management = "6f2d1c1e-9a54-4f4b-8f0e-0c6a51f7d7aa";
const folder = mkdtempSync(join(tmpdir(), "covey-e2e-consul-"));
let consul: ChildProcess;

/** Exactly the rights that docs/guides/service-discovery.md lists. */
const rulesOfCovey = `
key_prefix "covey/ext/" { policy = "write" }
key_prefix "covey/ext.records/" { policy = "write" }
service_prefix "" { policy = "write" }
node_prefix "" { policy = "read" }
node "covey-names--ext" { policy = "write" }`;
const rulesOfAll = `
service_prefix "" { policy = "read" }
node_prefix "" { policy = "read" }`;

beforeAll(async () => {
  for (const own of [nodeAddress, consulAddress])
    await run("ip", ["address", "add", `${own}/32`, "dev", "lo"]);
  resolver.setServers([`${consulAddress}:53`]);
  const authority = await TestAuthority.make("Consul's own");
  const tls = await authority.issue("consul", consulAddress);
  consul = startConsul(tls);
  const call = createConsulCall({ address, token: management, tls });
  const put = async (path: string, body: unknown): Promise<string | undefined> => {
    const answer = await call({ method: "PUT", path, body, deadlineMs: 5000 });
    return answer.status === 200 ? answer.text : undefined;
  };
  const policy = (Name: string, Rules: string): Promise<string> =>
    waitFor({ what: `Consul to take policy ${Name}`, deadlineMs: 20_000 }, () =>
      put("/v1/acl/policy", { Name, Rules }),
    );
  await policy("covey", rulesOfCovey);
  await policy("all", rulesOfAll);
  const anonymous = "00000000-0000-0000-0000-000000000002";
  await put(`/v1/acl/token/${anonymous}`, { AccessorID: anonymous, Policies: [{ Name: "all" }] });
  const made = await put("/v1/acl/token", { Policies: [{ Name: "covey" }] });
  const { SecretID: token } = JSON.parse(made ?? "{}") as { readonly SecretID?: string };
  await waitFor({ what: "Consul's own name", deadlineMs: 20_000 }, () =>
    resolver.resolve4("consul.service.consul"),
  );
  const external = { mode: "external", address, dns: consulAddress, token, ...tls };
  project.write({
    covey_cluster: { c: place.cluster({ consul: external }) },
    covey_node: { n1: place.node() },
    covey_volume: {
      data: {
        name: "data",
        cluster: "${covey_cluster.c.access_key}",
        size_mib: 16,
        form: "directory",
        names: true,
        depends_on: ["covey_node.n1"],
      },
    },
    covey_service: {
      web: place.service({ volumes: [{ volume: "${covey_volume.data.name}", target: "/data" }] }),
      asking: place.service(findWeb),
    },
  });
  await project.init();
}, 60_000);

afterAll(async () => {
  await project.destroy();
  consul.kill("SIGKILL");
  await once(consul, "close");
  for (const own of [nodeAddress, consulAddress])
    await attempt("ip", ["address", "del", `${own}/32`, "dev", "lo"]);
  project.remove();
  place.remove();
  rmSync(folder, { recursive: true });
}, 120_000);

describe("with an existing Consul", () => {
  it("services are registered there, and found by its DNS, also from containers", async () => {
    expectDone(await project.apply());
    expect(await resolver.resolve4("web.service.consul")).toEqual([nodeAddress]);
    expect(await resolver.resolve4("master.covey.service.consul")).toEqual([nodeAddress]);
    await expectFoundOnBridge(place);
    expectDone(await project.plan());
  }, 120_000);

  it("a volume's member has its name there", async () => {
    const found = await waitFor({ what: "the member's name", deadlineMs: 20_000 }, () =>
      resolver.resolve4("data--at-0.service.consul"),
    );
    expect(found).toEqual([nodeAddress]);
  }, 30_000);

  it("a destroyed cluster leaves nothing in its catalogue", async () => {
    expectDone(await project.destroy());
    await expect(resolver.resolve4("web.service.consul")).rejects.toThrow("ENOTFOUND");
    await expect(resolver.resolve4("data--at-0.service.consul")).rejects.toThrow("ENOTFOUND");
    await expect(resolver.resolve4("covey.service.consul")).rejects.toThrow("ENOTFOUND");
    expect(await resolver.resolve4("consul.service.consul")).toEqual([consulAddress]);
  }, 120_000);
});

/** Starts a Consul that asks every client for a certificate and denies what no policy allows. */
function startConsul(tls: { readonly ca: string; readonly cert: string; readonly key: string }) {
  const file = (name: string, content: string): string => {
    writeFileSync(join(folder, name), content, { mode: 0o600 });
    return join(folder, name);
  };
  const config = {
    ports: { http: -1, https: 8501, dns: 53 },
    ca_file: file("ca.pem", tls.ca),
    cert_file: file("cert.pem", tls.cert),
    key_file: file("key.pem", tls.key),
    verify_incoming_https: true,
    acl: {
      enabled: true,
      default_policy: "deny",
      tokens: { master: management, agent: management },
    },
  };
  const args = ["agent", "-dev", "-bind", consulAddress, "-client", consulAddress];
  const path = file("consul.json", JSON.stringify(config));
  return spawn("consul", [...args, "-disable-host-node-id", `-config-file=${path}`], {
    env: projectEnvironment(),
    stdio: "ignore",
  });
}

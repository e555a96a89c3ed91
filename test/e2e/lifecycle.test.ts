/**
 * One configuration with each kind of resource, which goes through plan, apply, refresh, import,
 * update and destroy.
 */
import { existsSync, writeFileSync } from "node:fs";
import { getPriority } from "node:os";
import { join } from "node:path";
import { TerraformWorkspace, type Configuration } from "../../provider/src/plugin/testing";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { run } from "../../scripts/command";
import { processesOf } from "../../scripts/demo/processes";
import { ensureHaproxyImage } from "../../scripts/images/haproxy-image";
import {
  agentBundle,
  demoImage,
  haproxyImage,
  providerBundle,
  providerLibraries,
  providerSource,
} from "../../scripts/paths";
import { projectEnvironment } from "../../scripts/project-environment";
import { waitFor } from "../../scripts/wait";
import { OneNode } from "./one-node";

jest.setTimeout(300_000);

const sayHello = "mkdir -p /www; echo hello > /www/index.html; exec busybox httpd -f -p 80 -h /www";
const place = new OneNode("proof", "127.78.9.1");
const { covey } = place;
const [before, after] = [8090, 8091];
const secret = "word-7391";

type Attributes = Record<string, unknown>;

/** A change of each resource that needs no replacement. */
const changes = {
  "covey_cluster.c": { command_image: demoImage },
  "covey_node.n1": {
    resources: { cpus: 2, memory_mib: 512, reserved: { "eng/spark": { cpus: 1 } } },
  },
  "covey_service.web": { instances: 2, env: { COLOUR: "blue" }, secrets: { DB: secret } },
  "covey_load_balancer.front": { listeners: [{ port: after, service: "web" }] },
  "covey_role.web": { weight: 3, guarantee: null, limit: { cpus: 2 } },
  "covey_framework.spark": { rate: { calls_per_second: 5 } },
} as const satisfies Record<string, Attributes>;
type Address = keyof typeof changes;
const addresses = Object.keys(changes) as Address[];

const inCluster = { cluster: "${covey_cluster.c.access_key}", depends_on: ["covey_node.n1"] };
const created: Readonly<Record<Address, Attributes>> = {
  "covey_cluster.c": place.cluster(),
  "covey_node.n1": place.node({ attributes: { rack: "r1" } }),
  "covey_service.web": place.service({ command: ["sh", "-c", sayHello] }),
  "covey_load_balancer.front": {
    ...inCluster,
    name: "front",
    image: haproxyImage,
    listeners: [{ port: before, service: "web" }],
  },
  "covey_role.web": {
    ...inCluster,
    name: "eng/web",
    weight: 2,
    guarantee: { cpus: 1, memory_mib: 64 },
  },
  "covey_framework.spark": { ...inCluster, name: "spark", roles: ["eng/spark"] },
};
const updated = Object.fromEntries(
  addresses.map((address) => [address, { ...created[address], ...changes[address] }]),
);

/** The plan that has this action for each resource. */
const allOf = (action: string): object =>
  Object.fromEntries(addresses.map((address) => [address, [action]]));

function written(resources: Readonly<Record<string, Attributes>>, more = {}): Configuration {
  const resource: Record<string, Attributes> = {};
  for (const [address, attributes] of Object.entries(resources)) {
    const [type = "", name = ""] = address.split(".");
    resource[type] = { ...resource[type], [name]: attributes };
  }
  const terraform = { required_providers: { covey: { source: "covey/covey" } } };
  return { terraform, resource, ...more };
}

describeWith("docker", dockerProbe, "a cluster with one resource of each kind", () => {
  const terraform = new TerraformWorkspace({
    bundle: providerBundle,
    files: [agentBundle, providerLibraries],
    address: providerSource,
    environment: { PATH: projectEnvironment()["PATH"] ?? "" },
  });
  const joinKeyFile = join(terraform.directory, "join-key");

  beforeAll(async () => {
    await ensureHaproxyImage(() => undefined);
    terraform.configure(written(created));
    await terraform.init();
  });

  afterAll(async () => {
    await terraform.destroy();
    terraform.remove();
    place.remove();
  });

  it("is created by one apply, and the next plan is empty", async () => {
    expect(await terraform.plan()).toEqual(allOf("create"));
    await terraform.apply();
    expect(await terraform.plan()).toEqual({});
    await terraform.refresh();
    expect(await terraform.plan()).toEqual({});
    expect(await values()).toMatchObject({
      "covey_cluster.c": { endpoints: ["https://127.78.9.1:7440"] },
      "covey_node.n1": { id: "proof/n1", status: "alive" },
      "covey_service.web": { id: "proof/web", healthy: 1 },
      "covey_load_balancer.front": { id: "proof/front", healthy: 1 },
      "covey_role.web": { id: "proof/eng/web", weight: 2 },
      "covey_framework.spark": { id: "proof/spark", roles: ["eng/spark"], rate: null },
    });
    expect(await containers()).toHaveLength(2);
    expect(await textAt(before)).toBe("hello\n");
    expect(await statedRoles()).toEqual([
      expect.objectContaining({ weight: 2, guarantee: { cpus: 1, memMiB: 64 }, limit: {} }),
    ]);
  });

  it("puts the voter's agent, Consul and name server before other programs", () => {
    const own = processesOf(place.folder).filter(({ command }) => / (agent|names) /.test(command));
    const expected = process.getuid?.() === 0 && getPriority() === 0 ? -15 : getPriority();
    expect(own.map(({ pid }) => getPriority(pid))).toEqual([expected, expected, expected]);
  });

  it("is imported as it was created, and no container restarts", async () => {
    const [made, running] = [await values(), await containers()];
    const { join_key, access_key } = made["covey_cluster.c"] ?? {};
    writeFileSync(joinKeyFile, String(join_key), { mode: 0o600 });
    terraform.environment["COVEY_JOIN_KEY_FILE"] = joinKeyFile;
    terraform.environment["COVEY_ACCESS_KEY"] = String(access_key);
    const ids: Readonly<Record<Address, string>> = {
      "covey_cluster.c": joinKeyFile,
      "covey_node.n1": place.dataDir,
      "covey_service.web": "web",
      "covey_load_balancer.front": "front",
      "covey_role.web": "eng/web",
      "covey_framework.spark": "spark",
    };
    await terraform.forget(...addresses);
    const blocks = addresses.map((to) => ({ to, id: ids[to] }));
    terraform.configure(written(created, { import: blocks }));
    expect(await terraform.plan()).toEqual({});
    await terraform.apply();
    terraform.configure(written(created));
    expect(await terraform.plan()).toEqual({});
    expect(await values()).toEqual(made);
    expect(await containers()).toEqual(running);
  });

  it("is changed in place, all resources by one apply, and only containers see a secret", async () => {
    const old = await containers("covey-web.");
    terraform.configure(written(updated));
    expect(await terraform.plan()).toEqual(allOf("update"));
    expect((await terraform.run(["show", "-no-color", "plan.bin"])).stdout).not.toContain(secret);
    await terraform.apply();
    expect(await terraform.plan()).toEqual({});
    const web = await waitFor({ what: "only new instances", deadlineMs: 20_000 }, async () => {
      const now = await containers("covey-web.");
      return now.some((id) => old.includes(id)) ? undefined : now;
    });
    expect(web).toHaveLength(2);
    for (const id of web) {
      expect(await run("docker", ["exec", id, "cat", "/run/secrets/DB"])).toBe(secret);
      expect(await run("docker", ["inspect", id])).not.toContain(secret);
    }
    expect(await values()).toMatchObject({
      "covey_service.web": { healthy: 2 },
      "covey_framework.spark": { rate: { calls_per_second: 5, queue: 100 } },
    });
    expect(await textAt(after)).toBe("hello\n");
    expect(await statedRoles()).toEqual([
      expect.objectContaining({ weight: 3, guarantee: {}, limit: { cpus: 2 } }),
    ]);
  });

  it("shows a change that was made without Terraform", async () => {
    await covey("roles", "set", "eng/web", "--weight", "9");
    expect(await terraform.plan()).toEqual({ "covey_role.web": ["update"] });
  });

  it("forgets the settings of a role when only the role is destroyed", async () => {
    const others = Object.entries(updated).filter(([address]) => address !== "covey_role.web");
    terraform.configure(written(Object.fromEntries(others)));
    expect(await terraform.plan()).toEqual({ "covey_role.web": ["delete"] });
    await terraform.apply();
    expect(await statedRoles()).toEqual([]);
  });

  it("is destroyed, with its containers, its agent and its files", async () => {
    await terraform.destroy();
    expect(await terraform.state()).toEqual({});
    expect(await containers()).toEqual([]);
    expect(processesOf(place.folder)).toEqual([]);
    expect(existsSync(place.dataDir)).toBe(false);
  });

  async function values(): Promise<Readonly<Record<string, Attributes>>> {
    const state = Object.entries(await terraform.state());
    expect(state.filter(([, { tainted }]) => tainted)).toEqual([]);
    return Object.fromEntries(state.map(([address, resource]) => [address, resource.values]));
  }

  /** Roles with settings, as `covey roles` lists them. */
  async function statedRoles(): Promise<unknown[]> {
    const roles = await covey.json("roles");
    return roles.filter((role) => role.stated);
  }
});

async function textAt(port: number): Promise<string> {
  return (await fetch(`http://${place.address}:${port}/`)).text();
}

/** Ids of the cluster's containers whose names begin so. */
async function containers(name = ""): Promise<readonly string[]> {
  const filter = ["--filter", "label=covey.cluster=proof", "--filter", `name=${name}`];
  return (await run("docker", ["ps", "-q", ...filter])).split("\n").filter(Boolean).sort();
}

import { randomBytes, randomUUID } from "node:crypto";
import { waitFor } from "../../../scripts/wait";
import { createConsulCatalog } from "../../src/adapters/consul/catalog/catalog";
import { createConsulCall } from "../../src/adapters/consul/http";
import type { ConsulProcess } from "../../src/adapters/consul/process/consul-process";
import { consulSecrets } from "../../src/adapters/consul/process/secrets";
import { describeWith } from "../needs";
import { consulProbe } from "./consul-binary";
import { ManagedServers, net } from "./managed-servers";

jest.setTimeout(90_000);

describeWith("consul", consulProbe, "a managed Consul that gets new secrets", () => {
  const servers = new ManagedServers([`${net}.71`]);
  const address = servers.url(0);
  const next = { token: randomUUID(), gossipKey: randomBytes(32).toString("base64") };
  const id = "covey-task-web";
  let running: ConsulProcess | undefined;
  let granted: string;

  const catalogWith = (token: string) =>
    createConsulCatalog({ address, token, cluster: "test", node: "n1" });
  const get = (path: string, token: string = next.token) =>
    createConsulCall({ address, token })({ method: "GET", path, deadlineMs: 5000 });

  async function keyring(): Promise<string[]> {
    const rings = JSON.parse((await get("/v1/operator/keyring")).text) as { Keys: object }[];
    return rings.flatMap(({ Keys }) => Object.keys(Keys)).sort();
  }

  async function restart(change: Parameters<ManagedServers["options"]>[1]): Promise<void> {
    await running?.stop({ leave: false });
    const options = await servers.options(0, change);
    running = await servers.start(options);
    await waitFor("a leader", async () => (await catalogWith(options.token).ping()) === undefined);
  }

  beforeAll(async () => {
    await restart({});
    const catalog = catalogWith(servers.token);
    const check = { kind: "ttl", ttlMs: 600_000 } as const;
    await catalog.register({
      id,
      service: "web",
      address: `${net}.71`,
      port: 80,
      tags: [],
      meta: {},
      check,
    });
    granted = (await catalog.grantKeys("db")).token;
  });
  afterAll(() => servers.close());

  test("takes them twice, and keeps both gossip keys if it restarts meanwhile", async () => {
    const secrets = consulSecrets(await servers.options(0));
    await secrets.add(next.token, next.gossipKey);
    await secrets.add(next.token, next.gossipKey);
    await restart({ isRotating: () => true });
    // The new token is unknown until Consul has replayed its log.
    expect(await waitFor("the keyring", keyring)).toEqual(
      [servers.gossipKey, next.gossipKey].sort(),
    );
  });

  test("drops the old ones only after a restart with the new ones", async () => {
    const secrets = consulSecrets(await servers.options(0, next));
    await expect(secrets.dropOthers()).rejects.toThrow(/403/);
    await restart(next);
    expect((await get("/v1/acl/tokens", servers.token)).status).toBe(200);
    await secrets.dropOthers();
    expect((await get("/v1/acl/tokens", servers.token)).status).toBe(403);
    expect(await keyring()).toEqual([next.gossipKey]);
  });

  test("changes and removes an entry that the old token registered", async () => {
    const catalog = catalogWith(next.token);
    const lists = async (path: string) => (await get(path)).text.includes(id);
    await catalog.setHealth(id, true, "");
    await waitFor("its health", () => lists("/v1/health/service/web?passing"));
    await catalog.deregister(id);
    await waitFor("its removal", async () => !(await lists("/v1/catalog/service/web")));
    expect((await get("/v1/health/checks/web")).text).toBe("[]");
  });

  test("keeps the token that a service holds", async () => {
    expect((await catalogWith(next.token).grantKeys("db")).token).toBe(granted);
    expect((await get("/v1/acl/token/self", granted)).status).toBe(200);
  });
});

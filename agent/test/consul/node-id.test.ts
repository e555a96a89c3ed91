import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { waitFor } from "../../../scripts/wait";
import { createConsulCatalog } from "../../src/adapters/consul/catalog/catalog";
import { createConsulCall } from "../../src/adapters/consul/http";
import { systemClock } from "../../src/adapters/system/clock";
import type { CatalogEntry } from "../../src/ports/catalog";
import { describeWith } from "../needs";
import { consulProbe } from "./consul-binary";
import { ManagedServers, net } from "./managed-servers";

jest.setTimeout(60_000);

describeWith("consul", consulProbe, "a managed Consul whose data is lost", () => {
  const servers = new ManagedServers([`${net}.1`]);
  afterAll(() => servers.close());

  const ask = async (path: string): Promise<string> => {
    const call = createConsulCall({ address: servers.url(0), token: servers.token });
    return (await call({ method: "GET", path, deadlineMs: 5000 })).text;
  };
  const isListed = async (service: string): Promise<boolean> =>
    (await ask(`/v1/catalog/service/${service}`)).includes('"n2"');

  test("is recognized as the same node, and its running tasks are in the catalog", async () => {
    await servers.startAll();
    const place = { node: "n2", address: `${net}.2` };
    let aheadMs = 0;
    const clock = { ...systemClock, nowMs: () => systemClock.nowMs() + aheadMs };
    const options = await servers.options(1, { ...place, server: false, clock });
    const client = await servers.start(options);
    const catalog = createConsulCatalog({
      address: `http://${place.address}:${options.httpPort}`,
      token: servers.token,
      cluster: "test",
      node: "n2",
    });
    await waitFor("a leader", async () => (await catalog.ping()) === undefined);
    await catalog.register(entry("before", place.address));
    await waitFor("its first entry", () => isListed("before"));
    await waitFor("that it counts as alive", async () =>
      (await ask("/v1/health/node/n2")).includes("serfHealth"),
    );

    const { pid } = client;
    if (pid === undefined) throw new Error("n2 does not run");
    const data = join(options.dataDir, "data");
    const id = readFileSync(join(data, "node-id"), "utf8").trim();
    process.kill(pid, "SIGKILL");
    rmSync(data, { recursive: true });
    await waitFor("another process", () => client.pid !== undefined && client.pid !== pid);
    await waitFor("that it answers", async () => (await catalog.ping()) === undefined);
    await catalog.register(entry("after", place.address));
    await waitFor("its new entry", 10_000, () => isListed("after"));
    // In small steps: one leap of 30 s can end the wait for Consul's start, and so restart it.
    await waitFor("its old one to be gone", async () => {
      aheadMs += 500;
      return !(await isListed("before"));
    });
    expect(readFileSync(join(data, "node-id"), "utf8").trim()).toBe(id);
  });
});

function entry(service: string, address: string): CatalogEntry {
  const check = { kind: "ttl", ttlMs: 60_000 } as const;
  return { id: `covey-task-${service}`, service, address, port: 80, tags: [], meta: {}, check };
}

/** Keys of the mesh that are rotated while a node is dead, and a node that has lost its keys. */
import { readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import type { KeysView } from "../../agent/src/contract/index";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { engineProbe } from "../../agent/test/docker/engine";
import { describeWith } from "../../agent/test/needs";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";

const net = `127.90.${100 + (process.pid % 100)}`;

// Four agents, each with its own Consul, on a shared machine.
jest.setTimeout(240_000);

describeWith("Docker", engineProbe, "keys that are rotated", () => {
  describeWith("Consul", consulProbe, "among four real agents", () => {
    const cluster = new LocalAgents({ title: "keys", net, count: 4, voters: 3 });
    const fileOf = (name: string): string =>
      join(cluster.agent(name).dataDir, "state", "keys.json");

    beforeAll(() => cluster.startAll());
    afterAll(() => cluster.close());

    test("wait for a dead node, name it, and are complete when it is back", async () => {
      await cluster.kill("n4");
      await keys(cluster, "n4 to be dead", ({ nodes }) =>
        nodes.some(({ name, away }) => name === "n4" && away === "is dead in the mesh"),
      );
      expect(await cluster.coveyOn("n1")("keys", "rotate")).toContain(
        "keys 1: all nodes get the new key",
      );
      const held = await keys(cluster, "n4 alone to be missing", ({ doing }) =>
        doing?.endsWith("have the keys: n4 is dead in the mesh"),
      );
      expect(held).toMatchObject({ version: 1, step: "added" });
      cluster.start("n4");
      await complete(cluster, 3);
      const members = await cluster.withClient((client) => client.members());
      expect(members.map(({ status }) => status)).toEqual(["alive", "alive", "alive", "alive"]);
    });

    test("are in files that only their owner can read, and in no log", () => {
      const rings = cluster.agents.map(({ name }) => {
        expect(statSync(fileOf(name)).mode & 0o777).toBe(0o600);
        return readFileSync(fileOf(name), "utf8");
      });
      expect(new Set(rings).size).toBe(1);
      const [key = ""] = /[0-9a-f]{64}/.exec(rings[0] ?? "") ?? [];
      expect(key).toHaveLength(64);
      for (const { name } of cluster.agents) {
        expect(cluster.log(name)).not.toContain(key);
        expect(cluster.log(name)).not.toContain('"unauthentic"');
      }
    });

    test("come from the other nodes if a node has only its first keys", async () => {
      await cluster.kill("n4");
      rmSync(fileOf("n4"));
      cluster.start("n4");
      await waitFor({ what: "n4 to be attached again", deadlineMs: 60_000 }, () =>
        cluster.withClient(async (own) => ((await own.agent()).attached ? true : undefined), "n4"),
      );
      expect(readFileSync(fileOf("n4"), "utf8")).toBe(readFileSync(fileOf("n1"), "utf8"));
      await complete(cluster, 3);
    });
  });
});

async function complete(cluster: LocalAgents, version: number): Promise<void> {
  await keys(
    cluster,
    `all to have keys ${version}`,
    (view) => view.version === version && view.step === undefined && view.doing === undefined,
  );
}

/** Waits for a view that meets the condition. */
async function keys(
  cluster: LocalAgents,
  what: string,
  holds: (view: KeysView) => unknown,
): Promise<KeysView> {
  return waitFor({ what, deadlineMs: 90_000, everyMs: 200 }, () =>
    cluster.withClient(
      async (client) => {
        const view = await client.keys();
        return holds(view) ? view : undefined;
      },
      "n1",
      "n2",
      "n3",
    ),
  );
}

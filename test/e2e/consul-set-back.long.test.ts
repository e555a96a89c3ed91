/** An older backup of Consul is restored after a run has begun, and while resources of a node are reserved. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { consulBinary, consulProbe } from "../../agent/test/consul/consul-binary";
import { engineProbe } from "../../agent/test/docker/engine";
import { describeWith } from "../../agent/test/needs";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";
import { operatorCall } from "./operator-call";

// Three agents, each with its own Consul, on a shared machine.
jest.setTimeout(240_000);

describeWith("Docker", engineProbe, "a restored backup of Consul", () => {
  describeWith("Consul", consulProbe, "of a cluster of three", () => {
    const cluster = new LocalAgents({ title: "back", net: "127.88.31" });

    beforeAll(() => cluster.startAll());
    afterAll(() => cluster.close());

    const consul = (...words: readonly string[]): string => {
      const address = `-http-addr=http://${cluster.agent("n1").address}:8500`;
      const env = { ...process.env, CONSUL_HTTP_TOKEN: cluster.consulToken };
      const [first = "", second = "", ...rest] = words;
      const all = [first, second, address, ...rest];
      return execFileSync(consulBinary(), all, { encoding: "utf8", env, timeout: 30_000 });
    };
    const stored = (): string =>
      consul("kv", "get", "-recurse", `covey/${cluster.cluster}/reserved/`);

    test("that lacks only a record makes the master forget that record", () =>
      cluster.withClient(async (client) => {
        const backup = join(cluster.agent("n1").dataDir, "records.backup");
        // No node has room for it, so its run only waits.
        await client.putJob({ name: "report", image: "none:1", cpus: 500 });
        consul("snapshot", "save", backup);
        const state = () => consul("kv", "get", "-recurse", `covey/${cluster.cluster}/`);
        const [saved, before] = [state(), await cluster.master()];
        await client.requestRun("report", {});
        expect([state(), await client.runs("report")]).toMatchObject([saved, [{ job: "report" }]]);

        consul("snapshot", "restore", backup);
        await waitFor(
          { what: "the next master to show no run", deadlineMs: 60_000 },
          async () =>
            (await cluster.master()).term > before.term &&
            (await client.runs("report")).length === 0,
        );
      }));

    test("leaves what is reserved on a node, also after the death of the master", async () => {
      const backup = join(cluster.agent("n1").dataDir, "consul.backup");
      consul("snapshot", "save", backup);
      expect(stored()).toBe("");
      const before = await cluster.master();
      const resource = {
        name: "cpus",
        type: "SCALAR",
        scalar: { value: 1 },
        reservations: [{ type: "DYNAMIC", role: "eng" }],
      };
      await operatorCall(cluster, "n1", {
        type: "RESERVE_RESOURCES",
        reserve_resources: { agent_id: { value: "n3" }, resources: [resource] },
      });
      expect(stored()).toContain('"role":"eng"');

      consul("snapshot", "restore", backup);
      const { name: master, term } = await waitFor(
        { what: "the master to step down by itself", deadlineMs: 60_000 },
        async () => {
          const found = await cluster.master();
          return found.term > before.term ? found : undefined;
        },
      );
      await cluster.kill(master);
      const others = cluster.agents.map(({ name }) => name).filter((name) => name !== master);
      await cluster.withClient(
        (client) =>
          waitFor(
            { what: "another master to have read the store", deadlineMs: 60_000 },
            async () => {
              await client.roles();
              return (await client.status()).term > term;
            },
          ),
        ...others,
      );
      // The killed master may be n3, which has the reservation.
      cluster.start(master);
      const found = await waitFor(
        { what: "it to be reserved again", deadlineMs: 60_000 },
        async () => {
          const answer = JSON.stringify(
            await operatorCall(cluster, others[0] ?? "", { type: "GET_AGENTS" }),
          );
          return answer.includes('"role":"eng"') && stored() !== "" ? answer : undefined;
        },
      );
      expect(found).toContain('"reservations":[{"type":"DYNAMIC","role":"eng"');
    });
  });
});

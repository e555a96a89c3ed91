/** 50 failovers of a cluster with agents of the last release and of today, as during an upgrade. */
import type { ServiceInput } from "../../agent/src/contract/index";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { buildTestImage, engineProbe } from "../../agent/test/docker/engine";
import { describeWith } from "../../agent/test/needs";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { agentBundle } from "../../scripts/paths";
import { lastRelease, releasedVersion } from "../../scripts/released";
import { waitFor } from "../../scripts/wait";

/** Half of them are transfers of the master role, half are deaths of the master. */
const failovers = 50;

// Three agents, each with its own Consul, on a shared machine.
jest.setTimeout(240_000 + failovers * 30_000);

const asked = {
  image: "covey-test-busybox:1",
  command: ["sleep", "100000"],
  cpus: 0.1,
  memMiB: 16,
};
const services: readonly ServiceInput[] = [
  {
    ...asked,
    name: "spread",
    instances: 3,
    constraints: [{ attribute: "node", operator: "UNIQUE" }],
    health: { kind: "command", command: ["true"] },
    env: { A: "1" },
    container: { init: true, ulimits: [{ name: "nofile", soft: 1024, hard: 2048 }] },
    provision: { secrets: { token: "example" } },
    tags: ["blue"],
  },
  { ...asked, name: "lone", instances: 1, exclusive: true },
];

describeWith("Docker", engineProbe, "the last release and today's version", () => {
  describeWith("Consul", consulProbe, "with services on it", () => {
    const cluster = new LocalAgents({ title: "mixed", net: "127.88.62" });
    const names = cluster.agents.map(({ name }) => name);
    const runs = new Map<string, string>();
    let old = "";
    let before: readonly string[] = [];

    const replaceAgent = async (name: string, bundle: string): Promise<void> => {
      await cluster.kill(name);
      cluster.start(name, bundle);
      runs.set(name, bundle);
      await settled();
    };
    /** Waits until all agents are attached and both services run. */
    const settled = (): Promise<boolean> =>
      cluster.withClient((client) =>
        waitFor({ what: "all to be as before", deadlineMs: 60_000, everyMs: 100 }, async () => {
          const attached = (await client.nodes()).filter((node) => node.attached).length;
          const phases = (await client.services()).map(({ phase }) => phase).join();
          if (attached === 3 && phases === "running,running") return true;
          throw new Error(`${attached} attached, services ${phases}`);
        }),
      );
    beforeAll(async () => {
      buildTestImage();
      ({ agent: old } = await releasedVersion(lastRelease));
      await cluster.startAll(old);
      for (const name of names) runs.set(name, old);
      await putAll();
      await settled();
      before = cluster.containers();
      expect(before).toHaveLength(4);
    });
    afterAll(() => cluster.close());

    /** As an apply does, it waits while Consul elects a leader. */
    const putAll = (): Promise<boolean> =>
      waitFor({ what: "the store to take the services", deadlineMs: 60_000, everyMs: 500 }, () =>
        cluster.withClient(async (client) => {
          for (const service of services)
            await client.putService(service, { signal: AbortSignal.timeout(60_000) });
          return true;
        }),
      );

    test("keeps every container, with masters of both versions in turn", async () => {
      await replaceAgent("n1", agentBundle);
      for (let round = 0; round < failovers / 2; round++) {
        // n1 comes last: a voter cannot vote right after its start, and a release asks it only once.
        const next = names[(round + 1) % 3] ?? "";
        if ((await cluster.master()).name !== next)
          await cluster.withClient((client) => client.transfer(next));
        await settled();
        await putAll();
        expect(cluster.containers()).toEqual(before);
        await replaceAgent(next, runs.get(next) ?? "");
        expect(cluster.containers()).toEqual(before);
      }
    });

    test("keeps them while the other agents are upgraded one by one, and downgraded again", async () => {
      for (const bundle of [agentBundle, old])
        for (const name of names) {
          await replaceAgent(name, bundle);
          await putAll();
          expect(cluster.containers()).toEqual(before);
        }
    });
  });
});

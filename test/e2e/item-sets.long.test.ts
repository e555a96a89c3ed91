/** Items of a node, such as licences. Only the labels of containers say which task has which. */
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { describeWith, dockerProbe } from "../../agent/test/needs";
import { MesosClient, sparkInfo } from "../../agent/test/benches/mesos-client";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { demoImage } from "../../scripts/paths";
import { waitFor } from "../../scripts/wait";

jest.setTimeout(120_000);

const id = { value: "item-sets" };
const resources = { cpus: 1, memMiB: 256, sets: { licences: ["a", "b"] } };

describeWith("Docker", dockerProbe, "a node with items", () => {
  describeWith("Consul", consulProbe, "and a framework made for Mesos", () => {
    const cluster = new LocalAgents({ title: "items", net: "127.88.32", count: 1, resources });
    const clients: MesosClient[] = [];

    beforeAll(() => cluster.startAll());
    afterAll(async () => {
      for (const client of clients) client.close();
      await cluster.close();
    });

    async function subscribed(): Promise<MesosClient> {
      const { address: host } = cluster.agent("n1");
      const { ca, token } = cluster;
      return waitFor({ what: "a subscription", deadlineMs: 60_000 }, async () => {
        const client = new MesosClient({ host, port: 7440, ca, token });
        clients.push(client);
        const { status } = await client.subscribe({ ...sparkInfo, id });
        return status === 200 ? client : undefined;
      });
    }

    /** The newest offer and the licences in it. */
    const offer = (client: MesosClient): Promise<{ offerId: string; items: readonly string[] }> =>
      waitFor({ what: "an offer", deadlineMs: 30_000, everyMs: 50 }, () => {
        const newest = client.of("OFFERS").at(-1)?.offers.offers?.at(-1);
        const set = newest?.resources?.find(({ name }) => name === "licences")?.set;
        return newest && { offerId: newest.id.value, items: set?.item ?? [] };
      });

    it("knows which item a task has, even after its agent, the master, was killed", async () => {
      const client = await subscribed();
      const { offerId, items } = await offer(client);
      expect(items).toEqual(["a", "b"]);
      const task = {
        name: "t",
        task_id: { value: "t" },
        agent_id: { value: "n1" },
        resources: [
          { name: "cpus", type: "SCALAR", scalar: { value: 0.1 } },
          { name: "mem", type: "SCALAR", scalar: { value: 32 } },
          { name: "licences", type: "SET", set: { item: ["b"] } },
        ],
        command: { value: "sleep 600" },
        container: { type: "DOCKER", docker: { image: demoImage } },
      } as const;
      const operations = [{ type: "LAUNCH", launch: { task_infos: [task] } }] as const;
      const accept = { offer_ids: [{ value: offerId }], operations };
      expect(await client.call({ type: "ACCEPT", accept })).toMatchObject({ status: 202 });
      await waitFor({ what: "the task to run", deadlineMs: 30_000 }, () =>
        client.states().includes("t TASK_RUNNING"),
      );
      const containers = cluster.containers();
      await cluster.kill("n1");
      cluster.start("n1");
      const again = await subscribed();
      expect((await offer(again)).items).toEqual(["a"]);
      expect(cluster.containers()).toEqual(containers);
      expect(await cluster.coveyOn("n1")("nodes")).toMatch(/licences 1\/2/);
      expect(await cluster.coveyOn("n1")("offers")).toMatch(/licences=\{a\}/);
    });
  });
});

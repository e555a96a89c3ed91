/** Agents declared by DNS names, one of which gets another address. */
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { engineProbe } from "../../agent/test/docker/engine";
import { describeWith } from "../../agent/test/needs";
import { signalProcess } from "../../scripts/demo/processes";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";

const net = `127.93.${100 + (process.pid % 100)}`;

// Three agents, each with its own Consul, on a shared machine.
jest.setTimeout(240_000);

describeWith("Docker", engineProbe, "agents declared by DNS names", () => {
  describeWith("Consul", consulProbe, "three voters, each known by its name alone", () => {
    const cluster = new LocalAgents({ title: "names", net, count: 3, named: true });

    beforeAll(() => cluster.startAll());
    afterAll(() => cluster.close());

    test("report their master by its name", async () => {
      const { master } = await cluster.withClient((client) => client.status(), "n1");
      expect(master?.api).toBe(`https://${master?.name ?? ""}.covey.test:7440`);
    });

    test("one comes back under its name after its machine got another address", async () => {
      await cluster.kill("n3");
      for (const { pid } of cluster.consuls("n3")) signalProcess(pid, "SIGKILL");
      const address = `${net}.33`;
      cluster.move("n3", address);
      cluster.start("n3");
      await waitFor({ what: "the others to see it there", deadlineMs: 90_000 }, () =>
        cluster.withClient(async (client) => {
          const members = await client.members();
          const found = members.find(({ name }) => name === "n3");
          return found?.address === address && found.status === "alive" ? true : undefined;
        }, "n1"),
      );
      // The first start has logged each of these lines, too.
      for (const said of ["Consul runs", "attached to the master"])
        await waitFor(
          { what: `n3 to say again '${said}'`, deadlineMs: 90_000 },
          () => cluster.log("n3").split(said).length > 2,
        );
      expect(cluster.log("n1")).not.toContain("two nodes have the same name");
    });
  });
});

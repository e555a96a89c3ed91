/** Damaged data on most of Consul's servers, as after full disks, while all agents run. */
import { join } from "node:path";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { makeHole } from "../../agent/test/consul/raft-hole";
import { buildTestImage, engineProbe } from "../../agent/test/docker/engine";
import { describeWith } from "../../agent/test/needs";
import { signalProcess } from "../../scripts/demo/processes";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";

const net = `127.93.${100 + (process.pid % 100)}`;
const names = ["n1", "n2", "n3"];
const service = {
  name: "early",
  image: "covey-test-busybox:1",
  instances: 1,
  command: ["sleep", "600"],
  cpus: 0.1,
  memMiB: 16,
};

jest.setTimeout(300_000);

describeWith(
  "Docker and Consul",
  () => engineProbe() ?? consulProbe(),
  "two of three",
  () => {
    const cluster = new LocalAgents({ title: "damaged", net });
    const call = (): { signal: AbortSignal } => ({ signal: AbortSignal.timeout(120_000) });

    beforeAll(async () => {
      buildTestImage();
      await cluster.startAll();
      await cluster.withClient((client) => client.putService(service, call()));
      for (const name of ["n1", "n2"]) {
        await cluster.kill(name);
        for (const { pid } of cluster.consuls(name)) signalProcess(pid, "SIGKILL");
        await waitFor(
          { what: "its Consul to be gone", deadlineMs: 10_000 },
          () => cluster.consuls(name).length === 0,
        );
        makeHole(join(cluster.agent(name).dataDir, "consul/data/raft/raft.db"));
        cluster.start(name);
      }
    });
    afterAll(() => cluster.close());

    it("get the data of the third server, after that one was told to continue alone", async () => {
      await waitFor({ what: "all agents to see each other", deadlineMs: 60_000 }, () =>
        cluster.withClient(
          async (own) => ((await own.status()).members.alive === 3 ? true : undefined),
          "n3",
        ),
      );
      await waitFor({ what: "Consul on n3 to go on alone", deadlineMs: 60_000 }, async () => {
        const said = await cluster.coveyOn("n3")("recover", "--consul");
        if (!said.startsWith("Consul had no leader: its server here continues alone"))
          throw new Error(said);
        return true;
      });
      for (const name of names)
        await waitFor({ what: `Consul of ${name}`, deadlineMs: 120_000, everyMs: 500 }, () =>
          cluster.withClient(async (own) => {
            const { consul } = await own.status();
            if (consul !== undefined) throw new Error(consul);
            return true;
          }, name),
        );
      const services = await waitFor({ what: "the master to read it", deadlineMs: 30_000 }, () =>
        cluster.withClient((client) => client.services(call())),
      );
      expect(services.map(({ spec }) => spec.name)).toEqual(["early"]);
      expect(await cluster.coveyOn("n1")("recover", "--consul")).toContain("has a leader");
    });
  },
);

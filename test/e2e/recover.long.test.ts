/** Two of three voters are lost for good, with their agents and Consul's servers. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { ServiceInput } from "../../agent/src/contract/index";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { buildTestImage, engineProbe } from "../../agent/test/docker/engine";
import { describeWith } from "../../agent/test/needs";
import { signalProcess } from "../../scripts/demo/processes";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";

const net = `127.92.${100 + (process.pid % 100)}`;
const living = ["n3", "n4", "n5"];

function sleeper(name: string): ServiceInput {
  const image = "covey-test-busybox:1";
  return { name, image, instances: 1, command: ["sleep", "600"], cpus: 0.1, memMiB: 16 };
}

// Five agents, each with its own Consul, on a shared machine.
jest.setTimeout(300_000);

describeWith("Docker", engineProbe, "voters that are lost for good", () => {
  describeWith(
    "Consul",
    consulProbe,
    "two of three, with their agents and Consul's servers",
    () => {
      const cluster = new LocalAgents({ title: "lost", net, count: 5, voters: 3 });

      beforeAll(async () => {
        buildTestImage();
        await cluster.startAll();
        await cluster.withClient((client) => client.putService(sleeper("early"), longCall()));
        for (const name of ["n1", "n2"]) {
          await cluster.kill(name);
          for (const { pid } of cluster.consuls(name)) signalProcess(pid, "SIGKILL");
        }
        await waitFor({ what: "the living to know it", deadlineMs: 60_000 }, () =>
          cluster.withClient(
            async (client) => ((await client.status()).members.dead === 2 ? true : undefined),
            "n3",
          ),
        );
      });
      afterAll(() => cluster.close());

      test("leave no master until a living agent is told the new voters; then writes are accepted again", async () => {
        expect(
          (await cluster.withClient((client) => client.status(), "n3")).master,
        ).toBeUndefined();
        const said = await cluster.coveyOn("n3")("recover", ...living, "--lost", "n1", "n2");
        expect(said).toContain("no longer voters, even if they come back: n1, n2");
        expect(said).toContain("Consul had no leader: its server here continues alone");
        // Consul has restarted and needs some seconds to elect a leader.
        await waitFor({ what: "a write to be taken", deadlineMs: 90_000, everyMs: 500 }, () =>
          cluster.withClient((client) => client.putService(sleeper("late"), longCall()), ...living),
        );
        const { master, voters } = await cluster.withClient((client) => client.status(), "n3");
        expect(living).toContain(master?.name);
        expect(voters.map(({ name }) => name).sort()).toEqual(living);
        const services = await cluster.withClient(
          (client) => client.services(longCall()),
          ...living,
        );
        expect(services.map(({ spec }) => spec.name).sort()).toEqual(["early", "late"]);
      });

      test("come back as ordinary nodes without a vote", async () => {
        const { term } = await cluster.withClient((client) => client.status(), "n3");
        for (const name of ["n1", "n2"]) {
          // The manual requires this. Otherwise both old servers are a majority of the members they
          // remember.
          rmSync(join(cluster.agent(name).dataDir, "consul", "data"), { recursive: true });
          cluster.start(name);
        }
        for (const name of ["n1", "n2"])
          await waitFor({ what: `${name} to be attached`, deadlineMs: 90_000 }, () =>
            cluster.withClient(
              async (own) => ((await own.agent()).attached ? true : undefined),
              name,
            ),
          );
        const status = await cluster.withClient((client) => client.status(), "n1");
        expect(living).toContain(status.master?.name);
        // The others may have held an election, but the lost agents must not elect anybody.
        expect(status.term).toBeGreaterThanOrEqual(term);
        const members = await cluster.withClient((client) => client.members(), "n1");
        expect(members.filter(({ voter }) => voter).map(({ name }) => name)).toEqual(living);
      });
    },
  );
});

function longCall(): { signal: AbortSignal } {
  return { signal: AbortSignal.timeout(120_000) };
}

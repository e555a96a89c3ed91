/** Voters that are replaced one after the other by `covey voters`, also dead ones. */
import type { ServiceInput, VotersView } from "../../agent/src/contract/index";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { buildTestImage, engineProbe } from "../../agent/test/docker/engine";
import { describeWith } from "../../agent/test/needs";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";

const net = `127.89.${100 + (process.pid % 100)}`;
const image = "covey-test-busybox:1";

function sleeper(name: string, instances: number): ServiceInput {
  return { name, image, instances, command: ["sleep", "600"], cpus: 0.1, memMiB: 16 };
}

// Five agents, each with its own Consul, on a shared machine.
jest.setTimeout(300_000);

describeWith("Docker", engineProbe, "voters that change", () => {
  describeWith("Consul", consulProbe, "among five real agents, three of them voters", () => {
    const cluster = new LocalAgents({ title: "voters", net, count: 5, voters: 3 });
    let tasks: string[] = [];
    /** The first master, the voter that is replaced, and the voter that stays. */
    let first = "";
    let replaced = "";
    let stays = "";

    beforeAll(async () => {
      buildTestImage();
      await cluster.startAll();
      await cluster.withClient(async (client) => {
        await client.putService(sleeper("web", 3), longCall());
        await running(cluster, "web", 3);
      });
      first = (await cluster.master()).name;
      [replaced = "", stays = ""] = ["n1", "n2", "n3"].filter((name) => name !== first);
      tasks = cluster.containers();
      expect(tasks).toHaveLength(3);
    });
    afterAll(() => cluster.close());

    test("cannot include an unknown node", async () => {
      const asked = cluster.withClient((client) => client.setVoters(["n1", "n2", "n9"]));
      await expect(asked).rejects.toThrow(
        "there is no node 'n9', so it cannot become a voter; the nodes are: n1, n2, n3, n4, n5",
      );
    });

    test("one is replaced after its successor was fit for ten seconds, and the status says so", async () => {
      const wanted = [first, stays, "n4"];
      const told = await cluster.coveyOn("n5")("voters", "set", ...wanted);
      expect(told).toContain(`wanted: ${[...wanted].sort().join(", ")}`);
      const waits = await voters(cluster, "the wait", ({ doing }) => doing?.includes("fit for"));
      expect(waits.doing).toMatch(/^n4 has been fit for \d of 10 s$/);
      expect(waits.voters.find(({ name }) => name === "n4")).toMatchObject({ state: "joining" });
      expect(waits.electorate).toEqual({ term: 0, version: 0 });
      await settled(cluster, wanted);
      expect(await cluster.coveyOn("n5")("voters")).toMatch(/^n4 +voter /m);
      expect(cluster.log(replaced)).toContain('"electorate"');
      expect(cluster.containers()).toEqual(tasks);
    });

    test("the new voters alone elect the next master, which accepts writes; no task restarts", async () => {
      const { term } = await cluster.withClient((client) => client.status());
      // Only one of the declared voters is left, so the old electorate could elect nobody.
      await cluster.kill(replaced);
      await cluster.kill(first);
      const rest = [stays, "n4", "n5"];
      const next = await waitFor({ what: "a successor", deadlineMs: 60_000 }, () =>
        cluster.withClient(
          async (client) => {
            const { master, term: now } = await client.status();
            return master && now > term ? master.name : undefined;
          },
          ...rest,
        ),
      );
      expect([stays, "n4"]).toContain(next);
      await cluster.withClient(
        (client) => client.putService(sleeper("late", 1), longCall()),
        ...rest,
      );
      await running(cluster, "late", 1, ...rest);
      expect(cluster.containers()).toEqual(expect.arrayContaining(tasks));
    });

    test("a dead node becomes a voter when it is back; until then the status gives the reason", async () => {
      const rest = [stays, "n4"];
      await cluster.kill("n5");
      await waitFor({ what: "n5 to be dead", deadlineMs: 90_000 }, () =>
        cluster.withClient(
          async (client) => {
            const found = (await client.nodes()).find(({ name }) => name === "n5");
            return found?.status === "dead" ? true : undefined;
          },
          ...rest,
        ),
      );
      const wanted = [stays, "n4", "n5"];
      const asked = cluster.withClient((client) => client.setVoters(wanted, longCall()), ...rest);
      expect(await asked).toMatchObject({ wanted: [...wanted].sort() });
      const held = await voters(cluster, "the reason", ({ doing }) => doing, ...rest);
      expect(held.doing).toBe("n5 is dead in the mesh");
      expect(held.voters.find(({ name }) => name === "n5")).toMatchObject({ state: "joining" });
      cluster.start("n5");
      await settled(cluster, wanted, ...rest);
    });

    test("former voters follow the new master when they come back, and have no vote", async () => {
      for (const name of [first, replaced]) cluster.start(name);
      for (const name of [first, replaced])
        await waitFor({ what: `${name} to follow`, deadlineMs: 90_000 }, () =>
          cluster.withClient(async (own) => {
            const { attached } = await own.agent();
            const status = await own.status();
            const known = status.voters.map((voter) => voter.name).sort();
            const knows = known.join() === [stays, "n4", "n5"].sort().join();
            return attached && knows ? true : undefined;
          }, name),
        );
      const { master } = await cluster.withClient((client) => client.status());
      expect([stays, "n4", "n5"]).toContain(master?.name);
      // Both remove tasks that were replaced in their absence.
      await running(cluster, "web", 3);
      await running(cluster, "late", 1);
    });
  });
});

function longCall(): { signal: AbortSignal } {
  return { signal: AbortSignal.timeout(120_000) };
}

async function running(cluster: LocalAgents, service: string, count: number, ...names: string[]) {
  const what = `${count} tasks of ${service}`;
  await waitFor({ what, deadlineMs: 90_000, everyMs: 200 }, () =>
    cluster.withClient(
      async (client) => {
        const found = await client.tasks(service);
        const up = found.filter(({ state }) => state === "TASK_RUNNING");
        return up.length === count ? true : undefined;
      },
      ...names,
    ),
  );
}

/** Waits for a view that meets the condition. */
async function voters(
  cluster: LocalAgents,
  what: string,
  holds: (view: VotersView) => unknown,
  ...names: string[]
): Promise<VotersView> {
  return waitFor({ what, deadlineMs: 90_000, everyMs: 200 }, () =>
    cluster.withClient(
      async (client) => {
        const view = await client.voters();
        return holds(view) ? view : undefined;
      },
      ...names,
    ),
  );
}

/**
 * Waits until exactly these nodes are voters, all have acknowledged it, and no change is pending.
 */
async function settled(
  cluster: LocalAgents,
  wanted: readonly string[],
  ...names: string[]
): Promise<void> {
  const expected = [...wanted].sort().join();
  await voters(
    cluster,
    `${expected} to vote`,
    (view) =>
      view.doing === undefined &&
      view.voters.map(({ name }) => name).join() === expected &&
      view.voters.every(({ state, acknowledged }) => state === "voter" && acknowledged),
    ...names,
  );
}

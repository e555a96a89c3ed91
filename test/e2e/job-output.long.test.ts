/** Output of jobs whose container, and whose node, are gone. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import type { JobInput, RunView } from "../../agent/src/contract/index";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { buildTestImage, docker, engineProbe, testImage } from "../../agent/test/docker/engine";
import { describeWith } from "../../agent/test/needs";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";

const deadlineMs = 60_000;

jest.setTimeout(240_000);

describeWith("Docker", engineProbe, "the output of a run", () => {
  describeWith("Consul", consulProbe, "among four real agents", () => {
    const cluster = new LocalAgents({ title: "output", net: "127.79.1", count: 4, voters: 3 });

    beforeAll(async () => {
      buildTestImage();
      await cluster.startAll();
    });
    afterAll(() => cluster.close());

    const job = (name: string, script: string, more: Partial<JobInput> = {}): Promise<unknown> =>
      cluster.withClient((client) =>
        client.putJob({ name, image: testImage, command: ["sh", "-c", script], ...more }),
      );

    const runOf = (name: string, what: string, isSo: (run: RunView) => boolean): Promise<RunView> =>
      waitFor({ what, deadlineMs }, () =>
        cluster.withClient(async (client) => (await client.runs(name)).find(isSo)),
      );

    /** Asks one agent, whether it has anything to do with the run or not. */
    const outputAt = (node: string, { job: name, id }: RunView): Promise<string> =>
      cluster.withClient(async (client) => {
        const chunks: Uint8Array[] = [];
        for await (const chunk of await client.runOutput(name, id, {})) chunks.push(chunk);
        return Buffer.concat(chunks).toString();
      }, node);

    test("is read from any node after its container was removed", async () => {
      await job("hello", "echo hello; echo world >&2; exit 0");
      await cluster.withClient((client) => client.startRun("hello", { key: "a" }));
      const run = await runOf("hello", "hello to succeed", ({ state }) => state === "succeeded");
      const [attempt] = run.attempts;
      const container = `ended-covey-${attempt?.task ?? ""}`;
      await waitFor({ what: "the container to be put aside", deadlineMs }, () => {
        const isThere = docker("ps", "-aq", "--filter", `name=${container}`) !== "";
        return isThere && copiesOf(run.id).length === 2 ? true : undefined;
      });
      docker("rm", container);
      for (const { name } of cluster.agents)
        expect((await outputAt(name, run)).split("\n").sort()).toEqual(["", "hello", "world"]);
    });

    test("is read after its node was lost, and says where it ends", async () => {
      await job("endless", "i=0; while true; do echo $i; i=$((i+1)); sleep 0.1; done", {
        constraints: [{ attribute: "node", operator: "LIKE", value: "n4" }],
      });
      await cluster.withClient((client) => client.startRun("endless", { key: "a" }));
      const run = await runOf("endless", "endless to run", ({ state }) => state === "running");
      await waitFor({ what: "two copies", deadlineMs }, () => copiesOf(run.id).length === 2);
      await cluster.kill("n4");
      await runOf("endless", "n4 to be missed", ({ state }) => state === "unknown");
      const said = await waitFor({ what: "n4 to be dead", deadlineMs }, () =>
        outputAt("n2", run).catch(() => undefined),
      );
      // How many lines were copied depends on the moment of the kill.
      const lines = said.trimEnd().split("\n");
      expect(lines.pop()).toBe("(the rest of the output was lost with node 'n4')");
      expect(lines[0]).toBe("0");
      expect(lines).toEqual(lines.map((_, index) => String(index)));
    });

    /** The folders with a copy of the run, which only root may open. */
    function copiesOf(run: string): string[] {
      const roots = cluster.agents.map(({ dataDir }) => join(dataDir, "output"));
      const found = roots.filter((root) => existsSync(root));
      for (const root of found) expect(statSync(root).mode & 0o777).toBe(0o700);
      return found.flatMap((root) =>
        readdirSync(root).filter((name) => existsSync(join(root, name, run))),
      );
    }
  });
});

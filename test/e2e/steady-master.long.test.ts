/** A master stays in its term while the voters' disks hang, and while another voter stops or restarts. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { consulProbe } from "../../agent/test/consul/consul-binary";
import { describeWith } from "../../agent/test/needs";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";

jest.setTimeout(180_000);

describeWith("Consul", consulProbe, "a master", () => {
  const cluster = new LocalAgents({ title: "steady", net: "127.88.63", preset: "lan" });
  let master: { readonly name: string; readonly term: number };
  let follower: string;

  const change = (name: string) =>
    cluster.withClient((client) => client.putRole({ name, weight: 2 }), master.name);
  const copies = () => cluster.agents.map(({ dataDir }) => join(dataDir, "state/desired.json"));
  const copied = (role: string) =>
    waitFor(`the role ${role} in all copies`, () =>
      copies().every((copy) => readFileSync(copy, "utf8").includes(`"${role}"`)),
    );
  const seenAs = (status: string) =>
    waitFor(`${follower} to be ${status}`, 60_000, async () => {
      const { voters } = await cluster.withClient((client) => client.status(), master.name);
      return voters.some((voter) => voter.name === follower && voter.status === status);
    });

  beforeAll(async () => {
    await cluster.startAll();
    master = await cluster.master();
    follower = cluster.agents.find(({ name }) => name !== master.name)?.name ?? "";
  });
  afterAll(() => cluster.close());

  test("takes changes while no voter's disk ends a write", async () => {
    await change("before");
    await copied("before");
    // A write to a pipe hangs until somebody reads it.
    const pipes = copies().map((copy) => `${copy}.new`);
    execFileSync("mkfifo", pipes);
    for (let count = 0; count < 20; count++) await change(`during-${count}`);
    expect(await cluster.master()).toEqual(master);

    // A pipe cannot be synced, so each voter removes its own and writes the newest state.
    await Promise.all(pipes.map((pipe) => readFile(pipe)));
    await copied("during-19");
    expect(await cluster.master()).toEqual(master);
  });

  test("stays while another voter is frozen, and when that voter wakes", async () => {
    cluster.signal(follower, "SIGSTOP");
    await seenAs("dead");
    await change("frozen");
    cluster.signal(follower, "SIGCONT");
    await seenAs("alive");
    await copied("frozen");
    expect(await cluster.master()).toEqual(master);
  });

  test("stays when a killed voter starts again", async () => {
    await cluster.kill(follower);
    await seenAs("dead");
    cluster.start(follower);
    await cluster.attached(follower);
    await change("restarted");
    await copied("restarted");
    expect(await cluster.master()).toEqual(master);
  });
});

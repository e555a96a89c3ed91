/** Memory above the reservation, secret variables and the names of links, on a real engine. */
import { failFast, waitFor } from "../../../scripts/wait";
import { oomScoreAdjOf } from "../../src/adapters/docker/kill-order";
import { linkAddress } from "../../src/model/link-address";
import type { TaskSpec } from "../../src/model/task/task";
import { outcomeOf } from "../../src/node/reconcile/outcome";
import { describeWith } from "../needs";
import { TestEngine, buildTestImage, docker, engineProbe } from "./engine";

jest.setTimeout(60_000);

function rootProbe(): string | undefined {
  return process.getuid?.() === 0 ? engineProbe() : "secrets need root, as an agent is";
}

describeWith("docker", rootProbe, "a container", () => {
  const engine = new TestEngine("limits", "127.77.3.61");
  const containers = engine.connect();

  beforeAll(() => buildTestImage());
  afterEach(async () => {
    engine.cleanUp();
    await containers.list();
  });

  async function run(spec: TaskSpec): Promise<string> {
    const id = await containers.create(spec);
    await containers.start(id);
    return id;
  }

  async function outcomeAfterUsing(amountMiB: number, more: Partial<TaskSpec>) {
    const dd = `dd if=/dev/zero of=/dev/null bs=${amountMiB}M count=1`;
    const spec = engine.task(`uses-${amountMiB}`, { command: dd.split(" "), ...more });
    await run(spec);
    const ended = await waitFor("its end", failFast(30_000), async () => {
      const found = await containers.look(spec.id);
      return found?.state === "exited" ? found : undefined;
    });
    return { ...outcomeOf(spec, ended), config: engine.inspect(spec, ".HostConfig") };
  }

  it("lives above its reservation, and is killed above its limit", async () => {
    const memory = { memMiB: 32, memLimitMiB: 96 };
    expect(await outcomeAfterUsing(64, memory)).toMatchObject({
      state: "TASK_FINISHED",
      config: { Memory: 96 << 20, MemoryReservation: 32 << 20, OomScoreAdj: oomScoreAdjOf(memory) },
    });
    expect(await outcomeAfterUsing(128, memory)).toMatchObject({
      reason: "container-oom",
      message: expect.stringContaining("its limit of 96 MiB") as unknown,
    });
  });

  it("may reserve less than Docker's least reservation", async () => {
    const outcome = await outcomeAfterUsing(1, { memMiB: 4, memLimitMiB: 8 });
    expect(outcome.state).toBe("TASK_FINISHED");
  });

  // basecamp/kamal#1467 escaped the line breaks; moghtech/komodo#700 expanded the dollars.
  it("gets a secret variable unchanged, which neither a label nor the next agent has", async () => {
    const value = "-----BEGIN unseen-5521\n$2y$05$a=b \\n 'ü\"\n-----END";
    const secrets = [
      { name: "KEY", value, digest: "d" },
      { name: "FILE_ONLY", value: "unseen-5521", digest: "e" },
    ];
    // A run of a job may bring a variable of the same name.
    const env = { KEY: "of the run", PLAIN: "yes" };
    const spec = engine.task("variable", { env, provision: { secrets, secretEnv: ["KEY"] } });
    const id = await run(spec);
    expect(docker("exec", id, "sh", "-c", 'printf %s "$KEY$FILE_ONLY"')).toBe(value);
    expect(JSON.stringify(engine.inspect(spec, ".Config.Labels"))).not.toContain("unseen");
    const adopted = await engine.connect().list();
    expect(adopted.map((one) => one.spec.env)).toEqual([{ PLAIN: "yes" }]);
    expect(JSON.stringify(adopted)).not.toContain("unseen");
  });

  it.each(["bridge", "host"] as const)("finds its links in /etc/hosts on a %s", async (network) => {
    const spec = engine.task("links", { network, links: { my_db: "db--primary" } });
    expect(docker("exec", await run(spec), "cat", "/etc/hosts")).toContain(
      `${linkAddress(engine.cluster, "n1", "db--primary")}\tmy_db`,
    );
  });
});

import { samplePrincipal } from "../../../../test/fakes/principals";
import { dockerTask, SchedulerBench } from "../../../../test/benches/scheduler-bench";

let bench: SchedulerBench;
beforeEach(async () => {
  bench = await SchedulerBench.listen("127.77.30.24");
  const may = { register: ["*"], launch: ["*"], escape: ["*"] } as const;
  const commandImage = "of-the-principal:1";
  bench.principals.take([
    samplePrincipal("plain", may),
    samplePrincipal("own", may, { commandImage }),
  ]);
});
afterEach(() => bench.close());

/**
 * Launches a command without an image. Returns the image in which it runs, or the reason why it
 * does not.
 */
async function ranIn(principal: string): Promise<string | undefined> {
  const client = bench.client(undefined, `Bearer token-of-${principal}`);
  await bench.during(client.subscribe());
  const [offer] = await bench.until("offers", () => {
    const offers = bench.offers(client);
    return offers.length > 0 ? offers : undefined;
  });
  const { name, task_id, agent_id, resources = [] } = dockerTask("a", offer?.agent_id.value ?? "");
  const command = { value: "date" };
  const launch = { task_infos: [{ name, task_id, agent_id, resources, command }] };
  const operations = [{ type: "LAUNCH", launch }] as const;
  const accept = { offer_ids: offer ? [offer.id] : [], operations };
  await bench.during(client.call({ type: "ACCEPT", accept }));
  const { status } = await bench.until("its state", () => client.of("UPDATE").at(0)?.update);
  const tasks = [...bench.cluster.agents.values()].flatMap((agent) => [...agent.tasks.values()]);
  return tasks[0]?.spec.image ?? status.message;
}

describe("a command without an image", () => {
  it("runs in the cluster's", async () => {
    bench.commandImage = "of-the-cluster:1";
    expect(await ranIn("plain")).toBe("of-the-cluster:1");
  });

  it("runs in its principal's, where that has one", async () => {
    bench.commandImage = "of-the-cluster:1";
    expect(await ranIn("own")).toBe("of-the-principal:1");
  });

  it("is refused where there is neither, and told the way out", async () => {
    expect(await ranIn("plain")).toMatch(/command image for the principal .* or the cluster/);
  });
});

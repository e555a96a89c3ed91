import { sparkInfo } from "../../../test/benches/mesos-client";
import { samplePrincipal } from "../../../test/fakes/principals";
import { dockerTask, SchedulerBench } from "../../../test/benches/scheduler-bench";
import type { MesosClient } from "../../../test/benches/mesos-client";

let bench: SchedulerBench;
beforeAll(async () => {
  bench = await SchedulerBench.listen("127.77.30.23");
});
afterAll(() => bench.close());
beforeEach(() =>
  bench.principals.take([
    samplePrincipal("ann", { register: ["eng"], launch: ["eng"], escape: ["eng"] }),
    samplePrincipal("bob", { register: ["eng"] }),
  ]),
);

const as = (name: string): MesosClient => bench.client(undefined, `Bearer token-of-${name}`);
const engineering = { ...sparkInfo, role: "eng/spark" };

async function registered(name: string): Promise<MesosClient> {
  const client = as(name);
  await bench.during(client.subscribe(engineering));
  await bench.until("its id", () => (client.frameworkId === "" ? undefined : true));
  return client;
}

async function subscribed(name: string): Promise<MesosClient> {
  const client = await registered(name);
  await bench.until("offers", () => (bench.offers(client).length > 0 ? true : undefined));
  return client;
}

function launch(client: MesosClient, task: string): Promise<{ status: number; text: string }> {
  const [offer] = bench.offers(client).slice(-1);
  const task_infos = [dockerTask(task, offer?.agent_id.value ?? "")];
  const operations = [{ type: "LAUNCH", launch: { task_infos } }] as const;
  const accept = { offer_ids: offer ? [offer.id] : [], operations };
  return bench.during(client.call({ type: "ACCEPT", accept }));
}

describe("a principal's scheduler", () => {
  it("registers in the roles it may, and belongs to it", async () => {
    const client = await subscribed("ann");
    const found = bench.acting.control.frameworks().find(({ id }) => id === client.frameworkId);
    expect(found?.info).toMatchObject({ principal: "ann", roles: ["eng/spark"] });
    expect(await launch(client, "mine")).toMatchObject({ status: 202 });
    client.close();
  });

  it("is told by ERROR that it may not in another role", async () => {
    const client = as("ann");
    await bench.during(client.subscribe({ ...sparkInfo, role: "ads" }));
    const [event] = await bench.until("an error", () =>
      client.of("ERROR").length > 0 ? client.of("ERROR") : undefined,
    );
    expect(event?.error.message).toMatch(
      /^principal 'ann' may not register a framework in role 'ads'/,
    );
  });

  /**
   * @mesos status 403 also: an ACCEPT that launches without the right `launch`; Mesos answers
   *   TASK_ERROR for each task
   */
  it("launches nothing where it may only register: ACCEPT is 403, and the offer is still held", async () => {
    const client = await subscribed("bob");
    const answer = await launch(client, "no");
    expect(answer).toMatchObject({
      status: 403,
      text: expect.stringMatching(/^principal 'bob' may not launch tasks in role 'eng/) as string,
    });
    // Mesos puts a task on the node's network unless it asks for another.
    bench.principals.take([samplePrincipal("bob", { operate: ["eng"] })]);
    expect(await launch(client, "out")).toMatchObject({
      status: 403,
      text: expect.stringMatching(/with network "host": it needs the right 'escape'/) as string,
    });
    bench.principals.take([samplePrincipal("bob", { operate: ["eng"], escape: ["eng"] })]);
    expect(await launch(client, "yes")).toMatchObject({ status: 202 });
    client.close();
  });

  /** @mesos event ERROR also: also sent if the framework belongs to another principal */
  it("does not get at another's framework, nor at one that is nobody's", async () => {
    const nobodys = bench.client();
    await bench.during(nobodys.subscribe(engineering));
    await bench.until("its id", () => (nobodys.frameworkId === "" ? undefined : true));
    const bobs = await registered("bob");
    for (const id of [nobodys.frameworkId, bobs.frameworkId]) {
      const client = as("ann");
      client.frameworkId = id;
      await bench.during(client.subscribe({ ...engineering, id: { value: id } }));
      const [event] = await bench.until("an error", () =>
        client.of("ERROR").length > 0 ? client.of("ERROR") : undefined,
      );
      expect(event?.error.message).toBe(
        `framework '${id}' does not belong to principal 'ann': subscribe without an id to create a new one`,
      );
    }
    for (const client of [nobodys, bobs]) client.close();
  });

  /**
   * @mesos status 429 differs: calls beyond the principal's rate wait, and are refused if too many
   *   wait; Mesos drops them and ends the framework
   */
  it("that calls faster than it may waits its turn, and is 429 where as many wait as may", async () => {
    const client = await registered("ann");
    const rate = { callsPerSecond: 2, queue: 1 };
    bench.principals.take([samplePrincipal("ann", { register: ["eng"] }, { rate })]);
    const calls = [1, 2, 3, 4].map(() => client.call({ type: "REVIVE" }));
    const statuses = (await Promise.all(calls)).map(({ status }) => status);
    expect(statuses.sort()).toEqual([202, 202, 429, 429]);
    client.close();
  });

  it("loses its stream with its right, at the next event", async () => {
    const client = await subscribed("ann");
    bench.principals.take([]);
    // The drain makes the master rescind the client's offer, which is the next event.
    bench.acting.control.drain("n1", 30_000).catch(() => undefined);
    await bench.until("the end", () => (client.of("ERROR").length > 0 ? true : undefined));
    expect(client.of("ERROR")[0]?.error.message).toBe("Framework has been removed");
    expect(await client.call({ type: "REVIVE" })).toMatchObject({ status: 401 });
  });
});

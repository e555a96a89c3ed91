import { sparkInfo, type MesosClient } from "../../../../test/benches/mesos-client";
import { dockerTask, SchedulerBench } from "../../../../test/benches/scheduler-bench";

// Sending a hundred megabytes takes long.
jest.setTimeout(60_000);

let bench: SchedulerBench;
beforeEach(async () => {
  bench = await SchedulerBench.listen("127.77.30.29");
});
afterEach(() => bench.close());

const megabyte = 1024 * 1024;

/** A second framework, which has no offers yet. */
async function hostile(): Promise<MesosClient> {
  const client = bench.client();
  await bench.during(client.subscribe({ ...sparkInfo, name: "hostile" }));
  await bench.until("its id", () => (client.frameworkId === "" ? undefined : true));
  return client;
}

const answered = (status: number) => async (answer: Promise<{ readonly status: number }>) => {
  expect(await bench.during(answer)).toMatchObject({ status });
};

/**
 * One kind of attack. Resolves while it goes on, or after it was refused. `honest` must not be
 * harmed.
 */
type Deed = (honest: MesosClient) => Promise<void>;

const deeds: readonly (readonly [string, Deed])[] = [
  [
    "does not read its events while it makes more of them",
    async () => {
      const client = await hostile();
      client.stream?.pause();
      const tasks = Array.from({ length: 5000 }, (_, index) => ({
        task_id: { value: `${"x".repeat(150)}-${index}` },
      }));
      for (let call = 0; call < 4; call += 1)
        await bench.during(client.call({ type: "RECONCILE", reconcile: { tasks } }));
    },
  ],
  [
    "does not read the operator's events",
    async () => {
      const client = bench.client();
      await bench.during(client.open('{"type":"SUBSCRIBE"}', "/api/v1"));
      client.stream?.pause();
    },
  ],
  [
    "closes its side of the stream only",
    async () => {
      const client = await hostile();
      client.stream?.socket.end();
    },
  ],
  [
    "begins a call and never ends it",
    () => {
      void bench
        .client()
        .send("{", { "content-length": "100" })
        .catch(() => undefined);
      return Promise.resolve();
    },
  ],
  [
    "sends a body of 100 MB",
    () =>
      answered(413)(
        bench.client().send(Buffer.alloc(100 * megabyte, 0x20), { "transfer-encoding": "chunked" }),
      ),
  ],
  [
    "sends megabytes of fields that nobody knows",
    () => {
      const fields = Array.from({ length: 100_000 }, (_, index) => [`field-${index}`, "x"]);
      const future = Object.fromEntries(fields) as object;
      const info = { ...sparkInfo, name: "hostile", future };
      return answered(200)(bench.client().subscribe(info));
    },
  ],
  [
    "sends more messages in one call than may be",
    () => answered(400)(bench.client().send(`[${"[],".repeat(megabyte)}[]]`)),
  ],
  [
    "sends what is no call",
    () =>
      answered(400)(
        bench
          .client("application/x-protobuf")
          .send(Buffer.alloc(megabyte, 0xff), { "content-type": "application/x-protobuf" }),
      ),
  ],
  [
    "ends another's framework with a stream id that it has guessed",
    (honest) =>
      answered(400)(honest.call({ type: "TEARDOWN" }, { "mesos-stream-id": "a-wrong-one" })),
  ],
];

describe("a framework launches its task all the same while a client", () => {
  it.each(deeds)("%s", async (_what, deed) => {
    const honest = await bench.subscribed();
    await deed(honest);
    const offer = bench.offers(honest).at(-1);
    const task_infos = [dockerTask("one", offer?.agent_id.value ?? "")];
    const operations = [{ type: "LAUNCH", launch: { task_infos } }];
    const accept = { offer_ids: offer ? [offer.id] : [], operations };
    expect(await bench.during(honest.call({ type: "ACCEPT", accept }))).toMatchObject({
      status: 202,
    });
    await bench.until("its task", () => honest.states()[0]);
    expect([honest.states(), honest.of("ERROR"), honest.ended]).toEqual([
      ["one TASK_RUNNING"],
      [],
      false,
    ]);
  });
});

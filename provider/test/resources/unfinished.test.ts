/** A deploy finishes and judges the work that an interrupted or killed one has left. */
import { waitFor } from "../../../scripts/wait";
import { accessKey, Driver, type Model, type Outcome } from "./driver";
import { FakeCluster } from "./fake-cluster";

jest.setTimeout(30_000);

let cluster: FakeCluster;
let key: string;

beforeEach(async () => {
  cluster = await FakeCluster.make();
  key = accessKey([await cluster.listen()]);
});

afterEach(() => cluster.close());

/** Interrupts the apply as soon as it has begun its work. A killed deploy saves no state. */
async function stopped(
  how: string,
  { type, config, prior }: { type: string; config: Model; prior?: Outcome },
): Promise<Outcome | undefined> {
  const work = (): number => cluster.puts.length + cluster.fakeJobs.runs.length;
  const [terraform, before] = [new Driver(type), work()];
  const applying = terraform.apply(config, prior);
  await waitFor("the deploy's work", () => work() > before);
  await terraform.interrupt();
  const outcome = await applying;
  expect(outcome.error).toContain("Interrupted");
  return how === "killed" ? prior : outcome;
}

async function refreshed(type: string, state: Outcome | undefined): Promise<Outcome> {
  if (!state) throw new Error("there is no state");
  return new Driver(type).read(state);
}

const deploying = { phase: "deploying", updated: 0 };
const failing = { phase: "failing", failures: 3, updated: 0 };
const degraded = { phase: "unplaceable", problem: "node 'n3' is dead", unfinished: false };

describe.each([
  ["covey_service", { image: "app:1", health: { command: ["true"] } }],
  ["covey_load_balancer", { image: "haproxy:1", listeners: [{ port: 80, service: "app" }] }],
])("%s", (type, more) => {
  const first = (): Model => ({ name: "web", cluster: key, ...more });
  const next = (): Model => ({ ...first(), image: "next:22" });
  const isSettled = async (config: Model, state: Outcome | undefined): Promise<boolean> =>
    new Driver(type).isSettled(config, await refreshed(type, state));

  describe.each(["interrupted", "killed"])("after a deploy that was %s", (how) => {
    let left: Outcome | undefined;
    beforeEach(async () => {
      const prior = await new Driver(type).apply(first());
      cluster.views = [deploying];
      left = await stopped(how, { type, config: next(), prior });
    });

    it("is waited for and judged by each deploy, until it runs", async () => {
      expect(await isSettled(next(), left)).toBe(false);
      cluster.views = [deploying, failing];
      const failed = await new Driver(type).apply(next(), await refreshed(type, left));
      expect(failed.error).toContain("Service 'web' does not run");
      expect(await isSettled(next(), failed)).toBe(false);

      const again = await refreshed(type, failed);
      cluster.views = [deploying, {}];
      const done = await new Driver(type).apply(next(), again);
      expect(done.error).toBe("");
      expect(await isSettled(next(), done)).toBe(true);
    });

    it.each([{}, degraded])("needs no deploy if it has finished by itself: %j", async (view) => {
      cluster.views = [view];
      expect(await isSettled(next(), left)).toBe(true);
    });
  });

  it.each([deploying, failing, degraded])("stays deployed in later trouble: %j", async (view) => {
    const done = await new Driver(type).apply(first());
    cluster.views = [view];
    expect(await isSettled(first(), done)).toBe(true);
  });

  it("lets a deploy pass that does not change it, while it lacks a dead server", async () => {
    const done = await new Driver(type).apply(first());
    cluster.views = [degraded];
    const again = await new Driver(type).apply({ ...first(), timeouts: { update: "1s" } }, done);
    expect(again.error).toBe("");
    expect(again.warnings.at(-1)?.detail).toContain("'n3' is dead");
  });

  it.each([true, false, undefined])("is imported as the master says: %s", async (unfinished) => {
    await new Driver(type).apply(first());
    cluster.views = [{ ...deploying, unfinished }];
    const imported = await new Driver(type, { accessKey: key }).import("web");
    expect(await isSettled(first(), imported)).toBe(unfinished !== true);
  });
});

describe("a job with run_on_deploy", () => {
  const type = "covey_job";
  const job = (image: string): Model => ({
    name: "migrate",
    cluster: key,
    image,
    run_on_deploy: true,
  });

  it.each([
    ["interrupted", "app:2", /^$/, ["app:1", "app:2"]],
    ["killed", "app:2", /^$/, ["app:1", "app:2"]],
    ["killed", "broken", /did not succeed/, ["app:1", "broken", "broken"]],
  ])("is judged after a deploy that was %s, with image %s", async (how, image, error, runs) => {
    const prior = await new Driver(type).apply(job("app:1"));
    cluster.fakeJobs.isSlow = true;
    const left = await stopped(how, { type, config: job(image), prior });
    cluster.fakeJobs.isSlow = false;
    const read = await refreshed(type, left);
    expect(await new Driver(type).isSettled(job(image), read)).toBe(false);
    expect((await new Driver(type).apply(job(image), read)).error).toMatch(error);
    expect(cluster.fakeJobs.runs).toEqual(runs);
  });

  it("is not done in a recovered state if the deploy's run has failed", async () => {
    const done = await new Driver(type).apply(job("app:1"));
    const failed = await new Driver(type).apply(job("broken"), done);
    const state = { ...(failed.prior.state as Model), run_on_deploy: true };
    const recovered = { ...failed, prior: { ...failed.prior, state } } as Outcome;
    expect((await refreshed(type, recovered)).state).toMatchObject({ run_on_deploy: null });
  });
});
